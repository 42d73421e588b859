package dev.hearsay.web;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Code;
import org.commonmark.node.Node;
import org.commonmark.renderer.html.AttributeProvider;

/** Marks the tables that hold sentences or are too wide, and labels their cells, so that the style sheet can stack them on a phone. */
final class StackedTables implements AttributeProvider {
    /** The most characters in a cell of a table that keeps its columns. */
    private static final int SHORT = 40;

    /** The most characters in a phone's line, in the font of code. */
    private static final int LINE = 38;

    /** The least characters that a column takes beside its text. */
    private static final int PADDING = 3;

    private List<String> headings = List.of();
    private int column;

    @Override
    public void setAttributes(Node node, String tag, Map<String, String> attributes) {
        if (node instanceof TableBlock) {
            headings = List.of();
            if (hasLongCell(node) || leastWidth(node) > LINE) {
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

    /** Returns the characters that a table needs if its cells wrap wherever they can: between words, but not within code. */
    private static int leastWidth(Node table) {
        Map<Integer, Integer> widths = new HashMap<>();
        Markdown.all(table, TableRow.class).forEach(row -> {
            List<Node> cells = Markdown.children(row).toList();
            for (int i = 0; i < cells.size(); i++) {
                widths.merge(i, longestPiece(cells.get(i)) + PADDING, Math::max);
            }
        });
        return widths.values().stream().mapToInt(Integer::intValue).sum();
    }

    private static int longestPiece(Node cell) {
        return Stream.concat(
                        Stream.of(Markdown.text(cell).split(" ", -1)),
                        Markdown.all(cell, Code.class).map(Code::getLiteral))
                .mapToInt(String::length)
                .max()
                .orElse(0);
    }

    private static List<String> cells(Node row) {
        List<String> texts = new ArrayList<>();
        for (Node cell = row.getFirstChild(); cell != null; cell = cell.getNext()) {
            texts.add(Markdown.text(cell));
        }
        return texts;
    }
}
