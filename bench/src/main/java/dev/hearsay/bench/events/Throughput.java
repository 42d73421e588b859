package dev.hearsay.bench.events;

import dev.hearsay.bench.Machine;
import dev.hearsay.core.Bytes;
import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * How many user events, or writes to shared state, twenty members take each second. All members send. The rate rises until a
 * listener misses something or the members fall behind.
 */
public final class Throughput {
    private static final int MEMBERS = 20;
    private static final List<String> KINDS = List.of("events", "writes", "serf", "agents");

    /** Lets the news of the joins die down. */
    private static final int SETTLE_SECONDS = 5;

    private static final int WARM_UP_RATE = 2000;
    private static final int MAX_WARM_UP_ROUNDS = 20;

    /** The JVM is warm when its compilers work for less than this in a round of two seconds. */
    private static final int WARM_COMPILER_MILLIS = 60;

    /** An arrival is late if it comes this long after the last send. */
    private static final int GOSSIP_SECONDS = 2;

    /** An arrival is lost if it has not come this much later: every member has had a push/pull by then. */
    private static final int REPAIR_SECONDS = 35;

    /** The members keep up while at most this share of arrivals is late, and sending takes at most this much longer. */
    private static final double TOLERANCE = 0.02;

    /** Divides {@link #MEMBERS}, so each member has one sending thread. */
    private static final int THREADS = 4;

    /** Counters that explain a loss. */
    private static final List<String> LOSSES = List.of(
            "user_events_stale",
            "updates_dropped",
            "listener_events_dropped",
            "state_listener_dropped",
            "state_overruns",
            "state_hot_dropped",
            "state_withheld",
            "state_wanted",
            "suspicions_raised");

    private final LongAdder arrivals = new LongAdder();
    private final Members members;
    private final int seconds;
    private int sent;

    private Throughput(String kind, int seconds) {
        this.seconds = seconds;
        Consumer<Bytes> count = payload -> arrivals.increment();
        this.members = switch (kind) {
            case "events" -> new OneJvm(MEMBERS, count, Carrier.EVENTS).encrypted();
            case "writes" -> new OneJvm(MEMBERS, count, Carrier.WRITES).encrypted();
            case "serf" -> new Agents(true, "127.93.84", MEMBERS, count);
            default -> new Agents(false, "127.93.83", MEMBERS, count);
        };
    }

    /** Arguments: seconds at each rate (5), kinds separated by commas (events,writes,serf), the first and the last rate. */
    public static void main(String[] args) throws Exception {
        int seconds = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        List<String> kinds = args.length > 1 ? List.of(args[1].split(",")) : KINDS.subList(0, 3);
        int first = args.length > 2 ? Integer.parseInt(args[2]) : 250;
        int last = args.length > 3 ? Integer.parseInt(args[3]) : 1_000_000;
        if (!KINDS.containsAll(kinds)) {
            System.err.println("kinds are " + kinds + ": must be among " + KINDS);
            System.exit(2);
        }
        for (String kind : kinds) {
            try {
                new Throughput(kind, seconds).measure(first, last);
            } catch (IOException e) {
                System.out.println(kind + ": not measured: " + e.getMessage());
            }
        }
        System.exit(0);
    }

    private void measure(int first, int last) throws Exception {
        try (members) {
            members.start();
            TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
            if (members instanceof OneJvm) {
                warmUp();
            }
            int sustained = 0;
            for (int rate = first; rate <= last && sustains(rate); rate = next(first, rate)) {
                sustained = rate;
            }
            System.out.println(members.kind() + ": " + sustained + " a second without a loss");
        }
    }

    /** Two steps double the rate: 2, 3, 4, 6, 8 and so on. */
    private static int next(int first, int rate) {
        boolean doubled = rate % first == 0 && Integer.bitCount(rate / first) == 1;
        return doubled ? rate + rate / 2 : first * 2 * Integer.highestOneBit(rate / first);
    }

    /** Keeps the JIT compilers' work out of the measurement. Each round waits for its arrivals, so a slow machine is not overrun. */
    private void warmUp() throws Exception {
        CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
        long millis = Long.MAX_VALUE;
        for (int round = 0; round < MAX_WARM_UP_ROUNDS && millis >= WARM_COMPILER_MILLIS; round++) {
            long before = compilers.getTotalCompilationTime();
            int rate = Math.min(WARM_UP_RATE, (round + 1) * WARM_UP_RATE / 4);
            long expected = arrivals.sum() + 2L * rate * MEMBERS;
            send(2 * rate, rate);
            long lost = missing(expected, REPAIR_SECONDS);
            if (lost > 0) {
                System.out.println(members.kind() + ", warm-up at " + rate + "/s: " + lost + " arrivals lost");
                return;
            }
            millis = compilers.getTotalCompilationTime() - before;
        }
    }

    private boolean sustains(int rate) throws Exception {
        Map<String, Long> before = losses();
        int count = rate * seconds;
        long expected = arrivals.sum() + (long) count * MEMBERS;
        CpuProfile profile = CpuProfile.start();
        long began = System.nanoTime();
        send(count, rate);
        double took = Machine.seconds(began);
        String shares = profile.stop(count);
        long late = missing(expected, GOSSIP_SECONDS);
        boolean keptUp = late <= TOLERANCE * count * MEMBERS && took <= (1 + TOLERANCE) * seconds;
        long lost = keptUp ? missing(expected, REPAIR_SECONDS) : late;
        Map<String, Long> losses = losses();
        before.forEach((name, value) -> losses.merge(name, -value, Long::sum));
        losses.values().removeIf(value -> value == 0);
        System.out.printf(
                Locale.ROOT,
                "%s, %d/s (sent %.0f/s): of %d arrivals %d late, %s %s%n",
                members.kind(),
                rate,
                count / took,
                (long) count * MEMBERS,
                late,
                keptUp ? lost + " lost" : "fell behind",
                losses.isEmpty() ? "" : losses);
        if (members instanceof OneJvm) {
            System.out.println("    " + shares);
        }
        return keptUp && lost == 0;
    }

    private Map<String, Long> losses() throws IOException {
        Map<String, Long> losses = new TreeMap<>(members.sums());
        losses.keySet().retainAll(LOSSES);
        losses.put("datagrams_overflowed", Machine.datagramsOverflowed());
        return losses;
    }

    /** The members send in turn, evenly spaced. */
    private void send(int count, int rate) throws Exception {
        int first = sent;
        sent += count;
        long began = System.nanoTime();
        // A call to an agent waits for its answer. A call in this JVM does not.
        int parallel = members instanceof OneJvm ? 1 : THREADS;
        List<Callable<Integer>> senders = new ArrayList<>();
        for (int thread = 0; thread < parallel; thread++) {
            int offset = thread;
            senders.add(() -> {
                for (int i = offset; i < count; i += parallel) {
                    TimeUnit.NANOSECONDS.sleep(began + i * 1_000_000_000L / rate - System.nanoTime());
                    members.fire(i % MEMBERS, first + i);
                }
                return offset;
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(parallel);
        try {
            for (Future<Integer> sender : threads.invokeAll(senders)) {
                sender.get();
            }
        } finally {
            threads.shutdown();
        }
    }

    /** Waits at most so long for all arrivals, and returns how many are missing. */
    private long missing(long expected, int atMostSeconds) throws InterruptedException {
        long began = System.nanoTime();
        while (arrivals.sum() < expected && Machine.seconds(began) < atMostSeconds) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
        return expected - arrivals.sum();
    }
}
