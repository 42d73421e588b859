package dev.hearsay.wire;

import dev.hearsay.wire.msgpack.ObjectScanner;
import java.nio.ByteBuffer;

/**
 * Buffers the bytes of a stream as they arrive. It finds the end of a msgpack object and remembers how far it has
 * looked, so the cost is linear however the bytes are cut. It allocates only for bytes that have arrived, never for an
 * announced length.
 */
final class StreamBuffer {
    private static final int FIRST_SIZE = 512;

    private final ObjectScanner scanner = new ObjectScanner();
    private byte[] bytes;
    /** Where the bytes not yet taken begin, how far the scanner has come, and where the bytes end. */
    private int start;

    private int scanned;
    private int end;

    StreamBuffer() {
        bytes = new byte[FIRST_SIZE];
    }

    /** Takes over the first {@code length} bytes of the array. */
    StreamBuffer(byte[] content, int length) {
        bytes = content;
        end = length;
    }

    /** Appends a copy of the remaining bytes. */
    void add(ByteBuffer chunk) {
        int length = chunk.remaining();
        if (bytes.length - end < length) {
            makeRoom(length);
        }
        chunk.get(bytes, end, length);
        end += length;
    }

    /** Returns how many bytes there are. */
    int available() {
        return end - start;
    }

    /** Returns the backing array, which {@link #add} may replace. */
    byte[] array() {
        return bytes;
    }

    /** Returns where in the array they begin. */
    int start() {
        return start;
    }

    /** Returns the first byte, which must be there. */
    int peek() {
        return bytes[start] & 0xFF;
    }

    /** Consumes that many bytes, which must be there. */
    void take(int count) {
        start += count;
        scanned = start;
        scanner.reset();
    }

    /**
     * Returns whether a whole object is there, from {@link #start} to {@link #objectEnd}.
     *
     * @throws WireException as soon as it is longer than {@code most}
     */
    boolean objectArrived(int most) throws WireException {
        // Scan no further than the bound, so that the result does not depend on how the bytes were cut.
        scanned += scanner.advance(bytes, scanned, (int) Math.min(end, (long) start + most));
        if (!scanner.done() && end - start > most) {
            throw new WireException(DropReason.TOO_LONG, "an object has more than " + most + " bytes");
        }
        return scanner.done();
    }

    /** Returns the position after the object that has arrived. */
    int objectEnd() {
        return scanned;
    }

    /** Takes the object that has arrived. */
    void takeObject() {
        take(scanned - start);
    }

    /** Forgets everything. */
    void clear() {
        bytes = new byte[0];
        start = 0;
        end = 0;
        take(0);
    }

    /**
     * Makes room. It moves bytes in place only if half of the array stays free, and otherwise doubles it, so copying
     * stays linear.
     */
    private void makeRoom(int length) {
        int kept = end - start;
        int needed = Math.addExact(kept, length);
        byte[] target = bytes;
        if (needed > bytes.length / 2) {
            target = new byte[Math.max(needed, 2 * bytes.length)];
        }
        System.arraycopy(bytes, start, target, 0, kept);
        bytes = target;
        scanned -= start;
        start = 0;
        end = kept;
    }
}
