package dev.hearsay.gossipsub.wire;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a peer says about itself by the identify protocol. Nothing of it has been checked.
 *
 * @param agent its program and version
 * @param protocols what it accepts streams for
 * @param addresses where it listens
 * @param record its signed {@link PeerRecord}
 */
record Identify(
        String agent,
        List<String> protocols,
        List<Multiaddr> addresses,
        @Nullable Bytes record) {
    static final String PROTOCOL = "/ipfs/id/1.0.0";
    static final String PUSH_PROTOCOL = "/ipfs/id/push/1.0.0";
    static final Identify UNKNOWN = new Identify("", List.of(), List.of(), null);

    /** Writes the message with its length. {@code observed} is the address from which we see the asker. */
    void writeTo(Buffer out, PeerId self, Multiaddr observed) {
        ProtoWriter message = new ProtoWriter().bytes(1, PublicKey.inlinedIn(self));
        addresses.forEach(address -> message.bytes(2, address.bytes()));
        protocols.forEach(protocol -> message.text(3, protocol));
        message.bytes(4, observed.bytes()).text(5, "ipfs/0.1.0").text(6, agent).bytes(8, record);
        out.writeFrame(message.toArray());
    }

    /** Reads a stream's messages, of which Go may send several. What they leave out stays as it is here. */
    Identify updatedBy(Buffer stream) throws IOException {
        String newAgent = agent;
        Bytes newRecord = record;
        List<String> newProtocols = new ArrayList<>();
        List<Multiaddr> newAddresses = new ArrayList<>();
        while (!stream.isEmpty()) {
            byte[] message = stream.readFrame(Bounds.MAX_IDENTIFY_BYTES);
            if (message == null) {
                throw new WireException("an identify message is incomplete");
            }
            for (ProtoReader in = new ProtoReader(message); in.next(); ) {
                if (in.field() == 2 && newAddresses.size() < Bounds.MAX_ADDRESSES) {
                    Multiaddr.fromBytes(in.bytes()).ifPresent(address -> newAddresses.add(address.withoutPeerId()));
                } else if (in.field() == 3 && newProtocols.size() < Bounds.MAX_PROTOCOLS) {
                    newProtocols.add(printable(in.text()));
                } else if (in.field() == 6) {
                    newAgent = printable(in.text());
                } else if (in.field() == 8) {
                    Bytes envelope = in.bytes();
                    newRecord = envelope.length() > Bounds.MAX_RECORD_BYTES ? newRecord : envelope;
                }
            }
        }
        return new Identify(
                newAgent,
                newProtocols.isEmpty() ? protocols : List.copyOf(newProtocols),
                newAddresses.isEmpty() ? addresses : List.copyOf(newAddresses),
                newRecord);
    }

    /** Shortens a stranger's text, and replaces what could forge a line of a log or steer a terminal. */
    static String printable(String text) {
        return text.substring(0, Math.min(text.length(), Bounds.MAX_TEXT_LENGTH))
                .replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
    }
}
