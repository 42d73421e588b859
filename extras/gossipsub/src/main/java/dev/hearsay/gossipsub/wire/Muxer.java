package dev.hearsay.gossipsub.wire;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Carries many streams on one connection. This class keeps the streams and takes turns among them; {@link Yamux} and
 * {@link Mplex} read and write the frames. A frame's payload reaches its stream as it comes, without waiting for the rest.
 */
abstract class Muxer {
    /** Room for either format's header. */
    private static final int MAX_HEADER_BYTES = 16;

    /** What a muxer tells its connection. */
    interface Listener {
        /** The other side has opened a stream, which needs a handler. */
        void accepted(Stream stream);

        /** The other side has opened a stream beyond {@link Bounds#MAX_INBOUND_STREAMS}. */
        void refused();

        /** {@link #write} has something. */
        void wantsWrite();
    }

    /** The other side has reset a stream. Neither format says why. */
    static final class Reset extends WireException {
        private static final long serialVersionUID = 1;

        private Reset() {
            super("the peer reset the stream");
        }
    }

    /** Frames without payload. They go before all data. */
    final Buffer control = new Buffer();

    private final Listener listener;
    private final Map<Long, Stream> streams = new LinkedHashMap<>();
    private final ArrayDeque<Stream> turns = new ArrayDeque<>();
    private int inboundStreams;

    /** The stream that the current frame's payload is for. Null: it is skipped. */
    private @Nullable Stream receiving;

    private long payloadLeft;
    private boolean endsStream;

    Muxer(Listener listener) {
        this.listener = listener;
    }

    /** Reads and applies one frame's header, and returns false if it is incomplete. */
    abstract boolean readHeader(Buffer in) throws WireException;

    /** Makes our next stream, and writes the frame that opens it to {@link #control}. */
    abstract Stream newStream() throws WireException;

    abstract void writeDataHeader(Stream stream, int length, Buffer out);

    abstract void writeFinish(Stream stream, Buffer out);

    abstract void writeReset(Stream stream, Buffer out);

    /** Lets the other side send more on a stream whose handler has read. */
    abstract void grant(Stream stream);

    /** Opens a stream. The caller sets its handler, writes, and wakes it. */
    final Stream open() throws WireException {
        Stream stream = newStream();
        streams.put(key(stream.id, true), stream);
        return stream;
    }

    /** Applies all bytes but an incomplete header. */
    final void read(Buffer in) throws WireException {
        while (payloadLeft > 0 ? !in.isEmpty() : readHeader(in)) {
            int length = (int) Math.min(payloadLeft, in.size());
            payloadLeft -= length;
            Stream stream = receiving;
            boolean ends = endsStream && payloadLeft == 0;
            if (payloadLeft == 0) {
                receiving = null;
            }
            if (stream == null || stream.closed || stream.ended) {
                in.skip(length);
            } else if (length > 0 || ends) {
                in.moveTo(stream.in, length);
                stream.receiveWindow -= length;
                stream.ended = ends;
                stream.moved = true;
                deliver(stream);
            }
            if (control.size() > Bounds.MAX_UNSENT_REPLY_BYTES) {
                throw new WireException("the peer keeps sending, and does not read");
            }
        }
        if (!control.isEmpty()) {
            listener.wantsWrite();
        }
    }

    /** Appends frames until {@code out} has about {@code limit} bytes, never more, or nothing can be sent. */
    final void write(Buffer out, int limit) {
        while (limit - out.size() > MAX_HEADER_BYTES) {
            if (!control.isEmpty()) {
                control.moveTo(out, Math.min(control.size(), limit - out.size()));
            } else if (turns.isEmpty()) {
                return;
            } else {
                takeTurn(turns.remove(), out, limit - out.size() - MAX_HEADER_BYTES);
            }
        }
    }

    private void takeTurn(Stream stream, Buffer out, int room) {
        stream.scheduled = false;
        if (stream.closed || stream.finished) {
            return;
        }
        if (stream.out.isEmpty() && stream.sendWindow > 0) {
            stream.handler.writable(stream);
        }
        int length = (int) Math.min(Math.min(stream.out.size(), room), stream.sendWindow);
        if (length > 0) {
            writeDataHeader(stream, length, out);
            stream.out.moveTo(out, length);
            stream.sendWindow -= length;
            stream.moved = true;
            stream.scheduled = turns.add(stream);
            if (stream.out.isEmpty()) {
                stream.handler.drained();
            }
        } else if (stream.out.isEmpty() && stream.finishing) {
            writeFinish(stream, out);
            stream.finished = true;
            closeIfDone(stream);
        }
    }

    /** Resets the streams that are stuck, and frees unused memory. */
    final void tick(long now) {
        control.trim();
        for (Stream stream : List.copyOf(streams.values())) {
            stream.in.trim();
            stream.out.trim();
            if (stream.moved || (stream.mayIdle && stream.out.isEmpty() && stream.sendWindow > 0)) {
                stream.moved = false;
                stream.movedAt = now;
            } else if (now - stream.movedAt >= Bounds.SILENCE_NANOS) {
                long seconds = TimeUnit.NANOSECONDS.toSeconds(Bounds.SILENCE_NANOS);
                reset(stream, new WireException("the stream made no progress for " + seconds + " s"));
            }
        }
    }

    /** Closes all streams, as the connection has ended. */
    final void close(IOException cause) {
        List.copyOf(streams.values()).forEach(stream -> close(stream, cause));
    }

    final boolean isDrained() {
        return control.isEmpty() && turns.isEmpty() && streams.values().stream().allMatch(s -> s.out.isEmpty());
    }

    /** Returns the bytes that the streams of the other side hold. */
    final long heldBytes() {
        long bytes = 0;
        for (Stream stream : streams.values()) {
            bytes += stream.ours ? 0 : stream.in.size() + stream.out.size();
        }
        return bytes;
    }

    /** Returns the open stream with that id, if there is one. */
    final @Nullable Stream find(long id, boolean ours) {
        return streams.get(key(id, ours));
    }

    /** Takes a stream that the other side opens, or resets it. */
    final void accept(Stream stream) throws WireException {
        if (find(stream.id, false) != null) {
            throw new WireException("the peer opened stream " + stream.id + " twice");
        }
        if (inboundStreams == Bounds.MAX_INBOUND_STREAMS) {
            writeReset(stream, control);
            stream.closed = true;
            listener.refused();
            return;
        }
        inboundStreams++;
        streams.put(key(stream.id, false), stream);
        listener.accepted(stream);
    }

    /** Says what follows the header that has just been read. */
    final void expect(@Nullable Stream stream, long length, boolean ends) {
        receiving = stream;
        payloadLeft = length;
        endsStream = ends;
    }

    final void deliver(Stream stream) {
        if (stream.closed) {
            return;
        }
        try {
            stream.handler.readable(stream);
        } catch (IOException e) {
            reset(stream, e);
        }
        if (!stream.closed && !stream.ended) {
            grant(stream);
        }
        if (!stream.out.isEmpty()) {
            schedule(stream);
        } else if (!control.isEmpty()) {
            listener.wantsWrite();
        }
        closeIfDone(stream);
    }

    final void schedule(Stream stream) {
        if (!stream.scheduled && !stream.closed) {
            stream.scheduled = turns.add(stream);
        }
        listener.wantsWrite();
    }

    final void reset(Stream stream, IOException cause) {
        if (!stream.closed) {
            writeReset(stream, control);
            listener.wantsWrite();
            close(stream, cause);
        }
    }

    final void resetByPeer(Stream stream) {
        close(stream, new Reset());
    }

    private void closeIfDone(Stream stream) {
        if (stream.ended && stream.finished) {
            close(stream, null);
        }
    }

    private void close(Stream stream, @Nullable IOException cause) {
        if (stream.closed) {
            return;
        }
        stream.closed = true;
        streams.remove(key(stream.id, stream.ours));
        if (stream.scheduled) {
            turns.remove(stream);
        }
        inboundStreams -= stream.ours ? 0 : 1;
        stream.in.release();
        stream.out.release();
        stream.handler.closed(cause);
    }

    private static long key(long id, boolean ours) {
        return 2 * id + (ours ? 1 : 0);
    }
}
