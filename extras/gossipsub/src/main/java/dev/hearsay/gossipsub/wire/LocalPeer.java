package dev.hearsay.gossipsub.wire;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.node.HostSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/** What all connections of a peer share: its keys, what it says about itself, and what it serves. Not thread-safe. */
public final class LocalPeer {
    private static final byte[] NOISE_PREFIX = "noise-libp2p-static-key:".getBytes(US_ASCII);

    /** The best first. */
    final List<String> muxers = new ArrayList<>(List.of(Yamux.PROTOCOL));

    private final HostSettings settings;
    private final List<Multiaddr> addresses;
    private final Bytes record;
    private final LongSupplier random;
    private final byte[] staticKey;
    private final byte[] proof;
    private final Set<String> served = new LinkedHashSet<>();
    private boolean paused;

    /**
     * @param addresses where others can dial this peer
     * @param recordSeq higher than at any earlier start
     * @param random the source of keys, so a secure one outside tests
     */
    public LocalPeer(HostSettings settings, List<Multiaddr> addresses, long recordSeq, LongSupplier random) {
        this.settings = settings;
        this.addresses = addresses.stream().limit(Bounds.MAX_ADDRESSES).toList();
        this.random = random;
        if (settings.mplex()) {
            muxers.add(Mplex.PROTOCOL);
        }
        record = new PeerRecord(id(), recordSeq, this.addresses).seal(settings.identity());
        staticKey = randomBytes(NoiseHandshake.KEY_BYTES);
        proof = new ProtoWriter()
                .bytes(1, PublicKey.inlinedIn(id()))
                .array(2, settings.identity().sign(signed(NoiseHandshake.publicKey(staticKey))))
                .toArray();
    }

    /** Accepts requests for a protocol from now on. */
    public void serve(String protocol) {
        served.add(protocol);
    }

    /** Stops or resumes reading RPCs. After resuming, call {@link Session#resume} on each session. */
    public void pause(boolean pause) {
        paused = pause;
    }

    boolean isPaused() {
        return paused;
    }

    int servedCount() {
        return served.size();
    }

    boolean serves(String protocol) {
        return served.contains(protocol);
    }

    PeerId id() {
        return settings.identity().peerId();
    }

    int maxMessageBytes() {
        return settings.maxMessageBytes();
    }

    Identify identify() {
        List<String> protocols = new ArrayList<>(Session.OWN_PROTOCOLS);
        protocols.addAll(served);
        return new Identify(settings.agent(), protocols, addresses, addresses.isEmpty() ? null : record);
    }

    NoiseHandshake handshake(boolean initiator) {
        return new NoiseHandshake(initiator, NoiseCipher.NO_DATA, staticKey, randomBytes(NoiseHandshake.KEY_BYTES));
    }

    /** Returns our payload for the handshake: our identity's public key, and its signature of our Noise key. */
    byte[] proof() {
        return proof;
    }

    /** Checks the other side's {@link #proof}, and returns who that is. */
    static PeerId proven(byte[] proof, byte[] noiseKey) throws IOException {
        Bytes encoded = Bytes.EMPTY;
        byte[] signature = {};
        for (ProtoReader in = new ProtoReader(proof); in.next(); ) {
            switch (in.field()) {
                case 1 -> encoded = in.bytes();
                case 2 -> signature = in.array();
                default -> {}
            }
        }
        PublicKey key = PublicKey.decode(encoded);
        if (!key.verify(signed(noiseKey), signature)) {
            throw new WireException("the other side claims to be " + key.peerId() + ", but its signature is wrong");
        }
        return key.peerId();
    }

    byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        for (int i = 0; i < count; i++) {
            bytes[i] = (byte) random.getAsLong();
        }
        return bytes;
    }

    private static byte[] signed(byte[] noiseKey) {
        Buffer out = new Buffer();
        out.write(NOISE_PREFIX);
        out.write(noiseKey);
        return out.take(out.size());
    }
}
