package dev.hearsay.examples.learning;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** Collects each trainer's test accuracy by epoch, and shows it as progress, as a table and as a plot. Thread-safe. */
final class Results {
    private static final int WIDTH = 760;
    private static final int HEIGHT = 400;
    private static final int LEFT = 56;
    private static final int RIGHT = 630;
    private static final int TOP = 36;
    private static final int BOTTOM = 350;

    /** The ways to train, with Okabe and Ito's colours. */
    enum Way {
        GOSSIP("gossip", "#0072b2"),
        ALL_REDUCE("all-reduce", "#d55e00"),
        ALONE("alone", "#8a6d00"),
        SERVER("server", "#00835f");

        final String label;
        final String colour;

        Way(String label, String colour) {
            this.label = label;
            this.colour = colour;
        }
    }

    private record Curve(Way way, int member, SortedMap<Integer, Double> percent) {
        int lastEpoch() {
            return percent.lastKey();
        }

        double last() {
            return percent.getOrDefault(lastEpoch(), 0.0);
        }
    }

    private final List<Curve> curves = new ArrayList<>();
    private final PrintStream out;
    private final int epochs;
    private final int firstKilled;

    /** Members from {@code firstKilled} on are killed halfway. Any other that ends early has failed. */
    Results(PrintStream out, int epochs, int firstKilled) {
        this.out = out;
        this.epochs = epochs;
        this.firstKilled = firstKilled;
    }

    /** Returns where the trainers of one way report. */
    Progress of(Way way) {
        return (member, epoch, accuracy) -> add(way, member, epoch, 100 * accuracy);
    }

    private synchronized void add(Way way, int member, int epoch, double percent) {
        Curve curve = curves.stream()
                .filter(known -> known.way == way && known.member == member)
                .findFirst()
                .orElseGet(() -> new Curve(way, member, new TreeMap<>()));
        if (curve.percent.isEmpty()) {
            curves.add(curve);
            curves.sort(Comparator.comparing(Curve::way).thenComparingInt(Curve::member));
        }
        curve.percent.put(epoch, percent);
        if (way == Way.GOSSIP) {
            out.println(format("  n%d  epoch %2d of %d  %.1f %%", member, epoch, epochs, percent));
        }
    }

    synchronized String table() {
        StringBuilder table = new StringBuilder("Training    Member  Test accuracy\n");
        for (Curve curve : curves) {
            String fate = curve.lastEpoch() == epochs
                    ? ""
                    : (curve.member >= firstKilled ? "  killed" : "  failed") + " after epoch " + curve.lastEpoch();
            String member = curve.way == Way.SERVER ? "-" : "n" + curve.member;
            table.append(format("%-11s %-7s %.1f %%%s\n", curve.way.label, member, curve.last(), fate));
        }
        return table.toString();
    }

    /** Returns the plot as SVG. */
    synchronized String plot() {
        var all = curves.stream()
                .flatMap(curve -> curve.percent.values().stream())
                .mapToDouble(Double::doubleValue)
                .summaryStatistics();
        int tick = all.getMax() - all.getMin() > 20 ? 10 : 2;
        Scale y = new Scale(
                tick * Math.floor(all.getMin() / tick), tick * Math.floor(all.getMax() / tick + 1), BOTTOM, TOP);
        Scale x = new Scale(1, epochs, LEFT, RIGHT);
        StringBuilder svg = new StringBuilder(format("""
                <svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' font-family='sans-serif' font-size='13'>
                <rect width='100%%' height='100%%' fill='white'/>
                """, WIDTH, HEIGHT));
        svg.append(text(LEFT, 20, "start", "black", "Test accuracy in %. A cross is a trainer that ended early."));
        svg.append(text((LEFT + RIGHT) / 2.0, HEIGHT - 10, "middle", "black", "Epoch"));
        for (int value = (int) y.from; value <= y.to; value += tick) {
            svg.append(format("<path d='M%d %.1f H%d' stroke='#ddd'/>\n", LEFT, y.at(value), RIGHT));
            svg.append(text(LEFT - 10, y.at(value) + 4, "end", "black", String.valueOf(value)));
        }
        for (int epoch = epochs; epoch >= 1; epoch -= (epochs + 9) / 10) {
            svg.append(text(x.at(epoch), BOTTOM + 20, "middle", "black", String.valueOf(epoch)));
        }
        curves.forEach(curve -> svg.append(line(curve, x, y)));
        List<Way> ways = curves.stream().map(Curve::way).distinct().toList();
        ways.forEach(way -> svg.append(
                text(RIGHT + 20, TOP + 20.0 * (1 + ways.indexOf(way)), "start", way.colour, "&#9473; " + way.label)));
        return svg.append("</svg>\n").toString();
    }

    private String line(Curve curve, Scale x, Scale y) {
        StringBuilder path = new StringBuilder();
        curve.percent.forEach((epoch, percent) ->
                path.append(format("%s%.1f %.1f ", path.isEmpty() ? "M" : "L", x.at(epoch), y.at(percent))));
        if (curve.lastEpoch() < epochs) {
            path.append("m-5 -5 l10 10 m0 -10 l-10 10");
        }
        return format("<path d='%s' fill='none' stroke='%s' stroke-width='1.6'/>\n", path, curve.way.colour);
    }

    private record Scale(double from, double to, int start, int end) {
        double at(double value) {
            return start + (value - from) / (to - from) * (end - start);
        }
    }

    private static String text(double x, double y, String anchor, String colour, String text) {
        return format("<text x='%.1f' y='%.1f' text-anchor='%s' fill='%s'>%s</text>\n", x, y, anchor, colour, text);
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation would be a dependency.
    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
