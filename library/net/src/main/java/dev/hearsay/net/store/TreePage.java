package dev.hearsay.net.store;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A page of a tree in {@linkplain FormatOneReader format 1}. An inner page has references to its children, and a leaf
 * has keys and values.
 *
 * @param whole false for a malformed page, which has the values before the damage
 */
record TreePage(List<Long> children, List<ByteBuffer> keys, List<ByteBuffer> values, boolean whole) {
    static final TreePage MISSING = new TreePage(List.of(), List.of(), List.of(), false);

    /** The page's length and a check of its place. */
    static final int PREFIX_BYTES = Integer.BYTES + Short.BYTES;

    private static final int INNER = 1;
    private static final int COMPRESSED = 2;

    /** Three bytes of LZF yield at most 264. */
    private static final int MAX_EXPANSION = 88;

    /** Returns the length that a prefix states, or 0 if no page begins at that offset of that chunk. */
    static int length(ByteBuffer prefix, long chunk, int offset) {
        int length = prefix.getInt();
        int check = (int) chunk ^ offset ^ length;
        return length > PREFIX_BYTES && prefix.getShort() == (short) ((check >> 16) ^ check) ? length : 0;
    }

    static TreePage parse(ByteBuffer in) {
        List<ByteBuffer> keys = new ArrayList<>();
        List<ByteBuffer> values = new ArrayList<>();
        try {
            in.position(PREFIX_BYTES);
            varInt(in); // The page's number.
            varInt(in); // The tree's number.
            int count = varInt(in);
            int type = in.get();
            if ((type & INNER) == 0) {
                ByteBuffer content = (type & COMPRESSED) == 0 ? in : expand(in);
                readItems(content, count, keys);
                readItems(content, count, values);
                return new TreePage(List.of(), keys, values, !content.hasRemaining());
            }
            List<Long> children = new ArrayList<>();
            do {
                children.add(in.getLong());
            } while (children.size() <= count);
            return new TreePage(children, keys, values, true);
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
            return new TreePage(List.of(), keys, values, false);
        }
    }

    private static void readItems(ByteBuffer in, int count, List<ByteBuffer> items) {
        while (items.size() < count) {
            int length = varInt(in);
            items.add(in.slice(in.position(), length));
            in.position(in.position() + length);
        }
    }

    /** Decodes LZF: runs of literal bytes, and references to earlier output. */
    private static ByteBuffer expand(ByteBuffer in) {
        int saved = varInt(in);
        ByteBuffer expanded =
                ByteBuffer.allocate((int) Math.min(saved, (long) MAX_EXPANSION * in.remaining()) + in.remaining());
        byte[] out = expanded.array();
        int at = 0;
        try {
            while (at < out.length) {
                int control = Byte.toUnsignedInt(in.get());
                int run = control >> 5;
                if (run == 0) {
                    in.get(out, at, control + 1);
                    at += control + 1;
                } else {
                    int end = at + 2 + run + (run == 7 ? Byte.toUnsignedInt(in.get()) : 0);
                    int back = 1 + ((control & 31) << 8) + Byte.toUnsignedInt(in.get());
                    for (; at < end; at++) {
                        out[at] = out[at - back];
                    }
                }
            }
            return expanded;
        } catch (BufferUnderflowException | IndexOutOfBoundsException damaged) {
            return expanded.limit(at);
        }
    }

    private static int varInt(ByteBuffer in) {
        int value = 0;
        for (int bits = 0, next = -1; next < 0; bits += 7) {
            next = in.get();
            value |= (next & 0x7F) << bits;
        }
        return value;
    }
}
