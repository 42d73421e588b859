package dev.hearsay.agent.cli.sim;

import dev.hearsay.experiment.report.StatusLine;
import dev.hearsay.experiment.run.Metric.Unit;
import dev.hearsay.experiment.run.Progress;
import java.io.PrintStream;
import java.util.function.LongSupplier;

/** Shows the progress of {@code sim run}, with a bar in a terminal. */
final class ProgressLine implements Progress, AutoCloseable {
    private static final int BAR_COLUMNS = 24;

    private final StatusLine line;
    private final boolean terminal;

    ProgressLine(PrintStream err, boolean terminal, LongSupplier nanos) {
        this.line = new StatusLine(err, terminal, nanos);
        this.terminal = terminal;
    }

    @Override
    public void at(double seconds, double total, long inputs) {
        line.update(() -> text(seconds, total, inputs));
    }

    private String text(double seconds, double total, long inputs) {
        double share = Math.min(1, seconds / total);
        double passed = line.seconds();
        double left = share > 0 ? passed / share - passed : 0;
        String text = Unit.SECONDS.show(Math.floor(seconds)) + " of " + Unit.SECONDS.show(total) + ", "
                + Unit.COUNT.show(Math.floor(inputs / passed)) + " inputs/s, " + Unit.SECONDS.show(Math.ceil(left))
                + " left";
        String percent = (int) Math.floor(share * 100) + " %";
        int full = (int) Math.floor(share * BAR_COLUMNS);
        return terminal
                ? "█".repeat(full) + "░".repeat(BAR_COLUMNS - full) + " " + percent + "  " + text
                : percent + ": " + text;
    }

    @Override
    public void close() {
        line.clear();
    }
}
