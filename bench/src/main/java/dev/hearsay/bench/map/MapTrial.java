package dev.hearsay.bench.map;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One measurement of {@link MapBench}, in a JVM of its own. It prints one line. */
public final class MapTrial {
    private static final int MEMBERS = 3;

    /** A system that needs longer is reported as not done. */
    private static final int LIMIT_SECONDS = 120;

    /** Loads of values from this size on are repeated in the same JVM. Smaller ones are many, and warm it up themselves. */
    private static final int REPEATED_BYTES = 2_000;

    private static final int WARM_UP_LOADS = 4;
    private static final int WARM_LOADS = 5;

    private MapTrial() {}

    /** Takes {@code put}, {@code putAll}, {@code heap} or {@code restart}, a system, the number of keys and a value's bytes. */
    public static void main(String[] args) throws Exception {
        // The members' threads would keep a failed run alive.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        int keys = Integer.parseInt(args[2]);
        int bytes = Integer.parseInt(args[3]);
        Consumer<String> finish = result -> {
            System.out.printf(
                    Locale.ROOT, "%-8s %-10s %,9d keys of %,6d B: %s%n", args[0], args[1], keys, bytes, result);
            Runtime.getRuntime().halt(0);
        };
        CompletableFuture.delayedExecutor(LIMIT_SECONDS, TimeUnit.SECONDS)
                .execute(() -> finish.accept("NOT done after " + LIMIT_SECONDS + " s"));
        String figure = switch (args[0]) {
            case "restart" -> restart(keys, bytes);
            case "heap" -> heap(start(args[1], MEMBERS), keys, bytes);
            default -> loads(start(args[1], MEMBERS), keys, bytes, args[0].equals("putAll"));
        };
        finish.accept(figure);
    }

    /** Starts members, and waits until they know each other and have written once, which sets up Hazelcast's partitions. */
    static List<Replica> start(String system, int members) throws ReflectiveOperationException, InterruptedException {
        List<Replica> all = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            all.add(startMember(system, i));
        }
        await(all, each -> each.members() == members);
        all.get(0).put("customer/0", "");
        Thread.sleep(2_000);
        return all;
    }

    static Replica startMember(String system, int number) throws ReflectiveOperationException {
        Class<? extends Replica> type = system.equals("Hearsay")
                ? HearsayReplica.class
                : Class.forName("dev.hearsay.peers." + system + "Replica").asSubclass(Replica.class);
        return type.getConstructor(int.class).newInstance(number);
    }

    /** Returns values of random letters, each an object of its own. */
    static Map<String, String> values(int keys, int bytes) {
        return values(0, keys, bytes);
    }

    private static Map<String, String> values(int first, int keys, int bytes) {
        Random random = new Random(1);
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = first; i < first + keys; i++) {
            values.put(
                    "customer/" + i, new String(random.ints(bytes, 'a', 'z' + 1).toArray(), 0, bytes));
        }
        return values;
    }

    /** Seconds until the writer's calls have returned and until all members have the keys, and seconds of CPU time. */
    private record Load(double written, double atAll, double cpu) {
        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT, "written after %.2f s, at all after %.2f s, CPU %.2f s", written, atAll, cpu);
        }
    }

    /** Returns the first load, and the median of the warm ones. */
    private static String loads(List<Replica> all, int keys, int bytes, boolean oneCall) throws InterruptedException {
        Load cold = load(all, 0, values(keys, bytes), oneCall);
        if (bytes < REPEATED_BYTES) {
            return cold.toString();
        }
        List<Load> later = new ArrayList<>();
        for (int i = 1; i < WARM_UP_LOADS + WARM_LOADS; i++) {
            later.add(load(all, i * keys, values(i * keys, keys, bytes), oneCall));
        }
        List<Load> warm = later.stream()
                .skip(WARM_UP_LOADS - 1)
                .sorted(Comparator.comparingDouble(Load::atAll))
                .toList();
        return "cold: " + cold + "; warm: " + warm.get(WARM_LOADS / 2);
    }

    private static Load load(List<Replica> all, int keysBefore, Map<String, String> values, boolean oneCall)
            throws InterruptedException {
        long cpuBefore = ConfirmTrial.cpuNanos();
        long start = System.nanoTime();
        if (oneCall) {
            all.get(0).putAll(values);
        } else {
            values.forEach(all.get(0)::put);
        }
        long written = System.nanoTime() - start;
        await(all, each -> each.size() == keysBefore + values.size());
        return new Load(written / 1e9, (System.nanoTime() - start) / 1e9, (ConfirmTrial.cpuNanos() - cpuBefore) / 1e9);
    }

    private static String heap(List<Replica> all, int keys, int bytes) throws InterruptedException {
        long before = usedHeap();
        values(keys, bytes).forEach(all.get(0)::put);
        await(all, each -> each.size() == keys);
        // Queues and buffers empty meanwhile.
        Thread.sleep(5_000);
        return (usedHeap() - before) / all.size() / keys + " B of heap for an entry";
    }

    private static long usedHeap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static String restart(int keys, int bytes) throws IOException {
        Path folder = Files.createTempDirectory("hearsay-bench");
        Hearsay.Builder builder = HearsayReplica.builder(0).stateStore(folder.resolve("state"));
        try (Cluster first = builder.start()) {
            first.state().map("m", Codec.TEXT).putAll(values(keys, bytes)).join();
        }
        long start = System.nanoTime();
        try (Cluster second = builder.start()) {
            return second.state().map("m", Codec.TEXT).size() + " readable after " + since(start);
        } finally {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(folder);
        }
    }

    static void await(List<Replica> all, Predicate<Replica> condition) throws InterruptedException {
        for (long asked = System.nanoTime(); !all.stream().allMatch(condition); asked = System.nanoTime()) {
            // Counting Pekko's keys is work for it, and must not crowd out replication.
            Thread.sleep(10 + 4 * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - asked));
        }
    }

    private static String since(long start) {
        return String.format(Locale.ROOT, "%.2f s", (System.nanoTime() - start) / 1e9);
    }
}
