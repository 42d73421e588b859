package dev.hearsay.bench.scale;

import dev.hearsay.bench.scale.Testbed.Fault;
import dev.hearsay.bench.scale.Testbed.News;
import dev.hearsay.bench.scale.Testbed.Total;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * A cold start, a rest, events, writes, killed processes, a hung one, and a rolling update. It fails if any member misses
 * any of them. The schedule is here, so that it is the same on each testbed.
 */
final class Experiment {
    private static final int NEWS = 7;
    private static final int KILLS = 3;
    static final int VICTIMS = KILLS + 1;

    /** How much of the experiment runs. */
    enum Part {
        ALL,
        /** Only the cold start, which keeps its 10 s at any size. */
        START,
        /** The cold start and the rolling update. */
        UPDATE
    }

    /** The time between the starts of two original members. */
    private static final Duration START_INTERVAL = Duration.ofMillis(50);

    private static final Duration MASS_START = START_INTERVAL.multipliedBy(Figure.BOUNDED_MEMBERS);

    /** The time between two replacements. It gives 200 members about the pace of {@code bench/run deploy}. */
    private static final Duration REPLACEMENT_INTERVAL = Duration.ofMillis(100);

    /** Longer than the 30 s between push/pulls, so that the work of the start has ended. */
    private static final Duration SETTLING = Duration.ofSeconds(35);

    private static final Duration REST = Duration.ofSeconds(15);

    /** The time for one piece of news, in which its gossip ends. */
    private static final Duration NEWS_INTERVAL = Duration.ofSeconds(1);

    /** How long a victim lives once all list it. */
    private static final Duration VICTIM_LIFE = Duration.ofSeconds(4);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Testbed testbed;
    private final int size;
    private final Map<Figure, List<Double>> figures = new EnumMap<>(Figure.class);
    private final List<String> writes = new ArrayList<>();

    private Experiment(Testbed testbed, int size) {
        this.testbed = testbed;
        this.size = size;
    }

    /** Returns the samples of each figure that the testbed has. */
    static Map<Figure, List<Double>> run(Testbed testbed, int size, Part part) throws Exception {
        Experiment experiment = new Experiment(testbed, size);
        experiment.run(part);
        return experiment.figures;
    }

    private void run(Part part) throws Exception {
        coldStart(part == Part.START ? MASS_START.toNanos() / size : scaled(START_INTERVAL));
        // A verdict can come long after the overload that has caused it.
        testbed.pass(SETTLING);
        if (part == Part.ALL) {
            restNewsAndFaults();
        }
        if (testbed.isHearsay()) {
            add(Figure.FALSE_SUSPICIONS, testbed.seen(Sightings.FALSE_SUSPICION).members());
            if (part != Part.START) {
                rollingUpdate();
            }
        }
        add(Figure.FALSE_FAILURES, testbed.seen(Sightings.FALSE_FAILURE).members());
        add(Figure.PAUSES, perMember(Total.PAUSES));
    }

    private void restNewsAndFaults() throws Exception {
        double restingDatagrams = rest();
        news(News.EVENT, Figure.EVENT_MILLIS, Figure.EVENT_DATAGRAMS, restingDatagrams);
        if (testbed.isHearsay()) {
            news(News.WRITE, Figure.WRITE_MILLIS, Figure.WRITE_DATAGRAMS, restingDatagrams);
        }
        for (int kill = 0; kill < KILLS; kill++) {
            fault(size + kill, Fault.KILL, Figure.KILL_SECONDS);
        }
        fault(size + KILLS, Fault.STOP, Figure.HANG_SECONDS);
    }

    private void coldStart(long intervalNanos) throws Exception {
        long began = testbed.now();
        for (int member = 0; member < size; member++) {
            passUntil(began + member * intervalNanos);
            testbed.start(member);
        }
        awaitComplete();
        add(Figure.START_SECONDS, secondsSince(began));
        add(Figure.START_CPU, perMember(Total.CPU_NANOS) / 1e6);
        add(Figure.START_PAYLOAD, perMember(Total.PAYLOAD_BYTES) / 1000);
    }

    /** Replaces every member. The replacements are a quarter of the cluster ahead of the shutdowns. */
    private void rollingUpdate() throws Exception {
        double payload = perMember(Total.PAYLOAD_BYTES);
        double cpu = perMember(Total.CPU_NANOS);
        long began = testbed.now();
        int surge = size / 4;
        long[] stopping = new long[size];
        for (int step = 0; step < size + surge; step++) {
            passUntil(began + step * scaled(REPLACEMENT_INTERVAL));
            if (step < size) {
                testbed.start(size + VICTIMS + step);
            }
            if (step >= surge) {
                stopping[step - surge] = testbed.now();
                testbed.shutDown(step - surge);
            }
        }
        long longest = 0;
        for (int member = 0; member < size; member++) {
            longest = Math.max(longest, awaitSeen(Sightings.closed(member), 1) - stopping[member]);
        }
        awaitComplete();
        add(Figure.UPDATE_SECONDS, secondsSince(began));
        add(Figure.UPDATE_SHUTDOWN_SECONDS, longest / 1e9);
        add(Figure.UPDATE_CPU, (perMember(Total.CPU_NANOS) - cpu) / 1e6);
        add(Figure.UPDATE_PAYLOAD, (perMember(Total.PAYLOAD_BYTES) - payload) / 1000);
        if (!writes.isEmpty()) {
            add(Figure.UPDATE_MISSING_WRITES, missingWrites());
            add(Figure.UPDATE_LOSS_REPORTS, testbed.seen(Sightings.OWN_LOSS).members());
        }
    }

    private int missingWrites() throws Exception {
        int missing = 0;
        for (String write : writes) {
            missing += testbed.holders(write) == size ? 0 : 1;
        }
        return missing;
    }

    /** Returns the datagrams that a member sends in a second. */
    private double rest() throws Exception {
        // Asking the members for their payload costs them CPU time, so it lies outside the other measurements.
        double payload = perMember(Total.PAYLOAD_BYTES);
        long began = testbed.now();
        double cpu = perMember(Total.CPU_NANOS);
        double bytes = perMember(Total.WIRE_BYTES);
        double datagrams = perMember(Total.DATAGRAMS);
        testbed.pass(REST);
        double seconds = secondsSince(began);
        double rate = (perMember(Total.DATAGRAMS) - datagrams) / seconds;
        add(Figure.REST_DATAGRAMS, rate);
        add(Figure.REST_BYTES, (perMember(Total.WIRE_BYTES) - bytes) / seconds);
        add(Figure.REST_CPU, (perMember(Total.CPU_NANOS) - cpu) / seconds / 1e6);
        add(Figure.REST_PAYLOAD, (perMember(Total.PAYLOAD_BYTES) - payload) / secondsSince(began));
        return rate;
    }

    private void news(News news, Figure delay, Figure cost, double restingDatagrams) throws Exception {
        long began = testbed.now();
        double before = perMember(Total.DATAGRAMS);
        for (int i = 0; i < NEWS; i++) {
            String name = news.name() + i;
            long sent = testbed.send(news, (7 + 31 * i) % size, name);
            if (news == News.WRITE) {
                writes.add(name);
            }
            testbed.pass(NEWS_INTERVAL);
            add(delay, (awaitSeen(name, size) - sent) / 1e6);
        }
        add(cost, (perMember(Total.DATAGRAMS) - before - restingDatagrams * secondsSince(began)) / NEWS);
    }

    private void fault(int victim, Fault fault, Figure delay) throws Exception {
        testbed.start(victim);
        awaitSeen(Sightings.joined(Testbed.name(victim)), size);
        testbed.pass(VICTIM_LIFE);
        long began = testbed.now();
        testbed.hit(fault);
        add(delay, (awaitSeen(Sightings.failed(Testbed.name(victim)), size) - began) / 1e9);
    }

    /** Each change costs every member processor time, so the intervals grow beyond the size that the bounds are for. */
    private long scaled(Duration interval) {
        return interval.toNanos() * Math.max(size, Figure.BOUNDED_MEMBERS) / Figure.BOUNDED_MEMBERS;
    }

    private void passUntil(long time) throws InterruptedException {
        testbed.pass(Duration.ofNanos(Math.max(0, time - testbed.now())));
    }

    private void awaitComplete() throws Exception {
        if (!await(testbed::isComplete)) {
            throw new IllegalStateException("some members do not list all others");
        }
    }

    /** Returns when the last of so many members saw that. */
    private long awaitSeen(String what, int members) throws Exception {
        if (!await(() -> testbed.seen(what).members() == members)) {
            throw new IllegalStateException(
                    "only " + testbed.seen(what).members() + " of " + members + " members have seen " + what);
        }
        return testbed.seen(what).last();
    }

    private boolean await(Callable<Boolean> condition) throws Exception {
        long deadline = testbed.now() + PATIENCE.toNanos();
        while (!condition.call()) {
            if (testbed.now() - deadline > 0) {
                return false;
            }
            testbed.pass(POLL_INTERVAL);
        }
        return true;
    }

    private double perMember(Total total) throws Exception {
        return testbed.total(total) / size;
    }

    private double secondsSince(long time) {
        return (testbed.now() - time) / 1e9;
    }

    private void add(Figure figure, double value) {
        if (!Double.isNaN(value)) {
            figures.computeIfAbsent(figure, any -> new ArrayList<>()).add(value);
            System.out.printf(Locale.ROOT, "  %-44s %10.2f%n", figure.title, value);
        }
    }
}
