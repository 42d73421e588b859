package dev.hearsay.core.dissemination;

/** A token bucket for bytes or messages. It refills at a fixed rate, and holds one second's worth. */
public final class TokenBucket {
    private static final double NANOS_PER_SECOND = 1e9;

    private final long perSecond;
    private double saved;
    private long savedAt;
    private boolean started;

    /** Creates a full bucket. */
    public TokenBucket(long perSecond) {
        this.perSecond = perSecond;
        this.saved = perSecond;
    }

    /** Returns whether anything may be sent. Its cost may then put the bucket into debt. */
    public boolean open(long now) {
        if (!started) {
            started = true;
            savedAt = now;
        }
        saved = Math.min((double) perSecond, saved + (now - savedAt) * (perSecond / NANOS_PER_SECOND));
        savedAt = now;
        return saved > 0;
    }

    /** Takes tokens, even if that leaves a debt. */
    public void spend(int amount) {
        saved -= amount;
    }

    /** Takes as many of the tokens as there are, and adds no debt. */
    public void drain(int amount) {
        saved = Math.min(saved, Math.max(0, saved - amount));
    }

    /** Returns the nanoseconds until something may be sent again; 0 if it may now. */
    public long untilOpen(long now) {
        return open(now) ? 0 : (long) (-saved * NANOS_PER_SECOND / perSecond) + 1;
    }

    /** Returns the nanoseconds until the bucket covers that amount, or is full. */
    public long untilCovers(long amount, long now) {
        long wanted = Math.min(amount, perSecond);
        return covers(wanted, now) ? 0 : (long) ((wanted - saved) * NANOS_PER_SECOND / perSecond) + 1;
    }

    /** Returns whether that amount can be spent without a debt. */
    public boolean covers(long amount, long now) {
        return open(now) && saved >= amount;
    }

    /** Returns whether the bucket is at least half full. */
    public boolean halfFull(long now) {
        return open(now) && 2 * saved >= perSecond;
    }

    /** Returns whether the bucket is full, so that nothing was spent for a while. */
    public boolean full(long now) {
        return open(now) && saved >= perSecond;
    }
}
