package dev.hearsay.core.state.time;

import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.WallTime;
import dev.hearsay.core.state.merge.StateContext;
import dev.hearsay.core.state.spread.Partners;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sets the {@link HybridClock} to the pool's time. That is this machine's clock, unless most live members are further
 * than the skew away on one side; then it is their median. Members report their machines' clocks, so nothing feeds back.
 *
 * <p>Exchanges bring the clocks of random members. While those agree, nothing else happens. Otherwise the node polls
 * the voters: all members, or in a large pool a sample that is the same everywhere.
 *
 * <p>The time does not flap, because it takes a majority to change it in either direction, a silent voter counts for
 * the present time, and the node returns to its own clock only within half the skew.
 */
public final class PoolTime {
    /** An even number, so that a voter that comes and goes can turn a majority into a tie, but not into its opposite. */
    private static final int MAX_VOTERS = 32;
    /** How many clocks must be known to trust the own one, if there are that many other members. A guess. */
    private static final int MIN_CLOCKS = 3;
    /** The node polls if more than one in so many recent readings contradict its clock. */
    private static final int DISSENT_DIVISOR = 4;
    /** How long it takes to read what has waited in the socket during a pause. A guess. */
    private static final long BACKLOG_NANOS = 1_000_000_000;

    /** The offsets of the earliest and the latest time that may be the true one, in milliseconds. */
    private record Range(long earliest, long latest) {
        static final Range OWN_CLOCK = new Range(0, 0);
    }

    private final String self;
    private final HybridClock clock;
    private final Counters counters;
    private final Partners partners;
    private final long skew;
    private final long interval;
    private final ClockCheck check;
    private final ClockReadings readings = new ClockReadings();

    private WallTime machine = new WallTime(0, 0);
    private boolean started;
    private List<String> voters = List.of();
    private long votersVersion;
    private boolean inDoubt;
    private boolean agreed;
    /** The pool's time minus the machine's, in milliseconds. */
    private long shift;
    /** See {@link #offsetMillis}. */
    private long offset;
    /** By how many milliseconds the true time may be earlier than the pool's. */
    private long lag;

    private long reportedOffset;
    private long smallError;
    private long syncedMillis;
    private @Nullable Long resumedAt;
    private @Nullable Long polledAt;

    public PoolTime(String self, StateContext context, Partners partners) {
        this.self = self;
        this.clock = context.clock();
        this.counters = context.counters();
        this.partners = partners;
        this.skew = clock.skewMillis();
        this.check = new ClockCheck(partners, skew);
        this.interval = context.config().exchangeNanos();
    }

    /** Takes a reading of the machine's clock. If that was set, the pool's time runs on until the voters have answered. */
    public void onClock(long wallMillis, long now) {
        long step = wallMillis - machine.at(now);
        machine = new WallTime(wallMillis, now);
        if (started && Math.abs(step) > WallTime.STEP_MILLIS) {
            // The machine may have been suspended, and its monotonic clock with it.
            readings.clear();
            check.reset();
            shift -= shift != 0 || Math.abs(step) > skew ? step : 0;
            review(now);
        }
        started = true;
        clock.set(wallMillis + shift, now);
    }

    /** Notes that the process has stood still. Readings that have waited meanwhile would make other clocks look slow. */
    public void onPause(long nanos, long now) {
        if (nanos / 1_000_000 > skew / 2) {
            resumedAt = now;
            readings.clear();
            review(now);
        }
    }

    /** Records what a member's machine clock shows. */
    public void hear(String member, long wallMillis, long now) {
        if (Math.abs(wallMillis - machine.at(now)) > skew) {
            counters.count(Counter.STATE_CLOCKS_APART);
        }
        boolean possible = wallMillis >= 0 && wallMillis < HybridClock.MAX_MILLIS / 4;
        if (possible && (resumedAt == null || now - resumedAt >= BACKLOG_NANOS)) {
            readings.add(member, new WallTime(wallMillis, now), voters);
            review(now);
        }
    }

    /** Records the clock in a member's answer to an exchange that began at {@code askedAt}. */
    public void onAnswer(String member, long wallMillis, long askedAt, long now) {
        check.onAnswer(member, new WallTime(wallMillis, now), askedAt, machine);
    }

    /** Returns whether exchanges should go on, because this machine's clock is in doubt. */
    public boolean wantsReadings() {
        return !agreed || check.wantsReadings();
    }

    /** Notes that this node, or its earlier process, was last in sync with another member at that time. */
    public void onSynced(long wallMillis, long now) {
        syncedMillis = wallMillis;
        review(now);
    }

    /** Called each interval. Tells the application when the machine's clock goes wrong, and when it is right again. */
    public void onTick(long now, Outbox out) {
        readings.removeIf(member -> partners.live(member) == null);
        review(now);
        smallError = offset == 0 ? check.review(machine) : 0;
        if (Long.signum(offset) != Long.signum(reportedOffset)) {
            reportedOffset = offset;
            out.emit(new Event.StateClockApart(offset));
        }
    }

    /** Returns the voters to ask for their clocks. While they answer, that is one in each interval on average. */
    public List<Member> poll(long now) {
        if (!inDoubt || (polledAt != null && now - polledAt < interval / 2)) {
            return List.of();
        }
        polledAt = now;
        List<Member> due = new ArrayList<>();
        for (String voter : voters) {
            Member member = partners.live(voter);
            if (member != null && readings.of(voter, now - voters.size() * interval) == null) {
                due.add(member);
            }
        }
        return due;
    }

    private void review(long now) {
        long[] recent = readings.recentOffsets(machine);
        int dissent = 0;
        for (long each : recent) {
            dissent += Math.abs(each) > skew ? 1 : 0;
        }
        inDoubt = shift != 0 || offset != 0 || dissent * DISSENT_DIVISOR > recent.length;
        Range possible = inDoubt ? vote(recent, now) : Range.OWN_CLOCK;
        lag = shift - possible.earliest > skew ? shift - possible.earliest : 0;
        long latest = possible.latest;
        boolean few = recent.length == 0 || (recent.length < MIN_CLOCKS && recent.length < partners.count(MIN_CLOCKS));
        if (few) {
            latest = Math.max(latest, syncedMillis - machine.at(now));
        }
        clock.setLead(latest - shift > skew ? latest - shift : 0);
        agreed = !few && shift == 0 && lowerMedian(recent) >= -skew && upperMedian(recent) <= skew;
    }

    /** Decides on the shift, and returns which times may be the true one. */
    private Range vote(long[] recent, long now) {
        if (voters.isEmpty() || votersVersion != partners.version()) {
            votersVersion = partners.version();
            voters = partners.commonSample(MAX_VOTERS);
        }
        long[] votes = new long[voters.size()];
        int silent = 0;
        for (int i = 0; i < votes.length; i++) {
            WallTime reading =
                    voters.get(i).equals(self) ? machine : readings.of(voters.get(i), now - 2 * MAX_VOTERS * interval);
            votes[i] = reading == null ? shift : reading.minus(machine);
            silent += reading == null ? 1 : 0;
        }
        Arrays.sort(votes);
        long low = lowerMedian(votes);
        long high = upperMedian(votes);
        long next = nextShift(low, high);
        // The delay of packets must not move the time back and forth.
        if (next != shift && (next == 0 || Math.abs(next - shift) > WallTime.STEP_MILLIS)) {
            shift = next;
            clock.set(machine.at(now) + shift, now);
        }
        if (2 * silent >= votes.length) {
            return recent.length == 0 ? new Range(shift, shift) : new Range(recent[0], recent[recent.length - 1]);
        }
        long others = shift != 0 ? shift : high > -low ? high : low;
        offset = Math.abs(others) > (offset == 0 && shift == 0 ? skew : skew / 2) ? -others : 0;
        // Each silent voter may yet turn out to have the earlier time, or the later one.
        return new Range(votes[(votes.length - 1) / 2 - silent], votes[votes.length / 2 + silent]);
    }

    /** Returns the shift for these two medians of the votes. In a tie they differ, and the node stays with the nearer. */
    private long nextShift(long low, long high) {
        if (shift == 0) {
            return low > skew ? low : high < -skew ? high : 0;
        }
        long nearer = Math.abs(shift - low) < Math.abs(shift - high) ? low : high;
        return Math.abs(nearer) > skew / 2 ? nearer : 0;
    }

    private static long lowerMedian(long[] sorted) {
        return sorted[(sorted.length - 1) / 2];
    }

    private static long upperMedian(long[] sorted) {
        return sorted[sorted.length / 2];
    }

    /** Returns the earliest time that may be the true one. It is the pool's time, unless the vote is undecided. */
    public WallTime earliest() {
        WallTime wall = clock.wall();
        return lag == 0 ? wall : new WallTime(wall.millis() - lag, wall.readAt());
    }

    /** Returns what this machine's clock shows, in milliseconds since 1970. */
    public long machineMillis(long now) {
        return machine.at(now);
    }

    /**
     * Returns by how many milliseconds this machine's clock is ahead of those of at least half of the members. It is
     * negative if the clock is behind, and 0 within the skew.
     */
    public long offsetMillis() {
        return offset;
    }

    /** Like {@link #offsetMillis}, for an error of seconds that is within the skew. */
    public long smallErrorMillis() {
        return smallError;
    }

    /** Returns whether enough clocks are known, and most of them agree with this machine's. */
    public boolean agreed() {
        return agreed;
    }
}
