package dev.hearsay.bench.map;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Times writes that wait for other members. {@code copy SYSTEM} runs three processes, of which this one writes.
 * {@code all MEMBERS} runs that many members of Hearsay in this process. Values have 100 bytes, and each writer waits for
 * one write before it begins the next. The property {@code seconds} sets the length of a measurement.
 */
public final class ConfirmTrial {
    private static final int PROCESSES = 3;
    private static final int MANY_WRITERS = 32;
    private static final int KEYS = 10_000;
    private static final int SECONDS = Integer.getInteger("seconds", 5);
    private static final String VALUE = "x".repeat(100);

    private ConfirmTrial() {}

    public static void main(String[] args) throws Exception {
        // The members' threads would keep a failed run alive.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        switch (args[0]) {
            case "copy" -> oneCopy(args[1]);
            case "all" -> allCopies(Integer.parseInt(args[1]));
            default -> {
                MapTrial.startMember(args[1], Integer.parseInt(args[2]));
                // The input ends with the writer's process.
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private static void oneCopy(String system) throws Exception {
        Replica writer = MapTrial.startMember(system, 0);
        for (int number = 1; number < PROCESSES; number++) {
            startProcess(ConfirmTrial.class, "member", system, String.valueOf(number));
        }
        MapTrial.await(List.of(writer), each -> each.members() == PROCESSES);
        // Three JIT compilers share the cores with the load, so the warm-up is long.
        measure(system + ", one copy", 6 * SECONDS, key -> writer.putWithCopy(key, VALUE));
    }

    /** Starts a JVM with this one's options, whose input ends with this process. */
    static Process startProcess(Class<?> main, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .inheritIO()
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .start();
    }

    private static void allCopies(int members) throws Exception {
        HearsayReplica writer =
                (HearsayReplica) MapTrial.start("Hearsay", members).get(0);
        measure("Hearsay, all of " + members, SECONDS, key -> writer.putAtAll(key, VALUE));
    }

    private static void measure(String label, int warmUpSeconds, Consumer<String> put) throws Exception {
        run(MANY_WRITERS, warmUpSeconds, put);
        run(1, SECONDS, put);
        for (int writers : List.of(1, MANY_WRITERS)) {
            long cpuBefore = cpuNanos();
            long[] nanos = run(writers, SECONDS, put);
            long cpu = cpuNanos() - cpuBefore;
            Arrays.sort(nanos);
            System.out.printf(
                    Locale.ROOT,
                    "%-20s %2d writers: %,7d writes/s, mean %,6.0f us, median %,6d us, p99 %,7d us, CPU of all %,5d us a write%n",
                    label,
                    writers,
                    nanos.length / SECONDS,
                    Arrays.stream(nanos).average().orElseThrow() / 1000,
                    nanos[nanos.length / 2] / 1000,
                    nanos[(int) (nanos.length * 0.99)] / 1000,
                    cpu / nanos.length / 1000);
        }
    }

    /** Returns each write's time in nanoseconds. */
    private static long[] run(int writers, int seconds, Consumer<String> put) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        Callable<LongStream> writer = () -> {
            LongStream.Builder times = LongStream.builder();
            for (long began = System.nanoTime(); began - end < 0; began = System.nanoTime()) {
                put.accept("customer/" + ThreadLocalRandom.current().nextInt(KEYS));
                times.add(System.nanoTime() - began);
            }
            return times.build();
        };
        ExecutorService threads = Executors.newFixedThreadPool(writers);
        LongStream all = LongStream.empty();
        for (Future<LongStream> times : threads.invokeAll(Collections.nCopies(writers, writer))) {
            all = LongStream.concat(all, times.get());
        }
        threads.shutdown();
        return all.toArray();
    }

    /** Returns the CPU time of this process and its children. */
    static long cpuNanos() {
        return Stream.concat(
                        Stream.of(ProcessHandle.current()),
                        ProcessHandle.current().children())
                .mapToLong(each -> each.info().totalCpuDuration().orElseThrow().toNanos())
                .sum();
    }
}
