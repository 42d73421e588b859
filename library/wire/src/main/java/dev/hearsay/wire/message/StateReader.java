package dev.hearsay.wire.message;

import dev.hearsay.core.Bytes;
import dev.hearsay.wire.DropReason;
import dev.hearsay.wire.WireException;
import dev.hearsay.wire.msgpack.RawReader;
import dev.hearsay.wire.msgpack.RepeatedText;
import java.util.Arrays;

/**
 * Reads the numbers and bytes of {@link StateCodec}. Counts and lengths are checked against the remaining bytes before
 * anything is allocated.
 */
final class StateReader {
    private static final int GROUP_BITS = 7;
    private static final int MAX_GROUPS = 9;

    private final byte[] source;
    private final int to;
    private final RepeatedText names;
    private int at;

    StateReader(byte[] source, int from, int to, RepeatedText names) {
        this.names = names;
        this.source = source;
        this.at = from;
        this.to = to;
    }

    int octet() throws WireException {
        need(1);
        return source[at++] & 0xFF;
    }

    /** Reads an optional last byte; 0 if the frame ends here. */
    int appended() throws WireException {
        return at < to ? octet() : 0;
    }

    int u32() throws WireException {
        return (int) fixed(Integer.BYTES);
    }

    long u64() throws WireException {
        return fixed(Long.BYTES);
    }

    /** Reads a big-endian number of that width. */
    long fixed(int width) throws WireException {
        need(width);
        long value = RawReader.unsigned(source, at, width);
        at += width;
        return value;
    }

    /** Reads a varint from 0 to {@code most}. */
    long varint(long most) throws WireException {
        long value = 0;
        for (int group = 0; group < MAX_GROUPS; group++) {
            int octet = octet();
            value |= (octet & 0x7FL) << (group * GROUP_BITS);
            if (octet < 0x80) {
                if (value > most) {
                    throw new WireException(DropReason.MALFORMED, "number " + value + ": must be at most " + most);
                }
                return value;
            }
        }
        throw new WireException(DropReason.MALFORMED, "a number of more than " + MAX_GROUPS + " groups");
    }

    /** Reads a count of things that are not in this frame. */
    int count() throws WireException {
        return (int) varint(Integer.MAX_VALUE);
    }

    /** Reads a count of things that follow, each of at least {@code bytesEach} bytes. */
    int count(int bytesEach) throws WireException {
        int count = count();
        need((long) count * bytesEach);
        return count;
    }

    /** Returns the end of a field of that length which begins here. */
    int end(int length) throws WireException {
        need(length);
        return at + length;
    }

    Bytes bytes(int most) throws WireException {
        return take(length(most));
    }

    /** Like {@link #bytes}, as a new array. */
    byte[] array(int most) throws WireException {
        int length = length(most);
        at += length;
        return Arrays.copyOfRange(source, at - length, at);
    }

    /** Reads the bytes that follow the first {@code shared} of {@code start}, and returns all together. */
    Bytes bytesAfter(Bytes start, int shared, int most) throws WireException {
        if (shared > start.length()) {
            throw new WireException(DropReason.MALFORMED, "a state entry shares more of a key than there is");
        }
        int length = length(most - shared);
        byte[] all = Arrays.copyOf(start.toArray(), shared + length);
        System.arraycopy(source, at, all, shared, length);
        at += length;
        return Bytes.adopt(all);
    }

    /** Reads a name: not empty, without a zero. */
    String text(int mostBytes) throws WireException {
        int length = length(mostBytes);
        String text = names.decode(source, at, length);
        at += length;
        if (text == null || text.isEmpty() || text.indexOf('\0') >= 0) {
            throw new WireException(
                    DropReason.MALFORMED, "the name of a state collection is empty, not UTF-8, or contains a zero");
        }
        return text;
    }

    /** Reads the remaining bytes up to {@code end}. */
    Bytes rest(int end, int most) throws WireException {
        int length = end - at;
        if (length < 0) {
            throw new WireException(DropReason.MALFORMED, "a state entry is longer than its declared length");
        }
        if (length > most) {
            throw new WireException(
                    DropReason.TOO_LONG, length + " bytes after a state entry: must be at most " + most);
        }
        return take(length);
    }

    private Bytes take(int length) {
        at += length;
        return length == 0 ? Bytes.EMPTY : Bytes.adopt(Arrays.copyOfRange(source, at - length, at));
    }

    private int length(int most) throws WireException {
        int length = count();
        if (length > most) {
            throw new WireException(
                    DropReason.TOO_LONG, length + " bytes in an entry of state: must be at most " + most);
        }
        need(length);
        return length;
    }

    private void need(long bytes) throws WireException {
        if (bytes > to - at) {
            throw new WireException(DropReason.TRUNCATED, "the bytes end inside a message about state");
        }
    }
}
