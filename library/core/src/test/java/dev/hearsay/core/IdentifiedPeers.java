package dev.hearsay.core;

import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.Peers;

/** Members that announce a process id and nothing else. */
final class IdentifiedPeers implements Peers {
    @Override
    public boolean can(Member member, Ability ability) {
        return false;
    }

    @Override
    public int process(Bytes meta) {
        return 1;
    }
}
