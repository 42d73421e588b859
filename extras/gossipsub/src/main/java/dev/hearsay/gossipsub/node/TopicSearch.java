package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Router;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * One topic's need for neighbors, and the peers that were offered for it. Belongs to the loop.
 *
 * <p>A topic wants further subscribers for three reasons:
 *
 * <ul>
 *   <li>It has fewer than a mesh.
 *   <li>Few of them deliver. A peer cannot tell a quiet topic from neighbors that swallow everything, so it tries a
 *       limited number of others, and earns further tries only while messages flow.
 *   <li>It is time for a sample. Two groups that each have enough neighbors would otherwise never meet.
 * </ul>
 */
final class TopicSearch {
    private static final int MAX_CANDIDATES = 64;

    /** With fewer neighbors that deliver, a few peers can form an island among silent ones. */
    private static final int MIN_DELIVERERS = 3;

    /** Longer than the three seconds between two announcements. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(4);

    /** If four in five subscribers are silent, this many tries find a better one 99 times in 100. */
    private static final int MAX_TRIES = 20;

    /** A topic with a message a minute then costs about one dial in three minutes. */
    private static final int TICKS_PER_TRY = 15;

    /** How often the seeds are asked about a topic that lacks subscribers. */
    private static final int ASK_TICKS = 15;

    /** How long the seeds have to find a first subscriber. Then any known peer is tried. */
    private static final int PATIENT_TICKS = 10;

    final String name;

    /** The neighbors that subscribe, as of the last tick. */
    List<PeerId> subscribers = List.of();

    private final int target;
    private final Map<PeerId, Target> candidates = new LinkedHashMap<>();
    private int credit = MAX_TRIES * TICKS_PER_TRY;
    private int lonelyTicks;

    /** Ticks since the seeds were asked. */
    private long unasked = Integer.MAX_VALUE;

    /** Dials in this tick. */
    private int dialed;

    private boolean starved;
    private boolean sampling;

    /** Whether it needs new offers at once. */
    private boolean exhausted;

    TopicSearch(String name, int target) {
        this.name = name;
        this.target = Math.max(1, target);
    }

    void tick(Router router) {
        subscribers = router.subscribers(name);
        starved = router.deliverers(name, SILENCE_NANOS).size() < MIN_DELIVERERS;
        credit = starved ? credit : Math.min(credit + 1, MAX_TRIES * TICKS_PER_TRY);
        lonelyTicks = subscribers.isEmpty() ? lonelyTicks + 1 : 0;
        unasked++;
        dialed = 0;
    }

    boolean lacksSubscribers() {
        return subscribers.size() + dialed < target;
    }

    /** Returns whether it can lose a subscriber, and still fill its mesh. */
    boolean hasSurplus() {
        return subscribers.size() > target;
    }

    boolean isLonely() {
        return lonelyTicks > PATIENT_TICKS;
    }

    boolean wantsAnother() {
        return (sampling && dialed == 0) || (starved && credit >= TICKS_PER_TRY);
    }

    boolean shouldAsk() {
        return exhausted || (unasked >= ASK_TICKS && (lacksSubscribers() || wantsAnother()));
    }

    /** Returns how long it has waited to be asked about. That counts fourfold without any subscriber. */
    long urgency() {
        return subscribers.isEmpty() ? 4 * unasked : unasked;
    }

    void asked() {
        unasked = 0;
        exhausted = false;
    }

    /** Makes the topic dial one of the peers that are offered next. */
    void sample() {
        if (!lacksSubscribers()) {
            candidates.clear();
        }
        sampling = true;
        exhausted = true;
    }

    void offer(PeerId id, Target candidate) {
        candidates.put(id, candidate);
        if (candidates.size() > MAX_CANDIDATES) {
            candidates.remove(candidates.keySet().iterator().next());
        }
    }

    List<Target> candidates() {
        return new ArrayList<>(candidates.values());
    }

    /** Counts a dial, whichever topic has caused it, if the peer was offered for this one. */
    void dialing(Target peer) {
        if (candidates.containsKey(peer.id)) {
            credit = lacksSubscribers() ? credit : Math.max(0, credit - TICKS_PER_TRY);
            dialed++;
            if (peer.failures >= AddressBook.MAX_FAILURES) {
                // It is tried again only if it is offered again.
                candidates.remove(peer.id);
            }
        }
    }

    /** Uses up the offer of a peer that has connected. */
    void connected(PeerId peer) {
        if (candidates.remove(peer) != null) {
            sampling = false;
            exhausted |= candidates.isEmpty() && wantsAnother();
        }
    }
}
