package dev.hearsay.agent.http.server;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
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
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a thread read and write one client's connection as if it were a blocking socket. The event loop queues what it decodes,
 * and starts one request at a time. That request's thread takes the body from the queue and waits for each write.
 *
 * <p>Neither direction buffers without bound. If a backup is uploaded faster than it is read, the queue fills and the event
 * loop stops reading. If it is downloaded slowly, the thread waits. Only silence for {@link HttpLimits#idle} ends a transfer.
 */
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);
    /** Reading pauses at this many queued parts, of at most 8 KiB each. A guess: enough to keep the thread busy. */
    private static final int MAX_QUEUED = 8;

    /** In the queue, a body is a ByteBuffer for each piece and then END. BROKEN says that no valid input follows. */
    private enum Mark {
        END,
        BROKEN
    }

    private final SocketChannel channel;
    private final long idleMillis;
    private final BiConsumer<HttpConnection, HttpRequest> start;
    private final BlockingQueue<Object> queue = new LinkedBlockingQueue<>();
    private volatile boolean inputClosed;

    // These belong to the event loop.
    private boolean busy;
    private boolean answersHead;
    private boolean closing;

    /** Sets up the channel. {@code start} hands a request to a thread, which must call {@link #finish}. */
    static void install(SocketChannel channel, HttpLimits limits, BiConsumer<HttpConnection, HttpRequest> start) {
        HttpConnection connection = new HttpConnection(channel, limits.idle().toMillis(), start);
        HttpDecoderConfig decoding = new HttpDecoderConfig()
                .setMaxInitialLineLength(limits.headerBytes())
                .setMaxHeaderSize(limits.headerBytes())
                // Shell scripts end header lines with a bare line feed.
                .setStrictLineParsing(false);
        HttpResponseEncoder encoder = new HttpResponseEncoder() {
            @Override
            protected boolean isContentAlwaysEmpty(HttpResponse response) {
                return connection.answersHead || super.isContentAlwaysEmpty(response);
            }
        };
        IdleStateHandler idle = new IdleStateHandler(0, 0, connection.idleMillis, MILLISECONDS);
        channel.pipeline().addLast(idle, new HttpRequestDecoder(decoding), encoder, connection);
    }

    private HttpConnection(SocketChannel channel, long idleMillis, BiConsumer<HttpConnection, HttpRequest> start) {
        this.channel = channel;
        this.idleMillis = idleMillis;
        this.start = start;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (closing) {
            return;
        }
        if (part instanceof HttpRequest) {
            queue.add(part);
        }
        if (part.decoderResult().isFailure()) {
            queue.add(Mark.BROKEN);
        } else if (part instanceof HttpContent content) {
            if (content.content().isReadable()) {
                queue.add(ByteBuffer.wrap(ByteBufUtil.getBytes(content.content())));
            }
            if (part instanceof LastHttpContent) {
                queue.add(Mark.END);
            }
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
            channelInactive(context);
            startNext();
        } else if (event instanceof IdleStateEvent && !busy) {
            close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        inputClosed = true;
        queue.add(Mark.BROKEN);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof IOException)) {
            LOG.warn("Closing an HTTP connection", cause);
        }
        close();
    }

    private void throttle() {
        channel.config().setAutoRead(queue.size() < MAX_QUEUED);
    }

    private void startNext() {
        if (busy) {
            return;
        }
        if (channel.isActive() && queue.poll() instanceof HttpRequest request) {
            busy = true;
            answersHead = request.method().equals(HttpMethod.HEAD);
            start.accept(this, request);
        } else if (inputClosed) {
            close();
        }
        throttle();
    }

    /** Ends the current request, and starts the next one or closes the connection. */
    void finish(boolean keepAlive) {
        onLoop(() -> {
            busy = false;
            if (!keepAlive) {
                // Closing with unread input resets the connection, and the client could lose the answer.
                closing = true;
                queue.clear();
                var unused = channel.shutdownOutput();
                Future<?> deadline = channel.eventLoop().schedule(this::close, idleMillis, MILLISECONDS);
                channel.closeFuture().addListener(closed -> deadline.cancel(false));
            }
            startNext();
        });
    }

    /** Sends the parts, and waits until the kernel has them. */
    void send(HttpObject... parts) throws IOException {
        for (int i = 0; i < parts.length - 1; i++) {
            var unused = channel.write(parts[i]);
        }
        ChannelFuture sent = channel.writeAndFlush(parts[parts.length - 1]);
        if (!sent.awaitUninterruptibly(idleMillis) || !sent.isSuccess()) {
            close();
            throw new IOException("the client is gone or does not read", sent.cause());
        }
    }

    boolean isInputClosed() {
        return inputClosed;
    }

    private void close() {
        var unused = channel.close();
    }

    private void onLoop(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("The HTTP server has stopped, and closed this connection", e);
        }
    }

    /** The body of the current request. */
    final class Body extends InputStream {
        private ByteBuffer piece = ByteBuffer.allocate(0);
        private boolean awaitsContinue;
        private boolean ended;
        private boolean broken;

        Body(HttpRequest request) {
            awaitsContinue = HttpUtil.is100ContinueExpected(request);
        }

        @Override
        public int read() throws IOException {
            return fill() ? piece.get() & 0xff : -1;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (length > 0 && !fill()) {
                return -1;
            }
            int count = Math.min(length, piece.remaining());
            piece.get(into, offset, count);
            return count;
        }

        /** Drops what has arrived, and returns whether that was the whole body. */
        boolean discard() {
            while (!ended && !broken && !queue.isEmpty()) {
                take(queue.remove());
            }
            return ended;
        }

        private boolean fill() throws IOException {
            if (awaitsContinue) {
                awaitsContinue = false;
                send(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
            }
            while (!piece.hasRemaining() && !ended) {
                if (broken) {
                    throw new IOException("the body is incomplete or malformed");
                }
                if (queue.isEmpty()) {
                    onLoop(HttpConnection.this::throttle);
                }
                try {
                    Object part = queue.poll(idleMillis, MILLISECONDS);
                    take(part == null ? Mark.BROKEN : part);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new InterruptedIOException();
                }
            }
            return piece.hasRemaining();
        }

        private void take(Object part) {
            if (part instanceof ByteBuffer bytes) {
                piece = bytes;
            } else {
                ended = part == Mark.END;
                broken = !ended;
            }
        }
    }
}
