package dev.hearsay.node.presence;

import dev.hearsay.node.runtime.NodeLoop;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells a firewall's rejection from a closed port. To a dial they are the same, but when a process ends, its kernel also
 * closes its connections. So <b>a member that falls silent while its guard stream stays open has not crashed</b>. It may hang,
 * and then its machine accepts a dial. Until that happens, its refusals are no evidence.
 *
 * <p>Only a few members have such a stream to this one, and each is a <i>witness</i> for all that fell silent with it. On the loop.
 */
final class Firewalls {
    /** A kernel repeats a lost close twice in this time. */
    private static final long CLOSE_NANOS = 1_000_000_000;

    private final NodeLoop loop;
    private final Absences absences;
    private final Runnable onClosed;

    /** With the time at which each fell silent. Bounded by the member list. */
    private final Map<String, Long> witnesses = new TreeMap<>();

    /** @param onClosed runs when a witness's stream has closed after all */
    Firewalls(NodeLoop loop, Absences absences, Runnable onClosed) {
        this.loop = loop;
        this.absences = absences;
        this.onClosed = onClosed;
    }

    /** A member misses pings. Returns whether it has become a witness, which needs a dial. Not within a turn. */
    boolean onSilent(String name) {
        if (witnesses.containsKey(name) || !isGuarded(name)) {
            return false;
        }
        long now = loop.nanoTime();
        witnesses.put(name, now);
        loop.schedule(
                () -> {
                    if (!isGuarded(name) && witnesses.remove(name, now)) {
                        onClosed.run();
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
        witnesses.remove(name);
    }

    /** Returns whether the member's refusals may be a firewall's. */
    boolean mayHide(String name) {
        return witnesses.containsKey(name)
                || witnesses.keySet().stream().anyMatch(witness -> absences.fellTogether(witness, name));
    }
}
