package dev.hearsay.bench.scale;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * A cluster with default settings, on which the {@link Experiment} runs. Members are numbered from 0. Victims get the
 * numbers after them, and do not count as members. Times are nanoseconds on the clock of {@link #now}.
 */
interface Testbed extends AutoCloseable {
    /** The members start one after another, spread over at least this time. */
    Duration START = Duration.ofSeconds(10);

    /** What all members have used or counted since their start. */
    enum Total {
        CPU_NANOS,
        /** With IP headers. */
        WIRE_BYTES,
        PAYLOAD_BYTES,
        DATAGRAMS,
        /** How often a member found that it had run late. */
        PAUSES
    }

    /** How news travels. */
    enum News {
        EVENT,
        WRITE
    }

    /** What happens to a victim, by the name of its signal. */
    enum Fault {
        KILL,
        STOP
    }

    static String name(int member) {
        return "n" + member;
    }

    static String address(int member) {
        return "127.9." + member / 250 + "." + (member % 250 + 1);
    }

    /** Returns the seeds, each named by that function of its number. */
    static String[] seeds(IntFunction<String> naming) {
        return new String[] {naming.apply(0), naming.apply(1), naming.apply(2)};
    }

    /** Returns how many nanoseconds after the first member that member may start. */
    static long startsAfter(int member, int members) {
        return START.toNanos() * member / members;
    }

    /** Starts all members. */
    void start() throws Exception;

    /** Returns whether every member lists all others. */
    boolean isComplete() throws Exception;

    /** Returns the total, or NaN if it cannot be measured here. */
    double total(Total total) throws Exception;

    /** Returns whether the members have shared state, and report their suspicions. */
    default boolean isHearsay() {
        return true;
    }

    /** Has a member send news with that name, and returns when it did. */
    long send(News news, int member, String name) throws Exception;

    /** Starts a victim in a process of its own. */
    void startVictim(int victim) throws Exception;

    /** Hits the victim that started last. */
    void hit(Fault fault) throws Exception;

    /** Returns which members have seen that. */
    Sightings.Tally seen(String what) throws Exception;

    default long now() {
        return System.nanoTime();
    }

    default void pass(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
    }

    @Override
    void close();
}
