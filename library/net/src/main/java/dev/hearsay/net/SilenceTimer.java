package dev.hearsay.net;

import dev.hearsay.net.tls.TlsGate;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelProgressiveFuture;
import io.netty.channel.ChannelProgressiveFutureListener;
import io.netty.channel.ChannelProgressivePromise;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Ends a stream that has stopped moving. A large message on a slow link may take any time. Belongs to the stream's loop. */
final class SilenceTimer {
    /** Bytes that count as progress. A peer that trickles less within the timeout does not keep a stream open. */
    private static final int PROGRESS_BYTES = 4096;

    /** The kernel would take much of a large message at once, and its way over a slow link would look like silence. */
    private static final int SEND_BUFFER_BYTES = 64 << 10;

    private final EventExecutor loop;
    private final long timeoutNanos;
    private final Runnable onSilence;
    private @Nullable ScheduledFuture<?> timer;
    private long progressAt;
    private long bytes;

    SilenceTimer(EventExecutor loop, long timeoutNanos, Runnable onSilence) {
        this.loop = loop;
        this.timeoutNanos = timeoutNanos;
        this.onSilence = onSilence;
    }

    void start() {
        progressAt = System.nanoTime();
        timer = loop.schedule(this::check, timeoutNanos, TimeUnit.NANOSECONDS);
    }

    /** Counts bytes that have arrived or left. */
    void moved(long count) {
        bytes += count;
        if (bytes >= PROGRESS_BYTES) {
            bytes = 0;
            progressAt = System.nanoTime();
        }
    }

    /** Takes a time in which this side has kept the peer waiting off the peer's silence. */
    void excuse(long nanos) {
        progressAt += nanos;
    }

    /** Sends a message, whose bytes count as the kernel takes them. */
    ChannelFuture write(Channel channel, byte[] message) {
        if (message.length > SEND_BUFFER_BYTES && channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_SNDBUF, SEND_BUFFER_BYTES);
        }
        if (TlsGate.of(channel) != null) {
            return writeInPieces(channel, message);
        }
        ChannelProgressivePromise promise = channel.newProgressivePromise();
        promise.addListener(new ChannelProgressiveFutureListener() {
            private long counted;

            @Override
            public void operationProgressed(ChannelProgressiveFuture write, long progress, long total) {
                moved(progress - counted);
                counted = progress;
            }

            @Override
            public void operationComplete(ChannelProgressiveFuture write) {}
        });
        return channel.writeAndFlush(Unpooled.wrappedBuffer(message), promise);
    }

    /** TLS reports no progress within one write. */
    private ChannelFuture writeInPieces(Channel channel, byte[] message) {
        int at = 0;
        for (; message.length - at > PROGRESS_BYTES; at += PROGRESS_BYTES) {
            channel.write(Unpooled.wrappedBuffer(message, at, PROGRESS_BYTES))
                    .addListener(written -> moved(PROGRESS_BYTES));
        }
        return channel.writeAndFlush(Unpooled.wrappedBuffer(message, at, message.length - at));
    }

    void cancel() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private void check() {
        long left = timeoutNanos - (System.nanoTime() - progressAt);
        if (left > 0) {
            timer = loop.schedule(this::check, left, TimeUnit.NANOSECONDS);
        } else {
            onSilence.run();
        }
    }
}
