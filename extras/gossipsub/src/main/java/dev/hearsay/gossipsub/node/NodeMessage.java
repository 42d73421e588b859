package dev.hearsay.gossipsub.node;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.PeerMessage;
import dev.hearsay.gossipsub.router.Rpc;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Shows a message of the wire to the application. */
final class NodeMessage implements PeerMessage {
    final Rpc.Message wire;
    private final @Nullable MessageId id;
    private final PeerId forwarder;
    private final Supplier<List<PeerId>> senders;

    NodeMessage(Rpc.Message wire, @Nullable MessageId id, PeerId forwarder) {
        this(wire, id, forwarder, List::of);
    }

    /** {@code senders} returns all who have delivered the message, or none if that is no longer known. */
    NodeMessage(Rpc.Message wire, @Nullable MessageId id, PeerId forwarder, Supplier<List<PeerId>> senders) {
        this.wire = wire;
        this.id = id;
        this.forwarder = forwarder;
        this.senders = senders;
    }

    @Override
    public String topic() {
        return wire.topic();
    }

    @Override
    public MessageId id() {
        if (id == null) {
            throw new IllegalStateException("the id is being computed");
        }
        return id;
    }

    @Override
    public byte[] data() {
        return wire.payload().toArray();
    }

    @Override
    public Optional<PeerId> author() {
        return Optional.ofNullable(wire.from()).map(PeerId::fromBytes);
    }

    @Override
    public OptionalLong sequence() {
        Bytes seqno = wire.seqno();
        if (seqno == null) {
            return OptionalLong.empty();
        }
        long number = 0;
        for (int i = 0; i < seqno.length(); i++) {
            number = number << 8 | (seqno.at(i) & 0xFF);
        }
        return OptionalLong.of(number);
    }

    @Override
    public PeerId forwarder() {
        return forwarder;
    }

    @Override
    public List<PeerId> forwarders() {
        List<PeerId> all = senders.get();
        return all.isEmpty() ? List.of(forwarder) : all;
    }

    @Override
    public String toString() {
        return "message " + id + " of " + wire.payload().length() + " bytes, from " + forwarder;
    }
}
