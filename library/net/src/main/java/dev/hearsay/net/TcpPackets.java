package dev.hearsay.net;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.detector.TcpPeers;
import dev.hearsay.net.tls.TlsGate;
import dev.hearsay.node.runtime.Endpoints;
import dev.hearsay.node.runtime.Traffic;
import dev.hearsay.wire.DropReason;
import dev.hearsay.wire.ShortFrame;
import dev.hearsay.wire.TcpFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends packets over TCP, on one connection for each peer. Packets stay losable: they are dropped and counted when a
 * queue is full, when they have waited a stream timeout, and when their connection ends. On the loop.
 *
 * <p>When either side has renewed its certificate, a connection dials its successor. Packets move over once that has
 * given a receipt, so none is lost even if the peer refuses the new certificate at first.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel, which is heard.
final class TcpPackets {
    /** Most bytes that wait for one peer: here, in Netty and in the kernel, each. A guess. */
    static final int MAX_QUEUED_BYTES = 64 << 10;

    /** Most connections that are being opened. The oldest makes room, as it probably leads to a dead machine. */
    static final int MAX_DIALING = 128;

    final TcpPeers<Sender> peers;
    private final ChannelContext node;
    private final PacketChannel receiver;
    private final Config config;
    private final BiFunction<Address, ChannelHandler, ChannelFuture> connector;
    private final Set<Sender> dialing = new LinkedHashSet<>();
    private final Set<Sender> open = new HashSet<>();

    /** The ends of the checks that have begun: at most one for each connection that was open at the goodbye. */
    private final List<CompletableFuture<Void>> checks = new ArrayList<>();

    private record Waiting(ByteBuf frame, long since) {}

    TcpPackets(
            ChannelContext node, PacketChannel receiver, BiFunction<Address, ChannelHandler, ChannelFuture> connector) {
        this.node = node;
        this.receiver = receiver;
        this.config = node.resources().settings().config;
        this.connector = connector;
        this.peers = new TcpPeers<>(config, Sender::close);
    }

    void send(Address to, byte[] packet) {
        long now = System.nanoTime();
        Sender sender = peers.use(to, now, () -> new Sender(to));
        Bytes bytes = Bytes.adopt(packet);
        boolean beginsCheck = sender.check != null && sender.check.keep(bytes);
        sender.sendPacket(bytes, peers.askForReceipt(to, now) || beginsCheck);
    }

    /** Gives the node a packet, unless it is empty. The first of a connection has waited for its opening. */
    void receive(Address from, Bytes packet, boolean first) {
        if (packet.length() > 0) {
            peers.onPacket(from);
            receiver.receive(packet.toArray(), packet.length(), Endpoints.toSocket(from), first || isNew(from));
            receiver.onBatchEnd();
        }
    }

    /** Returns whether a ping to that address may just have waited for its connection. */
    private boolean isNew(Address to) {
        Sender sender = peers.find(to);
        return sender != null && System.nanoTime() - sender.readyAt < config.probeTimeoutNanos();
    }

    /** Puts an open connection in doubt. One that is still being opened has its own timeout, and keeps its packets. */
    void onStreamPing(Address to) {
        if (!dialing.contains(peers.find(to))) {
            peers.onStreamPing(to, System.nanoTime());
        }
    }

    /**
     * Replaces the connections that an outage may have stalled. TCP doubles its pauses between retries, so such a
     * connection can stay silent for seconds after the outage, while a new one works at once. The other connections get a
     * {@link Check}.
     */
    void redialStalled() {
        long now = System.nanoTime();
        for (Sender sender : List.copyOf(open)) {
            if (sender.equals(peers.find(sender.to)) && sender.isStalled(now)) {
                sender.redial(now);
            } else if (sender.readsShortFrames && sender.check == null) {
                sender.check = new Check(sender);
            }
        }
    }

    /**
     * Runs the action when each new connection that a peer has accepted has given its first receipt, or has ended. A hung
     * peer and Alertmanager give none, so a connection counts as new for only the leave timeout. Checks come first,
     * because they can open connections.
     */
    void afterHandshakes(Runnable action) {
        CompletableFuture.allOf(checks.toArray(new CompletableFuture<?>[0])).thenRun(() -> awaitHandshakes(action));
    }

    private void awaitHandshakes(Runnable action) {
        List<CompletableFuture<Void>> pending = new ArrayList<>();
        for (Sender sender : open) {
            long left = sender.dialedAt + config.leaveTimeoutNanos() - System.nanoTime();
            if (left > 0 && sender.isConnected() && !sender.settled.isDone()) {
                pending.add(sender.settled);
                node.driver().schedule(() -> sender.settled.complete(null), left);
            }
        }
        CompletableFuture.allOf(pending.toArray(new CompletableFuture<?>[0])).thenRun(action);
    }

    void close() {
        List.copyOf(open).forEach(Sender::close);
    }

    /**
     * Tests a connection with the first packet of a goodbye, because a firewall may have dropped the connection in silence.
     * If no receipt comes within the probe timeout, the packets so far are repeated on a new connection.
     */
    private final class Check {
        private final Sender sender;
        private final List<Bytes> packets = new ArrayList<>();
        private final CompletableFuture<Void> ended = new CompletableFuture<>();

        Check(Sender sender) {
            this.sender = sender;
        }

        /** Keeps a packet, and returns whether that packet must ask for the receipt. */
        boolean keep(Bytes packet) {
            packets.add(packet);
            if (packets.size() > 1) {
                return false;
            }
            checks.add(ended);
            node.driver().schedule(this::repeat, config.probeTimeoutNanos());
            return true;
        }

        void onReceipt() {
            sender.check = null;
            ended.complete(null);
        }

        /** Also runs when the connection ends, because a firewall may answer with a reset. */
        void repeat() {
            if (sender.check == null || packets.isEmpty() || node.driver().stopped()) {
                return;
            }
            sender.check = null;
            sender.close();
            packets.forEach(packet -> send(sender.to, packet.toArray()));
            Sender next = peers.find(sender.to);
            if (next == null) {
                ended.complete(null);
            } else {
                next.settled.thenRun(() -> ended.complete(null));
                node.driver().schedule(() -> ended.complete(null), config.probeTimeoutNanos());
            }
        }
    }

    /** One connection. It dials with its first packet. */
    final class Sender extends ByteToMessageDecoder {
        private final Address to;
        private final Deque<Waiting> queue = new ArrayDeque<>(2);

        /** Completes at the first receipt, or when waiting for that receipt is pointless. */
        private final CompletableFuture<Void> settled = new CompletableFuture<>();

        private @Nullable ChannelFuture ready;
        private long dialedAt;
        private long readyAt;
        private int queuedBytes;
        private boolean renewing;
        private boolean readsShortFrames;
        private @Nullable Consumer<Bytes> onDigest;
        private @Nullable Check check;

        /** The connection that this one replaces at its first receipt. */
        private @Nullable Sender predecessor;

        private Sender(Address to) {
            this.to = to;
        }

        private void sendPacket(Bytes packet, boolean wantsReceipt) {
            if (readsShortFrames && packet.length() <= ShortFrame.MAX_CONTENT_BYTES) {
                send(new ShortFrame(wantsReceipt ? ShortFrame.PACKET_FOR_RECEIPT : ShortFrame.PACKET, packet).encode());
            } else {
                String self = node.driver().snapshot().self().address().toString();
                send(new TcpFrame(self, packet, wantsReceipt).encode());
            }
        }

        /** Replies have no numbers, so a connection carries one digest at a time. */
        boolean awaitsDigest() {
            return onDigest != null;
        }

        void sendDigest(Bytes request, Consumer<Bytes> onReply) {
            onDigest = onReply;
            send(new ShortFrame(ShortFrame.DIGEST, request).encode());
        }

        private void send(byte[] frame) {
            send(new Waiting(Unpooled.wrappedBuffer(frame), System.nanoTime()));
        }

        private void send(Waiting waiting) {
            while (queuedBytes > MAX_QUEUED_BYTES) {
                take();
                node.traffic().count(Traffic.Kind.PACKETS_OUT_DROPPED);
            }
            queue.add(waiting);
            queuedBytes += waiting.frame().readableBytes();
            if (ready == null) {
                dial();
            }
            drain();
        }

        private void dial() {
            if (dialing.size() == MAX_DIALING) {
                dialing.iterator().next().close();
            }
            dialing.add(this);
            open.add(this);
            node.traffic().count(Traffic.Kind.PACKET_DIALS);
            dialedAt = System.nanoTime();
            ready = connector.apply(to, this);
            ready.addListener((ChannelFutureListener) done -> {
                dialing.remove(this);
                if (done.isSuccess() && done.channel().isActive()) {
                    readyAt = System.nanoTime();
                    done.channel().config().setOption(ChannelOption.SO_SNDBUF, MAX_QUEUED_BYTES);

                    drain();
                } else {
                    close();
                }
            });
        }

        private boolean isConnected() {
            return ready != null && ready.channel().isActive();
        }

        /** A TLS handshake is costly to repeat, so it gets as much time as a receipt. */
        private boolean isStalled(long now) {
            return dialing.contains(this)
                    ? !isConnected() || now - dialedAt >= config.protocolPeriodNanos()
                    : peers.isOverdue(to, now);
        }

        /** The queue moves only if nothing has been sent, because a connection cannot begin with a short frame. */
        private void redial(long now) {
            List<Waiting> unsent = new ArrayList<>();
            while (dialing.contains(this) && !queue.isEmpty()) {
                unsent.add(take());
            }
            close();
            if (!unsent.isEmpty()) {
                unsent.forEach(peers.use(to, now, () -> new Sender(to))::send);
            }
        }

        private void drain() {
            while (ready != null && ready.isSuccess() && ready.channel().isWritable() && !queue.isEmpty()) {
                Waiting next = take();
                if (System.nanoTime() - next.since() > config.streamTimeoutNanos()) {
                    node.traffic().count(Traffic.Kind.PACKETS_OUT_DROPPED);
                } else {
                    ready.channel().writeAndFlush(next.frame());
                }
            }
        }

        private Waiting take() {
            queuedBytes -= queue.element().frame().readableBytes();
            return queue.remove();
        }

        private void onReceipt(boolean outdated) {
            readsShortFrames = true;
            if (check != null) {
                check.onReceipt();
            }
            settled.complete(null);
            Sender old = predecessor;
            if (old != null) {
                predecessor = null;
                Sender spare = peers.replace(to, old, this) ? old : this;
                node.driver().schedule(spare::close, config.streamTimeoutNanos());
            }
            peers.onReceipt(to, this);
            if (outdated && !renewing && equals(peers.find(to))) {
                renew();
            }
        }

        private void renew() {
            renewing = true;
            Sender next = new Sender(to);
            next.predecessor = this;
            next.sendPacket(Bytes.EMPTY, true);
            node.driver()
                    .schedule(
                            () -> {
                                renewing = false;
                                if (next.predecessor != null) {
                                    next.close();
                                }
                            },
                            config.streamTimeoutNanos());
        }

        private void close() {
            dialing.remove(this);
            open.remove(this);
            peers.onClosed(to, this);
            node.traffic().add(Traffic.Kind.PACKETS_OUT_FAILED, queue.size());
            queue.clear();
            settled.complete(null);
            if (ready != null && ready.channel().isRegistered()) {
                ready.channel().close();
            }
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            node.driver().execute(this::drain);
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            ByteBuffer bytes = in.nioBuffer();
            ShortFrame frame = context.channel().isActive() ? ShortFrame.decode(bytes) : null;
            if (frame == null) {
                return;
            }
            in.skipBytes(in.readableBytes() - bytes.remaining());
            Consumer<Bytes> asker = onDigest;
            if (frame.kind() == ShortFrame.RECEIPT || frame.kind() == ShortFrame.RECEIPT_AND_RENEW) {
                onReceipt(frame.kind() == ShortFrame.RECEIPT_AND_RENEW || TlsGate.isOutdated(context.channel()));
                receive(to, frame.content(), false);
            } else if (frame.kind() == ShortFrame.DIGEST && asker != null) {
                onDigest = null;
                asker.accept(frame.content());
            } else {
                node.drops().count(DropReason.UNKNOWN_KIND);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            close();
            if (check != null) {
                check.repeat();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            close();
        }
    }
}
