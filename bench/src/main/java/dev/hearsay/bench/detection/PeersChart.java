package dev.hearsay.bench.detection;

import java.math.BigDecimal;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The results of {@link Peers} as SVG. Each figure has a panel with a logarithmic axis, dots for medians and lines for ranges. */
final class PeersChart {
    private static final List<Figure> PANELS =
            List.of(Figure.KILLED, Figure.STOPPED, Figure.CPU, Figure.BYTES, Figure.NEWS);
    private static final int MARGIN = 16;
    private static final int PANEL = 460;
    private static final int LABELS = 120;
    private static final int AXIS = 250;
    private static final int ROW = 20;
    private static final String INK = "#333333";
    private static final String OURS = "#0b7a53";
    private static final String BOLD = "font-weight='bold'";

    private final List<IsolatedTrial> trials;
    private final StringBuilder svg = new StringBuilder();

    /** Between two powers of ten. Zero stands at its left end. */
    private record Axis(int from, int to) {
        static Axis around(Stream<Double> values) {
            DoubleSummaryStatistics powers =
                    values.filter(value -> value > 0).mapToDouble(Math::log10).summaryStatistics();
            return powers.getCount() == 0
                    ? new Axis(0, 1)
                    : new Axis((int) Math.floor(powers.getMin()), (int) Math.floor(powers.getMax()) + 1);
        }

        double x(double value) {
            return LABELS + AXIS * Math.max(0, Math.log10(value) - from) / (to - from);
        }
    }

    private PeersChart(List<IsolatedTrial> trials) {
        this.trials = trials;
    }

    static String svg(List<IsolatedTrial> trials) {
        return new PeersChart(trials).draw();
    }

    private String draw() {
        int panelHeight = ROW * (trials.size() + 3);
        int notes = 3 * ROW + (PANELS.size() + 1) / 2 * panelHeight;
        add(
                "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' font-family='sans-serif' font-size='12'>",
                2 * PANEL, notes + ROW * trials.size());
        add("<title>%s</title><rect width='100%%' height='100%%' fill='white'/>", PeersTable.caption());
        text(MARGIN, 24, "font-size='14'", PeersTable.caption() + " Logarithmic axes.");
        for (int i = 0; i < PANELS.size(); i++) {
            add("<g transform='translate(%d %d)'>", MARGIN + i % 2 * PANEL, 3 * ROW + i / 2 * panelHeight);
            panel(PANELS.get(i));
            add("</g>");
        }
        for (int i = 0; i < trials.size(); i++) {
            IsolatedTrial trial = trials.get(i);
            text(MARGIN, notes + i * ROW, "", trial.system.title);
            text(MARGIN + LABELS, notes + i * ROW, "", trial.version);
            text(MARGIN + 2 * LABELS, notes + i * ROW, "", trial.system.settings);
        }
        add("</svg>");
        return svg.toString();
    }

    private void panel(Figure figure) {
        text(0, 0, BOLD, figure.title);
        Axis axis = Axis.around(trials.stream().flatMap(trial -> trial.values(figure).stream()));
        for (int power = axis.from; power <= axis.to; power++) {
            BigDecimal tick = BigDecimal.ONE.scaleByPowerOfTen(power);
            double x = axis.x(tick.doubleValue());
            add("<path d='M%.1f 8v%d' stroke='#dddddd'/>", x, ROW * trials.size());
            text(x, ROW * (trials.size() + 1), "text-anchor='middle' font-size='10'", tick.toPlainString());
        }
        for (int i = 0; i < trials.size(); i++) {
            row(trials.get(i), figure, axis, ROW * (i + 1));
        }
    }

    private void row(IsolatedTrial trial, Figure figure, Axis axis, int y) {
        boolean ours = trial.system == PeerSystem.HEARSAY || trial.system == PeerSystem.HEARSAY_ONE_JVM;
        String colour = ours ? OURS : INK;
        add("<g fill='%s'>", colour);
        text(0, y, "", trial.system.title);
        if (trial.values(figure).isEmpty()) {
            text(LABELS, y, "", "not measured");
        } else {
            Spread spread = Spread.of(trial.values(figure));
            add(
                    "<path d='M%.1f %dH%.1f' stroke='%s' stroke-width='2'/>",
                    axis.x(spread.least()), y - 4, axis.x(spread.most()), colour);
            add("<circle cx='%.1f' cy='%d' r='3.5'/>", axis.x(spread.median()), y - 4);
            text(axis.x(spread.most()) + 8, y, ours ? BOLD : "", Spread.number(spread.median()));
        }
        add("</g>");
    }

    private void text(double x, int y, String attributes, String text) {
        add("<text x='%.1f' y='%d' %s>%s</text>", x, y, attributes, text);
    }

    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
