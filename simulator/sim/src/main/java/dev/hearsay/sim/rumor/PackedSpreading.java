package dev.hearsay.sim.rumor;

import dev.hearsay.core.Config;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Message;
import dev.hearsay.core.Prng;
import dev.hearsay.core.Sizes;
import dev.hearsay.core.dissemination.Dissemination;
import dev.hearsay.core.dissemination.Forwarding;
import dev.hearsay.core.dissemination.Gossip;
import dev.hearsay.core.membership.MemberTable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What spreads a user event in many nodes, which all have the same one and nothing else to spread, at 64 bytes a node instead of a kilobyte: one
 * {@link Dissemination}, {@link Gossip} and {@link Forwarding} that takes up the state of one node after the other from an array of
 * numbers. A simulation of a million nodes waits for memory more than for anything else.
 *
 * <p>A node is {@linkplain #begin begun} or {@linkplain #unpack unpacked}, takes one input, and is {@linkplain #pack packed}. Of the table and
 * the configuration all nodes have the same.
 */
final class PackedSpreading {
    private static final int FORWARDING = Prng.STATE_INTS;
    private static final int DISSEMINATION = FORWARDING + Forwarding.STATE_INTS;

    /** How many numbers the state of a node is. */
    static final int STATE_INTS = DISSEMINATION + Dissemination.STATE_INTS;

    private final Config config;
    private final MemberTable table;
    private final Sizes sizes;
    private final Dissemination dissemination;
    private final Message.UserEvent event;

    /** The dissemination of a node that has not done anything yet. */
    private final int[] beginning = new int[Dissemination.STATE_INTS];

    private @Nullable Prng random;
    private @Nullable Gossip gossip;
    private @Nullable Forwarding forwarding;

    /** Makes what spreads that event, and nothing else, in nodes that share all of this. */
    PackedSpreading(Config config, MemberTable table, Sizes sizes, Counters counters, Message.UserEvent event) {
        this.config = config;
        this.table = table;
        this.sizes = sizes;
        this.dissemination = new Dissemination(config, table, sizes, counters);
        this.event = event;
        dissemination.copyTo(beginning, 0);
    }

    /** Turns to a node that has not done anything yet. */
    void begin(String self, long seed) {
        dissemination.resume(event, beginning, 0);
        turnTo(self, new Prng(seed));
        forwarding = new Forwarding(config, dissemination, gossip());
    }

    /** Turns to a node whose state begins there. */
    void unpack(String self, int[] state, int at) {
        dissemination.resume(event, state, at + DISSEMINATION);
        turnTo(self, new Prng(state, at));
        forwarding = new Forwarding(config, dissemination, gossip(), state, at + FORWARDING);
    }

    private void turnTo(String self, Prng its) {
        random = its;
        gossip = new Gossip(self, config, table, dissemination, sizes, its);
    }

    /** Puts the state of the node away. Returns whether it still spreads the event. */
    boolean pack(int[] state, int at) {
        Objects.requireNonNull(random).copyTo(state, at);
        forwarding().copyTo(state, at + FORWARDING);
        dissemination.copyTo(state, at + DISSEMINATION);
        return dissemination.size() > 0;
    }

    /** That of the node turned to. */
    Dissemination dissemination() {
        return dissemination;
    }

    /** That of the node turned to. */
    Gossip gossip() {
        return Objects.requireNonNull(gossip);
    }

    /** That of the node turned to. */
    Forwarding forwarding() {
        return Objects.requireNonNull(forwarding);
    }
}
