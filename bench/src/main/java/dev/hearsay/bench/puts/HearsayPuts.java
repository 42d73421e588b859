package dev.hearsay.bench.puts;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.bench.Machine;
import dev.hearsay.bench.puts.PutBench.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/** A lone member with a full map, and threads that overwrite random keys with random bytes. */
final class HearsayPuts implements AutoCloseable {
    private static final String MAP = "m";

    private final Cluster cluster;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    record Round(double rate, long bytesPerPut, long cpuNanosPerPut) {}

    HearsayPuts(Durability durability, Path folder) {
        cluster = start(durability, folder);
        Map<String, byte[]> all = new HashMap<>();
        for (int i = 0; i < PutBench.KEYS; i++) {
            all.put("key" + i, randomValue());
        }
        cluster.state().map(MAP, Codec.BYTES).putAll(all).join();
    }

    private static Cluster start(Durability durability, Path folder) {
        Hearsay.Builder builder = Hearsay.builder().name("writer").bind("127.0.0.1", 0);
        if (durability != Durability.NONE) {
            builder.stateStore(folder.resolve("state"), durability == Durability.SYNC);
        }
        return builder.start();
    }

    /** Returns the time from a start with the store in that folder until a first write completes. */
    static double restartSeconds(Durability durability, Path folder) {
        long began = System.nanoTime();
        Cluster restarted = start(durability, folder);
        try (restarted) {
            restarted.state().map(MAP, Codec.BYTES).put("key0", randomValue()).join();
            return Machine.seconds(began);
        } finally {
            restarted.closed().join();
        }
    }

    Round measure(int writers, int seconds) throws Exception {
        long bytes = bytesWritten();
        long cpu = Machine.cpuNanos();
        long began = System.nanoTime();
        Callable<Long> writer = () -> write(began, seconds);
        long puts = 0;
        for (Future<Long> count : threads.invokeAll(Collections.nCopies(writers, writer))) {
            puts += count.get();
        }
        return new Round(
                puts / Machine.seconds(began), (bytesWritten() - bytes) / puts, (Machine.cpuNanos() - cpu) / puts);
    }

    private long write(long began, int seconds) {
        var map = cluster.state().map(MAP, Codec.BYTES);
        long puts = 0;
        do {
            map.put("key" + ThreadLocalRandom.current().nextInt(PutBench.KEYS), randomValue())
                    .join();
            puts++;
        } while (Machine.seconds(began) < seconds);
        return puts;
    }

    private static byte[] randomValue() {
        byte[] value = new byte[PutBench.VALUE_BYTES];
        ThreadLocalRandom.current().nextBytes(value);
        return value;
    }

    /** Returns the bytes that this process has passed to write calls. */
    private static long bytesWritten() throws IOException {
        String field = "wchar: ";
        return Files.readAllLines(Path.of("/proc/self/io")).stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.substring(field.length())))
                .sum();
    }

    @Override
    public void close() {
        threads.shutdown();
        cluster.close();
        cluster.closed().join();
    }
}
