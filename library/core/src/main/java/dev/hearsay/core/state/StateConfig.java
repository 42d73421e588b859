package dev.hearsay.core.state;

import java.time.Duration;

/**
 * How shared state spreads, and how much of it there may be. Immutable; {@link #DEFAULTS} are for a LAN.
 *
 * @param enabled whether this member takes part. If not, it stores and sends nothing
 * @param mode how writes spread; default {@link Mode#PUSH_THEN_PULL}
 * @param fanout to how many members a round goes, 1 to 32, default 4. Spreading takes log(n) / log(fanout) hops, so
 *     more are faster, but cost announcements
 * @param switchHops after how many hops an entry is no longer pushed but announced, 0 to 16; -1, the default, for as
 *     many as reach about a tenth of the members: log_f(n / 10). One more hop multiplies the duplicates by the fanout;
 *     one less costs some members the time of a fetch. With 0, even the writer only announces
 * @param rounds how often each member pushes or announces a new entry, 1 to 16, default 3. A share of e^(-fanout *
 *     rounds) of the members hears of it only in an exchange
 * @param roundNanos the pause between rounds; default 10 ms. The first round comes after
 *     {@link dev.hearsay.core.Config#forwardDelayNanos()}. While other members' writes come more than 16 times a second,
 *     the pause is up to 14 times as long, unless a round has an own write or fills a packet. Among up to 128 members,
 *     a small own write goes to all without waiting for a round, unless a member cannot keep up
 * @param exchangeNanos how often a member compares its state with another, default 1 s. A comparison costs about 100
 *     bytes. Members whose acks show that they are in sync compare more rarely, and so do those in a flood of writes
 * @param bytesPerSecond the most bytes of entries that this member sends in all. The default, {@link #UNCAPPED},
 *     lets bulk writes go as fast as the network link carries them, and gives gossip 8 MiB
 * @param peerBytesPerSecond the most bytes of entries that one member gets on request; default 4 MiB
 * @param maxEntries how many entries there may be, tombstones included; default 1,000,000. Other members' writes may
 *     exceed this and {@code maxBytes} by a tenth, and per-member values by a fifth. A member on real sockets lowers
 *     that default to one for each KiB of heap
 * @param maxBytes how many bytes all entries may take in memory; default 256 MiB. A member on real sockets lowers that
 *     default to a third of the heap
 * @param maxValueBytes longest value of an entry, at most {@value #MOST_VALUE_BYTES}, default 65,536. What does not fit
 *     into a packet is announced, and fetched over a stream
 * @param maxBacklogBytes how many bytes of this member's own writes may wait to be pushed; then a write is refused.
 *     Beyond an eighth of it, writes complete later.
 *     Default 4 MiB
 * @param graceNanos how long a tombstone is kept beyond {@link dev.hearsay.core.Config#reapFailedAfterNanos()}, and how
 *     long a nearly full state keeps one, unless a member that is not responding lacks it; default 1 h
 * @param skewNanos how far this machine's clock may differ from most members' before the member warns and uses the
 *     cluster's time instead. Default 1 min; less than a second counts as one. An expired entry gives up its value
 *     after twice this time
 * @param leaseNanos how long a member's own per-member values hold after it has last confirmed them, which it does at
 *     half that time; default 1 h
 */
public record StateConfig(
        boolean enabled,
        Mode mode,
        int fanout,
        int switchHops,
        int rounds,
        long roundNanos,
        long exchangeNanos,
        long bytesPerSecond,
        long peerBytesPerSecond,
        int maxEntries,
        long maxBytes,
        int maxValueBytes,
        long maxBacklogBytes,
        long graceNanos,
        long skewNanos,
        long leaseNanos) {

    /** How writes spread. In every mode an exchange finds what was missed. */
    public enum Mode {
        /** Each member pushes a new entry in all its rounds. */
        PUSH,
        /** Nothing is pushed. At each exchange, a member fetches what it lacks. */
        PULL,
        /** Nothing is pushed. At each exchange, both sides get what they lack. */
        PUSH_PULL,
        /**
         * An entry is pushed while it is young. Then it is announced in a few bytes, and a member that lacks it fetches
         * it once.
         */
        PUSH_THEN_PULL
    }

    /** The upper limit of {@link #maxValueBytes}. */
    public static final int MOST_VALUE_BYTES = 1 << 20;

    /** The highest {@link #bytesPerSecond}, and its default. A higher rate counts as this one. */
    public static final long UNCAPPED = 1L << 40;

    /** An eighth of this fills the largest batch. */
    private static final int RATE_BACKLOG_BYTES = 10 << 20;

    private static final int MAX_FANOUT = 32;
    private static final int MAX_ROUNDS = 16;

    /** The defaults, which suit a LAN. */
    public static final StateConfig DEFAULTS = new StateConfig(
            true,
            Mode.PUSH_THEN_PULL,
            4,
            -1,
            3,
            Duration.ofMillis(10).toNanos(),
            Duration.ofSeconds(1).toNanos(),
            UNCAPPED,
            4 << 20,
            1_000_000,
            256 << 20,
            1 << 16,
            4 << 20,
            Duration.ofHours(1).toNanos(),
            Duration.ofMinutes(1).toNanos(),
            Duration.ofHours(1).toNanos());

    /** Switches shared state off. */
    public static final StateConfig OFF = DEFAULTS.with(b -> b.enabled = false);

    /** Checks the ranges. */
    public StateConfig {
        between("fanout", fanout, 1, MAX_FANOUT);
        between("switchHops", switchHops, -1, MAX_ROUNDS);
        between("rounds", rounds, 1, MAX_ROUNDS);
        between("roundNanos", roundNanos, 1, Long.MAX_VALUE);
        between("exchangeNanos", exchangeNanos, 1_000_000, Long.MAX_VALUE);
        between("bytesPerSecond", bytesPerSecond, 1 << 10, Long.MAX_VALUE);
        bytesPerSecond = Math.min(bytesPerSecond, UNCAPPED);
        between("peerBytesPerSecond", peerBytesPerSecond, 1 << 10, 1L << 40);
        between("maxEntries", maxEntries, 1, Integer.MAX_VALUE);
        between("maxBytes", maxBytes, 1, Long.MAX_VALUE);
        between("maxValueBytes", maxValueBytes, 0, MOST_VALUE_BYTES);
        between("maxBacklogBytes", maxBacklogBytes, 1, Long.MAX_VALUE);
        between("graceNanos", graceNanos, 1, Long.MAX_VALUE);
        between("skewNanos", skewNanos, 0, Long.MAX_VALUE);
        between("leaseNanos", leaseNanos, 1_000_000_000L, Long.MAX_VALUE);
    }

    private static void between(String name, long value, long least, long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException("state " + name + " is " + value + ": must be " + least
                    + (most == Long.MAX_VALUE ? " or more" : " to " + most));
        }
    }

    /**
     * Returns a copy with that {@link #bytesPerSecond}, and with the limits that go with it. A member that asks gets half
     * of the rate. The backlog grows to half a second's worth, up to 10 MiB, so bulk writes travel in larger batches.
     *
     * @param rate bytes a second, 1,024 or more
     */
    public StateConfig withRate(long rate) {
        return with(changes -> {
            changes.bytesPerSecond = rate;
            changes.peerBytesPerSecond = Math.max(1 << 10, Math.min(rate, UNCAPPED) / 2);
            changes.maxBacklogBytes = Math.max(maxBacklogBytes, Math.min(rate / 2, RATE_BACKLOG_BYTES));
        });
    }

    /** Returns a copy with some settings changed. */
    public StateConfig with(java.util.function.Consumer<Changes> changes) {
        Changes all = new Changes(this);
        changes.accept(all);
        return all.made();
    }

    /** A mutable copy of the settings, for {@link #with}. Meanings and units are those of the record's components. */
    public static final class Changes {
        /** See {@link StateConfig#enabled}. */
        public boolean enabled;

        /** See {@link StateConfig#mode}. */
        public Mode mode;

        /** See {@link StateConfig#fanout}. */
        public int fanout;

        /** See {@link StateConfig#switchHops}. */
        public int switchHops;

        /** See {@link StateConfig#rounds}. */
        public int rounds;

        /** See {@link StateConfig#roundNanos}. */
        public long roundNanos;

        /** See {@link StateConfig#exchangeNanos}. */
        public long exchangeNanos;

        /** See {@link StateConfig#bytesPerSecond}. */
        public long bytesPerSecond;

        /** See {@link StateConfig#peerBytesPerSecond}. */
        public long peerBytesPerSecond;

        /** See {@link StateConfig#maxEntries}. */
        public int maxEntries;

        /** See {@link StateConfig#maxBytes}. */
        public long maxBytes;

        /** See {@link StateConfig#maxValueBytes}. */
        public int maxValueBytes;

        /** See {@link StateConfig#maxBacklogBytes}. */
        public long maxBacklogBytes;

        /** See {@link StateConfig#graceNanos}. */
        public long graceNanos;

        /** See {@link StateConfig#skewNanos}. */
        public long skewNanos;

        /** See {@link StateConfig#leaseNanos}. */
        public long leaseNanos;

        private Changes(StateConfig from) {
            enabled = from.enabled;
            mode = from.mode;
            fanout = from.fanout;
            switchHops = from.switchHops;
            rounds = from.rounds;
            roundNanos = from.roundNanos;
            exchangeNanos = from.exchangeNanos;
            bytesPerSecond = from.bytesPerSecond;
            peerBytesPerSecond = from.peerBytesPerSecond;
            maxEntries = from.maxEntries;
            maxBytes = from.maxBytes;
            maxValueBytes = from.maxValueBytes;
            maxBacklogBytes = from.maxBacklogBytes;
            graceNanos = from.graceNanos;
            skewNanos = from.skewNanos;
            leaseNanos = from.leaseNanos;
        }

        private StateConfig made() {
            return new StateConfig(
                    enabled,
                    mode,
                    fanout,
                    switchHops,
                    rounds,
                    roundNanos,
                    exchangeNanos,
                    bytesPerSecond,
                    peerBytesPerSecond,
                    maxEntries,
                    maxBytes,
                    maxValueBytes,
                    maxBacklogBytes,
                    graceNanos,
                    skewNanos,
                    leaseNanos);
        }
    }
}
