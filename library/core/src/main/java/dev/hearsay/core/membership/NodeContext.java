package dev.hearsay.core.membership;

import dev.hearsay.core.Config;
import dev.hearsay.core.Counters;
import dev.hearsay.core.LocalHealth;
import dev.hearsay.core.Prng;
import dev.hearsay.core.Sizes;

/**
 * What all components of one node share. A component's constructor takes this, and besides only what is particular to it.
 *
 * @param name of this node
 * @param config how the node behaves
 * @param table whom the node knows, itself included
 * @param sizes what messages cost on the wire
 * @param peers what members can do beyond memberlist
 * @param admission who may become a member
 * @param health how much the node trusts its own judgement
 * @param counters what the node counts
 * @param random the numbers that components draw from in turn; whoever must not disturb the others is given its own, by {@link #with}
 */
public record NodeContext(
        String name,
        Config config,
        SummedTable table,
        Sizes sizes,
        Peers peers,
        Admission admission,
        LocalHealth health,
        Counters counters,
        Prng random) {

    /** The same for a component that draws from random numbers of its own. */
    public NodeContext with(Prng own) {
        return new NodeContext(name, config, table, sizes, peers, admission, health, counters, own);
    }

    /** Whether the member is this node. */
    public boolean isSelf(Member member) {
        return member.name().equals(name);
    }

    /** Longest message that fits into a packet beside the smallest of others: bytes, with the layers there are at this moment. */
    public int longestPart() {
        return config.packetBytes() - sizes.packetOverhead() - sizes.perCompound() - sizes.perPart();
    }
}
