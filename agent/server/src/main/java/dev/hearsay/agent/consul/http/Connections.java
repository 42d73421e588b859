package dev.hearsay.agent.consul.http;

import dev.hearsay.agent.http.server.AccessRules;
import dev.hearsay.agent.http.server.HttpConnection;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.http.HttpResponseEncoder;
import java.time.Duration;

/** Sets up the connections of one server, and counts what they use together. */
public final class Connections extends ChannelInitializer<Channel> {
    /** The most connections, and so the most held requests. A further one gets 429. A guess. */
    public static final int MAX_CONNECTIONS = 16_384;
    /** The longest request line, and the most bytes of headers. More gets 431. The same as on the agent's own interface. */
    static final int MAX_HEAD_BYTES = 8192;
    /** The most bytes of bodies that all connections hold together. More gets 429. A guess. */
    static final int MAX_BUFFERED_BYTES = 16 << 20;
    /** The most requests that wait behind the one being answered. A further one closes the connection. A guess. */
    static final int MAX_PIPELINED = 16;
    /**
     * How long a client has to read an answer and send its next request in full. Go's clients close an idle connection
     * after 90 s, and should be the first to do so.
     */
    static final Duration MAX_IDLE = Duration.ofMinutes(2);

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
        access.secure(channel);
        if (open == MAX_CONNECTIONS) {
            Reply full = Reply.text(429, "The agent has " + MAX_CONNECTIONS + " connections already")
                    .withHeader("Connection", "close");
            channel.pipeline().addLast(new HttpResponseEncoder());
            channel.writeAndFlush(full.toResponse()).addListener(ChannelFutureListener.CLOSE);
            return;
        }
        open++;
        channel.closeFuture().addListener(closed -> open--);
        HttpConnection.install(
                channel, MAX_HEAD_BYTES, MAX_IDLE, (connection, head) -> new IncomingRequest(this, connection));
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
