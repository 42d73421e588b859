package dev.hearsay.core.membership;

import dev.hearsay.core.Message;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Claims to the names of live members from other addresses. The newest for each name is remembered for a while: if the
 * holder turns out to be gone, it was a restart elsewhere, and the name is the claimant's.
 *
 * <p>A flood of claims must neither fill the application's queue nor cause a probe each. Bounded by the table: one
 * entry a member.
 */
final class PendingNameClaims {
    /** For this long after an event about a name, further claims are only counted. A guess. */
    static final long QUIET_NANOS = 60_000_000_000L;

    /** For this long after a probe of the holder, claims cause no further one. A guess. */
    static final long PROBED_NANOS = 5_000_000_000L;

    /** How long a claim waits for the holder to be given up: longer than the longest suspicion among 1,000 members. */
    static final long WAITING_NANOS = 120_000_000_000L;

    private static final long NEVER = Long.MIN_VALUE / 2;

    private final Map<String, Entry> entries = new HashMap<>();

    /** What is known of one name. */
    private static final class Entry {
        long toldAt = NEVER;
        long probedAt = NEVER;
        long expiresAt;

        Message.@Nullable Alive claim;
    }

    /** Remembers a claim that is newer than what its holder says. */
    void claimed(Message.Alive claim, long now) {
        Entry entry = entries.computeIfAbsent(claim.node(), any -> new Entry());
        Message.Alive older = entry.claim;
        if (older == null || !Incarnation.newer(older.incarnation(), claim.incarnation())) {
            entry.claim = claim;
            entry.expiresAt = now + WAITING_NANOS;
        }
    }

    /** Returns whether to tell the application of a claim to that name, and if so starts a quiet time. */
    boolean worthTelling(String name, long now) {
        Entry entry = entries.computeIfAbsent(name, any -> new Entry());
        if (now - entry.toldAt < QUIET_NANOS) {
            return false;
        }
        entry.toldAt = now;
        return true;
    }

    /** Returns whether to probe the holder of that name, and if so starts a time without probes. */
    boolean worthProbing(String name, long now) {
        Entry entry = entries.get(name);
        if (entry == null || now - entry.probedAt < PROBED_NANOS) {
            return false;
        }
        entry.probedAt = now;
        return true;
    }

    /** Returns the claim that waits for the holder to go; null if there is none or it has expired. */
    Message.@Nullable Alive find(String name, long now) {
        Entry entry = entries.get(name);
        return entry != null && now - entry.expiresAt < 0 ? entry.claim : null;
    }

    /** Removes the claim, and returns it as {@link #find} does. */
    Message.@Nullable Alive take(String name, long now) {
        Message.Alive claim = find(name, now);
        Entry entry = entries.get(name);
        if (entry != null) {
            entry.claim = null;
        }
        return claim;
    }

    /** The holder runs, so the claimant is a second process. Its claim lasts only as long as it repeats it. */
    void onHolderAnswered(String name, long now) {
        Entry entry = entries.isEmpty() ? null : entries.get(name);
        if (entry != null && entry.expiresAt - now > PROBED_NANOS) {
            entry.expiresAt = now + PROBED_NANOS;
        }
    }

    /** Drops the claim if the holder's new incarnation is at least as high. */
    void outbid(String name, long incarnation) {
        Entry entry = entries.get(name);
        Message.Alive claim = entry == null ? null : entry.claim;
        if (entry != null && claim != null && !Incarnation.newer(claim.incarnation(), incarnation)) {
            entry.claim = null;
        }
    }

    /** Forgets a member. */
    void forgotten(String name) {
        entries.remove(name);
    }
}
