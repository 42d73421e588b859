package dev.hearsay.bench.fleet;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Draws the mean member's traffic by the fleet's size, on logarithmic axes. */
final class FleetChart {
    /** Okabe and Ito's palette, with gray for its yellow, and two more colors. */
    private static final List<String> COLORS = List.of(
            "#000000", "#e69f00", "#56b4e9", "#009e73", "#0072b2", "#d55e00", "#cc79a7", "#777777", "#882255",
            "#999933");

    private final Map<String, Map<Integer, Double>> lines = new LinkedHashMap<>();
    private final NavigableSet<Integer> sizes = new TreeSet<>();

    void add(String label, int size, double kilobytes) {
        lines.computeIfAbsent(label, absent -> new TreeMap<>()).put(size, kilobytes);
        sizes.add(size);
    }

    String svg() {
        StringBuilder out = new StringBuilder("""
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 340" width="640" height="340" font-family="sans-serif" font-size="13">
                <title>The mean member's traffic by the fleet's size</title>
                <rect width="640" height="340" fill="#fff"/>
                """);
        out.append(text(20, 22, "start", "kB/s sent by the mean member")).append(text(285, 332, "middle", "members"));
        for (String tick : List.of("0.1", "0.3", "1", "3", "10", "30")) {
            long y = y(Double.parseDouble(tick));
            out.append(line("60," + y + " 510," + y, "#eee")).append(text(50, y + 4, "end", tick));
        }
        for (int size : sizes) {
            out.append(text(x(size), 312, "middle", String.valueOf(size)));
        }
        int row = 0;
        for (var each : lines.entrySet()) {
            String color = COLORS.get(row % COLORS.size());
            long y = 50 + 22L * row++;
            String points = each.getValue().entrySet().stream()
                    .map(point -> x(point.getKey()) + "," + y(point.getValue()))
                    .collect(Collectors.joining(" "));
            out.append(line(points, color))
                    .append(line("530," + y + " 550," + y, color))
                    .append(text(556, y + 4, "start", each.getKey()));
        }
        return out.append("</svg>\n").toString();
    }

    private long x(int size) {
        double span = Math.log((double) sizes.last() / sizes.first());
        return 60 + (span == 0 ? 0 : Math.round(450 * Math.log((double) size / sizes.first()) / span));
    }

    private static long y(double kilobytes) {
        return Math.round(190 - 100 * Math.log10(kilobytes));
    }

    private static String line(String points, String color) {
        return "<polyline points='%s' fill='none' stroke='%s' stroke-width='2'/>\n".formatted(points, color);
    }

    private static String text(long x, long y, String anchor, String text) {
        return "<text x='%s' y='%s' text-anchor='%s'>%s</text>\n".formatted(x, y, anchor, text);
    }
}
