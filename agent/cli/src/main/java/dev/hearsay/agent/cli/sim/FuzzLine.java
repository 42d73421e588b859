package dev.hearsay.agent.cli.sim;

import dev.hearsay.experiment.fuzz.Fuzzer;
import dev.hearsay.experiment.report.StatusLine;
import dev.hearsay.experiment.run.Metric.Unit;
import java.io.PrintStream;
import java.util.function.LongSupplier;

/** Shows the progress of {@code sim fuzz}. */
final class FuzzLine implements AutoCloseable {
    private final StatusLine line;
    private final long runs;

    /** @param runs the most scenarios that will run */
    FuzzLine(PrintStream err, boolean terminal, long runs, LongSupplier nanos) {
        this.line = new StatusLine(err, terminal, nanos);
        this.runs = runs;
    }

    /** Shows how many scenarios have run. */
    void at(Fuzzer.State state) {
        double seconds = Math.max(state.seconds(), 1e-9);
        line.update(() -> Unit.COUNT.show((double) state.runs())
                + (runs == SimFuzzCommand.MAX_RUNS ? "" : " of " + Unit.COUNT.show((double) runs)) + " scenarios, "
                + Unit.PER_SECOND.show(state.runs() / seconds) + ", "
                + Unit.SECONDS.show(Math.floor(state.virtualSeconds()))
                + " of virtual time, " + Unit.COUNT.show(Math.floor(state.inputs() / seconds)) + " inputs/s, "
                + state.findings() + " found");
    }

    /** Shows how many runs the reduction of a failure has taken. */
    void reducing(int tried) {
        line.update(() -> "Making it smaller: " + tried + " runs");
    }

    /** Erases the line, so that something else can be printed. */
    void clear() {
        line.clear();
    }

    @Override
    public void close() {
        clear();
    }
}
