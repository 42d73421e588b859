package dev.hearsay.agent.consul.http;

import dev.hearsay.agent.http.server.AccessRules;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;

/** Sets up the connections of one server, and counts what they use together. */
public final class Connections extends ChannelInitializer<Channel> {
    /** Most connections, and so most held requests. A further one gets 429. */
    public static final int MAX_CONNECTIONS = 16_384;
    /** Longest request line, and most bytes of headers. More gets 431. */
    static final int MAX_HEAD_BYTES = 8192;
    /** Most bytes of bodies that all connections hold together. More gets 429. */
    static final int MAX_BUFFERED_BYTES = 16 << 20;

    final AccessRules access;
    final Routes routes;
    final UnsentAnswers unsent = new UnsentAnswers();
    private int open;
    private int bufferedBytes;

    public Connections(AccessRules access, Routes routes) {
        this.access = access;
        this.routes = routes;
    }

    @Override
    protected void initChannel(Channel channel) {
        channel.pipeline()
                .addLast(new HttpServerCodec(new HttpDecoderConfig()
                        .setMaxInitialLineLength(MAX_HEAD_BYTES)
                        .setMaxHeaderSize(MAX_HEAD_BYTES)));
        if (open == MAX_CONNECTIONS) {
            Reply full = Reply.text(429, "The agent has " + MAX_CONNECTIONS + " connections already")
                    .withHeader("Connection", "close");
            channel.writeAndFlush(full.toResponse()).addListener(ChannelFutureListener.CLOSE);
            return;
        }
        open++;
        channel.closeFuture().addListener(closed -> open--);
        channel.pipeline().addLast(new Connection(this, channel));
    }

    boolean reserve(int bytes) {
        if (bufferedBytes + bytes > MAX_BUFFERED_BYTES) {
            return false;
        }
        bufferedBytes += bytes;
        return true;
    }

    void release(int bytes) {
        bufferedBytes -= bytes;
    }
}
