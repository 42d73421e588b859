package dev.hearsay.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.SeedSource;
import dev.hearsay.net.host.UserLocale;
import dev.hearsay.node.runtime.LogLimit;
import dev.hearsay.node.text.UnicodeText;
import java.io.ByteArrayOutputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes seeds from a command's standard output, separated by white space or commas. The command runs without a shell. It is
 * killed with its descendants when the node interrupts the call, or the agent stops.
 */
final class CommandSeeds implements SeedSource, AutoCloseable {
    /** Room for the most seeds of one join. */
    private static final int MAX_OUTPUT_BYTES = 64 * 1024;

    /** How much of the command's text a warning repeats. */
    private static final int SHOWN = 300;

    /** Output is polled, because a blocking read would last as long as any child holds the pipe. */
    private static final int POLL_MILLIS = 10;

    /** A bare word is refused. It is more often "None" or an error message than a host. */
    private static final Pattern ADDRESS = Pattern.compile(
            "[\\w-]+\\.[\\w.-]+|[\\w.-]+:\\d+|\\[?\\p{XDigit}*:\\p{XDigit}*:[\\p{XDigit}:.]*(](:\\d+)?)?");

    private static final Logger LOG = LoggerFactory.getLogger(CommandSeeds.class);

    private final LogLimit outputLines = new LogLimit();
    private final List<String> words;
    private @Nullable Process running;
    private boolean closed;

    CommandSeeds(List<String> words) {
        this.words = words;
    }

    @Override
    public List<String> seeds(ClusterMember self) throws IOException, InterruptedException {
        Process process = start();
        try (InputStream out = process.getInputStream();
                InputStream err = process.getErrorStream()) {
            process.getOutputStream().close();
            return parse(awaitOutput(process, out, err));
        }
    }

    private synchronized Process start() throws IOException {
        if (closed) {
            throw new IOException("the agent is stopping");
        }
        ProcessBuilder builder = new ProcessBuilder(words);
        UserLocale.restore(builder.environment());
        running = builder.start();
        return running;
    }

    private String awaitOutput(Process process, InputStream out, InputStream err)
            throws IOException, InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        String errors = "";
        try {
            boolean exited;
            do {
                exited = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
                output.write(out.readNBytes(out.available()));
                errors = tail(errors + new String(err.readNBytes(err.available()), UTF_8));
                if (output.size() > MAX_OUTPUT_BYTES) {
                    throw new IOException("it printed more than " + MAX_OUTPUT_BYTES + " bytes");
                }
            } while (!exited);
        } finally {
            kill();
        }
        if (process.exitValue() != 0) {
            throw failure("exit code " + process.exitValue(), errors);
        }
        try {
            return UnicodeText.decode(output.toByteArray());
        } catch (CharConversionException e) {
            throw new IOException("it printed bytes that are not UTF-8, or a NUL character", e);
        }
    }

    private List<String> parse(String output) throws IOException {
        List<String> seeds = Stream.of(output.split("[\\s,]+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
        for (String seed : seeds) {
            if (!ADDRESS.matcher(seed).matches()) {
                throw failure("it must print only IP addresses, names with a dot, or host:port", tail(seed));
            }
        }
        return seeds;
    }

    /** The failure becomes a condition, which every token reads. The output may hold credentials, so only the log gets it. */
    private synchronized IOException failure(String cause, String output) {
        if (output.isBlank()) {
            return new IOException(cause);
        }
        if (outputLines.pass(System.nanoTime())) {
            LOG.warn("{} printed: {}{}", this, PlainText.line(output.strip()), outputLines.takeHeldBack());
        }
        return new IOException(cause + "; the log has its output");
    }

    private static String tail(String text) {
        return text.substring(Math.max(0, text.length() - SHOWN));
    }

    /** The descendants are listed first, because they cannot be found once their parent is dead. */
    private synchronized void kill() {
        if (running != null && running.isAlive()) {
            Stream.concat(Stream.of(running.toHandle()), running.descendants())
                    .toList()
                    .forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        kill();
    }

    /** Leaves out the arguments, which may hold credentials. */
    @Override
    public String toString() {
        return "the command " + words.get(0);
    }
}
