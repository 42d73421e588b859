package dev.hearsay.wire.msgpack;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Versions;
import dev.hearsay.wire.DropReason;
import dev.hearsay.wire.Limits;
import dev.hearsay.wire.WireException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The fields of one map, as memberlist understands maps: keys in any order, unknown ones skipped, the last of
 * duplicates counts, and a missing field or nil is the zero value. Holds positions, not copies: nothing is allocated
 * before a bound has been checked. Reusable; valid until the next {@link #read}.
 */
public final class Fields {
    private static final Field[] ALL = Field.values();

    private final RawReader in;
    private final RawReader.Type[] types = new RawReader.Type[ALL.length];
    /** Where a byte string begins, or a container with its head. */
    private final int[] starts = new int[ALL.length];
    /** A number, 1 for true, or the length of a byte string. */
    private final long[] values = new long[ALL.length];

    /** The {@link Field#bit()}s of the fields that were read. The arrays are stale for all others. */
    private long present;

    public Fields(RawReader in) {
        this.in = in;
    }

    /** Reads a map, keeping the wanted fields; {@code wanted} joins {@link Field#bit()}s. */
    public void read(long wanted) throws WireException {
        present = 0;
        int entries = in.map();
        for (int i = 0; i < entries; i++) {
            Field field = key(wanted);
            if (field == null) {
                in.skip();
            } else {
                value(field.ordinal());
            }
        }
    }

    /** Reads a number from 0 to the bound. */
    public long number(Field field, long most) throws WireException {
        long value = plain(field, RawReader.Type.NUMBER, "a number");
        if (value < 0 || value > most) {
            throw new WireException(DropReason.MALFORMED, field + " is " + value + ": must be 0 to " + most);
        }
        return value;
    }

    /** Reads an unsigned number of 32 bits. */
    public long u32(Field field) throws WireException {
        return number(field, 0xFFFFFFFFL);
    }

    public boolean flag(Field field) throws WireException {
        // Go reads 0 and 1 as booleans, too.
        RawReader.Type type = type(field);
        return plain(field, type == RawReader.Type.NUMBER ? type : RawReader.Type.BOOL, "true or false") != 0;
    }

    /** Reads a number with a fraction, or without. */
    public double real(Field field) throws WireException {
        RawReader.Type type = type(field);
        if (type == RawReader.Type.NUMBER) {
            return values[field.ordinal()];
        }
        return Double.longBitsToDouble(plain(field, RawReader.Type.REAL, "a number"));
    }

    /** Reads a member's name, which may be empty. */
    public String name(Field field) throws WireException {
        return text(field, Limits.NAME_BYTES);
    }

    /** Reads a text of at most {@code most} bytes of UTF-8, which may be empty. */
    public String text(Field field, int most) throws WireException {
        int length = length(field, most);
        return wellFormed(field, length == 0 ? "" : Utf8.strict(in.source(), starts[field.ordinal()], length));
    }

    /** Reads a text that is often the same as the last one. */
    public String text(Field field, int most, RepeatedText last) throws WireException {
        int length = length(field, most);
        return wellFormed(field, length == 0 ? "" : last.decode(in.source(), starts[field.ordinal()], length));
    }

    private static String wellFormed(Field field, @Nullable String text) throws WireException {
        if (text == null) {
            throw new WireException(DropReason.MALFORMED, field + " is not UTF-8");
        }
        return text;
    }

    /** Reads a member's name, which must not be empty. */
    public String someone(Field field) throws WireException {
        String name = name(field);
        if (name.isEmpty()) {
            throw new WireException(DropReason.MALFORMED, field + " is empty");
        }
        return name;
    }

    /** Reads a text for people. It is cut at the bound instead of refused, and malformed UTF-8 is replaced. */
    public String prose(Field field, int most) throws WireException {
        int length = Math.min(length(field, Integer.MAX_VALUE), most);
        if (length == 0) {
            return "";
        }
        // Cut again, because the replacement for a malformed byte takes three bytes.
        return Utf8.cut(new String(in.source(), starts[field.ordinal()], length, StandardCharsets.UTF_8), most);
    }

    public Bytes bytes(Field field, int most) throws WireException {
        int length = length(field, most);
        int start = starts[field.ordinal()];
        return length == 0 ? Bytes.EMPTY : Bytes.adopt(Arrays.copyOfRange(in.source(), start, start + length));
    }

    /** Reads a byte string of eight bytes as a big-endian number. */
    public long u64(Field field) throws WireException {
        int length = length(field, Long.BYTES);
        if (length != Long.BYTES) {
            throw new WireException(DropReason.MALFORMED, field + " has " + length + " bytes: must be 8");
        }
        return RawReader.unsigned(in.source(), starts[field.ordinal()], Long.BYTES);
    }

    /** Reads an address in two fields; the IP address has to be there. */
    public Address address(Field ip, Field port) throws WireException {
        int length = length(ip, 16);
        if (length != 4 && length != 16) {
            throw new WireException(DropReason.MALFORMED, ip + " has " + length + " bytes: must be 4 or 16");
        }
        return Address.of(in.source(), starts[ip.ordinal()], length, (int) number(port, 0xFFFF));
    }

    /** Reads an address that may be absent: without bytes, or without a port. */
    public @Nullable Address optionalAddress(Field ip, Field port) throws WireException {
        return length(ip, 16) == 0 || number(port, 0xFFFF) == 0 ? null : address(ip, port);
    }

    /** Reads the six versions. If they are missing, all are zero, which is not plausible. */
    public Versions versions() throws WireException {
        int length = length(Field.VERSIONS, 6);
        if (length == 0) {
            return new Versions(0, 0, 0, 0, 0, 0);
        }
        if (length != 6) {
            throw new WireException(DropReason.MALFORMED, Field.VERSIONS + " has " + length + " entries: must be 6");
        }
        byte[] from = in.source();
        int at = starts[Field.VERSIONS.ordinal()];
        Versions versions = new Versions(
                from[at] & 0xFF,
                from[at + 1] & 0xFF,
                from[at + 2] & 0xFF,
                from[at + 3] & 0xFF,
                from[at + 4] & 0xFF,
                from[at + 5] & 0xFF);
        // Each member keeps its versions, and nearly all have the same.
        return versions.equals(Versions.SERF) ? Versions.SERF : versions;
    }

    /** Positions the reader at a map or an array; false if the field is absent. */
    public boolean enter(Field field) throws WireException {
        RawReader.Type type = type(field);
        if (type == RawReader.Type.NIL) {
            return false;
        }
        if (type != RawReader.Type.MAP && type != RawReader.Type.ARRAY) {
            throw new WireException(DropReason.MALFORMED, field + " is neither a map nor an array");
        }
        in.position(starts[field.ordinal()]);
        return true;
    }

    /** Returns where a byte string begins in the source; undefined if its length is 0. */
    public int start(Field field) {
        return starts[field.ordinal()];
    }

    private @Nullable Field key(long wanted) throws WireException {
        int length = in.passRaw();
        int start = in.position() - length;
        for (long left = length < 0 ? 0 : wanted; left != 0; left &= left - 1) {
            Field field = ALL[Long.numberOfTrailingZeros(left)];
            if (field.is(in.source(), start, length)) {
                return field;
            }
        }
        return null;
    }

    private void value(int index) throws WireException {
        RawReader.Type type = in.peek();
        types[index] = type;
        present |= 1L << index;
        switch (type) {
            case NUMBER -> values[index] = in.number();
            case BOOL -> values[index] = in.bool() ? 1 : 0;
            case REAL -> values[index] = Double.doubleToRawLongBits(in.real());
            case RAW -> {
                values[index] = in.raw();
                starts[index] = in.position() - (int) values[index];
            }
            default -> {
                starts[index] = in.position();
                in.skip();
            }
        }
    }

    /** Returns the length of a byte string, which begins at {@link #start}. */
    public int length(Field field, int most) throws WireException {
        int length = (int) plain(field, RawReader.Type.RAW, "a byte string");
        if (length > most) {
            throw new WireException(DropReason.TOO_LONG, field + " has " + length + " bytes: must be at most " + most);
        }
        return length;
    }

    private RawReader.Type type(Field field) {
        return (present & field.bit()) == 0 ? RawReader.Type.NIL : types[field.ordinal()];
    }

    private long plain(Field field, RawReader.Type wanted, String what) throws WireException {
        RawReader.Type type = type(field);
        if (type == RawReader.Type.NIL) {
            return 0;
        }
        if (type != wanted) {
            throw new WireException(DropReason.MALFORMED, field + " is not " + what);
        }
        return values[field.ordinal()];
    }
}
