package dev.hearsay.gossipsub.wire;

import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.node.Host;
import java.io.IOException;

/** A {@link Connection} without handshake and encryption, for drivers in virtual time. Not thread-safe. */
public final class PlainConnection {
    private final Session session;
    private final Buffer in = new Buffer();
    private final Buffer out = new Buffer();

    /** Prepares a session over yamux. {@code wantsWrite} is called from within other calls, so it only takes note. */
    public PlainConnection(
            LocalPeer local, PeerId peer, Multiaddr remote, boolean dialled, Runnable wantsWrite, Host.Events events) {
        session = new Session(local, peer, remote, Yamux.PROTOCOL, dialled, wantsWrite, events);
    }

    public Session session() {
        return session;
    }

    /** Opens the streams for identify and GossipSub. */
    public void start() {
        session.start();
    }

    /** Takes what the other side has put out. After an exception the driver must call {@link #close}. */
    public void receive(byte[] bytes) throws IOException {
        in.write(bytes);
        session.read(in);
    }

    /** Returns all that the other side's windows have room for. */
    public byte[] output() {
        session.muxer().write(out, Integer.MAX_VALUE);
        return out.take(out.size());
    }

    /** See {@link Connection#tick}. */
    public void tick(long now) throws IOException {
        in.trim();
        out.trim();
        session.tick(now);
    }

    /** Resets or closes the other side's GossipSub stream, and keeps the connection. */
    public void endInbound(boolean reset) {
        session.endInbound(reset);
    }

    /** See {@link Connection#close}. */
    public void close(String cause) {
        session.close(cause);
    }
}
