package dev.hearsay.experiment.run;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;

/**
 * Follows how an event or a write reaches the other members: who has it, and since when. Only members whose process has
 * run since its start count.
 *
 * @param <T> what is followed
 */
abstract class Spread<T extends Spread.Thing> {
    /** How long a thing is followed. A member that gets it later counts as not reached. */
    static final long FOLLOWED_NANOS = 60_000_000_000L;

    final int members;
    private final GroundTruth truth;
    private final Deque<T> order = new ArrayDeque<>();
    private final Durations each = new Durations();
    private final Durations all = new Durations();
    private long reached;
    private long meant;

    /** Something that is followed. */
    static class Thing {
        final int origin;
        final long at;
        private final BitSet reached = new BitSet();
        private long last;
        private boolean closed;

        Thing(int origin, long at) {
            this.origin = origin;
            this.at = at;
            this.last = at;
        }
    }

    Spread(int members, GroundTruth truth) {
        this.members = members;
        this.truth = truth;
    }

    /** Starts to follow a thing. */
    final void follow(T thing) {
        order.add(thing);
    }

    /** Notes that a member has it. Returns whether that is new, and counts. */
    final boolean reach(T thing, int member, long now) {
        Thing state = thing;
        if (state.reached.get(member) || !truth.upSince(member, thing.at)) {
            return false;
        }
        state.reached.set(member);
        if (member != thing.origin) {
            state.last = now;
            each.finished(now - thing.at);
        }
        return true;
    }

    final boolean everywhere(T thing) {
        Thing state = thing;
        return state.reached.cardinality() == members;
    }

    /** Ends what has been followed for long. */
    final void look(long now) {
        while (!order.isEmpty() && now - order.getFirst().at >= FOLLOWED_NANOS) {
            close(order.removeFirst(), now);
        }
    }

    /** Closes everything at the end of the run. */
    final void end(long now) {
        order.forEach(thing -> close(thing, now));
        order.clear();
    }

    /** Stops following a thing; no effect if it was closed before. */
    final void close(T thing, long now) {
        Thing state = thing;
        if (state.closed) {
            return;
        }
        state.closed = true;
        boolean complete = true;
        for (int member = 0; member < members; member++) {
            if (truth.upSince(member, thing.at)) {
                boolean has = state.reached.get(member);
                meant++;
                reached += has ? 1 : 0;
                complete &= has;
                if (!has) {
                    each.unfinished(now - thing.at);
                }
            }
        }
        long last = state.last;
        if (!complete) {
            all.unfinished(now - thing.at);
        } else if (last > thing.at) {
            all.finished(last - thing.at);
        }
        closed(thing);
    }

    /** Called when a thing is no longer followed. */
    abstract void closed(T thing);

    /** Puts what was measured into a result: {@code kind-member}, {@code kind-all} and the share that was delivered. */
    final void report(Measurements measured, String kind, String delivered) {
        measured.spread(kind + "-member", each);
        measured.spread(kind + "-all", all);
        if (meant > 0) {
            measured.put(delivered, (double) reached / meant);
        }
    }
}
