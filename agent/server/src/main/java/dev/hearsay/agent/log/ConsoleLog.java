package dev.hearsay.agent.log;

import java.io.PrintStream;
import java.util.function.Supplier;

/**
 * Prints log lines from a thread of its own, through a queue of {@value #QUEUE}. A terminal that is stopped (Ctrl-S) or a
 * pipe that nobody reads must not stop the protocol: further lines are then dropped, and their number is printed later.
 */
public final class ConsoleLog implements AutoCloseable {
    /** How many lines wait for a slow console. */
    static final int QUEUE = 4096;

    private final LogQueue queue = new LogQueue(QUEUE);
    private final PrintStream out;

    private ConsoleLog(PrintStream out) {
        this.out = out;
    }

    /**
     * Prints what the ring remembers and then what comes.
     *
     * @param least from which level on; asked for each line, and must not block
     */
    public static ConsoleLog start(LogRing ring, Supplier<LogLevel> least, PrintStream out) {
        ConsoleLog console = new ConsoleLog(out);
        console.queue.start(ring, least, "console-log", console::run);
        return console;
    }

    /** Prints what is queued and stops; gives up after half a second if the console does not take it. */
    @Override
    public void close() {
        queue.drain();
    }

    private void run() {
        try {
            for (LogLine line = queue.take(); line != null; line = queue.take()) {
                out.println("    " + line.text());
                long lost = queue.reportDropped();
                if (lost > 0) {
                    out.println("    (" + lost + " log lines were dropped: the console was too slow)");
                }
            }
            out.flush();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
