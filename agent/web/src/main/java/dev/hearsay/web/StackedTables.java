package dev.hearsay.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Node;
import org.commonmark.renderer.html.AttributeProvider;

/** Marks the tables that hold sentences, and labels their cells, so that the style sheet can stack them on a phone. */
final class StackedTables implements AttributeProvider {
    /** The most characters in a cell of a table that keeps its columns. */
    private static final int SHORT = 40;

    private List<String> headings = List.of();
    private int column;

    @Override
    public void setAttributes(Node node, String tag, Map<String, String> attributes) {
        if (node instanceof TableBlock) {
            headings = List.of();
            if (hasLongCell(node)) {
                attributes.put("class", "stacked");
                headings = cells(node.getFirstChild().getFirstChild());
            }
        } else if (node instanceof TableRow) {
            column = 0;
        } else if (node instanceof TableCell && column < headings.size()) {
            String heading = headings.get(column++);
            if (!heading.isEmpty()) {
                // A heading such as "hearsay." is the beginning of each name below it.
                attributes.put("data-label", heading.endsWith(".") ? heading : heading + ":");
            }
        }
    }

    private static boolean hasLongCell(Node node) {
        if (node instanceof TableCell) {
            return Markdown.text(node).length() > SHORT;
        }
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            if (hasLongCell(child)) {
                return true;
            }
        }
        return false;
    }

    private static List<String> cells(Node row) {
        List<String> texts = new ArrayList<>();
        for (Node cell = row.getFirstChild(); cell != null; cell = cell.getNext()) {
            texts.add(Markdown.text(cell));
        }
        return texts;
    }
}
