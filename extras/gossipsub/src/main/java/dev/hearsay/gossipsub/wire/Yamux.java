package dev.hearsay.gossipsub.wire;

/**
 * Frames of yamux: version, type, flags, stream and length, big-endian. A sender may use a stream's window, and then
 * waits until the receiver grants more. The side that dialled gives its streams odd ids.
 */
final class Yamux extends Muxer {
    static final String PROTOCOL = "/yamux/1.0.0";

    private static final int HEADER_BYTES = 12;
    private static final int INITIAL_WINDOW = 256 * 1_024;
    private static final long MAX_UNSIGNED = 0xFFFF_FFFFL;

    private static final int DATA = 0;
    private static final int WINDOW_UPDATE = 1;
    private static final int PING = 2;
    private static final int GO_AWAY = 3;

    private static final int SYN = 1;
    private static final int ACK = 2;
    private static final int FIN = 4;
    private static final int RST = 8;

    private long nextId;

    Yamux(boolean dialled, Listener listener) {
        super(listener);
        nextId = dialled ? 1 : 2;
    }

    @Override
    boolean readHeader(Buffer in) throws WireException {
        if (in.size() < HEADER_BYTES) {
            return false;
        }
        int version = in.readByte();
        int type = in.readByte();
        int flags = in.readShort();
        long id = in.readInt();
        long length = in.readInt();
        if (version != 0 || type > GO_AWAY) {
            throw new WireException("a yamux frame has version " + version + " and type " + type);
        }
        if (type == PING && (flags & SYN) != 0) {
            write(control, PING, ACK, 0, length);
        } else if (type == GO_AWAY && length != 0) {
            throw new WireException("the peer closed the connection with yamux error " + length);
        } else if (type == DATA || type == WINDOW_UPDATE) {
            readStreamFrame(type, flags, id, length);
        }
        return true;
    }

    private void readStreamFrame(int type, int flags, long id, long length) throws WireException {
        boolean ours = id % 2 == nextId % 2;
        if ((flags & SYN) != 0) {
            if (ours || id == 0) {
                throw new WireException("the peer opened stream " + id + ", which is not its to open");
            }
            Stream opened = new Stream(this, id, false, INITIAL_WINDOW);
            accept(opened);
            if (!opened.closed) {
                write(control, WINDOW_UPDATE, ACK, id, 0);
            }
        }
        Stream stream = find(id, ours);
        if (type == DATA && length > (stream == null ? Bounds.STREAM_WINDOW_BYTES : stream.receiveWindow)) {
            throw new WireException("the peer sent more than a stream's window allows");
        }
        expect(stream, type == DATA ? length : 0, (flags & FIN) != 0);
        if (stream != null && (flags & RST) != 0) {
            resetByPeer(stream);
        } else if (stream != null && type == WINDOW_UPDATE && length > 0) {
            stream.sendWindow = Math.min(stream.sendWindow + length, MAX_UNSIGNED);
            schedule(stream);
        }
    }

    @Override
    Stream newStream() throws WireException {
        if (nextId > MAX_UNSIGNED) {
            throw new WireException("the connection has used up its stream ids");
        }
        Stream stream = new Stream(this, nextId, true, INITIAL_WINDOW);
        nextId += 2;
        write(control, WINDOW_UPDATE, SYN, stream.id, 0);
        return stream;
    }

    @Override
    void writeDataHeader(Stream stream, int length, Buffer out) {
        write(out, DATA, 0, stream.id, length);
    }

    @Override
    void writeFinish(Stream stream, Buffer out) {
        write(out, WINDOW_UPDATE, FIN, stream.id, 0);
    }

    @Override
    void writeReset(Stream stream, Buffer out) {
        write(out, WINDOW_UPDATE, RST, stream.id, 0);
    }

    @Override
    void grant(Stream stream) {
        // A slow reader grants in small steps, so that the sender can tell it from one that is stuck.
        long free = Bounds.STREAM_WINDOW_BYTES - stream.receiveWindow - (stream.paused ? stream.in.size() : 0);
        if (free > Bounds.STREAM_WINDOW_BYTES / (stream.paused ? 16 : 2)) {
            write(control, WINDOW_UPDATE, 0, stream.id, free);
            stream.receiveWindow += free;
        }
    }

    private static void write(Buffer out, int type, int flags, long id, long length) {
        out.writeShort(type);
        out.writeShort(flags);
        out.writeInt(id);
        out.writeInt(length);
    }
}
