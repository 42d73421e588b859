package dev.hearsay.bench.scale;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * A cluster with default settings, on which the {@link Experiment} runs. Members have the numbers of their {@link Role}.
 * Times are nanoseconds on the clock of {@link #now}.
 */
interface Testbed extends AutoCloseable {
    /** Why a member is started. Numbers begin at 0, and are given in this order. */
    enum Role {
        ORIGINAL,
        /** Has a process of its own, and counts in no figure. */
        VICTIM,
        REPLACEMENT;

        static Role of(int member, int size) {
            return member < size ? ORIGINAL : member < size + Experiment.VICTIMS ? VICTIM : REPLACEMENT;
        }

        static Role of(String name, int size) {
            return of(Integer.parseInt(name.substring(1)), size);
        }
    }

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

    /** Returns whether that member is ready, and lists a whole cluster of members in its own role. */
    static boolean listsAll(Cluster member, int size) {
        Role own = Role.of(member.self().name(), size);
        List<ClusterMember> live = member.liveMembers();
        return live.size() == size
                && live.stream().allMatch(other -> Role.of(other.name(), size) == own)
                && member.ready().isDone();
    }

    /** Starts a member, without waiting until it is ready. */
    void start(int member) throws Exception;

    /** Begins a member's graceful shutdown. */
    void shutDown(int member) throws Exception;

    /** Returns whether every member lists all others. */
    boolean isComplete() throws Exception;

    /** Returns the total, or NaN if it cannot be measured here. */
    double total(Total total) throws Exception;

    /** Returns whether the members have shared state and readiness, and report their suspicions. */
    default boolean isHearsay() {
        return true;
    }

    /** Has a member send news with that name, and returns when it did. */
    long send(News news, int member, String name) throws Exception;

    /** Returns how many of the running members have the write with that name. */
    int holders(String write) throws Exception;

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
