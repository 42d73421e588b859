package dev.hearsay.bench.puts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Awaited puts a second at a lone member, beside Redis with the same durability. The two take turns. Linux only. */
public final class PutBench {
    static final int KEYS = 50_000;
    static final int VALUE_BYTES = 100;

    private static final int[] WRITERS = {1, 32};
    private static final int ROUNDS = 3;

    /** What a completed write survives: nothing, a crash of the process, or a loss of power. */
    enum Durability {
        NONE,
        STORE,
        SYNC
    }

    private PutBench() {}

    /** Arguments: the seconds of each round (5), then any of {@code none}, {@code store} and {@code sync} (all). */
    public static void main(String[] args) throws Exception {
        int seconds = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        List<Durability> chosen = Stream.of(args)
                .skip(1)
                .map(name -> Durability.valueOf(name.toUpperCase(Locale.ROOT)))
                .toList();
        System.out.println("       writers    puts/s   Redis/s   ratio  bytes/put  CPU us/put");
        for (Durability durability : chosen.isEmpty() ? List.of(Durability.values()) : chosen) {
            Path folder = Files.createTempDirectory("hearsay-puts");
            try {
                compare(durability, folder, seconds);
            } finally {
                delete(folder);
            }
        }
    }

    private static void compare(Durability durability, Path folder, int seconds) throws Exception {
        try (HearsayPuts hearsay = new HearsayPuts(durability, folder);
                RedisPuts redis = new RedisPuts(durability, folder)) {
            hearsay.measure(1, seconds);
            for (int writers : WRITERS) {
                List<HearsayPuts.Round> ours = new ArrayList<>();
                List<Double> theirs = new ArrayList<>();
                for (int round = 0; round < ROUNDS; round++) {
                    ours.add(hearsay.measure(writers, seconds));
                    theirs.add(redis.rate(writers));
                }
                ours.sort(Comparator.comparingDouble(HearsayPuts.Round::rate));
                theirs.sort(null);
                print(durability, writers, ours.get(ROUNDS / 2), theirs.get(ROUNDS / 2));
            }
        }
        if (durability != Durability.NONE) {
            System.out.printf(Locale.ROOT, "       restart: %.3f s%n", HearsayPuts.restartSeconds(durability, folder));
        }
    }

    private static void print(Durability durability, int writers, HearsayPuts.Round ours, double redis) {
        System.out.printf(
                Locale.ROOT,
                "%-6s %7d %9.0f %9.0f %7.2f %10d %11d%n",
                durability.name().toLowerCase(Locale.ROOT),
                writers,
                ours.rate(),
                redis,
                ours.rate() / redis,
                ours.bytesPerPut(),
                ours.cpuNanosPerPut() / 1000);
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
