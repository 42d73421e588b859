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
import dev.hearsay.core.membership.Peers;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Spreads one user event in many nodes, at 64 bytes a node instead of a kilobyte. A single {@link Dissemination},
 * {@link Gossip} and {@link Forwarding} load the state of one node after the other from an array of numbers. That
 * matters because a simulation of a million nodes mostly waits for memory.
 *
 * <p>A node is {@linkplain #begin begun} or {@linkplain #unpack unpacked}, takes one input, and is {@linkplain #pack
 * packed}. All nodes share the table and the configuration, and have nothing else to spread.
 */
final class PackedSpreading {
    private static final int FORWARDING = Prng.STATE_INTS;
    private static final int DISSEMINATION = FORWARDING + Forwarding.STATE_INTS;

    /** The length of a node's state. */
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

    PackedSpreading(Config config, MemberTable table, Sizes sizes, Counters counters, Message.UserEvent event) {
        this.config = config;
        this.table = table;
        this.sizes = sizes;
        this.dissemination = new Dissemination(config, table, sizes, counters);
        this.event = event;
        dissemination.copyTo(beginning, 0);
    }

    /** Loads a node that has not done anything yet. */
    void begin(String self, long seed) {
        dissemination.resume(event, beginning, 0);
        turnTo(self, new Prng(seed));
        forwarding = new Forwarding(config, dissemination, gossip());
    }

    /** Loads the node whose state begins at that index. */
    void unpack(String self, int[] state, int at) {
        dissemination.resume(event, state, at + DISSEMINATION);
        turnTo(self, new Prng(state, at));
        forwarding = new Forwarding(config, dissemination, gossip(), state, at + FORWARDING);
    }

    private void turnTo(String self, Prng its) {
        random = its;
        gossip = new Gossip(self, config, table, dissemination, sizes, Peers.PLAIN, its);
    }

    /** Saves the loaded node's state. Returns whether it still spreads the event. */
    boolean pack(int[] state, int at) {
        Objects.requireNonNull(random).copyTo(state, at);
        forwarding().copyTo(state, at + FORWARDING);
        dissemination.copyTo(state, at + DISSEMINATION);
        return dissemination.size() > 0;
    }

    Dissemination dissemination() {
        return dissemination;
    }

    Gossip gossip() {
        return Objects.requireNonNull(gossip);
    }

    Forwarding forwarding() {
        return Objects.requireNonNull(forwarding);
    }
}
