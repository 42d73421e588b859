package dev.hearsay.core.sync;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.NodeDelegate;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.StreamMessage.Digest;
import dev.hearsay.core.StreamMessage.PushPull;
import dev.hearsay.core.StreamMessage.SerfState;
import dev.hearsay.core.event.UserEvents;
import dev.hearsay.core.membership.Call;
import dev.hearsay.core.membership.Intents;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.Membership;
import dev.hearsay.core.query.QueryBuffer;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Adds the state of the layer above memberlist to an exchange, and merges the other side's. That layer is Serf or the
 * application. Serf's components are used only if the delegate is Serf.
 */
public record DelegateState(
        NodeDelegate delegate,
        Membership membership,
        Intents intents,
        UserEvents events,
        QueryBuffer queries,
        Counters counters) {
    /** Returns the state for a full push/pull; null if there is none. */
    StreamMessage.@Nullable UpperState state(boolean join, Call call) {
        if (delegate.serf()) {
            return state(member -> true, true, call);
        }
        Bytes state = delegate.localState(join);
        return state.length() == 0 ? null : new StreamMessage.UserState(state);
    }

    /** Returns Serf's clocks, the intents of the selected members, and all events or none. */
    SerfState state(Predicate<Member> about, boolean withEvents, Call call) {
        Intents.Known known = intents.known(about);
        return new SerfState(
                intents.time(),
                known.times(),
                known.left(),
                events.time(),
                queries.time(),
                withEvents ? events.remembered() : List.of(),
                membership.mergeRule().encode(call));
    }

    /** Returns a digest with those sums of members, Serf's clocks and the sum of the events. */
    Digest digest(long sum, Bytes parts) {
        return new Digest(intents.time(), events.time(), queries.time(), sum, events.sum(), parts);
    }

    /** Returns whether the other side remembers the same events. */
    boolean agrees(Digest remote) {
        return !delegate.serf() || remote.events() == events.sum();
    }

    boolean remembersEvents() {
        return events.sum() != 0;
    }

    /** Witnesses the other side's clocks. */
    void hear(Digest remote) {
        if (delegate.serf()) {
            intents.hear(remote.time());
            events.clock().witnessClock(remote.eventTime());
            queries.clock().witnessClock(remote.queryTime());
        }
    }

    /** Keeps the past events of the cluster that this node is joining from the application. */
    void ignoreEventsOf(PushPull remote) {
        if (delegate.serf() && remote.upper() instanceof SerfState state) {
            events.clock().ignoreBefore(state.eventTime());
        }
    }

    /** Merges the upper state of a push/pull. Its members must have been merged first. */
    void merge(PushPull remote, long now, Outbox out) {
        if (remote.upper() instanceof SerfState state && delegate.serf()) {
            membership.mergeRule().merge(remote.claims(), state.lineage(), now);
            intents.merge(state, remote.claims(), membership, now, out);
            queries.clock().witnessClock(state.queryTime());
            events.merge(state.eventTime(), state.events(), out);
        } else if (remote.upper() instanceof StreamMessage.UserState state && !delegate.serf()) {
            out.emit(new Event.RemoteState(state.content(), remote.join()));
        } else if (remote.upper() != null) {
            counters.count(Counter.USER_MESSAGES_UNKNOWN);
        }
    }
}
