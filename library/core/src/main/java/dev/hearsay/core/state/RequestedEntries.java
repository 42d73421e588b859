package dev.hearsay.core.state;

import dev.hearsay.core.Address;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.dissemination.TokenBucket;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The entries that this node has asked for and not got yet: each is asked for once, and again of the next who announced it, if it does not
 * come. If it comes from nobody, it may be longer than a packet on this way may be: the last is asked again, over a stream. At most
 * {@value #MOST}; what is announced beyond that, an exchange has to bring.
 *
 * <p>A stream loses nothing, so nobody else is asked while one is open, however slow the link.
 */
final class RequestedEntries {
    static final int MOST = 4096;

    /** Rounds in which an entry may come before it is asked for again. */
    private static final int ROUNDS = 3;

    /** Each so many missing entries add one more wait. Then answers are queued rather than lost, and asking again doubles the queue. */
    private static final int CONGESTED = 32;

    /** Whom else to ask. */
    private static final int MOST_OTHERS = 3;

    /** While more are missing, at a time or each second, somebody has too much to do: streams would add to it, and an exchange comes anyway. */
    private static final int MOST_OVER_STREAMS = 24;

    /** With so many open streams the link is full. Large entries that are announced then are left to an exchange. A guess. */
    private static final int MOST_STREAMS = 16;

    /** An entry that is awaited. */
    private static final class Awaited {
        final List<Address> others = new ArrayList<>();

        /** When it was asked for first. */
        final long since;

        /** Whether it was asked for over a stream. */
        boolean large;

        /** The last stream on which it was asked for; 0 if there was none. */
        long stream;

        /** Who was asked last. */
        Address asked;

        long askedAt;

        long patience;

        Awaited(Address asked, boolean large, long askedAt, long patience) {
            this.patience = patience;
            this.asked = asked;
            this.large = large;
            this.since = askedAt;
            this.askedAt = askedAt;
        }
    }

    /** After how long to ask again, in nanoseconds. */
    private final long patience;

    /**
     * After how long to leave an entry to the exchanges, in nanoseconds. What an overload leaves here was mostly replaced meanwhile, and would keep
     * out new requests for a minute.
     */
    private final long lifetime;

    /** Counts entries that are asked for over a stream because no packet brought them. */
    private final TokenBucket fallbacks = new TokenBucket(MOST_OVER_STREAMS);

    private final Sending sending;
    private final Counters counters;
    private final Map<Long, Awaited> byHash = new LinkedHashMap<>();
    private final Set<Long> openStreams = new LinkedHashSet<>();

    RequestedEntries(StateContext context, Sending sending) {
        this.patience = ROUNDS * context.config().roundNanos();
        this.lifetime = Math.max(2 * context.config().exchangeNanos(), patience << (MOST_OTHERS + 2));
        this.counters = context.counters();
        this.sending = sending;
    }

    int size() {
        return byHash.size();
    }

    /** Somebody has an entry that is new here. Returns whether to ask for it now; otherwise it is on its way. */
    boolean add(long hash, Address from, boolean large, long now) {
        Awaited known = byHash.get(hash);
        if (known == null && byHash.size() < MOST && (!large || openStreams.size() < MOST_STREAMS)) {
            byHash.put(hash, new Awaited(from, large, now, patience));
            return true;
        }
        if (known != null && known.others.size() < MOST_OTHERS) {
            known.others.add(from);
        }
        return false;
    }

    /** Whether that entry was asked for on a stream that is still open. */
    boolean isOnItsWay(long hash) {
        Awaited awaited = openStreams.isEmpty() ? null : byHash.get(hash);
        return awaited != null && openStreams.contains(awaited.stream);
    }

    /** A stream was answered, or has failed. */
    void onEnded(long stream) {
        openStreams.remove(stream);
    }

    /** It has come, or is not awaited any more. */
    void remove(long hash) {
        if (!byHash.isEmpty()) {
            byHash.remove(hash);
        }
    }

    /** Asks for these: in a packet, or if they do not fit into one, over a stream. */
    void ask(Address at, List<Long> hashes, boolean large, Outbox out) {
        int most = large ? hashes.size() : sending.room() / Sending.HASH;
        for (int from = 0; from < hashes.size(); from += most) {
            List<Long> some = List.copyOf(hashes.subList(from, Math.min(hashes.size(), from + most)));
            counters.add(Counter.STATE_WANTED, some.size());
            StateFrame.Want want = new StateFrame.Want(some);
            if (large) {
                long stream = sending.request(at, want, out);
                openStreams.add(stream);
                some.forEach(hash -> Objects.requireNonNull(byHash.get(hash)).stream = stream);
            } else {
                sending.packet(at, want, out);
            }
        }
    }

    /** Asks the next for what has not come; if there is nobody, the last once more, over a stream; then it is given up. */
    void askAgain(long now, Outbox out) {
        boolean few = byHash.size() <= MOST_OVER_STREAMS;
        int stretch = 1 + byHash.size() / CONGESTED;
        // One request for each member: one for each entry would swamp those who are late already.
        Map<Address, List<Long>> inPackets = new LinkedHashMap<>();
        Map<Address, List<Long>> overStreams = new LinkedHashMap<>();
        Iterator<Map.Entry<Long, Awaited>> all = byHash.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<Long, Awaited> next = all.next();
            Awaited awaited = next.getValue();
            if (!openStreams.isEmpty() && openStreams.contains(awaited.stream)) {
                continue;
            }
            if (now - awaited.since >= lifetime) {
                all.remove();
                continue;
            }
            if (now - awaited.since < patience * stretch) {
                break; // The rest is younger still.
            }
            if (now - awaited.askedAt < awaited.patience * stretch) {
                continue;
            }
            @Nullable Address other = awaited.others.isEmpty() ? null : awaited.others.remove(0);
            if (other == null && (awaited.large || !few || !fallbacks.open(now))) {
                all.remove();
                continue;
            }
            if (other == null) {
                awaited.large = true;
                fallbacks.spend(1);
            }
            awaited.asked = other == null ? awaited.asked : other;
            awaited.askedAt = now;
            // Whoever does not answer may have too much to do: asking ever more would not help.
            awaited.patience *= 2;
            (awaited.large ? overStreams : inPackets)
                    .computeIfAbsent(awaited.asked, any -> new ArrayList<>())
                    .add(next.getKey());
        }
        inPackets.forEach((at, hashes) -> ask(at, hashes, false, out));
        overStreams.forEach((at, hashes) -> ask(at, hashes, true, out));
    }
}
