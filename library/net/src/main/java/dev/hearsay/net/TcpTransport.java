package dev.hearsay.net;

import dev.hearsay.TransportMode;
import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Message;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.detector.TcpPeers;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.net.tls.TlsGate;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.Endpoints;
import dev.hearsay.node.runtime.Traffic;
import dev.hearsay.node.text.HostPort;
import dev.hearsay.wire.DropReason;
import dev.hearsay.wire.ShortFrame;
import dev.hearsay.wire.StreamDecoder;
import dev.hearsay.wire.TcpFrame;
import dev.hearsay.wire.Trailer;
import dev.hearsay.wire.WireException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.DefaultChannelPromise;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.PromiseNotifier;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Opens and accepts the connections of a node that needs no UDP. Each has TLS if the node has certificates, and then
 * {@link TcpFrame}s. Packets flow one way, from the side that dialed, so nobody can attract another member's packets by
 * naming its address. Only receipts, with the acks in them, and replies to digests come back. On the loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel, which is heard.
final class TcpTransport {
    /** Most accepted connections for packets. The one that has been silent longest makes room. */
    static final int MAX_ACCEPTED = 2 * TcpPeers.MAX_OPEN;

    /**
     * How much of a refusal a peer with another transport gets. That tells a member from a proxy without a backend. A whole
     * refusal would keep a peer in the mixed mode from trying its other transport.
     */
    static final int MISMATCH_BYTES = 5;

    /** The first byte of TLS, and of no stream. */
    private static final byte TLS_HANDSHAKE = 22;

    private final ChannelContext node;
    private final MemberTable members;
    private final boolean mixed;
    final @Nullable MemberTls tls;
    final TcpPackets packets;
    final TcpDigests digests;

    /** The connection whose packet the node is handling, until its receipt is sent. */
    private @Nullable Channel owingReceipt;

    /** With their senders, the longest silent first. */
    private final Map<Channel, Address> accepted = new LinkedHashMap<>();

    TcpTransport(ChannelContext node, PacketChannel receiver, MemberTable members) {
        NodeSettings settings = node.resources().settings();
        this.node = node;
        this.members = members;
        this.mixed = settings.transport == TransportMode.MIXED;
        this.tls = settings.credentials == null ? null : new MemberTls(node, settings.credentials);
        this.packets = new TcpPackets(node, receiver, this::connect);
        this.digests = new TcpDigests(node, packets);
    }

    void start() {
        if (tls != null) {
            tls.poll();
            if (mixed) {
                node.driver()
                        .conditions()
                        .raise(
                                ConditionKind.TLS_OPTIONAL,
                                "the transport is mixed, so peers without a certificate are admitted",
                                "restart with the transport tcp once all members have certificates");
            }
        }
    }

    /** Returns whether this transport is the way to an address. Only a node in the mixed mode has another. */
    boolean carries(Address to) {
        if (!mixed) {
            return true;
        }
        Member member = members.find(to);
        return member == null ? accepted.containsValue(to) : Trailer.acceptsTcp(member.meta());
    }

    /** Sends a message, whose encoding is the packet. */
    void send(Address to, Message message, byte[] packet) {
        if (owingReceipt != null
                && Objects.equals(to, accepted.get(owingReceipt))
                && packets.peers.fitsReceipt(to, message, System.nanoTime())) {
            sendOwedReceipt(Bytes.adopt(packet));
        } else {
            packets.send(to, packet);
        }
    }

    private void sendOwedReceipt(Bytes ack) {
        Channel channel = owingReceipt;
        owingReceipt = null;
        if (channel != null) {
            sendBack(channel, TlsGate.isOutdated(channel) ? ShortFrame.RECEIPT_AND_RENEW : ShortFrame.RECEIPT, ack);
        }
    }

    /** Drops the frame if the peer does not read. */
    private static void sendBack(Channel channel, int kind, Bytes content) {
        if (channel.isWritable()) {
            channel.writeAndFlush(Unpooled.wrappedBuffer(new ShortFrame(kind, content).encode()));
        }
    }

    /** Opens a connection for a stream or a link. */
    ChannelFuture openStream(Address to, ChannelHandler handler) {
        return connect(to, handler).addListener((ChannelFutureListener) ready -> {
            if (ready.isSuccess()) {
                ready.channel().write(Unpooled.wrappedBuffer(TcpFrame.STREAM.encode()));
            }
        });
    }

    /** Completes when the peer is admitted, and fails if that takes a stream timeout. */
    private ChannelFuture connect(Address to, ChannelHandler handler) {
        ChannelFuture connecting = node.connect(to, handler, true);
        Channel channel = connecting.channel();
        ChannelPromise ready =
                new DefaultChannelPromise(channel, node.resources().lane().loop());
        connecting.addListener(connected -> {
            if (!connected.isSuccess() || tls == null) {
                PromiseNotifier.cascade(false, connecting, ready);
            } else {
                TlsGate gate = tls.gate(channel, to);
                channel.pipeline().addFirst(gate);
                PromiseNotifier.cascade(false, gate.admission(), ready);
            }
        });
        Runnable cancel = node.driver()
                .schedule(
                        () -> ready.tryFailure(new ConnectTimeoutException("timed out")),
                        node.resources().settings().config.streamTimeoutNanos());
        return ready.addListener(done -> cancel.run());
    }

    /**
     * Returns the first handler of an accepted connection. The handlers behind it get the bytes of a stream, and limit the
     * time until then.
     *
     * @param onPackets runs if the connection turns out to carry packets
     */
    ChannelHandler accept(Runnable onPackets) {
        return new Opening(new Frames(onPackets));
    }

    void close() {
        packets.close();
        List.copyOf(accepted.keySet()).forEach(Channel::close);
        if (tls != null) {
            tls.close();
        }
    }

    static Address peer(Channel channel) {
        return Endpoints.toAddress((InetSocketAddress) channel.remoteAddress());
    }

    /** Returns whether a connection's first bytes are those of this transport, for a member that does not use it. */
    static boolean opens(ByteBuf first) {
        return first.readableBytes() >= TcpFrame.PREFIX_BYTES
                && (TcpFrame.begins(first.nioBuffer()) || first.getByte(first.readerIndex()) == TLS_HANDSHAKE);
    }

    /** Tells by the first bytes what the peer speaks. */
    private final class Opening extends ByteToMessageDecoder {
        private final Frames frames;

        Opening(Frames frames) {
            this.frames = frames;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (in.readableBytes() < TcpFrame.PREFIX_BYTES || !context.channel().isActive()) {
                return;
            }
            boolean framed = TcpFrame.begins(in.nioBuffer());
            boolean secure = !framed && in.getByte(in.readerIndex()) == TLS_HANDSHAKE;
            if (tls == null ? framed : secure) {
                context.pipeline().addAfter(context.name(), null, frames);
                if (tls != null) {
                    context.pipeline().addAfter(context.name(), null, tls.gate(context.channel(), null));
                }
            } else if (!framed && !secure && !StreamDecoder.canBeginWith(in.getUnsignedByte(in.readerIndex()))) {
                node.drops().count(DropReason.UNKNOWN_KIND);
                node.traffic().count(Traffic.Kind.STREAMS_IN_MALFORMED);
                in.skipBytes(in.readableBytes());
                context.close();
                return;
            } else if (!mixed || framed || secure) {
                String plain = tls != null ? "does not use TLS" : "does not use the transport tcp";
                node.mismatch().onOtherTransport(peer(context.channel()).host(), secure ? "uses TLS" : plain);
                in.skipBytes(in.readableBytes());
                byte[] refusal = node.streams().reply(new StreamMessage.Refusal(""));
                context.writeAndFlush(Unpooled.wrappedBuffer(refusal, 0, MISMATCH_BYTES));
                context.close();
                return;
            }
            context.pipeline().remove(this);
        }
    }

    /** Delivers packets, or steps aside if the first frame begins a stream. */
    private final class Frames extends ByteToMessageDecoder {
        private final Runnable onPackets;
        private @Nullable Address sender;

        Frames(Runnable onPackets) {
            this.onPackets = onPackets;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (!context.channel().isActive()) {
                return;
            }
            ByteBuffer bytes = in.nioBuffer();
            try {
                if (sender != null && ShortFrame.begins(bytes)) {
                    ShortFrame frame = ShortFrame.decode(bytes);
                    if (frame != null) {
                        in.skipBytes(in.readableBytes() - bytes.remaining());
                        onShortFrame(context.channel(), frame);
                    }
                    return;
                }
                TcpFrame frame = TcpFrame.decode(bytes);
                if (frame == null) {
                    return;
                }
                in.skipBytes(in.readableBytes() - bytes.remaining());
                Bytes packet = frame.packet();
                if (packet != null) {
                    deliver(context.channel(), frame.sender(), packet, frame.wantsReceipt());
                } else if (sender == null) {
                    context.pipeline().remove(this);
                } else {
                    throw new WireException(DropReason.MISPLACED_KIND, "a stream follows packets");
                }
            } catch (WireException e) {
                node.drops().count(e.reason());
                node.mismatch().onDropped("frame", context.channel().remoteAddress(), e);
                in.skipBytes(in.readableBytes());
                context.close();
            }
        }

        private void onShortFrame(Channel channel, ShortFrame frame) throws WireException {
            switch (frame.kind()) {
                case ShortFrame.PACKET -> deliver(channel, "", frame.content(), false);
                case ShortFrame.PACKET_FOR_RECEIPT -> deliver(channel, "", frame.content(), true);
                case ShortFrame.DIGEST -> sendBack(channel, ShortFrame.DIGEST, digests.answer(frame.content()));
                default -> node.drops().count(DropReason.UNKNOWN_KIND);
            }
        }

        private void deliver(Channel channel, String stated, Bytes packet, boolean wantsReceipt) throws WireException {
            Address from = sender;
            boolean first = from == null;
            if (from == null) {
                from = parseSender(stated, channel);
                sender = from;
                onPackets.run();
                HearsayRuntime.TRANSPORT.detectLostClose(channel);
                channel.closeFuture().addListener(closed -> accepted.remove(channel));
            }
            accepted.remove(channel);
            accepted.put(channel, from);
            if (accepted.size() > MAX_ACCEPTED) {
                node.traffic().count(Traffic.Kind.STREAMS_IN_DISPLACED);
                accepted.keySet().iterator().next().close();
            }
            owingReceipt = wantsReceipt && channel.isWritable() ? channel : null;
            packets.receive(from, packet, first);
            sendOwedReceipt(Bytes.EMPTY);
        }
    }

    /** Looks no name up. Alertmanager states its bound address, which may be a wildcard. */
    private static Address parseSender(String text, Channel channel) throws WireException {
        try {
            HostPort stated = HostPort.parse(text, 0);
            byte[] ip = NetUtil.createByteArrayFromIpAddressString(stated.host());
            return Address.of(
                    ip == null || Endpoints.toIp(ip).isAnyLocalAddress()
                            ? peer(channel).ip()
                            : ip,
                    stated.port());
        } catch (IllegalArgumentException e) {
            throw new WireException(DropReason.MALFORMED, "a frame's sender is no address");
        }
    }
}
