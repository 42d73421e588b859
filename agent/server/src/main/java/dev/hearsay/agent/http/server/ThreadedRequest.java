package dev.hearsay.agent.http.server;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/**
 * Lets a request's thread read the body and write the answer as if it had a blocking socket. The event loop queues the pieces
 * of the body, and the thread takes them.
 *
 * <p>Neither direction buffers without bound. If a backup is uploaded faster than it is read, the queue fills and the event
 * loop stops reading. If it is downloaded slowly, the thread waits. Only silence for {@link HttpLimits#idle} ends a transfer.
 */
final class ThreadedRequest extends InputStream implements HttpConnection.Incoming {
    /** Reading pauses at this many queued pieces, of at most 64 KiB each. A guess: enough to keep the thread busy. */
    private static final int MAX_QUEUED = 8;

    /** The queue has a ByteBuffer for each piece, and then END. BROKEN says that no valid input follows. */
    private enum Mark {
        END,
        BROKEN
    }

    final HttpConnection connection;
    final HttpRequest head;
    private final long idleMillis;
    private final Consumer<ThreadedRequest> start;
    private final BlockingQueue<Object> queue = new LinkedBlockingQueue<>();

    // These belong to the request's thread.
    private ByteBuffer piece = ByteBuffer.allocate(0);
    private boolean awaitsContinue;
    private boolean ended;
    private boolean broken;

    /** @param start hands the request to a thread, which must call {@link HttpConnection#finish} */
    ThreadedRequest(HttpConnection connection, HttpRequest head, HttpLimits limits, Consumer<ThreadedRequest> start) {
        this.connection = connection;
        this.head = head;
        this.idleMillis = limits.idle().toMillis();
        this.start = start;
        this.awaitsContinue = HttpUtil.is100ContinueExpected(head);
    }

    @Override
    public void add(HttpObject part) {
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
    }

    /** Reading also pauses while a pipelined request waits, so further ones stay in the kernel. */
    @Override
    public boolean isFull() {
        return queue.size() >= MAX_QUEUED || connection.pending() > 1;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void start() {
        start.accept(this);
    }

    @Override
    public void onInputClosed() {
        queue.add(Mark.BROKEN);
    }

    @Override
    public void abort() {
        onInputClosed();
    }

    /** Sends parts of the answer, and waits until the kernel has them. */
    void send(HttpObject... parts) throws IOException {
        ChannelFuture sent = connection.write(parts);
        if (!sent.awaitUninterruptibly(idleMillis) || !sent.isSuccess()) {
            connection.close();
            throw new IOException("the client is gone or does not read", sent.cause());
        }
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
            connection.sendContinue();
        }
        while (!piece.hasRemaining() && !ended) {
            if (broken) {
                throw new IOException("the body is incomplete or malformed");
            }
            if (queue.isEmpty()) {
                connection.onLoop(connection::throttle);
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
