package dev.hearsay.node.request;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.node.runtime.BufferPool;
import dev.hearsay.node.runtime.HeapBudget;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the unfinished requests of one direction. If a small heap guarantees less than the limits, one large request at a time
 * does not count, so that every member can send and handle the largest payload. Thread-safe.
 */
final class InFlight {
    /** The heap that an unfinished request takes besides its payload. Without it, small ones from many members would fill the heap. */
    static final int OVERHEAD_BYTES = 400;

    private final MessageConfig config;
    private final BufferPool pool;
    private final Map<String, Share> shares = new HashMap<>();

    /** A request above this size is large. */
    private final long largeBytes;

    private long total;

    /** The member and the size of the large request that does not count. */
    private @Nullable String exemptMember;

    private int exemptBytes;

    private final class Share {
        final BufferPool.Account account = pool.open();
        int requests;
        long payloadBytes;
    }

    InFlight(MessageConfig config, HeapBudget budget) {
        MessageConfig least = budget.forRequests(config);
        this.config = config;
        this.pool = new BufferPool(budget, least.maxBufferedBytes(), left -> Math.min(left, least.maxBytesInFlight()));
        boolean lowered = least.maxBytesInFlight() < config.maxBytesInFlight()
                || least.maxBufferedBytes() < config.maxBufferedBytes();
        this.largeBytes = lowered ? least.maxBytesInFlight() / 2 : Long.MAX_VALUE;
    }

    /** Counts a request and returns null, or returns the bound that it would exceed. */
    synchronized @Nullable String acquire(String member, int bytes) {
        Share share = shares.computeIfAbsent(member, name -> new Share());
        boolean exempt = exemptMember == null && bytes > largeBytes;
        int counted = exempt ? 0 : bytes;
        share.requests++;
        share.payloadBytes += counted;
        share.account.add(OVERHEAD_BYTES + counted);
        total += counted;
        String bound = exceeded(share, counted, exempt);
        if (bound != null) {
            uncount(member, counted);
        } else if (exempt) {
            exemptMember = member;
            exemptBytes = bytes;
        }
        return bound;
    }

    synchronized void release(String member, int bytes) {
        boolean exempt = bytes == exemptBytes && member.equals(exemptMember);
        if (exempt) {
            exemptMember = null;
        }
        uncount(member, exempt ? 0 : bytes);
    }

    private void uncount(String member, int bytes) {
        Share share = requireNonNull(shares.get(member));
        share.payloadBytes -= bytes;
        share.account.add(-OVERHEAD_BYTES - bytes);
        total -= bytes;
        if (--share.requests == 0) {
            shares.remove(member);
        }
    }

    private @Nullable String exceeded(Share share, int counted, boolean exempt) {
        if (share.requests > config.maxRequestsInFlight()) {
            return "maxRequestsInFlight is " + config.maxRequestsInFlight();
        }
        if (share.payloadBytes > config.maxBytesInFlight()) {
            return "maxBytesInFlight is " + config.maxBytesInFlight();
        }
        if (total > config.maxBufferedBytes()) {
            return "maxBufferedBytes is " + config.maxBufferedBytes();
        }
        return !exempt && share.account.isOverdrawn()
                ? "the heap has room for " + (total - counted) + " bytes of requests, unless maxBufferedBytes is set"
                : null;
    }
}
