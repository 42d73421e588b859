package dev.hearsay.core.membership;

import dev.hearsay.core.Bytes;

/**
 * What members can do that a member of memberlist cannot. They announce it in their metadata, whose encoding the core does
 * not know: {@code wire} implements this.
 */
@FunctionalInterface
public interface Peers {
    /** Members without any ability beyond memberlist's. */
    Peers PLAIN = (member, ability) -> false;

    /** Something that both sides must be able to do before it is used between them. */
    enum Ability {
        /** It takes guard streams: {@link dev.hearsay.core.StreamMessage.Guard}. */
        GUARDS,
        /** It answers digests and deltas: {@link dev.hearsay.core.StreamMessage.Digest}. */
        DIFFERENCES,
        /** It takes part in shared state: {@link dev.hearsay.core.Message.State}. */
        STATE,
        /** It sends and takes heartbeats: {@link dev.hearsay.core.Message.Heartbeats}. */
        HEARTBEATS,
        /** It sends and reads {@linkplain dev.hearsay.core.Message.Ack#compact compact acks}. */
        COMPACT_ACKS,
        /** It takes part in {@link dev.hearsay.core.dissemination.Waves}: it reads the mark of mail, and compares lists. */
        WAVES,
        /** It sends and reads the notices of {@link dev.hearsay.core.dissemination.BusyMembers}. */
        BUSY_NOTICES,
        /** It sends packets over UDP, so a packet to another member takes no connection. */
        DATAGRAMS
    }

    /** Returns whether the member has announced that it can do that. */
    boolean can(Member member, Ability ability);

    /**
     * Returns within how many nanoseconds a member with that metadata will be back; 0 if it announces no restart. See
     * {@link AnnouncedRestarts}.
     */
    default long restartNanos(Bytes meta) {
        return 0;
    }

    /** Returns the datacenter that a member with that metadata announces; empty for none. */
    default String datacenter(Bytes meta) {
        return "";
    }

    /** Returns the {@linkplain ProcessId number of the process} with that metadata; 0 for none. */
    default int process(Bytes meta) {
        return 0;
    }
}
