package dev.hearsay.core.state;

/**
 * Decides when an {@link Exchange} can be left out. Acks carry the sum of their sender's state as a hint. While hints keep
 * coming and agree, each exchange that finds no difference doubles the pause before the next. Exchanges go on all the same,
 * because they carry the clocks and horizons by which tombstones are dropped. Only a node that has never heard of any state
 * ends them.
 */
final class ExchangePace {
    /** More entries a second by mail are a flood. */
    private static final int FLOOD_RATE = 4096;

    /** The pause between exchanges in a flood. */
    private static final int FLOOD_INTERVALS = 4;

    /** The longest pause, and how many exchanges a grace period has at least. Members of earlier releases rely on both. */
    private static final long LONGEST_PAUSE_NANOS = 30_000_000_000L;

    private static final int LEAST_EXCHANGES_PER_GRACE = 32;

    private final StateTable table;
    private final UnreplicatedWrites unreplicated;
    private final OtherClocks clocks;
    private final long longestPause;
    private final long interval;

    /** Otherwise writes spread by exchanges alone, and every pause would delay them. */
    private final boolean pushes;

    /** How long an equal hint counts. */
    private final long hintNanos;

    private long hintedUntil;
    private long begunAt;

    /** When an exchange began or was seen open last. */
    private long activeAt;

    /** How many entries had been mailed, and when, as {@link #yields} was asked last. */
    private long mail;

    private long mailAt;

    /** Whether any exchange has come to its end. A newcomer's must not wait. */
    private boolean caughtUp;

    /** From the beginning of the last exchange to the next; 0 while there is a reason to compare. */
    private long pause;

    /** Whether the last exchange found no difference. */
    private boolean equal;

    private long comparedSum;

    /** Whether there is shared state in this pool, or may have been. */
    private boolean used;

    /** The pace of a node that gets about one ack each protocol period. */
    ExchangePace(StateContext context, UnreplicatedWrites unreplicated, OtherClocks clocks, long periodNanos) {
        this.table = context.table();
        this.unreplicated = unreplicated;
        this.clocks = clocks;
        this.interval = context.config().exchangeNanos();
        this.longestPause = Math.min(
                Math.max(5 * interval / 2, LONGEST_PAUSE_NANOS),
                context.config().graceNanos() / LEAST_EXCHANGES_PER_GRACE);
        this.hintNanos = 2 * Math.max(interval, periodNanos);
        StateConfig.Mode mode = context.config().mode();
        this.pushes = mode == StateConfig.Mode.PUSH || mode == StateConfig.Mode.PUSH_THEN_PULL;
    }

    void start(long now) {
        hintedUntil = now;
        mailAt = now;
        begunAt = now;
    }

    /** Whether no exchange is needed at this moment. */
    boolean rests(long now) {
        used |= table.size() > 0;
        if (now - hintedUntil >= 0) {
            return false;
        }
        if (table.sum() != comparedSum || unreplicated.size() > 0 || !clocks.agree(now)) {
            pause = 0;
        }
        return equal && pause > interval && (!used || now - begunAt < pause);
    }

    /**
     * Whether to begin no exchange at this tick because of a flood of mail. It would find mostly what is on its way. Fetching that puts a busy
     * node further behind, which makes the next difference larger.
     *
     * @param allMail entries that have ever come or gone by mail
     * @param underWay whether the last exchange is still open: those of a node that is behind take seconds
     */
    boolean yields(long allMail, boolean underWay, long now) {
        activeAt = underWay ? now : activeAt;
        boolean flood = allMail - mail > FLOOD_RATE * ((now - mailAt) / 1e9);
        mail = allMail;
        mailAt = now;
        return flood && caughtUp && now - activeAt < Math.min(FLOOD_INTERVALS * interval, longestPause);
    }

    /** An ack has that sum. Returns whether to compare with its sender at once, which is only to end a pause. */
    boolean onHint(long sum, long now) {
        if (sum == table.sum()) {
            hintedUntil = now + hintNanos;
            return false;
        }
        boolean paused = pause > interval && now - begunAt >= interval;
        pause = 0;
        return paused;
    }

    /** A member begins an exchange or answers one. */
    void onSummary(StateFrame.Summary summary) {
        // An older member with a horizon has to hear how far it may advance it.
        used |= summary.settled().horizon() > 0;
        if (summary.sum() != table.sum()) {
            pause = 0;
        }
    }

    /** This node begins an exchange. */
    void onBegin(long now) {
        begunAt = now;
        activeAt = now;
        comparedSum = table.sum();
        equal = false;
    }

    /** That exchange has fetched what was missing. */
    void onCaughtUp() {
        caughtUp = true;
    }

    /** That exchange has found no difference. */
    void onEqual() {
        caughtUp = true;
        equal = true;
        if (pushes) {
            pause = Math.min(Math.max(interval, 2 * pause), longestPause);
        }
    }
}
