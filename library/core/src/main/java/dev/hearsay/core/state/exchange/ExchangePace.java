package dev.hearsay.core.state.exchange;

import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.merge.StateContext;
import dev.hearsay.core.state.merge.UnreplicatedWrites;
import dev.hearsay.core.state.table.StateTable;
import dev.hearsay.core.state.time.PoolTime;

/**
 * Decides when an {@link Exchange} can be left out. Acks carry the sum of their sender's state as a hint. While hints keep
 * coming and agree, each exchange that finds no difference doubles the pause before the next. Exchanges go on all the same,
 * because they carry the clocks and horizons by which tombstones are dropped. Only a node that has never heard of any state
 * ends them.
 */
final class ExchangePace {
    /** Mail counts as a flood above this many entries a second. A guess. */
    private static final int FLOOD_RATE = 4096;

    /** The pause between exchanges in a flood, in intervals. A guess. */
    private static final int FLOOD_INTERVALS = 4;

    /** The longest pause, and the fewest exchanges in a grace period. */
    private static final long MAX_PAUSE_NANOS = 30_000_000_000L;

    private static final int MIN_EXCHANGES_PER_GRACE = 32;

    private final StateTable table;
    private final UnreplicatedWrites unreplicated;
    private final PoolTime time;
    private final long longestPause;
    private final long interval;

    /** Whether writes are pushed. Otherwise they spread by exchanges alone, and every pause would delay them. */
    private final boolean pushes;

    /** How long a matching hint stays valid. */
    private final long hintNanos;

    private long hintedUntil;
    private long begunAt;

    /** When an exchange last began or was last seen open. */
    private long activeAt;

    /** The count of mailed entries at the last call of {@link #yields}, and the time of that call. */
    private long mail;

    private long mailAt;

    /** Whether any exchange has completed. A newcomer must not postpone its first. */
    private boolean caughtUp;

    /** Time from the start of the last exchange to the next; 0 while there is a reason to compare. */
    private long pause;

    /** Whether the last exchange found no difference. */
    private boolean equal;

    private long comparedSum;

    /** Whether this pool has shared state, or may have had some. */
    private boolean used;

    /** Creates the pace for a node that gets about one ack each protocol period. */
    ExchangePace(StateContext context, UnreplicatedWrites unreplicated, PoolTime time, long periodNanos) {
        this.table = context.table();
        this.unreplicated = unreplicated;
        this.time = time;
        this.interval = context.config().exchangeNanos();
        this.longestPause = Math.min(
                Math.max(5 * interval / 2, MAX_PAUSE_NANOS), context.config().graceNanos() / MIN_EXCHANGES_PER_GRACE);
        this.hintNanos = 2 * Math.max(interval, periodNanos);
        StateConfig.Mode mode = context.config().mode();
        this.pushes = mode == StateConfig.Mode.PUSH || mode == StateConfig.Mode.PUSH_THEN_PULL;
    }

    void start(long now) {
        hintedUntil = now;
        mailAt = now;
        begunAt = now;
    }

    /** Returns whether no exchange is needed at this moment. */
    boolean rests(long now) {
        used |= table.size() > 0;
        if (now - hintedUntil >= 0) {
            return false;
        }
        if (table.sum() != comparedSum || unreplicated.size() > 0 || time.wantsReadings()) {
            pause = 0;
        }
        return equal && pause > interval && (!used || now - begunAt < pause);
    }

    /**
     * Samples the rate of mail, and returns whether to skip this tick's exchange because of a flood. The exchange would
     * mostly find entries that are already on their way. Fetching them puts a busy node further behind, which makes the
     * next difference larger.
     *
     * @param allMail how many entries have ever come or gone by mail
     * @param underWay whether the last exchange is still open, which takes seconds at a node that is behind
     */
    boolean yields(long allMail, boolean underWay, long now) {
        activeAt = underWay ? now : activeAt;
        boolean flood = allMail - mail > FLOOD_RATE * ((now - mailAt) / 1e9);
        mail = allMail;
        mailAt = now;
        return flood && caughtUp && now - activeAt < Math.min(FLOOD_INTERVALS * interval, longestPause);
    }

    /**
     * Notes the sum in an ack. Returns whether to compare with its sender at once, which happens only to end a pause.
     */
    boolean onHint(long sum, long now) {
        if (sum == table.sum()) {
            hintedUntil = now + hintNanos;
            return false;
        }
        boolean paused = pause > interval && now - begunAt >= interval;
        pause = 0;
        return paused;
    }

    /** Notes a summary with which another member begins or answers an exchange. */
    void onSummary(StateFrame.Summary summary) {
        if (summary.sum() != table.sum()) {
            pause = 0;
        }
    }

    /** Notes that this node begins an exchange. */
    void onBegin(long now) {
        begunAt = now;
        activeAt = now;
        comparedSum = table.sum();
        equal = false;
    }

    /** Notes that the exchange has fetched what was missing. */
    void onCaughtUp() {
        caughtUp = true;
    }

    /** Notes that the exchange has found no difference, and doubles the pause. */
    void onEqual() {
        caughtUp = true;
        equal = true;
        if (pushes) {
            pause = Math.min(Math.max(interval, 2 * pause), longestPause);
        }
    }
}
