package dev.hearsay.core;

import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.Peers;

/** Members that can say nothing but that they stop: their metadata are the seconds until they are back, one byte. */
final class RestartingPeers implements Peers {
    static Bytes backWithin(String seconds) {
        return Bytes.of(Byte.parseByte(seconds));
    }

    @Override
    public boolean can(Member member, Ability ability) {
        return false;
    }

    @Override
    public long restartNanos(Bytes meta) {
        return meta.length() == 0 ? 0 : meta.at(0) * 1_000_000_000L;
    }
}
