package dev.hearsay.gossipsub.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.router.Rpc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the RPCs of GossipSub 1.0 to 1.2, each after its length. {@link RpcDecoder} reads them. Thread-safe. */
public final class RpcCodec {
    private RpcCodec() {}

    /** Returns the bytes of an RPC that carries only this message. Every implementation's size limit applies to that. */
    public static int size(Rpc.Message message) {
        return ProtoWriter.size(2, fieldsSize(message));
    }

    /** Appends an RPC that carries only this message, without intermediate copies. */
    static void write(Rpc.Message message, Buffer out) {
        int fields = fieldsSize(message);
        int size = ProtoWriter.size(2, fields);
        out.reserve(size + 5);
        out.writeVarint(size);
        writeFields(message, new ProtoWriter(out).header(2, fields));
    }

    static void write(Rpc rpc, Buffer out) {
        ProtoWriter all = new ProtoWriter();
        ProtoWriter entry = new ProtoWriter();
        for (Rpc.Subscription subscription : rpc.subscriptions()) {
            all.nested(1, entry.number(1, subscription.subscribe() ? 1 : 0).text(2, subscription.topic()));
        }
        for (Rpc.Message message : rpc.messages()) {
            writeFields(message, all.header(2, fieldsSize(message)));
        }
        byte[] control = control(rpc);
        if (control.length > 0) {
            all.array(3, control);
        }
        out.writeFrame(all.toArray());
    }

    private static byte[] control(Rpc rpc) {
        ProtoWriter control = new ProtoWriter();
        ProtoWriter entry = new ProtoWriter();
        for (Rpc.IHave have : rpc.ihave()) {
            control.nested(1, ids(entry.text(1, have.topic()), 2, have.ids()));
        }
        if (!rpc.iwant().isEmpty()) {
            control.nested(2, ids(entry, 1, rpc.iwant()));
        }
        for (String topic : rpc.graft()) {
            control.nested(3, entry.text(1, topic));
        }
        for (Rpc.Prune prune : rpc.prune()) {
            entry.text(1, prune.topic());
            for (Rpc.PeerInfo peer : prune.peers()) {
                entry.nested(2, new ProtoWriter().bytes(1, peer.id().bytes()).bytes(2, peer.record()));
            }
            control.nested(4, prune.backoffSeconds() == 0 ? entry : entry.number(3, prune.backoffSeconds()));
        }
        if (!rpc.idontwant().isEmpty()) {
            control.nested(5, ids(entry, 1, rpc.idontwant()));
        }
        return control.toArray();
    }

    private static ProtoWriter ids(ProtoWriter out, int field, List<MessageId> ids) {
        ids.forEach(id -> out.bytes(field, id.bytes()));
        return out;
    }

    static void writeFields(Rpc.Message message, ProtoWriter out) {
        out.bytes(1, message.from())
                .bytes(2, message.data())
                .bytes(3, message.seqno())
                .text(4, message.topic())
                .bytes(5, message.signature())
                .bytes(6, message.key());
    }

    static int fieldsSize(Rpc.Message message) {
        return size(1, message.from())
                + size(2, message.data())
                + size(3, message.seqno())
                + ProtoWriter.size(4, message.topic().getBytes(UTF_8).length)
                + size(5, message.signature())
                + size(6, message.key());
    }

    private static int size(int field, @Nullable Bytes value) {
        return value == null ? 0 : ProtoWriter.size(field, value.length());
    }
}
