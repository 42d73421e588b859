package dev.hearsay.bench.pool;

import dev.hearsay.core.Address;
import dev.hearsay.core.Message;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.wire.DropCounters;
import dev.hearsay.wire.StreamCodec;
import dev.hearsay.wire.StreamDecoder;
import dev.hearsay.wire.WireException;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/** The name and the sockets of one played member. The {@link Twin} acts for it. */
@SuppressWarnings("FutureReturnValueIgnored") // A write that fails is a loss, which the protocol handles.
final class StandIn {
    private final MemberClaim claim;
    private final Receiver receiver;
    private final EventLoop loop;
    private final ChannelGroup sockets;
    private final Channel datagrams;
    private int refutations;

    /** Takes what reaches played members, on their loop. */
    interface Receiver {
        void onPacket(Address at, byte[] packet) throws WireException;

        void onRequest(Address at, Channel stream, StreamMessage request);
    }

    /** Binds the member's UDP socket and waits for that, so it must not be called on the loop. */
    StandIn(MemberClaim claim, EventLoop loop, Receiver receiver) {
        this.claim = claim;
        this.loop = loop;
        this.receiver = receiver;
        sockets = new DefaultChannelGroup(loop, true);
        Address at = claim.address();
        ChannelFuture udp = new Bootstrap()
                .group(loop)
                .channel(NioDatagramChannel.class)
                .handler(new SimpleChannelInboundHandler<DatagramPacket>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet)
                            throws WireException {
                        receiver.onPacket(at, ByteBufUtil.getBytes(packet.content()));
                    }
                })
                .bind(socket(at));
        datagrams = udp.syncUninterruptibly().channel();
        sockets.add(datagrams);
    }

    MemberClaim claim() {
        return claim;
    }

    boolean runs() {
        return datagrams.isOpen();
    }

    /** Raises its incarnation, and returns the news of that. */
    Message.Alive refute() {
        refutations++;
        return new Message.Alive(
                claim.node(), claim.incarnation() + refutations, claim.address(), claim.meta(), claim.versions());
    }

    /** A message that was meant for this member, as this member would send it to the one with that name. */
    Message reflect(Message message, String to) {
        if (message instanceof Message.Compound compound) {
            return new Message.Compound(
                    compound.parts().stream().map(part -> reflect(part, to)).toList());
        }
        if (message instanceof Message.IndirectPing ping) {
            return new Message.IndirectPing(
                    ping.sequence(), ping.target(), ping.targetAddress(), ping.nack(), claim.node(), claim.address());
        }
        return message instanceof Message.Ping ping ? reflectPing(ping, to) : message;
    }

    /** The same for the request of a stream. */
    StreamMessage reflect(StreamMessage request, String to) {
        if (request instanceof StreamMessage.StreamPing ping) {
            return new StreamMessage.StreamPing(reflectPing(ping.ping(), to));
        }
        return request instanceof StreamMessage.Guard
                ? new StreamMessage.Guard(claim.node(), claim.incarnation() + refutations)
                : request;
    }

    private Message.Ping reflectPing(Message.Ping ping, String to) {
        return new Message.Ping(ping.sequence(), to, ping.source().isEmpty() ? "" : claim.node(), claim.address());
    }

    void send(Address to, byte[] packet) {
        datagrams.writeAndFlush(new DatagramPacket(Unpooled.wrappedBuffer(packet), socket(to)));
    }

    /** Takes a stream that was opened to this member. After a crash it is closed at once. */
    void accept(Channel stream) {
        stream.pipeline().addLast(reader(request -> receiver.onRequest(claim.address(), stream, request)));
        sockets.add(stream);
    }

    /** Opens a stream and sends the request. The channel closes if there is no connection. */
    Channel open(Address to, StreamMessage request, Consumer<StreamMessage> replies) {
        ChannelFuture connected = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .handler(reader(replies))
                .connect(socket(to), new InetSocketAddress(claim.address().host(), 0));
        connected.addListener(done -> write(connected.channel(), request));
        sockets.add(connected.channel());
        return connected.channel();
    }

    /** Closes all its sockets, as the kernel does for a process that is killed. */
    void crash() {
        sockets.close();
    }

    static ChannelFuture write(Channel stream, StreamMessage message) {
        return stream.writeAndFlush(Unpooled.wrappedBuffer(StreamCodec.encode(message)));
    }

    private static ChannelHandler reader(Consumer<StreamMessage> messages) {
        StreamDecoder decoder = new StreamDecoder(new DropCounters());
        return new SimpleChannelInboundHandler<ByteBuf>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) throws WireException {
                decoder.feed(ByteBufUtil.getBytes(bytes), 0, bytes.readableBytes());
                StreamMessage message = decoder.next();
                if (message != null) {
                    messages.accept(message);
                }
            }
        };
    }

    private static InetSocketAddress socket(Address address) {
        return new InetSocketAddress(address.host(), address.port());
    }
}
