package system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.json.JsonMapper;

/** Appends the application's events to the history of its pool. */
@NullMarked
final class History {
    static final JsonMapper JSON = new JsonMapper();
    static final String PROCESS = System.getenv("PROCESS");

    private History() {}

    static void record(String type, Map<String, Object> fields) {
        Map<String, Object> event = new HashMap<>(fields);
        event.putAll(Map.of("type", type, "process", PROCESS, "at", now()));
        try (OutputStream history = new FileOutputStream(System.getenv("HISTORY"), true)) {
            writeLine(history, JSON.writeValueAsString(event));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void writeLine(OutputStream out, String line) {
        synchronized (out) {
            try {
                out.write((line + "\n").getBytes(UTF_8));
                out.flush();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Seconds of Linux's monotonic clock, which all processes share. */
    static double now() {
        return System.nanoTime() / 1e9;
    }
}
