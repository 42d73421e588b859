package dev.hearsay.bench.events;

import dev.hearsay.bench.Machine;
import java.io.IOException;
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

/**
 * How many user events, or writes to shared state, twenty members take each second. All members send. The rate doubles until a
 * listener misses something or the members fall behind.
 */
public final class Throughput {
    private static final int MEMBERS = 20;
    private static final List<String> KINDS = List.of("events", "writes", "serf", "agents");

    /** Lets the news of the joins die down. */
    private static final int SETTLE_SECONDS = 5;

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
            "state_overruns",
            "state_hot_dropped",
            "state_withheld",
            "suspicions_raised");

    private final Arrivals arrivals = new Arrivals(MEMBERS);
    private final Members members;
    private final int seconds;
    private int sent;

    private Throughput(String kind, int seconds) {
        this.seconds = seconds;
        this.members = switch (kind) {
            case "events" -> new OneJvm(MEMBERS, arrivals, OneJvm.Carrier.EVENTS).encrypted();
            case "writes" -> new OneJvm(MEMBERS, arrivals, OneJvm.Carrier.WRITES).encrypted();
            case "serf" -> new Agents(true, "127.93.84", MEMBERS, arrivals);
            default -> new Agents(false, "127.93.83", MEMBERS, arrivals);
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
            int sustained = 0;
            for (int rate = first; rate <= last && sustains(rate); rate *= 2) {
                sustained = rate;
            }
            System.out.println(members.kind() + ": " + sustained + " a second without a loss");
        }
    }

    private boolean sustains(int rate) throws Exception {
        Map<String, Long> before = losses();
        int count = rate * seconds;
        long expected = arrivals.all() + (long) count * MEMBERS;
        CpuProfile profile = CpuProfile.start();
        long began = System.nanoTime();
        send(count, rate);
        double took = Machine.seconds(began);
        String shares = profile.stop();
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
        List<Callable<Integer>> senders = new ArrayList<>();
        for (int thread = 0; thread < THREADS; thread++) {
            int offset = thread;
            senders.add(() -> {
                for (int i = offset; i < count; i += THREADS) {
                    TimeUnit.NANOSECONDS.sleep(began + i * 1_000_000_000L / rate - System.nanoTime());
                    members.fire(i % MEMBERS, first + i);
                }
                return offset;
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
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
        while (arrivals.all() < expected && Machine.seconds(began) < atMostSeconds) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
        return expected - arrivals.all();
    }
}
