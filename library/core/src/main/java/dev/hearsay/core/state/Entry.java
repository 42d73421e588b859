package dev.hearsay.core.state;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Fnv;
import dev.hearsay.core.Prng;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One version of an entry, as its writer made it. It is never changed in transit, only replaced by a greater version.
 * All shared types are decomposed into such entries (join decomposition: Enes et al. 2019), so a delta is any set of
 * them, and merging is {@link #supersedes}.
 *
 * @param id which entry this is a version of
 * @param stamp the version: a time of the writer's {@link HybridClock}. A tombstone for one particular version keeps
 *     that version's stamp
 * @param deleted whether this is a tombstone, which beats the version that it deletes and loses to any later one
 * @param time when this was written: the stamp, or for a tombstone the time of the deletion
 * @param writer the replica that wrote this
 * @param expires when it starts to count as deleted, in milliseconds since 1970; 0 for never
 * @param value empty in a tombstone
 * @param extra what is needed to correct a wrong stamp: its origin, its first value, and the stamp that it replaced.
 *     Usually empty. Fields of later releases may follow, which this one keeps without understanding them
 * @param hash of everything above, computed by the writer. It serves as a checksum, and names the version in messages
 */
public record Entry(
        EntryId id,
        long stamp,
        boolean deleted,
        long time,
        long writer,
        long expires,
        Bytes value,
        Bytes extra,
        long hash) {

    /** An estimate of the memory that an entry takes beside its name, key, value and extra. */
    static final int OVERHEAD_BYTES = 200;

    /** Returns a version with a value, and computes its hash. */
    public static Entry of(EntryId id, long stamp, long writer, long expires, Bytes value) {
        return sealed(id, stamp, false, stamp, writer, expires, value);
    }

    /** Returns a tombstone for this version. */
    public Entry deletedAt(long when, long by) {
        return sealed(id, stamp, true, when, by, 0, Bytes.EMPTY);
    }

    /** Returns a tombstone with a stamp of its own, which deletes every earlier version. */
    public static Entry tombstone(EntryId id, long stamp, long writer) {
        return sealed(id, stamp, true, stamp, writer, 0, Bytes.EMPTY);
    }

    /** Returns the tombstone that replaces this version after its expiry. Every member computes the same one. */
    Entry buried() {
        return deletedAt(Math.max(over(), stamp + 1), writer | 1).from(this);
    }

    /**
     * Returns a notice that asks holders of this version to drop it, because it has lost to a lesser stamp (see
     * {@link FutureStamps}). The notice is a tombstone of writer 0, which no replica is.
     */
    Entry givenUp() {
        return deletedAt(stamp, 0);
    }

    /** Returns whether this is a notice made by {@link #givenUp}. */
    boolean givesUp() {
        return deleted && writer == 0;
    }

    /**
     * Returns whether this looks like the tombstone that members of earlier releases make up for an old version that
     * they do not know. A real deletion of that version is later than the version.
     */
    boolean forgets(Entry version) {
        return deleted && time == stamp && stamp == version.stamp && !version.deleted;
    }

    /**
     * Returns a tombstone for this version. If the version is stamped after {@code when}, the tombstone deletes
     * whatever is under the id instead: other members may hold it with a lesser stamp, or not at all.
     */
    Entry endedAt(long when, long by) {
        return (stamp > when ? tombstone(id, when, by) : deletedAt(when, by)).from(this);
    }

    /**
     * Returns this entry as if it had been written at {@code when}, with its expiry moved back by
     * {@code earlierMillis}.
     */
    Entry stamped(long when, long earlierMillis) {
        long version = stamp < time && stamp <= when ? stamp : when;
        long ends = expires == 0 ? 0 : Math.max(1, expires - earlierMillis);
        return sealed(id, version, deleted, when, writer, ends, value).from(this);
    }

    /**
     * Identifies the clock that {@linkplain #issued issued} this version's stamp. The stamps of one origin only grow: a
     * process starts with its replica number, and takes a new origin when it sets its hybrid clock back.
     */
    long origin() {
        return extraField(0, writer);
    }

    /** Returns the stamp that this version had before any restamping. */
    long issued() {
        return extraField(Long.BYTES, stamp);
    }

    /**
     * Returns a bound for the stamps of other origins that this version has replaced; {@link Long#MAX_VALUE} unless its writer
     * doubted its own clock.
     */
    long replaced() {
        return extraField(2 * Long.BYTES, Long.MAX_VALUE);
    }

    /**
     * Returns the stamp that this version ranks as, because it has {@link #replaced} one with a greater stamp than its own;
     * otherwise 0.
     */
    long floor() {
        long replaced = replaced();
        return replaced != Long.MAX_VALUE && replaced >= stamp ? replaced + 1 : 0;
    }

    /** Returns this new entry, with a {@link #floor} if it needs one to rank above {@code before}. */
    Entry above(Entry before) {
        return withFloor(stamp > before.stamp ? before.height() : before.height() + 1);
    }

    /** Returns this new entry, which keeps the {@link #floor} of the version that it follows. */
    Entry following(@Nullable Entry before) {
        return before == null || before.floor() == 0 ? this : above(before);
    }

    private long height() {
        return Math.max(stamp, floor());
    }

    /** Returns this new entry, which ranks at least as that stamp. */
    Entry withFloor(long floor) {
        return floor > height() ? withExtra(origin(), issued(), floor - 1) : this;
    }

    /** Returns this new entry with a record of what it has {@link #replaced}. */
    Entry replacing(@Nullable Entry before) {
        long replaced = before == null ? 0 : before.time;
        if (before != null && before.origin() == origin()) {
            replaced = Math.min(replaced, before.replaced());
        }
        return withExtra(origin(), issued(), replaced);
    }

    private long extraField(int at, long otherwise) {
        return extra.length() < at + Long.BYTES
                ? otherwise
                : ByteBuffer.wrap(extra.toArray()).getLong(at);
    }

    /** Returns this new entry with that {@link #origin}. */
    Entry from(long origin) {
        return from(origin, stamp);
    }

    /** Returns this new entry with the origin, first stamp and floor of the version that it deletes or restamps. */
    Entry from(Entry version) {
        return from(version.origin(), version.issued()).withFloor(version.floor());
    }

    private Entry from(long origin, long issued) {
        if ((origin == writer && issued == stamp) || !StateKind.isData(id.kind())) {
            return this;
        }
        return issued == stamp ? withExtra(origin) : withExtra(origin, issued);
    }

    private Entry withExtra(long... fields) {
        ByteBuffer buffer = ByteBuffer.allocate(fields.length * Long.BYTES);
        for (long field : fields) {
            buffer.putLong(field);
        }
        Bytes added = Bytes.adopt(buffer.array());
        long sealed = hash(id, stamp, deleted, time, writer, expires, value, added);
        return new Entry(id, stamp, deleted, time, writer, expires, value, added, sealed);
    }

    /** Returns an equal entry that uses the id object of an earlier version, so that a node keeps each key once. */
    Entry sharingId(Entry earlier) {
        return new Entry(earlier.id, stamp, deleted, time, writer, expires, value, extra, hash);
    }

    /** Returns the same content with a new stamp and writer. */
    Entry again(long newStamp, long by) {
        return sealed(id, newStamp, deleted, newStamp, by, expires, value);
    }

    private static Entry sealed(
            EntryId id, long stamp, boolean deleted, long time, long writer, long expires, Bytes value) {
        long hash = hash(id, stamp, deleted, time, writer, expires, value, Bytes.EMPTY);
        return new Entry(id, stamp, deleted, time, writer, expires, value, Bytes.EMPTY, hash);
    }

    /** Verifies the hash. It always detects a change within one byte, and misses any other with a chance of 2^-64. */
    public boolean intact() {
        return hash == hash(id, stamp, deleted, time, writer, expires, value, extra);
    }

    /**
     * Returns whether this replaces another version with the same id. The order is total: the greater stamp wins, then
     * a tombstone beats what it deletes. The other fields only break ties, in the same way at every member.
     */
    public boolean supersedes(Entry other) {
        if (stamp != other.stamp) {
            return stamp > other.stamp;
        }
        if (deleted != other.deleted) {
            return deleted;
        }
        if (time != other.time) {
            return time > other.time;
        }
        if (writer != other.writer) {
            return Long.compareUnsigned(writer, other.writer) > 0;
        }
        return Long.compareUnsigned(hash, other.hash) > 0;
    }

    /** As {@link #supersedes}, except that a version which is known to have replaced a greater stamp ranks as that. */
    public boolean outranks(Entry other) {
        return height() == other.height() ? supersedes(other) : height() > other.height();
    }

    /** Returns whether this is neither deleted nor expired at that time, in milliseconds since 1970. */
    public boolean holds(long wallMillis) {
        return !deleted && (expires == 0 || wallMillis < expires);
    }

    /**
     * Returns the stamp from which this is deleted or expired; {@link Long#MAX_VALUE} if it never expires. It is not below the
     * {@link #floor}, or a clock that was days behind would have its tombstones dropped at once.
     */
    long over() {
        if (deleted) {
            return Math.max(time, floor());
        }
        return expires == 0 || expires > HybridClock.MAX_MILLIS
                ? Long.MAX_VALUE
                : Math.max(height(), HybridClock.at(expires));
    }

    /** Returns the memory that this entry takes, in bytes. */
    public int bytes() {
        return OVERHEAD_BYTES + id.collection().length() + id.key().length() + value.length() + extra.length();
    }

    private static long hash(
            EntryId id, long stamp, boolean deleted, long time, long writer, long expires, Bytes value, Bytes extra) {
        long hash = Fnv.text(Fnv.octet(Fnv.START, id.kind()), id.collection());
        hash = Fnv.bytes(Fnv.number(hash, id.key().length(), Integer.BYTES), id.key());
        hash = Fnv.number(Fnv.number(hash, id.owner(), Long.BYTES), stamp, Long.BYTES);
        hash = Fnv.number(Fnv.octet(hash, deleted ? 1 : 0), time, Long.BYTES);
        hash = Fnv.number(Fnv.number(hash, writer, Long.BYTES), expires, Long.BYTES);
        hash = Fnv.bytes(Fnv.number(hash, value.length(), Integer.BYTES), value);
        return Prng.mix(Fnv.bytes(hash, extra));
    }
}
