package dev.hearsay.bench;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a thread has used since it began, as Linux counts it.
 *
 * @param name without numbers at its end, so that the threads of a pool have the same
 * @param cpuNanos time on a processor
 * @param wakeUps how often it went to sleep of its own accord
 */
record ThreadUsage(String name, long cpuNanos, long wakeUps) {
    static final ThreadUsage NONE = new ThreadUsage("", 0, 0);

    /** The threads of a process, by their ids. */
    static Map<String, ThreadUsage> of(long pid) throws IOException {
        Map<String, ThreadUsage> threads = new TreeMap<>();
        try (DirectoryStream<Path> tasks = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path task : tasks) {
                try {
                    threads.put(task.getFileName().toString(), read(task));
                } catch (IOException e) {
                    // A thread may end while it is read.
                    if (Files.exists(task)) {
                        throw e;
                    }
                }
            }
        }
        return threads;
    }

    private static ThreadUsage read(Path task) throws IOException {
        List<String> status = Files.readAllLines(task.resolve("status"));
        String times = Files.readString(task.resolve("schedstat"));
        return new ThreadUsage(
                field(status, "Name:").replaceAll("[-#0-9]+$", ""),
                Long.parseLong(times.substring(0, times.indexOf(' '))),
                Long.parseLong(field(status, "voluntary_ctxt_switches:")));
    }

    private static String field(List<String> status, String key) {
        return status.stream()
                .filter(line -> line.startsWith(key))
                .findFirst()
                .orElseThrow()
                .substring(key.length())
                .trim();
    }
}
