package dev.hearsay.agent.dns;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers queries that come in packets. */
final class UdpQueries extends SimpleChannelInboundHandler<DatagramPacket> {
    private static final Logger LOG = LoggerFactory.getLogger(UdpQueries.class);

    private final Responder responder;
    private final DnsFigures figures;
    private final Runnable onQuery;

    UdpQueries(Responder responder, DnsFigures figures, Runnable onQuery) {
        this.onQuery = onQuery;
        this.responder = responder;
        this.figures = figures;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
        onQuery.run();
        if (!context.channel().isWritable()) {
            figures.dropped.incrementAndGet();
            return;
        }
        ByteBuf response = responder.respond(packet.content(), Query::udpBytes);
        if (response != null) {
            var _ = context.writeAndFlush(new DatagramPacket(response, packet.sender()))
                    .addListener(sent -> {
                        if (!sent.isSuccess()) {
                            figures.dropped.incrementAndGet();
                        }
                    });
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.warn("Failed to answer a DNS query", cause);
    }
}
