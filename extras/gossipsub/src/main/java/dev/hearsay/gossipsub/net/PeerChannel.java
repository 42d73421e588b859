package dev.hearsay.gossipsub.net;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.node.Reply;
import dev.hearsay.gossipsub.wire.Buffer;
import dev.hearsay.gossipsub.wire.Connection;
import dev.hearsay.gossipsub.wire.Session;
import dev.hearsay.gossipsub.wire.WireException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives one {@link Connection} over a socket. On the loop only. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write or close ends in channelInactive.
final class PeerChannel extends ChannelInboundHandlerAdapter implements Connection.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(PeerChannel.class);

    /** How long the peer has to read our last bytes and close its half. */
    private static final int LINGER_SECONDS = 1;

    final boolean dialled;
    final String network;
    final long startedAt = System.nanoTime();

    private final Channels channels;
    private final Channel socket;
    private final Multiaddr remote;
    private final Connection connection;
    private final List<Reply<PeerId>> dials = new ArrayList<>();
    private final Runnable flush = this::flush;

    private @Nullable PeerId peer;
    /** Set once the host has reported the connection. */
    private @Nullable Session session;

    private long heldBytes;
    private boolean flushScheduled;
    private boolean draining;
    private boolean ended;

    PeerChannel(Channels channels, Channel socket, Multiaddr remote, boolean dialled) {
        this.channels = channels;
        this.socket = socket;
        this.remote = remote;
        this.dialled = dialled;
        network = remote.network();
        connection = new Connection(channels.local, remote, dialled, this, channels.events);
    }

    void register(EventLoop loop) {
        socket.config().setOption(ChannelOption.TCP_NODELAY, true);
        socket.pipeline().addLast(this);
        loop.register(socket).addListener(result -> abortIfFailed((ChannelFuture) result));
        socket.closeFuture().addListener(closed -> channels.socketClosed(this));
    }

    void connect(EventLoop loop, InetSocketAddress target) {
        register(loop);
        socket.connect(target).addListener(result -> abortIfFailed((ChannelFuture) result));
    }

    /** Returns who has proved to be at the other end. */
    @Nullable PeerId peer() {
        return peer;
    }

    Session session() {
        return requireNonNull(session);
    }

    boolean isDialling() {
        return dialled && session == null && !ended;
    }

    long heldBytes() {
        return heldBytes;
    }

    /** Gives the replies the outcome of the handshake. */
    void await(List<Reply<PeerId>> replies) {
        if (session != null) {
            replies.forEach(reply -> reply.done(peer));
        } else {
            dials.addAll(replies);
        }
    }

    /** Ends this connection, before it was reported, in favour of another one to the same peer. */
    void yieldTo(PeerChannel other) {
        List<Reply<PeerId>> replies = takeDials();
        ended = true;
        connection.close("another connection to the peer stays");
        socket.close();
        other.await(replies);
    }

    void tick(long now) {
        if (session == null && now - startedAt > SECONDS.toNanos(Channels.HANDSHAKE_SECONDS)) {
            abort((socket.isActive() ? "connected, but no libp2p handshake" : "no answer") + " within "
                    + Channels.HANDSHAKE_SECONDS + " s");
        }
        try {
            connection.tick(now);
        } catch (IOException e) {
            abort(Sockets.describe(e));
        }
        settle();
    }

    /** Reads on after a pause. */
    void resume() {
        if (session != null) {
            session.resume();
            settle();
        }
    }

    /** Ends the connection when all that is queued has been written. */
    void drain() {
        draining = true;
        if (session == null) {
            abort("this peer is closing");
        }
        flush();
    }

    /** Writes what the socket takes, and ends the connection. A close with unread input would discard those bytes. */
    void finish(String cause) {
        draining = false;
        flush();
        if (!ended) {
            end(cause);
            socket.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(done -> ((DuplexChannel) socket).shutdownOutput());
            socket.eventLoop().schedule(() -> socket.close(), LINGER_SECONDS, SECONDS);
        }
    }

    /** Ends the connection at once. */
    void abort(String cause) {
        end(cause);
        socket.close();
    }

    @Override
    public void secured(PeerId proven) {
        peer = proven;
        channels.secured(this, proven);
    }

    @Override
    public void opened(Session opened) {
        PeerId id = requireNonNull(peer);
        if (channels.admit(this, id)) {
            session = opened;
            channels.events.connected(id, remote.withoutPeerId(), dialled);
            await(takeDials());
        }
    }

    @Override
    public void wantsWrite() {
        if (!flushScheduled && !ended) {
            flushScheduled = true;
            socket.eventLoop().execute(flush);
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        wantsWrite();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws IOException {
        ByteBuf bytes = (ByteBuf) message;
        try {
            for (ByteBuffer part : bytes.nioBuffers()) {
                connection.receive(part);
            }
        } finally {
            bytes.release();
        }
        settle();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (socket.isWritable()) {
            wantsWrite();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        lost("the peer closed the connection");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (!(failure instanceof IOException)) {
            LOG.error("Closing the connection with {} after an internal error", remote, failure);
            abort("internal error: " + failure);
        } else if (failure instanceof WireException) {
            if (session != null && !ended) {
                channels.events.dropped(peer, DropReason.MALFORMED);
            }
            abort(Sockets.describe(failure));
        } else {
            lost(Sockets.describe(failure));
        }
    }

    private void lost(String cause) {
        if (session != null && !ended) {
            session.readRest();
        }
        abort(
                session != null
                        ? cause
                        : cause + " during the handshake: it may have too many connections, or not speak libp2p");
    }

    private void abortIfFailed(ChannelFuture result) {
        if (!result.isSuccess()) {
            abort(Sockets.describe(result.cause()));
        }
    }

    private void flush() {
        flushScheduled = false;
        if (ended) {
            return;
        }
        while (socket.isWritable()) {
            Buffer out = connection.output();
            if (out.isEmpty()) {
                break;
            }
            ByteBuf bytes = socket.alloc().ioBuffer(out.size()).writeBytes(out.array(), out.start(), out.size());
            out.clear();
            socket.write(bytes, socket.voidPromise());
        }
        List<Reply<Void>> sent = session == null ? List.of() : session.takeSent();
        if (!sent.isEmpty()) {
            socket.write(Unpooled.EMPTY_BUFFER)
                    .addListener(result -> sent.forEach(reply -> {
                        if (result.isSuccess()) {
                            reply.done(null);
                        } else {
                            reply.failed(Sockets.describe(result.cause()));
                        }
                    }));
        }
        socket.flush();
        settle();
        if (draining && session != null && session.isDrained()) {
            finish("this peer is closing");
        }
    }

    /** Applies what the session's state means for the socket and for the host's memory. */
    private void settle() {
        if (session == null) {
            return;
        }
        socket.config().setAutoRead(ended || session.wantsInput());
        long before = heldBytes;
        heldBytes = ended ? 0 : session.heldBytes();
        channels.hold(heldBytes - before);
    }

    private void end(String cause) {
        if (ended) {
            return;
        }
        ended = true;
        channels.ended(this);
        connection.close(cause);
        settle();
        if (session != null) {
            channels.events.disconnected(requireNonNull(peer), cause);
        } else if (dialled && peer != null && channels.get(peer) != null) {
            // The peer dialled us at the same time, and has kept that connection.
            takeDials().forEach(reply -> reply.done(peer));
        } else if (dialled) {
            takeDials().forEach(reply -> reply.failed(cause));
        } else {
            LOG.debug("No connection with {}: {}", remote, cause);
            channels.events.dropped(null, DropReason.HANDSHAKE_FAILED);
        }
    }

    private List<Reply<PeerId>> takeDials() {
        List<Reply<PeerId>> taken = List.copyOf(dials);
        dials.clear();
        return taken;
    }
}
