package dev.hearsay.agent.cli.output;

import dev.hearsay.agent.PlainText;
import java.util.ArrayList;
import java.util.List;

/**
 * Aligns rows of text in columns two spaces apart, the last one ragged. Rows may differ in length. As in Serf, an empty
 * last cell leaves trailing blanks, except in the last row. Control characters in cells are escaped.
 */
public final class Columns {
    private Columns() {}

    /** Returns the rows as lines. */
    public static String align(List<List<String>> rows) {
        int columns = 0;
        for (List<String> row : rows) {
            columns = Math.max(columns, row.size());
        }
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            widen(widths, row);
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            appendRow(text, row, widths);
        }
        return text.toString().strip();
    }

    /**
     * A method of its own, because the JIT compiles a method after a few hundred calls, and a loop only after tens of
     * thousands of rounds.
     */
    private static void widen(int[] widths, List<String> row) {
        for (int i = 0; i < row.size(); i++) {
            widths[i] = Math.max(widths[i], PlainText.line(row.get(i)).length());
        }
    }

    private static void appendRow(StringBuilder line, List<String> row, int[] widths) {
        for (int i = 0; i < row.size(); i++) {
            String cell = PlainText.line(row.get(i));
            line.append(i == 0 ? "" : "  ").append(cell);
            if (i < row.size() - 1) {
                line.append(" ".repeat(widths[i] - cell.length()));
            }
        }
        line.append('\n');
    }

    /** Breaks a text into lines of at most this width, between words. */
    public static List<String> wrap(String text, int width) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : text.strip().split("\\s+")) {
            if (line.length() > 0 && line.length() + 1 + word.length() > width) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.length() == 0 ? "" : " ").append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}
