package dev.hearsay.core.dissemination;

import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Peers.Ability;

/**
 * Finds Serf's agents and programs on memberlist. They do not compare lists during {@link Waves}, so every change is
 * repeated in full while one of them is live.
 */
final class MembersWithoutWaves {
    private final NodeContext node;
    private boolean known;
    private boolean anyLive;

    MembersWithoutWaves(NodeContext node) {
        this.node = node;
    }

    /** Returns whether such a member is live. The answer stands until {@link #forget}, because it takes a scan. */
    boolean isAnyLive() {
        if (!known) {
            known = true;
            anyLive = false;
            for (int i = 0; !anyLive && i < node.table().live(); i++) {
                anyLive = !node.peers().can(node.table().at(i), Ability.WAVES);
            }
        }
        return anyLive;
    }

    void forget() {
        known = false;
    }
}
