package dev.hearsay.core.dissemination;

/** Bytes or messages that may be sent: so many each second, and as many as one second's at once after a quiet time (token bucket). */
public final class TokenBucket {
    private static final double NANOS_PER_SECOND = 1e9;

    private final long perSecond;
    private double saved;
    private long savedAt;
    private boolean started;

    /** A full one. */
    public TokenBucket(long perSecond) {
        this.perSecond = perSecond;
        this.saved = perSecond;
    }

    /** Whether something may be sent now: what it costs may then run into debt. */
    public boolean open(long now) {
        if (!started) {
            started = true;
            savedAt = now;
        }
        saved = Math.min((double) perSecond, saved + (now - savedAt) * (perSecond / NANOS_PER_SECOND));
        savedAt = now;
        return saved > 0;
    }

    /** So much has been sent. */
    public void spend(int amount) {
        saved -= amount;
    }

    /** So much has been sent without asking. It takes what is saved up, and adds no debt. */
    public void drain(int amount) {
        saved = Math.min(saved, Math.max(0, saved - amount));
    }

    /** How long until something may be sent again, in nanoseconds; 0 for now. */
    public long untilOpen(long now) {
        return open(now) ? 0 : (long) (-saved * NANOS_PER_SECOND / perSecond) + 1;
    }

    /** Whether at least half of it is saved up. */
    public boolean halfFull(long now) {
        return open(now) && 2 * saved >= perSecond;
    }

    /** Whether it is full: nothing has been spent for a while. */
    public boolean full(long now) {
        return open(now) && saved >= perSecond;
    }
}
