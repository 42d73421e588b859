package dev.hearsay.gossipsub.wire;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A peer's addresses, which it signs so that others can pass them on. Domain and type are those of go-libp2p and
 * js-libp2p, not those of libp2p's RFC 0003.
 *
 * @param peer who signed
 * @param seq unsigned; the record with the higher number is the newer one
 * @param addresses those that we understand, at most {@link Bounds#MAX_ADDRESSES}
 */
public record PeerRecord(PeerId peer, long seq, List<Multiaddr> addresses) {
    private static final String DOMAIN = "libp2p-peer-record";
    private static final Bytes TYPE = Bytes.of((byte) 3, (byte) 1);

    public PeerRecord {
        addresses = List.copyOf(addresses);
    }

    /** Returns the signed envelope. The identity must be that of {@link #peer}. */
    public Bytes seal(Identity identity) {
        ProtoWriter record = new ProtoWriter().bytes(1, peer.bytes()).number(2, seq);
        for (Multiaddr address : addresses) {
            record.nested(3, new ProtoWriter().bytes(1, address.withoutPeerId().bytes()));
        }
        byte[] payload = record.toArray();
        return Bytes.adopt(new ProtoWriter()
                .bytes(1, PublicKey.inlinedIn(identity.peerId()))
                .bytes(2, TYPE)
                .array(3, payload)
                .array(5, identity.sign(signed(payload)))
                .toArray());
    }

    /** Returns the record in an envelope, or nothing if that is malformed, too large, or not signed by its peer. */
    public static Optional<PeerRecord> open(Bytes envelope) {
        if (envelope.length() > Bounds.MAX_RECORD_BYTES) {
            return Optional.empty();
        }
        try {
            Bytes key = Bytes.EMPTY;
            Bytes type = Bytes.EMPTY;
            byte[] payload = {};
            byte[] signature = {};
            for (ProtoReader in = new ProtoReader(envelope.toArray()); in.next(); ) {
                switch (in.field()) {
                    case 1 -> key = in.bytes();
                    case 2 -> type = in.bytes();
                    case 3 -> payload = in.array();
                    case 5 -> signature = in.array();
                    default -> {}
                }
            }
            PeerRecord record = decode(payload);
            PublicKey signer = PublicKey.decode(key);
            return type.equals(TYPE) && signer.peerId().equals(record.peer) && signer.verify(signed(payload), signature)
                    ? Optional.of(record)
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static PeerRecord decode(byte[] payload) throws IOException {
        Bytes peer = Bytes.EMPTY;
        long seq = 0;
        List<Multiaddr> addresses = new ArrayList<>();
        ProtoReader in = new ProtoReader(payload);
        while (in.next()) {
            switch (in.field()) {
                case 1 -> peer = in.bytes();
                case 2 -> seq = in.number();
                case 3 ->
                    in.nested(() -> {
                        while (in.next()) {
                            if (in.field() == 1 && addresses.size() < Bounds.MAX_ADDRESSES) {
                                Multiaddr.fromBytes(in.bytes()).ifPresent(a -> addresses.add(a.withoutPeerId()));
                            }
                        }
                    });
                default -> {}
            }
        }
        return new PeerRecord(PeerId.fromBytes(peer), seq, addresses);
    }

    private static byte[] signed(byte[] payload) {
        Buffer out = new Buffer();
        out.writeFrame(DOMAIN.getBytes(US_ASCII));
        out.writeFrame(TYPE.toArray());
        out.writeFrame(payload);
        return out.take(out.size());
    }
}
