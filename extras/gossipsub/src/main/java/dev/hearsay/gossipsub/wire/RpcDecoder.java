package dev.hearsay.gossipsub.wire;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Rpc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Reads one RPC. It counts elements as it goes, as two bytes on the wire can make an object. */
final class RpcDecoder {
    private final ProtoReader in;
    private final int maxMessageBytes;
    private final BiConsumer<DropReason, String> dropped;
    private int elements;

    private final List<Rpc.Subscription> subscriptions = new ArrayList<>();
    private final List<Rpc.Message> messages = new ArrayList<>();
    private final List<Rpc.IHave> ihave = new ArrayList<>();
    private final List<MessageId> iwant = new ArrayList<>();
    private final List<String> graft = new ArrayList<>();
    private final List<Rpc.Prune> prune = new ArrayList<>();
    private final List<MessageId> idontwant = new ArrayList<>();

    /** {@code dropped} hears of each message that is left out of an otherwise good RPC, with the cause. */
    RpcDecoder(ProtoReader in, int maxMessageBytes, BiConsumer<DropReason, String> dropped) {
        this.in = in;
        this.maxMessageBytes = maxMessageBytes;
        this.dropped = dropped;
    }

    Rpc read() throws IOException {
        while (in.next()) {
            switch (in.field()) {
                case 1 -> element(this::subscription);
                case 2 -> element(this::message);
                case 3 -> in.nested(this::control);
                default -> {}
            }
        }
        return new Rpc(subscriptions, messages, ihave, iwant, graft, prune, idontwant);
    }

    private void subscription() throws IOException {
        boolean subscribe = false;
        String topic = "";
        while (in.next()) {
            switch (in.field()) {
                case 1 -> subscribe = in.number() != 0;
                case 2 -> topic = in.text();
                default -> {}
            }
        }
        subscriptions.add(new Rpc.Subscription(topic, subscribe));
    }

    private void message() throws IOException {
        Bytes from = null;
        Bytes data = null;
        Bytes seqno = null;
        String topic = "";
        Bytes signature = null;
        Bytes key = null;
        boolean unknown = false;
        while (in.next()) {
            switch (in.field()) {
                case 1 -> from = in.bytes();
                case 2 -> data = in.bytes();
                case 3 -> seqno = in.bytes();
                case 4 -> topic = in.text();
                case 5 -> signature = in.bytes();
                case 6 -> key = in.bytes();
                default -> unknown = true;
            }
        }
        Rpc.Message message = new Rpc.Message(topic, data, from, seqno, signature, key);
        int size = RpcCodec.size(message);
        if (size > maxMessageBytes) {
            dropped.accept(
                    DropReason.OVERSIZED,
                    "a message has " + size + " bytes, and maxMessageBytes is " + maxMessageBytes);
        } else if (unknown && signature != null) {
            // Go signs and relays unknown fields. Without them the signature would fail, and cost an honest peer score.
            dropped.accept(DropReason.MALFORMED, "a signed message has unknown fields");
        } else {
            messages.add(message);
        }
    }

    private void control() throws IOException {
        while (in.next()) {
            switch (in.field()) {
                case 1 -> element(this::ihave);
                case 2 -> element(() -> ids(iwant));
                case 3 -> element(this::graft);
                case 4 -> element(this::prune);
                case 5 -> element(() -> ids(idontwant));
                default -> {}
            }
        }
    }

    private void ihave() throws IOException {
        String topic = "";
        List<MessageId> ids = new ArrayList<>();
        while (in.next()) {
            switch (in.field()) {
                case 1 -> topic = in.text();
                case 2 -> id(ids);
                default -> {}
            }
        }
        ihave.add(new Rpc.IHave(topic, ids));
    }

    private void ids(List<MessageId> ids) throws IOException {
        while (in.next()) {
            if (in.field() == 1) {
                id(ids);
            }
        }
    }

    /** No message of ours has a longer id, so that can be neither asked for nor sent. */
    private void id(List<MessageId> ids) throws IOException {
        count();
        Bytes id = in.bytes();
        if (id.length() <= MessageId.MAX_LENGTH) {
            ids.add(MessageId.of(id));
        }
    }

    private void graft() throws IOException {
        String topic = "";
        while (in.next()) {
            topic = in.field() == 1 ? in.text() : topic;
        }
        graft.add(topic);
    }

    private void prune() throws IOException {
        String topic = "";
        List<Rpc.PeerInfo> peers = new ArrayList<>();
        long backoff = 0;
        while (in.next()) {
            switch (in.field()) {
                case 1 -> topic = in.text();
                case 2 -> element(() -> peer(peers));
                case 3 -> backoff = in.number();
                default -> {}
            }
        }
        // The number is unsigned.
        prune.add(new Rpc.Prune(topic, peers, backoff < 0 ? Long.MAX_VALUE : backoff));
    }

    private void peer(List<Rpc.PeerInfo> peers) throws IOException {
        Bytes id = Bytes.EMPTY;
        Bytes record = null;
        while (in.next()) {
            switch (in.field()) {
                case 1 -> id = in.bytes();
                case 2 -> record = in.bytes();
                default -> {}
            }
        }
        try {
            peers.add(new Rpc.PeerInfo(PeerId.fromBytes(id), record));
        } catch (IllegalArgumentException e) {
            dropped.accept(DropReason.MALFORMED, "a peer that a PRUNE offers has a malformed id");
        }
    }

    private void element(ProtoReader.Nested fields) throws IOException {
        count();
        in.nested(fields);
    }

    private void count() throws WireException {
        if (++elements > Bounds.MAX_RPC_ELEMENTS) {
            throw new WireException("an RPC has more than " + Bounds.MAX_RPC_ELEMENTS + " elements");
        }
    }
}
