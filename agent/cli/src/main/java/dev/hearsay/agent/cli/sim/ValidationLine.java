package dev.hearsay.agent.cli.sim;

import dev.hearsay.experiment.report.StatusLine;
import dev.hearsay.experiment.run.Metric.Unit;
import dev.hearsay.experiment.validation.Trials;
import java.io.PrintStream;
import java.util.function.LongSupplier;

/** Shows the progress of {@code sim validate}. Not thread-safe: {@link Trials} calls it from one thread at a time. */
final class ValidationLine implements Trials.Progress, AutoCloseable {
    private final StatusLine line;
    private final int sections;
    private String current = "";
    private int number;

    /** @param sections how many will run */
    ValidationLine(PrintStream err, boolean terminal, int sections, LongSupplier nanos) {
        this.line = new StatusLine(err, terminal, nanos);
        this.sections = sections;
    }

    @Override
    public void at(String section, int runs) {
        if (section.equals(current)) {
            line.update(() -> text(runs));
        } else {
            current = section;
            number++;
            line.show(text(runs));
        }
    }

    private String text(int runs) {
        return "section " + number + " of " + sections + ", " + current + ": " + Unit.COUNT.show(runs) + " runs, "
                + Unit.SECONDS.show(Math.floor(line.seconds())) + " so far";
    }

    @Override
    public void close() {
        line.clear();
    }
}
