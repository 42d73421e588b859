package dev.hearsay.gossipsub.wire;

import static java.util.Objects.requireNonNull;

import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.node.Host;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection to a peer, from its first byte. The driver hands in what arrives, takes {@link #output} when its
 * socket has room, and calls {@link #tick} about once a second. After an exception it must call {@link #close}. Not
 * thread-safe.
 */
public final class Connection {
    private static final String NOISE = "/noise";

    /** Each stage leads to the next, or to {@code CLOSED}. */
    private enum Stage {
        CHOOSING_SECURITY,
        SHAKING_HANDS,
        CHOOSING_MUXER,
        OPEN,
        CLOSED
    }

    /** What a connection tells its driver. The driver may close it in any call but the last. */
    public interface Listener {
        /** The other side has proved who it is. If we dialled, it does not yet know who we are. */
        void secured(PeerId peer);

        /** The connection is ready for streams. No event of the session comes before this. */
        void opened(Session session);

        /** {@link #output} has something. Called often, and from within other calls, so only take note. */
        void wantsWrite();
    }

    private final LocalPeer local;
    private final Multiaddr remote;
    private final boolean dialled;
    private final Listener listener;
    private final Host.Events events;

    private final Buffer wireIn = new Buffer();
    private final Buffer wireOut = new Buffer();
    private final Buffer plainIn = new Buffer();
    private final Buffer plainOut = new Buffer();

    private Stage stage = Stage.CHOOSING_SECURITY;
    private Multistream negotiation;
    private @Nullable NoiseHandshake handshake;
    private @Nullable NoiseCipher sending;
    private @Nullable NoiseCipher receiving;
    private @Nullable PeerId peer;
    private @Nullable Session session;

    private boolean heard = true;
    private long heardAt;

    /** Begins a connection, whose first bytes are then in {@link #output}. A peer id in {@code remote} is checked. */
    public Connection(LocalPeer local, Multiaddr remote, boolean dialled, Listener listener, Host.Events events) {
        this.local = local;
        this.remote = remote;
        this.dialled = dialled;
        this.listener = listener;
        this.events = events;
        negotiation = negotiate(dialled, List.of(NOISE), wireOut);
    }

    /** Takes all of the bytes, and reports what they complete. */
    public void receive(ByteBuffer bytes) throws IOException {
        if (stage == Stage.CLOSED) {
            return;
        }
        heard = true;
        wireIn.write(bytes);
        if (stage == Stage.CHOOSING_SECURITY && negotiation.read(wireIn) != null) {
            stage = Stage.SHAKING_HANDS;
            handshake = local.handshake(dialled);
            if (dialled) {
                writeHandshake(handshake.write(NoiseCipher.NO_DATA));
            }
        }
        while (hasRecord()) {
            int length = wireIn.readShort();
            if (handshake != null) {
                shakeHands(handshake, wireIn.take(length));
            } else {
                requireNonNull(receiving).decrypt(NoiseCipher.NO_DATA, wireIn, length, plainIn);
                readPlaintext();
            }
        }
        if (!wireOut.isEmpty() || !plainOut.isEmpty()) {
            listener.wantsWrite();
        }
    }

    /** Returns the next bytes to send, at most about 64 KiB, or none. The caller empties the buffer. */
    public Buffer output() {
        if (stage == Stage.OPEN) {
            requireNonNull(session).muxer().write(plainOut, NoiseCipher.MAX_PLAINTEXT_BYTES);
        }
        if (sending != null && !plainOut.isEmpty()) {
            wireOut.reserve(2 + plainOut.size() + NoiseCipher.TAG_BYTES);
            wireOut.writeShort(plainOut.size() + NoiseCipher.TAG_BYTES);
            sending.encrypt(NoiseCipher.NO_DATA, plainOut, wireOut);
        }
        return wireOut;
    }

    /** Pings a silent peer, ends what is stuck, and frees unused memory. {@code now} is monotonic, in nanoseconds. */
    public void tick(long now) throws IOException {
        List.of(wireIn, wireOut, plainIn, plainOut).forEach(Buffer::trim);
        if (stage != Stage.OPEN) {
            return;
        }
        Session open = requireNonNull(session);
        if (heard || !open.wantsInput()) {
            heard = false;
            heardAt = now;
        } else if (now - heardAt >= Bounds.SILENCE_NANOS) {
            throw new WireException(
                    "the peer has not responded for " + TimeUnit.NANOSECONDS.toSeconds(Bounds.SILENCE_NANOS) + " s");
        } else if (now - heardAt >= Bounds.KEEP_ALIVE_NANOS) {
            open.keepAlive();
        }
        open.tick(now);
    }

    /** Ends the connection: requests and queued messages fail with the cause, and no more events come. */
    public void close(String cause) {
        stage = Stage.CLOSED;
        if (session != null) {
            session.close(cause);
        }
    }

    private boolean hasRecord() {
        return stage != Stage.CHOOSING_SECURITY
                && stage != Stage.CLOSED
                && wireIn.size() >= 2
                && wireIn.size() - 2 >= (wireIn.peek(0) << 8 | wireIn.peek(1));
    }

    private void shakeHands(NoiseHandshake noise, byte[] message) throws IOException {
        byte[] payload = noise.read(message);
        if (noise.messages() > 1) {
            peer = check(LocalPeer.proven(payload, noise.remoteStatic()));
            listener.secured(peer);
        }
        if (stage == Stage.CLOSED) {
            return;
        }
        if (noise.messages() < 3) {
            writeHandshake(noise.write(local.proof()));
        }
        if (noise.messages() == 3) {
            sending = noise.split(true);
            receiving = noise.split(false);
            handshake = null;
            stage = Stage.CHOOSING_MUXER;
            negotiation = negotiate(dialled, local.muxers, plainOut);
        }
    }

    private PeerId check(PeerId proven) throws WireException {
        PeerId expected = remote.peerId().orElse(proven);
        if (!proven.equals(expected)) {
            throw new WireException("the peer there is " + proven + ", not " + expected);
        }
        if (proven.equals(local.id())) {
            throw new WireException("the peer there has our own id: it is this peer, or shares its key file");
        }
        return proven;
    }

    private void writeHandshake(byte[] message) {
        wireOut.writeShort(message.length);
        wireOut.write(message);
    }

    private void readPlaintext() throws IOException {
        if (stage == Stage.CHOOSING_MUXER) {
            chooseMuxer();
        }
        if (stage == Stage.OPEN) {
            requireNonNull(session).read(plainIn);
        }
    }

    private void chooseMuxer() throws IOException {
        String muxer;
        try {
            muxer = negotiation.read(plainIn);
        } catch (Multistream.Refused e) {
            throw new WireException(
                    local.muxers.size() > 1
                            ? "the peer supports neither yamux nor mplex"
                            : "the peer does not support yamux. If it has only mplex, as some Ethereum clients do, enable mplex");
        }
        if (muxer != null) {
            stage = Stage.OPEN;
            session = new Session(
                    local, requireNonNull(peer), remote.withoutPeerId(), muxer, dialled, listener::wantsWrite, events);
            session.start();
            listener.opened(session);
        }
    }

    private static Multistream negotiate(boolean dialled, List<String> protocols, Buffer out) {
        return dialled ? Multistream.proposing(protocols, out) : Multistream.accepting(protocols::contains, out);
    }
}
