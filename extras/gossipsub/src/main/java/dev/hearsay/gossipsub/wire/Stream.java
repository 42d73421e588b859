package dev.hearsay.gossipsub.wire;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * One of a {@link Muxer}'s streams. Its handler reads from {@link #in} and writes to {@link #out}. It is closed when
 * both sides have finished, or when one resets it.
 */
final class Stream {
    /** What runs on a stream. */
    interface Handler {
        /** Called when the handler takes over, and whenever bytes or their end have come. An exception resets. */
        void readable(Stream stream) throws IOException;

        /** Called after {@link Stream#wake}, when {@code out} is empty and the peer has room. */
        default void writable(Stream stream) {}

        /** Called when the last byte of {@code out} has been taken. */
        default void drained() {}

        /** Called once. The cause is null if both sides finished. */
        default void closed(@Nullable IOException cause) {}
    }

    final Buffer in = new Buffer();
    final Buffer out = new Buffer();
    final long id;
    /** Whether we opened it. */
    final boolean ours;

    private final Muxer muxer;
    Handler handler = stream -> {};

    /** Whether the other side has finished: {@code in} gets no more bytes. */
    boolean ended;
    /** Whether the handler leaves {@code in} unread, so that the sender must wait. */
    boolean paused;
    /** Whether it may be silent for ever, as long as we have nothing to send. */
    boolean mayIdle;

    // The rest is the muxer's.
    long sendWindow;
    long receiveWindow;
    boolean finishing;
    boolean finished;
    boolean closed;
    boolean scheduled;
    boolean moved = true;
    long movedAt;

    Stream(Muxer muxer, long id, boolean ours, long window) {
        this.muxer = muxer;
        this.id = id;
        this.ours = ours;
        sendWindow = window;
        receiveWindow = window;
    }

    /** Asks for a turn to send. Bytes that are written within {@link Handler#readable} need no call. */
    void wake() {
        muxer.schedule(this);
    }

    /** Closes our half, once {@code out} has been sent. */
    void finish() {
        finishing = true;
        wake();
    }

    /** Closes both halves at once. What has not been sent is lost. */
    void reset(IOException cause) {
        muxer.reset(this, cause);
    }

    /** Calls the handler for what has come while it was paused. */
    void resume() {
        muxer.deliver(this);
    }
}
