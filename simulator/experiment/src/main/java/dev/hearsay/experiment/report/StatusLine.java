package dev.hearsay.experiment.report;

import java.io.PrintStream;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Shows the progress of a long command. A terminal gets one line that is redrawn in place, and a log a line now and then. Not thread-safe. */
public final class StatusLine {
    /** A guess: it looks fluent, and can still be read. */
    private static final long REDRAW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** The time between two lines of a log, as the help of {@code sim run -progress} gives it. */
    private static final long LINE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final String ERASE_TO_END = "\u001b[K";

    private final PrintStream err;
    private final boolean terminal;
    private final LongSupplier nanos;
    private final long begun;
    private long shownAt;
    private boolean drawn;

    /** @param nanos a monotonic clock */
    public StatusLine(PrintStream err, boolean terminal, LongSupplier nanos) {
        this.err = err;
        this.terminal = terminal;
        this.nanos = nanos;
        begun = nanos.getAsLong();
        shownAt = begun;
    }

    /** Returns the seconds since the line was made. */
    public double seconds() {
        return (nanos.getAsLong() - begun) / 1e9;
    }

    /** Shows the text if the last one is old enough. */
    public void update(Supplier<String> text) {
        if (nanos.getAsLong() - shownAt >= (terminal ? REDRAW_NANOS : LINE_NANOS)) {
            show(text.get());
        }
    }

    /** Shows the text at once. */
    public void show(String text) {
        shownAt = nanos.getAsLong();
        drawn = terminal;
        err.print(terminal ? "\r" + text + ERASE_TO_END : text + System.lineSeparator());
        err.flush();
    }

    /** Erases the line from a terminal, so that something else can be printed. */
    public void clear() {
        if (drawn) {
            err.print("\r" + ERASE_TO_END);
            err.flush();
            drawn = false;
        }
    }
}
