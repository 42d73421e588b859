package dev.hearsay.net.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.service.CheckState;
import java.io.ByteArrayOutputStream;
import java.time.Duration;

/** The start of what a target has said: as much as a check's output can hold. */
final class Output {
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private long total;

    /** Writes a timeout as a definition does. */
    static String duration(Duration time) {
        return time.toMillisPart() == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
    }

    void add(byte[] bytes) {
        kept.write(bytes, 0, Math.min(bytes.length, CheckState.MAX_OUTPUT_BYTES - kept.size()));
        total += bytes.length;
    }

    /** Returns the number of bytes so far, kept or not. */
    long total() {
        return total;
    }

    @Override
    public String toString() {
        return kept.toString(UTF_8);
    }
}
