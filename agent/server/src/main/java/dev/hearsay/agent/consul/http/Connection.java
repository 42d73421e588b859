package dev.hearsay.agent.consul.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the requests of one client in order. It goes on reading while a request is held, to notice when the client leaves.
 * A client that closes only its sending side still gets its answers, except those that would have to wait for a change.
 */
final class Connection extends SimpleChannelInboundHandler<HttpObject> {
    /** Most requests that wait behind the present one. A further one closes the connection. */
    static final int MAX_PIPELINED = 16;
    /**
     * How long a client has to read an answer and send its next request in full. Go's clients close an idle connection
     * after 90 s, and should be the first to do so.
     */
    static final Duration MAX_IDLE = Duration.ofMinutes(2);

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    private final Connections server;
    private final Channel channel;
    private final Queue<IncomingRequest> waiting = new ArrayDeque<>(1);
    private @Nullable IncomingRequest arriving;
    /** Set from the turn of a request until its answer has been written. */
    private @Nullable CompletableFuture<Reply> answer;

    private boolean blocking;
    private boolean inputClosed;
    private @Nullable Future<?> idleTimeout;

    Connection(Connections server, Channel channel) {
        this.server = server;
        this.channel = channel;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        startIdleTimeout();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (part instanceof HttpRequest) {
            arriving = new IncomingRequest(server);
        }
        IncomingRequest request = arriving;
        if (request == null || !channel.isActive()) {
            return;
        }
        request.add(part);
        if (request.complete()) {
            arriving = null;
            waiting.add(request);
            if (waiting.size() > MAX_PIPELINED) {
                close();
            } else if (answer == null) {
                answerNext();
            }
        } else if (answer == null && part instanceof HttpRequest head && HttpUtil.is100ContinueExpected(head)) {
            var unused = channel.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputClosed = true;
            closeIfAbandoned();
        }
    }

    private void closeIfAbandoned() {
        if (inputClosed && (answer == null || (blocking && !answer.isDone()))) {
            close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stopIdleTimeout();
        if (answer != null) {
            answer.cancel(false);
        }
        if (arriving != null) {
            arriving.release();
        }
        waiting.forEach(IncomingRequest::release);
        waiting.clear();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof IOException)) {
            LOG.warn("Closing a connection to the Consul interface", cause);
        }
        close();
    }

    private void answerNext() {
        IncomingRequest request = waiting.poll();
        if (request == null) {
            answer = null;
            closeIfAbandoned();
            return;
        }
        stopIdleTimeout();
        request.release();
        boolean keepAlive = request.keepAlive();
        blocking = request.blocking();
        answer = request.answer();
        var unused = answer.whenComplete((reply, failure) -> {
            if (channel.isActive()) {
                send(failure == null ? reply : Failures.reply(failure), keepAlive);
            }
        });
        closeIfAbandoned();
    }

    private void send(Reply wanted, boolean keepAlive) {
        Reply reply = server.unsent.add(wanted);
        FullHttpResponse response = reply.toResponse();
        HttpUtil.setKeepAlive(response, keepAlive);
        startIdleTimeout();
        channel.writeAndFlush(response).addListener(written -> {
            server.unsent.remove(reply);
            if (written.isSuccess() && keepAlive) {
                // In a turn of its own: this one may be in the middle of waking requests.
                channel.eventLoop().execute(this::answerNext);
            } else {
                close();
            }
        });
    }

    private void startIdleTimeout() {
        idleTimeout = channel.eventLoop().schedule(this::close, MAX_IDLE.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void stopIdleTimeout() {
        if (idleTimeout != null) {
            idleTimeout.cancel(false);
            idleTimeout = null;
        }
    }

    private void close() {
        var unused = channel.close();
    }
}
