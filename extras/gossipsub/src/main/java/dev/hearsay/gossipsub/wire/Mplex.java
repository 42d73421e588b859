package dev.hearsay.gossipsub.wire;

/**
 * Frames of mplex: stream and kind in one varint, then the payload's length. Both sides count their streams from 0, so
 * each kind has two numbers: the even one comes from the side that opened the stream. There is no flow control.
 */
final class Mplex extends Muxer {
    static final String PROTOCOL = "/mplex/6.7.0";

    private static final int MAX_FRAME_BYTES = 1 << 20;

    private static final int OPEN = 0;
    private static final int DATA = 2;
    private static final int FINISH = 4;
    private static final int RESET = 6;

    private long nextId;

    Mplex(Listener listener) {
        super(listener);
    }

    @Override
    boolean readHeader(Buffer in) throws WireException {
        int first = in.varintLength(0);
        if (first == 0 || in.varintLength(first) == 0) {
            return false;
        }
        long header = in.readVarint();
        long length = in.readVarint();
        long id = header >> 3;
        boolean ours = header % 2 == 1;
        int kind = (int) (header & 7) + (ours ? 1 : 0);
        if (kind > RESET || length > MAX_FRAME_BYTES) {
            throw new WireException("an mplex frame has flag " + (header & 7) + " and " + length + " bytes");
        }
        if (kind == OPEN) {
            accept(new Stream(this, id, false, Long.MAX_VALUE));
        }
        Stream stream = find(id, ours);
        // The payload of OPEN is a name, which nobody uses.
        expect(kind == OPEN ? null : stream, length, kind == FINISH);
        if (stream != null && kind == RESET) {
            resetByPeer(stream);
        }
        return true;
    }

    @Override
    Stream newStream() {
        Stream stream = new Stream(this, nextId++, true, Long.MAX_VALUE);
        write(control, OPEN, stream, 0);
        return stream;
    }

    @Override
    void writeDataHeader(Stream stream, int length, Buffer out) {
        write(out, DATA, stream, length);
    }

    @Override
    void writeFinish(Stream stream, Buffer out) {
        write(out, FINISH, stream, 0);
    }

    @Override
    void writeReset(Stream stream, Buffer out) {
        write(out, RESET, stream, 0);
    }

    @Override
    void grant(Stream stream) {}

    private static void write(Buffer out, int kind, Stream stream, int length) {
        out.writeVarint(stream.id << 3 | (stream.ours ? kind : kind - 1));
        out.writeVarint(length);
    }
}
