package dev.hearsay.net.transport;

import dev.hearsay.core.Address;
import dev.hearsay.node.runtime.Endpoints;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.socket.DatagramPacket;
import io.netty.util.concurrent.Future;

/** Netty's native datagram channel. It sends all packets of a flush with one {@code sendmmsg}. */
final class EpollPacketSocket extends SimpleChannelInboundHandler<DatagramPacket> implements PacketSocket {
    private final Channel channel;

    @SuppressWarnings("NullAway.Init") // Since start().
    private Listener listener;

    /** Make it on the loop: Netty leaves something in the thread that makes a channel, which may outlive the application. */
    EpollPacketSocket(int descriptor) {
        channel = new EpollDatagramChannel(descriptor);
    }

    @Override
    public Future<Void> start(EventLoop loop, Listener told) {
        listener = told;
        channel.config()
                .setRecvByteBufAllocator(new FixedRecvByteBufAllocator(MAX_DATAGRAM).maxMessagesPerRead(READ_BATCH));
        channel.pipeline().addLast(this);
        return loop.register(channel);
    }

    @Override
    public void write(byte[] packet, Address to) {
        var _ = channel.write(new DatagramPacket(Unpooled.wrappedBuffer(packet), Endpoints.toSocket(to)))
                .addListener(sending -> {
                    if (!sending.isSuccess()) {
                        listener.onSendFailed(to, sending.cause());
                    }
                });
    }

    @Override
    public void flush() {
        channel.flush();
    }

    @Override
    public long unsentBytes() {
        ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
        return waiting == null ? 0 : waiting.totalPendingWriteBytes();
    }

    @Override
    public Future<Void> close() {
        return channel.close();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
        byte[] bytes = ByteBufUtil.getBytes(packet.content());
        listener.onPacket(bytes, bytes.length, packet.sender());
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        listener.onBatchEnd();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        listener.onReceiveFailed(cause);
    }
}
