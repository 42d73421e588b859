package dev.hearsay.agent.dns;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.flow.FlowControlHandler;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers queries that come over connections (RFC 7766). A connection's next query is read when the last response is sent, so a client that
 * does not read holds one response in memory. All connections share one event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Nothing is left to do about a connection that fails to close.
final class TcpQueries extends ChannelInitializer<Channel> {
    /** Above this, the connection that has been idle for longest is closed. A guess. */
    static final int MAX_CONNECTIONS = 128;

    /**
     * A connection is closed after this long without a complete query. A guess; RFC 7766 advises a timeout of seconds.
     */
    static final int MAX_IDLE_SECONDS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(TcpQueries.class);

    private final Responder responder;
    private final DnsFigures figures;

    /** The open connections with their idle timers, the longest idle first. */
    private final Map<Channel, Future<?>> open = new LinkedHashMap<>();

    TcpQueries(Responder responder, DnsFigures figures) {
        this.responder = responder;
        this.figures = figures;
    }

    @Override
    protected void initChannel(Channel channel) {
        if (open.size() >= MAX_CONNECTIONS) {
            figures.displaced.incrementAndGet();
            open.keySet().iterator().next().close();
        }
        restartIdleTimer(channel);
        channel.closeFuture().addListener(closed -> forget(channel));
        channel.config().setAutoRead(false);
        channel.pipeline()
                .addLast(
                        new LengthFieldBasedFrameDecoder(Short.BYTES + Query.MAX_BYTES, 0, Short.BYTES, 0, Short.BYTES),
                        new LengthFieldPrepender(Short.BYTES),
                        new FlowControlHandler(),
                        new Connection());
    }

    private void restartIdleTimer(Channel channel) {
        forget(channel);
        Runnable close = channel::close;
        open.put(channel, channel.eventLoop().schedule(close, MAX_IDLE_SECONDS, TimeUnit.SECONDS));
    }

    private void forget(Channel channel) {
        Future<?> timer = open.remove(channel);
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private final class Connection extends SimpleChannelInboundHandler<ByteBuf> {
        private boolean responding;

        @Override
        public void channelActive(ChannelHandlerContext context) {
            context.read();
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf message) {
            ByteBuf response =
                    context.channel().isOpen() ? responder.respond(message, query -> Responder.MAX_TCP_BYTES) : null;
            if (response == null) {
                context.close();
                return;
            }
            restartIdleTimer(context.channel());
            responding = true;
            // A task of its own lets other clients take turns with a long pipeline.
            context.writeAndFlush(response)
                    .addListener(sent -> context.executor().execute(() -> {
                        responding = false;
                        context.read();
                    }));
        }

        /** A read can end with half a query. */
        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            if (!responding) {
                context.read();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (cause instanceof DecoderException) {
                figures.malformed.incrementAndGet();
            } else if (!(cause instanceof IOException)) {
                LOG.warn("Failed to answer a DNS query", cause);
            }
            context.close();
        }
    }
}
