package dev.hearsay.node.lease;

import dev.hearsay.api.lease.Claim;
import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.LeaseException;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** A lease or claim in the application's hands. Any thread. */
abstract class Handle implements Grant {
    private final FeatureContext context;
    private final long token;
    private final Runnable release;
    private final CompletableFuture<Void> ended;
    private final AtomicBoolean over = new AtomicBoolean();
    private volatile boolean released;
    private boolean closed;

    private Handle(FeatureContext context, long token, Runnable release) {
        this.context = context;
        this.token = token;
        this.release = release;
        this.ended = context.loop().promise();
    }

    static Time now(NodeLoop loop) {
        return new Time(loop.nanoTime(), loop.wallMillis() * 1000);
    }

    @Override
    public long token() {
        return token;
    }

    @Override
    public boolean isHeld() {
        return !over.get();
    }

    @Override
    public CompletableFuture<Void> ended() {
        return ended;
    }

    /** Ends it for the application, and gives nothing back. */
    void end() {
        if (over.compareAndSet(false, true)) {
            context.promises().complete(ended, null);
        }
    }

    /** Returns whether the grant has ended before the application closed it. */
    boolean isLost() {
        return !isHeld() && !released;
    }

    @Override
    public boolean release() {
        giveBack();
        return released;
    }

    @Override
    public void close() {
        if (giveBack() && !released) {
            throw new LeaseException(
                    "the " + this + " was lost before it was closed, so another member may have held it meanwhile",
                    true,
                    false);
        }
    }

    /** Returns whether this is the first call. */
    private boolean giveBack() {
        boolean first;
        synchronized (this) {
            first = !closed;
            closed = true;
            released |= first && isHeld();
        }
        end();
        context.loop().command(release);
        return first;
    }

    /** Reads the clocks itself, because the loop may be stalled when the lease expires. */
    static final class OfLease extends Handle implements Lease {
        private final NodeLoop loop;
        private final String name;
        private final long grantedNanos;
        private Time until;
        private boolean expired;

        OfLease(FeatureContext context, String name, long token, Time until, Runnable release) {
            super(context, token, release);
            this.loop = context.loop();
            this.name = name;
            this.until = until;
            this.grantedNanos = now(loop).until(until);
        }

        /** Moves the end. Returns false if the lease has expired, which the application may have seen. */
        synchronized boolean renew(Time later) {
            boolean inTime = nanosLeft() > 0;
            until = later;
            return inTime;
        }

        /** Returns whether renewals have failed for so long that a careful holder, such as {@code hearsay lock}, gives up. */
        boolean endangered() {
            return nanosLeft() < grantedNanos * 2 / 5;
        }

        private synchronized long nanosLeft() {
            long left = now(loop).until(until);
            expired |= left <= 0;
            return expired ? 0 : left;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public boolean isHeld() {
            return super.isHeld() && nanosLeft() > 0;
        }

        @Override
        public Duration remaining() {
            return Duration.ofNanos(super.isHeld() ? nanosLeft() : 0);
        }

        @Override
        public String toString() {
            return "lease '" + name + "' with token " + token();
        }
    }

    static final class OfClaim extends Handle implements Claim {
        private final List<String> names;
        private final int agreed;

        OfClaim(FeatureContext context, List<String> names, long token, int agreed, Runnable release) {
            super(context, token, release);
            this.names = names;
            this.agreed = agreed;
        }

        @Override
        public List<String> names() {
            return names;
        }

        @Override
        public int agreed() {
            return agreed;
        }

        @Override
        public String toString() {
            return "claim of " + names + " with token " + token();
        }
    }
}
