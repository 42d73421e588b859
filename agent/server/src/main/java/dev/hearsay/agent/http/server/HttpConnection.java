package dev.hearsay.agent.http.server;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.hearsay.agent.access.Token;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection to any of the agent's HTTP interfaces. It passes each decoded part to its request, and gives the
 * requests their turns in order. It goes on reading during a turn, to notice when the client leaves.
 *
 * <p>Between two turns a timeout runs, which closes the connection of a client that sends no further request. During a turn,
 * the request decides how long to wait. Methods run on the event loop, unless they say otherwise.
 */
public final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);
    /** The longest piece of a body: as much as Netty reads from a socket at once. */
    private static final int MAX_PIECE_BYTES = 64 << 10;

    private static final long TOKEN_CHECK_MILLIS = 2000;

    /** A request, from its head until it is answered. The event loop calls these methods. */
    public interface Incoming {
        /** Takes the head, then each piece of the body. A part that could not be decoded is the last. */
        void add(HttpObject part);

        /** Returns whether the connection must stop reading, until {@link #throttle} asks again. */
        boolean isFull();

        /** Returns whether enough of it has arrived for its turn. */
        boolean isReady();

        /** Begins its turn, which lasts until {@link #finish}. */
        void start();

        /** Says that the client sends no more. It may still read. */
        void onInputClosed();

        /** Says that no answer can be sent any more. */
        void abort();
    }

    private final Channel channel;
    private final Duration idle;
    private final BiFunction<HttpConnection, HttpRequest, Incoming> requests;
    /** The unanswered requests. During a turn, the first is the one being answered. */
    private final Queue<Pending> pending = new ArrayDeque<>(1);

    private @Nullable Incoming arriving;
    private @Nullable Future<?> idleTimeout;
    private @Nullable Future<?> tokenChecks;
    private final String client;
    private boolean busy;
    private boolean closing;
    private volatile boolean inputClosed;

    private record Pending(Incoming request, boolean headOnly) {}

    /**
     * Sets up a channel.
     *
     * @param headBytes the longest request line, and the most bytes of headers
     * @param idle the timeout between two turns
     * @param requests makes a request for each head
     */
    public static void install(
            Channel channel, int headBytes, Duration idle, BiFunction<HttpConnection, HttpRequest, Incoming> requests) {
        HttpConnection connection = new HttpConnection(channel, idle, requests);
        HttpDecoderConfig decoding = new HttpDecoderConfig()
                .setMaxInitialLineLength(headBytes)
                .setMaxHeaderSize(headBytes)
                .setMaxChunkSize(MAX_PIECE_BYTES)
                // Shell scripts end header lines with a bare line feed.
                .setStrictLineParsing(false);
        HttpResponseEncoder encoder = new HttpResponseEncoder() {
            @Override
            protected boolean isContentAlwaysEmpty(HttpResponse response) {
                Pending answered = connection.pending.peek();
                return (answered != null && answered.headOnly()) || super.isContentAlwaysEmpty(response);
            }
        };
        channel.pipeline().addLast(new HttpRequestDecoder(decoding), encoder, connection);
    }

    private HttpConnection(Channel channel, Duration idle, BiFunction<HttpConnection, HttpRequest, Incoming> requests) {
        this.channel = channel;
        this.idle = idle;
        this.client = channel.remoteAddress() instanceof InetSocketAddress peer
                ? peer.getAddress().getHostAddress()
                : "";
        this.requests = requests;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        startIdleTimeout();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (closing || !channel.isActive()) {
            return;
        }
        if (part instanceof HttpRequest head) {
            arriving = requests.apply(this, head);
            pending.add(new Pending(arriving, head.method().equals(HttpMethod.HEAD)));
        }
        if (arriving != null) {
            arriving.add(part);
        }
        throttle();
    }

    /** Starts a request only here, so that it sees a body that came in the same packet. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        startNext();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputClosed = true;
            pending.forEach(each -> each.request().onInputClosed());
            startNext();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        inputClosed = true;
        stopIdleTimeout();
        stopTokenChecks();
        abortAll();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof IOException)) {
            LOG.warn("Closing an HTTP connection", cause);
        }
        close();
    }

    /** Returns the number of unanswered requests, including the one whose turn it is. */
    public int pending() {
        return pending.size();
    }

    /** Returns the client's IP address. Any thread. */
    public String client() {
        return client;
    }

    /** Closes the connection if the token is revoked or changed during this turn, which may be a stream. Any thread. */
    public void closeIfRevoked(Token token, Supplier<@Nullable Token> lookUp) {
        if (token.name().isEmpty()) {
            return;
        }
        Runnable check = () -> {
            if (!token.equals(lookUp.get())) {
                close();
            }
        };
        onLoop(() -> {
            if (channel.isActive()) {
                tokenChecks = channel.eventLoop()
                        .scheduleWithFixedDelay(check, TOKEN_CHECK_MILLIS, TOKEN_CHECK_MILLIS, MILLISECONDS);
            }
        });
    }

    private void stopTokenChecks() {
        if (tokenChecks != null) {
            tokenChecks.cancel(false);
        }
    }

    /** Returns whether the client sends no more. Any thread. */
    public boolean isInputClosed() {
        return inputClosed;
    }

    /** Tells a client that has asked first to send its body. Any thread. */
    public void sendContinue() {
        var _ = write(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }

    /** Sends parts of an answer. The future completes when the kernel has them. Any thread. */
    public ChannelFuture write(HttpObject... parts) {
        for (int i = 0; i < parts.length - 1; i++) {
            var _ = channel.write(parts[i]);
        }
        return channel.writeAndFlush(parts[parts.length - 1]);
    }

    /** Sends a whole answer, and then ends the turn. The idle timeout starts at once, so it also limits the time to read. */
    public ChannelFuture answer(FullHttpResponse response, boolean keepAlive) {
        HttpUtil.setKeepAlive(response, keepAlive);
        startIdleTimeout();
        return write(response).addListener(written -> finish(keepAlive && written.isSuccess()));
    }

    /** Sends an answer as fast as the client reads it, and then ends the turn. The idle timeout applies to each part. */
    public ChannelFuture answer(HttpResponse head, Iterator<byte[]> parts, boolean keepAlive) {
        HttpUtil.setKeepAlive(head, keepAlive);
        ChannelPromise sent = channel.newPromise();
        sendFrom(head, parts, sent);
        return sent.addListener(written -> finish(keepAlive && written.isSuccess()));
    }

    private void sendFrom(HttpObject part, Iterator<byte[]> rest, ChannelPromise sent) {
        stopIdleTimeout();
        startIdleTimeout();
        write(part).addListener(written -> {
            if (!written.isSuccess()) {
                sent.setFailure(written.cause());
            } else if (part instanceof LastHttpContent) {
                sent.setSuccess();
            } else {
                // A scheduled task lets the loop serve other connections first.
                var _ = channel.eventLoop().schedule(() -> sendNext(rest, sent), 0, MILLISECONDS);
            }
        });
    }

    private void sendNext(Iterator<byte[]> parts, ChannelPromise sent) {
        try {
            sendFrom(
                    parts.hasNext()
                            ? new DefaultHttpContent(Unpooled.wrappedBuffer(parts.next()))
                            : LastHttpContent.EMPTY_LAST_CONTENT,
                    parts,
                    sent);
        } catch (RuntimeException e) {
            LOG.warn("An HTTP answer is cut off", e);
            sent.setFailure(e);
        }
    }

    /** Ends a turn, and starts the next or ends the connection. That happens in a later task of the event loop. Any thread. */
    void finish(boolean keepAlive) {
        onLoop(() -> {
            busy = false;
            stopTokenChecks();
            pending.poll();
            if (channel.isActive()) {
                startIdleTimeout();
            }
            if (!keepAlive) {
                abortAll();
                SslHandler tls = channel.pipeline().get(SslHandler.class);
                if (tls != null) {
                    var _ = tls.closeOutbound();
                }
                // Closing with unread input resets the connection, and the client could lose the answer.
                var _ = channel instanceof DuplexChannel duplex ? duplex.shutdownOutput() : channel.close();
            }
            startNext();
            throttle();
        });
    }

    /** Closes the connection at once. Any thread. */
    public void close() {
        var _ = channel.close();
    }

    /** Stops or resumes reading, as the latest request wants. */
    void throttle() {
        channel.config().setAutoRead(arriving == null || !arriving.isFull());
    }

    /** Runs a task on the event loop. Any thread. */
    void onLoop(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("The HTTP server has stopped, and closed this connection", e);
        }
    }

    private void startNext() {
        if (busy) {
            return;
        }
        Pending next = pending.peek();
        if (next != null && next.request().isReady() && channel.isActive()) {
            busy = true;
            stopIdleTimeout();
            next.request().start();
        } else if (inputClosed) {
            close();
        }
    }

    private void abortAll() {
        closing = true;
        arriving = null;
        while (!pending.isEmpty()) {
            pending.remove().request().abort();
        }
    }

    private void startIdleTimeout() {
        if (idleTimeout == null) {
            idleTimeout = channel.eventLoop().schedule(this::close, idle.toMillis(), MILLISECONDS);
        }
    }

    private void stopIdleTimeout() {
        if (idleTimeout != null) {
            idleTimeout.cancel(false);
            idleTimeout = null;
        }
    }
}
