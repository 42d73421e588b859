package dev.hearsay.node.link;

import dev.hearsay.wire.binary.BinaryWriter;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A connection whose chunks travel as frames of a link, its <i>carrier</i>. A relay joins two of them, and so connects two
 * members that cannot reach each other. It lasts only as long as both carriers, so no chunk is lost or overtaken. On the loop.
 */
final class Tunnel implements Connection {
    /** What a frame says. The ordinal is on the wire. */
    enum Signal {
        OPEN,
        OPENED,
        CHUNK,
        CLOSE,
        /** The relay is about to stop, so the dialer has to find another. */
        MOVE,
        /** In place of {@link #OPENED}: the acceptor's certificates bind names, so it takes no chunks. */
        REACHED,
        UNKNOWN
    }

    /** The most that a link has in flight through a tunnel. Its ends confirm what they receive, so a relay holds no more. */
    static final int WINDOW_BYTES = 512 << 10;

    final Link carrier;

    /** Positive at the end of the carrier that has opened the tunnel, and negative at the other. */
    final long id;

    /** The member at the far end. */
    final String peer;

    /** At a relay: the tunnel in which the frames go on. */
    @Nullable Tunnel onward;

    private final Links links;

    /** Null at a relay, and at the acceptor until the first chunk, because a search closes its tunnels unused. */
    private @Nullable Listener listener;

    /** Whether the certificates of an end bind names, so that the tunnel must carry nothing. */
    boolean barred;

    private boolean mustMove;
    private boolean overflowed;
    private boolean closed;

    Tunnel(Links links, Link carrier, long id, String peer, @Nullable Listener listener) {
        this.links = links;
        this.carrier = carrier;
        this.id = id;
        this.peer = peer;
        this.listener = listener;
        this.barred = links.bindsNames;
    }

    static Frame frame(Signal signal, long id, byte[] body) {
        return new Frame(
                Frame.Kind.TUNNEL, new BinaryWriter().ordinal(signal).i64(id).toArray(), body);
    }

    void send(Signal signal, byte[] body) {
        if (!closed && !overflowed && !carrier.send(frame(signal, id, body))) {
            // Nothing may follow a gap.
            overflowed = true;
            links.counters.add(LinkCount.LINK_FRAMES_DROPPED, 1);
            links.loop.execute(() -> fail("the connection to '" + carrier.member() + "' has no room for it"));
        }
    }

    void onFrame(Signal signal, byte[] body) {
        if (signal == Signal.CLOSE) {
            forget();
            tellClosed("the connection through '" + carrier.member() + "' was closed");
        } else if (onward != null) {
            links.counters.add(LinkCount.LINK_BYTES_RELAYED, body.length);
            onward.send(signal, body);
        } else if (signal == Signal.CHUNK && barred) {
            fail("the relay '" + carrier.member() + "' has sent data, although certificates bind names");
        } else if (signal == Signal.CHUNK) {
            if (listener == null) {
                listener = links.accept(this);
            }
            listener.onChunk(ByteBuffer.wrap(body));
        } else if ((signal == Signal.OPENED || signal == Signal.REACHED) && listener != null) {
            barred |= signal == Signal.REACHED;
            links.paths.onOpened(this);
            listener.onWritable();
        } else if (signal == Signal.MOVE) {
            mustMove = true;
            links.paths.onRelayStopping(this);
        }
    }

    /** Returns whether the relay is about to stop. */
    boolean mustMove() {
        return mustMove;
    }

    void fail(String reason) {
        if (!closed) {
            close();
            tellClosed(reason);
        }
    }

    private void tellClosed(String reason) {
        if (onward != null) {
            onward.close();
        } else if (listener != null) {
            listener.onClosed(reason);
        }
    }

    private void forget() {
        closed = true;
        links.tunnels().remove(this);
    }

    @Override
    public String relay() {
        return carrier.member();
    }

    @Override
    public boolean mayBe(String member) {
        return !barred && member.equals(peer);
    }

    /** The link keeps to {@link #WINDOW_BYTES} by itself. */
    @Override
    public boolean writable() {
        return true;
    }

    @Override
    public void write(byte[] prefix, byte[] body, int offset, int length) {
        send(Signal.CHUNK, Connection.chunk(prefix, body, offset, length).array());
    }

    @Override
    public void close() {
        if (!closed) {
            carrier.send(frame(Signal.CLOSE, id, Frame.EMPTY));
            forget();
        }
    }
}
