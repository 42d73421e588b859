package dev.hearsay.node.presence;

import dev.hearsay.core.Address;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells a firewall's rejection from a closed port. To a dial they are the same, but when a process ends, its kernel also
 * closes its connections. So <b>a member that falls silent while its guard stream stays open has not crashed</b>. It is dialed
 * at once:
 *
 * <pre>
 *   the dial is   so the member is               and a later refusal
 *   accepted      hung                           counts
 *   refused       behind a firewall              never counts
 *   unanswered    cut off, or without power      counts if a whole burst of dials is refused
 * </pre>
 *
 * The burst is for firewalls that limit the rate of their rejections, as Linux does. No kernel limits those of a closed port.
 *
 * <p>Only a few members have a guard stream to this one, and each is a <i>witness</i> for all that fell silent with it. On the loop.
 */
final class Firewalls {
    /** A kernel repeats a lost close twice in this time. */
    private static final long CLOSE_NANOS = 1_000_000_000;

    /** Twice the rejections that Linux sends to one address at a time. */
    private static final int BURST = 12;

    /** Ends before a kernel repeats a dial. */
    private static final long BURST_NANOS = 900_000_000;

    private static final class Witness {
        final long since;
        boolean rejects;

        Witness(long since) {
            this.since = since;
        }
    }

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Absences absences;
    private final NodePresence presence;

    /** Bounded by the member list, like the bursts. */
    private final Map<String, Witness> witnesses = new TreeMap<>();

    /** How many dials of each member's one burst were refused in time. */
    private final Map<String, Integer> bursts = new TreeMap<>();

    Firewalls(FeatureContext context, Absences absences, NodePresence presence) {
        this.context = context;
        this.loop = context.loop();
        this.absences = absences;
        this.presence = presence;
    }

    /** A member misses pings. Returns whether it has become a witness, which needs a dial. Not within a turn. */
    boolean onSilent(String name) {
        if (witnesses.containsKey(name) || !isGuarded(name)) {
            return false;
        }
        Witness witness = new Witness(loop.nanoTime());
        witnesses.put(name, witness);
        loop.schedule(
                () -> {
                    if (!isGuarded(name) && witnesses.remove(name, witness)) {
                        presence.dialRefusingAgain();
                    }
                },
                CLOSE_NANOS);
        return true;
    }

    private boolean isGuarded(String name) {
        boolean[] guarded = {false};
        loop.turn((node, now, out) -> guarded[0] = node.guards(name));
        return guarded[0];
    }

    /** The member has accepted a dial, answers again, has left, or is forgotten. */
    void forget(String name) {
        bursts.remove(name);
        if (witnesses.remove(name) != null) {
            loop.command(presence::dialRefusingAgain);
        }
    }

    /** Takes a refusal by a member that misses pings, and returns whether it may be a firewall's. */
    boolean mayHaveRefused(String name, Address address) {
        long now = loop.nanoTime();
        Witness own = witnesses.get(name);
        if (own != null && now - own.since < context.setup().config().streamTimeoutNanos()) {
            own.rejects = true;
        }
        List<Witness> all = witnesses.entrySet().stream()
                .filter(each -> each.getKey().equals(name) || absences.fellTogether(each.getKey(), name))
                .map(Map.Entry::getValue)
                .toList();
        if (all.isEmpty() || all.stream().anyMatch(witness -> witness.rejects || now - witness.since < CLOSE_NANOS)) {
            return !all.isEmpty();
        }
        if (bursts.putIfAbsent(name, 0) == null) {
            for (int dial = 0; dial < BURST; dial++) {
                context.links().probe(name, address, () -> {}, () -> onBurstRefused(name, now));
            }
        }
        return bursts.getOrDefault(name, 0) < BURST;
    }

    private void onBurstRefused(String name, long began) {
        if (loop.nanoTime() - began < BURST_NANOS
                && bursts.containsKey(name)
                && bursts.merge(name, 1, Integer::sum) == BURST) {
            presence.dialRefusingAgain();
        }
    }
}
