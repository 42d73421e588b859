package dev.hearsay.agent.log;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends log lines to the machine's syslog, through the program {@code logger} of util-linux: syslog listens on a socket
 * of a kind that Java cannot open. One such process runs as long as the agent, and reads lines with a priority prefix.
 * They pass through a queue of {@value #QUEUE} lines. What does not fit is dropped, counted, and reported. If the
 * program ends, it is started again, once a minute at most.
 */
public final class Syslog implements AutoCloseable {
    /** How many lines wait. */
    static final int QUEUE = 4096;

    /** Without a size, {@code logger} cuts lines after 1 KiB. This is how much rsyslog takes. */
    static final List<String> LOGGER =
            List.of("logger", "--socket-errors=on", "--size=8192", "-t", "hearsay", "--prio-prefix");

    private static final long RESTART_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final Logger LOG = LoggerFactory.getLogger(Syslog.class);
    private static final Map<String, Integer> FACILITIES = Map.ofEntries(
            Map.entry("KERN", 0),
            Map.entry("USER", 1),
            Map.entry("MAIL", 2),
            Map.entry("DAEMON", 3),
            Map.entry("AUTH", 4),
            Map.entry("SYSLOG", 5),
            Map.entry("LPR", 6),
            Map.entry("NEWS", 7),
            Map.entry("UUCP", 8),
            Map.entry("CRON", 9),
            Map.entry("AUTHPRIV", 10),
            Map.entry("FTP", 11),
            Map.entry("LOCAL0", 16),
            Map.entry("LOCAL1", 17),
            Map.entry("LOCAL2", 18),
            Map.entry("LOCAL3", 19),
            Map.entry("LOCAL4", 20),
            Map.entry("LOCAL5", 21),
            Map.entry("LOCAL6", 22),
            Map.entry("LOCAL7", 23));

    private final LogQueue queue = new LogQueue(QUEUE);
    private final List<String> command;
    private final int facility;
    private @Nullable Process process;
    private @Nullable BufferedWriter out;
    private long started;

    private Syslog(List<String> command, int facility) {
        this.command = command;
        this.facility = facility;
    }

    /** Returns whether syslog has a facility of that name, in capitals. */
    public static boolean isFacility(String name) {
        return FACILITIES.containsKey(name);
    }

    /**
     * Sends what the ring remembers and then what comes.
     *
     * @param facility a facility's name
     * @param least from which level on; asked for each line, and must not block
     * @throws IOException if there is no {@code logger}, or no syslog
     */
    public static Syslog start(LogRing ring, String facility, Supplier<LogLevel> least) throws IOException {
        probe(List.of(
                "logger",
                "--socket-errors=on",
                "-t",
                "hearsay",
                "-p",
                facility.toLowerCase(Locale.ROOT) + ".debug",
                "starting"));
        return start(ring, LOGGER, facility, least);
    }

    static Syslog start(LogRing ring, List<String> command, String facility, Supplier<LogLevel> least)
            throws IOException {
        Syslog syslog = new Syslog(command, FACILITIES.getOrDefault(facility, 16));
        syslog.open();
        syslog.queue.start(ring, least, "syslog", syslog::run);
        return syslog;
    }

    /** Runs {@code logger} once to see whether it works, because the long-running process would not report that. */
    private static void probe(List<String> command) throws IOException {
        Process once = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (var said = once.getInputStream()) {
            once.getOutputStream().close();
            String text = new String(said.readNBytes(1024), StandardCharsets.UTF_8).strip();
            if (once.waitFor() != 0 || !text.isEmpty()) {
                throw new IOException(text);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Sends what is queued, for half a second at most. */
    @Override
    public void close() {
        queue.drain();
    }

    private void run() {
        try {
            for (LogLine line = queue.take(); line != null; line = queue.take()) {
                // The warning is a line too: while nothing can be written, each would cause the next.
                long lost = write(line) ? queue.reportDropped() : 0;
                if (lost > 0) {
                    LOG.warn("{} log lines were not sent to syslog", lost);
                }
            }
            if (out != null) {
                out.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.debug("closing syslog", e);
        }
    }

    private boolean write(LogLine line) {
        try {
            if (out == null) {
                open();
            }
            if (out != null) {
                out.write(prefixed(facility, line));
                out.flush();
                return true;
            }
        } catch (IOException e) {
            out = null;
            LOG.warn("syslog: {} has ended and will be started again", command.get(0));
        }
        queue.countDropped();
        return false;
    }

    /** Starts the program, unless it was started a moment ago. */
    private void open() throws IOException {
        long now = System.nanoTime();
        if (process != null && now - started < RESTART_NANOS) {
            return;
        }
        started = now;
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        out = new BufferedWriter(new OutputStreamWriter(process.getOutputStream(), StandardCharsets.UTF_8));
    }

    /** Gives each line of a text its priority prefix, and removes time and level, which syslog adds itself. */
    static String prefixed(int facility, LogLine line) {
        String prefix = "<" + (facility * 8 + severity(line.level())) + ">";
        String text = line.text().substring(line.text().indexOf("] ") + 2);
        return prefix + text.replace("\n", "\n" + prefix) + "\n";
    }

    /** Maps a level to syslog's severity, as Serf does. */
    private static int severity(LogLevel level) {
        return switch (level) {
            case ERR -> 3;
            case WARN -> 4;
            case INFO -> 5;
            case DEBUG -> 6;
            case TRACE -> 7;
        };
    }
}
