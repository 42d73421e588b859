package dev.hearsay.agent.cli.output;

import dev.hearsay.agent.lean.GoJson;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Prints a list as it arrives, as a table or as JSON. A very long table is aligned block by block. */
public final class ListPrinter {
    private static final int BLOCK_CHARS = 1 << 20;

    /** What a row costs beside its text. */
    private static final int ROW_CHARS = 64;

    private final PrintStream out;
    private final boolean json;
    private final Map<String, Object> frame;
    private final List<List<String>> rows = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();
    private int rowChars;
    private boolean begun;

    /** @param frame the JSON object around the list, whose last field is that list, still empty */
    public ListPrinter(PrintStream out, boolean json, Map<String, Object> frame) {
        this.out = out;
        this.json = json;
        this.frame = frame;
    }

    /** Adds an element to the JSON. */
    public void element(Object element) {
        text.append(begun ? "," : opening());
        text.append(("\n" + GoJson.show(element)).replace("\n", "\n    "));
        begun = true;
        if (text.length() >= BLOCK_CHARS) {
            out.print(text);
            text.setLength(0);
        }
    }

    private String opening() {
        String empty = GoJson.show(frame);
        return empty.substring(0, empty.lastIndexOf(']'));
    }

    /** Adds a row to the table. */
    public void row(String... cells) {
        begun = true;
        rows.add(List.of(cells));
        rowChars += ROW_CHARS;
        for (String cell : cells) {
            rowChars += cell.length();
        }
        if (rowChars >= BLOCK_CHARS) {
            printRows();
        }
    }

    public boolean isEmpty() {
        return !begun;
    }

    /** Prints the rest. */
    public void finish() {
        if (json) {
            out.println(begun ? text + "\n  ]\n}" : GoJson.show(frame));
        } else if (!rows.isEmpty()) {
            printRows();
        }
    }

    private void printRows() {
        out.println(Columns.align(rows));
        rows.clear();
        rowChars = 0;
    }
}
