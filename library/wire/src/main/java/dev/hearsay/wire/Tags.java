package dev.hearsay.wire;

import dev.hearsay.core.Bytes;
import dev.hearsay.wire.msgpack.RawReader;
import dev.hearsay.wire.msgpack.RawWriter;
import dev.hearsay.wire.msgpack.ValueSizes;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The tags of a Serf member, which travel as its metadata: one byte {@code ff} and a msgpack map of texts. */
public final class Tags {
    private static final int MAGIC = 0xFF;
    /** The one tag of old Serf members, whose whole metadata is its value. */
    private static final String ROLE = "role";

    private Tags() {}

    /** Encodes these tags alone, as a Serf agent does. */
    public static Bytes encode(Map<String, String> tags) {
        return encode(tags, Collections.emptySet());
    }

    /**
     * Encodes these tags, followed by the capabilities. Tags are sorted by key, so that equal tags give equal bytes.
     *
     * @throws IllegalArgumentException above {@link Limits#META_BYTES} bytes in all, naming the sizes and the limit
     */
    public static Bytes encode(Map<String, String> tags, Set<Capability> capabilities) {
        SortedMap<String, String> sorted = new TreeMap<>(tags);
        int trailer = Trailer.size(capabilities);
        long size = encodedSize(sorted) + trailer;
        if (size > Limits.META_BYTES) {
            throw new IllegalArgumentException("the tags take " + (size - trailer) + " bytes encoded"
                    + (trailer == 0 ? "" : ", and the capabilities after them " + trailer) + ": must be at most "
                    + Limits.META_BYTES + " (memberlist's limit for metadata)");
        }
        byte[] meta = new byte[(int) size];
        RawWriter out = new RawWriter(meta, 0);
        out.octet(MAGIC);
        write(sorted, out);
        Trailer.write(capabilities, out);
        return Bytes.adopt(meta);
    }

    /** Returns how many bytes of metadata these tags take. */
    public static long encodedSize(Map<String, String> tags) {
        return 1 + size(tags);
    }

    /**
     * Decodes the tags in a member's metadata, in the order of their keys. Bytes after the map are left alone: they are
     * a {@link Trailer}. Metadata without the magic byte is the value of the tag {@code role}, as in Serf; metadata
     * that cannot be read has no tags. Never throws.
     */
    public static Map<String, String> decode(Bytes meta) {
        byte[] bytes = meta.toArray();
        if (bytes.length == 0 || (bytes[0] & 0xFF) != MAGIC) {
            return Collections.singletonMap(ROLE, new String(bytes, StandardCharsets.UTF_8));
        }
        RawReader in = RawReader.afterKind(bytes);
        try {
            SortedMap<String, String> tags = new TreeMap<>();
            int entries = in.map();
            for (int i = 0; i < entries; i++) {
                tags.put(text(in), text(in));
            }
            return Collections.unmodifiableSortedMap(tags);
        } catch (WireException e) {
            return Collections.emptyMap();
        }
    }

    /** Returns where the tags end in a member's metadata, or its length if it has no readable tags. */
    static int end(Bytes meta) {
        if (meta.length() == 0 || (meta.at(0) & 0xFF) != MAGIC) {
            return meta.length();
        }
        RawReader in = RawReader.afterKind(meta.toArray());
        try {
            int entries = in.map();
            for (int i = 0; i < 2 * entries; i++) {
                pass(in);
            }
            return in.position();
        } catch (WireException e) {
            return meta.length();
        }
    }

    private static String text(RawReader in) throws WireException {
        int length = pass(in);
        return new String(in.source(), in.position() - length, length, StandardCharsets.UTF_8);
    }

    /** Skips a text, or nil, which counts as an empty one. Returns the text's length in bytes. */
    private static int pass(RawReader in) throws WireException {
        if (in.peek() == RawReader.Type.NIL) {
            in.skip();
            return 0;
        }
        return in.raw();
    }

    /** Returns the length of what {@link #write} writes. */
    static long size(Map<String, String> tags) {
        long size = ValueSizes.container(tags.size());
        for (Map.Entry<String, String> tag : tags.entrySet()) {
            size += (long) ValueSizes.text(tag.getKey()) + ValueSizes.text(tag.getValue());
        }
        return size;
    }

    /** Writes the tags as a msgpack map. */
    static void write(SortedMap<String, String> tags, RawWriter out) {
        out.map(tags.size());
        for (Map.Entry<String, String> tag : tags.entrySet()) {
            out.text(tag.getKey());
            out.text(tag.getValue());
        }
    }
}
