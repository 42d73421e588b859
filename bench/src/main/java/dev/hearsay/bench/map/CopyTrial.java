package dev.hearsay.bench.map;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Measures what the second copy of a default write gains and costs, with a process for each member.
 *
 * <p>{@code kills} counts the completed writes that a survivor lacks, after writers have halted at their last write's end.
 * {@code adds} calls {@code counter.add} without waiting: in a healthy cluster, and at a member whose peers are frozen.
 */
public final class CopyTrial {
    private static final int KILLS = 10;
    private static final int WRITES = 2_000;
    private static final int SECONDS = Integer.getInteger("seconds", 5);

    /** Outlasts the detection of two failures, and a write's timeout. */
    private static final Duration VERDICTS = Duration.ofSeconds(30);

    private CopyTrial() {}

    public static void main(String[] args) throws Exception {
        // The members' threads would keep a failed run alive.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
            Runtime.getRuntime().halt(1);
        });
        switch (args[0]) {
            case "kills" -> kills(new HearsayReplica(0).cluster());
            case "adds" -> adds(new HearsayReplica(0).cluster());
            case "writer" -> write(Integer.parseInt(args[1]));
            default -> {
                new HearsayReplica(Integer.parseInt(args[1]));
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private static void kills(Cluster survivor) throws Exception {
        for (int number = 1; number <= KILLS; number++) {
            if (ConfirmTrial.startProcess(CopyTrial.class, "writer", String.valueOf(number))
                            .waitFor()
                    != 0) {
                throw new IllegalStateException("a writer has failed");
            }
        }
        // What was on its way arrives meanwhile.
        Thread.sleep(2_000);
        int lost = KILLS * WRITES - survivor.state().map("m", Codec.TEXT).size();
        System.out.printf(Locale.ROOT, "%d kills have lost %,d of %,d completed writes%n", KILLS, lost, KILLS * WRITES);
    }

    private static void write(int number) {
        HearsayReplica writer = new HearsayReplica(number);
        for (int key = 0; key < WRITES; key++) {
            writer.put(number + "/" + key, "paid");
        }
    }

    private static void adds(Cluster writer) throws Exception {
        List<Process> others = List.of(
                ConfirmTrial.startProcess(CopyTrial.class, "member", "1"),
                ConfirmTrial.startProcess(CopyTrial.class, "member", "2"));
        while (writer.liveMembers().size() < 3) {
            Thread.sleep(100);
        }
        State state = writer.state();
        add("warm-up", state);
        add("warm-up, confirmedBy(0)", state.confirmedBy(0));
        add("healthy", state);
        add("healthy, confirmedBy(0)", state.confirmedBy(0));
        for (Process other : others) {
            new ProcessBuilder("sh", "-c", "kill -STOP " + other.pid()).start().waitFor();
        }
        add("just cut off", state);
        Thread.sleep(VERDICTS.toMillis());
        add("cut off", state);
        add("cut off, confirmedBy(0)", state.confirmedBy(0));
        others.forEach(Process::destroyForcibly);
    }

    private static void add(String label, State state) throws InterruptedException {
        State.SharedCounter counter = state.counter(label);
        LongAdder failed = new LongAdder();
        LongAdder ended = new LongAdder();
        long calls = 0;
        long longest = 0;
        long began = System.nanoTime();
        for (long before = began; before - began < TimeUnit.SECONDS.toNanos(SECONDS); calls++) {
            var _ = counter.add(1).handle((total, failure) -> {
                failed.add(failure == null ? 0 : 1);
                ended.increment();
                return null;
            });
            long now = System.nanoTime();
            longest = Math.max(longest, now - before);
            before = now;
        }
        // Writes apply in the order of their calls.
        state.confirmedBy(0).counter(label).add(0).join();
        double seconds = (System.nanoTime() - began) / 1e9;
        while (ended.sum() < calls) {
            Thread.sleep(10);
        }
        System.out.printf(
                Locale.ROOT,
                "%-24s %,9.0f adds/s, longest call %,5d ms, %,d of %,d applied, %,d failed%n",
                label,
                calls / seconds,
                TimeUnit.NANOSECONDS.toMillis(longest),
                counter.value(),
                calls,
                failed.sum());
    }
}
