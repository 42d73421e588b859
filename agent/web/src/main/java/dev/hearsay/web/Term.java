package dev.hearsay.web;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Code;
import org.commonmark.node.Node;

/**
 * A name that a table's row defines, such as a condition, a setting or a command. Links can point at it as {@code #term-NAME},
 * and the search puts it first. It is inline code in a table's first column, or in one of the {@link #PREFIXES} columns.
 */
final class Term extends Code {
    /** The headings of further columns of names, and what users write in front of those names. */
    private static final Map<String, String> PREFIXES =
            Map.of("flag", "", "Java", "", "agent", "", "Spring", "hearsay.", "command", "hearsay ");

    private static final Pattern NAME = Pattern.compile("[-\\w.]+(\\(.*\\))?");

    private final String prefix;
    private final String anchor;

    private Term(String literal, String prefix, Set<String> taken) {
        super(literal);
        this.prefix = prefix;
        String id = "term-" + name();
        for (int i = 2; !taken.add(id); i++) {
            id = "term-" + name() + "-" + i;
        }
        this.anchor = id;
    }

    /** Replaces the code that defines a name. */
    static void mark(Node document) {
        Set<String> taken = new HashSet<>();
        for (TableBlock table : Markdown.all(document, TableBlock.class).toList()) {
            List<TableRow> rows = Markdown.all(table, TableRow.class).toList();
            List<String> headings =
                    Markdown.children(rows.get(0)).map(Markdown::text).toList();
            for (TableRow row : rows.subList(1, rows.size())) {
                List<TableCell> cells = Markdown.all(row, TableCell.class).toList();
                for (int column = 0; column < cells.size(); column++) {
                    String heading = headings.get(column);
                    if (column == 0 || PREFIXES.containsKey(heading)) {
                        // A heading such as "hearsay." or "state_" is the beginning of each name below it.
                        mark(
                                cells.get(column),
                                heading.matches("\\S+[._]") ? heading : PREFIXES.getOrDefault(heading, ""),
                                taken);
                    }
                }
            }
        }
    }

    /** A cell with words of its own only mentions its names. */
    private static void mark(TableCell cell, String prefix, Set<String> taken) {
        if (!Markdown.children(cell)
                .allMatch(part -> part instanceof Code || Markdown.text(part).matches("[,; ]*"))) {
            return;
        }
        for (Code code : Markdown.all(cell, Code.class).toList()) {
            if (NAME.matcher(code.getLiteral()).matches()) {
                code.insertBefore(new Term(code.getLiteral(), prefix, taken));
                code.unlink();
            }
        }
    }

    /** Returns the name as the table has it, without a method's parameters. */
    String name() {
        return getLiteral().replaceFirst("\\(.*", "");
    }

    /** Returns the name as users write it, such as {@code hearsay.seeds} or {@code hearsay doctor}. */
    String fullName() {
        return prefix + name();
    }

    /** Returns its id, which is unique in the page. */
    String anchor() {
        return anchor;
    }

    /** Returns the row that explains it. */
    Node row() {
        return getParent().getParent();
    }
}
