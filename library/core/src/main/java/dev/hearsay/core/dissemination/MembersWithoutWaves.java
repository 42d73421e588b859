package dev.hearsay.core.dissemination;

import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Peers.Ability;
import java.util.function.Consumer;

/**
 * Finds Serf's agents and programs on memberlist. They do not compare lists during {@link Waves}, so every change is
 * repeated in full while one of them is live.
 */
final class MembersWithoutWaves implements Consumer<Member> {
    private final NodeContext node;
    private boolean known;
    private boolean anyLive;

    MembersWithoutWaves(NodeContext node) {
        this.node = node;
        node.table().onPut(this);
    }

    /** Takes a member that the table has stored. */
    @Override
    public void accept(Member member) {
        anyLive |= known && member.state().live() && lacksWaves(member);
    }

    /** Returns whether such a member is live. A yes stands until {@link #forget}, because only a scan can take it back. */
    boolean isAnyLive() {
        if (!known) {
            known = true;
            anyLive = false;
            for (int i = 0; !anyLive && i < node.table().live(); i++) {
                anyLive = lacksWaves(node.table().at(i));
            }
        }
        return anyLive;
    }

    private boolean lacksWaves(Member member) {
        return !node.peers().can(member, Ability.WAVES);
    }

    void forget() {
        known &= !anyLive;
    }
}
