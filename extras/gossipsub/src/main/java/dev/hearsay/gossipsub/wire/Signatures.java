package dev.hearsay.gossipsub.wire;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Rpc;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Signs and checks messages as libp2p's policy {@code StrictSign} demands. Thread-safe. */
public final class Signatures {
    private static final byte[] PREFIX = "libp2p-pubsub:".getBytes(US_ASCII);

    private Signatures() {}

    /** Returns a signed message. It needs no key field, as an Ed25519 id contains its key. */
    public static Rpc.Message sign(Identity author, String topic, Bytes data, long seqno) {
        Bytes from = author.peerId().bytes();
        Bytes number =
                Bytes.adopt(ByteBuffer.allocate(Long.BYTES).putLong(seqno).array());
        byte[] signature = author.sign(signed(new Rpc.Message(topic, data, from, number, null, null)));
        return new Rpc.Message(topic, data, from, number, Bytes.adopt(signature), null);
    }

    /**
     * Adds the optional key field to a message of this author, because jvm-libp2p's signature check demands it. A message that
     * would then exceed {@code maxBytes} stays as it is.
     */
    public static Rpc.Message withKey(Rpc.Message signed, PeerId author, int maxBytes) {
        Rpc.Message keyed = new Rpc.Message(
                signed.topic(),
                signed.data(),
                signed.from(),
                signed.seqno(),
                signed.signature(),
                PublicKey.inlinedIn(author));
        return RpcCodec.size(keyed) <= maxBytes ? keyed : signed;
    }

    /**
     * Returns whether a message has an author and a sequence number, and that author's signature. Never throws. It
     * decodes the author's key only if that is not among the keys.
     */
    public static boolean verify(Rpc.Message message, KeyCache keys) {
        Bytes from = message.from();
        Bytes seqno = message.seqno();
        Bytes signature = message.signature();
        Bytes given = message.key();
        if (from == null || signature == null || seqno == null || seqno.length() != Long.BYTES) {
            return false;
        }
        try {
            PeerId author = PeerId.fromBytes(from);
            PublicKey key = keys.decode(given != null ? given : PublicKey.inlinedIn(author));
            return key.peerId().equals(author) && key.verify(signed(message), signature.toArray());
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    /** The specification leaves out only the signature, but every implementation leaves out the key too. */
    static byte[] signed(Rpc.Message message) {
        Rpc.Message bare =
                new Rpc.Message(message.topic(), message.data(), message.from(), message.seqno(), null, null);
        byte[] signed = new byte[PREFIX.length + RpcCodec.fieldsSize(bare)];
        Buffer out = Buffer.wrap(signed);
        out.clear();
        out.write(PREFIX);
        RpcCodec.writeFields(bare, new ProtoWriter(out));
        return signed;
    }
}
