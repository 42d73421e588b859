package dev.hearsay.sim.rumor;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Prng;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.core.Sizes;
import dev.hearsay.core.Timer;
import dev.hearsay.core.dissemination.Dissemination;
import dev.hearsay.core.event.UserEvents;
import java.util.function.IntSupplier;

/**
 * The nodes' reactions to inputs. {@link PackedNodes} keeps them in an array of numbers. The tests also have them as
 * objects, and both must behave identically.
 */
interface Nodes {
    /** Starts a node. */
    void start(int node, Outbox out);

    /** Makes a node fire the rumor. Returns whether it is spreading it. */
    boolean fire(int node, boolean mailed, Outbox out);

    /** Delivers a copy. Returns the change in the number of spreading nodes: 1, 0 or -1. */
    int onEvent(int node, long now, Outbox out);

    /** Fires the gossip tick. Returns the same as {@link #onEvent}. */
    int onTick(int node, long now, Outbox out);

    /** Fires the forwarding timer. Returns the same as {@link #onEvent}. */
    int onForward(int node, Timer.Forward timer, long now, Outbox out);

    /**
     * What all nodes share. That includes the counters, because 600 bytes a node would be a third of what its objects
     * take.
     */
    record Shared(
            long seed,
            Config config,
            EverybodyTable table,
            Sizes sizes,
            IntSupplier longest,
            Counters counters,
            Message.UserEvent rumor) {
        private static final long STEP = 0x9E3779B97F4A7C15L;
        private static final SerfConfig SERF = SerfConfig.DEFAULTS.withUserEventBytes(SerfConfig.MAX_USER_EVENT_BYTES);

        /** Returns the seed of a node's own random numbers. */
        long seedOf(int node) {
            return Prng.mix(seed ^ Prng.mix((node + 1) * STEP));
        }

        UserEvents events(Dissemination dissemination) {
            return new UserEvents(SERF, sizes, longest, dissemination, counters);
        }

        /** Fires the rumor. The node's event equals it, because it is the first that anybody fires. */
        Message.UserEvent fire(UserEvents events, Outbox out) {
            Bytes payload = rumor.payload();
            return events.fire(rumor.name(), payload, rumor.coalesce(), out);
        }
    }
}
