package dev.hearsay.wire;

import dev.hearsay.core.Bytes;
import dev.hearsay.wire.msgpack.RawWriter;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * What a member announces after the {@link Tags} in its metadata. Go's decoders stop at the end of the map, and Serf
 * passes metadata on byte for byte. So a trailer reaches every member and disturbs none.
 *
 * <pre>
 *   'H' 'S' | version, 1 byte | length, 1 byte | body
 * </pre>
 *
 * <p>There may be several such records. One of version 1 is a set of {@linkplain Capability capabilities}: a bit each,
 * the first byte and its lowest bit first; bits that mean nothing here are ignored. One of version 2 says that the
 * member stops and within how many seconds it will be back: 2 bytes, the highest first. One of version 3
 * has a digest of the voters that the member names: 4 bytes. One of version 4 has the name of its datacenter, in
 * ASCII. One of version 5 replaces version 3 in a named lease group: digests of the group and of its voters, 4 bytes
 * each. One of version 6 has the id of the process, 4 bytes. A record of another version, or
 * length, is skipped. A node that writes a later version writes version 1 as well, so that a cluster can be upgraded
 * one node at a time.
 *
 * <p>A record of version 9 says that the member is not among the voters that it names. It has their maximum term in
 * seconds: 2 bytes. A record of version 10 has 1 byte of flags about the member's life: {@link #DRAINING},
 * {@link #LOST_DATA}, {@link #STOPPING} and {@link #NOT_SERVING}. A member that serves has no such record.
 *
 * <p>A method that adds a record throws {@link IllegalArgumentException} if the metadata has no room for it. A member
 * reserves that room before it accepts tags.
 *
 * @param capabilities what the member announced and is known here; immutable
 * @param skipped records of versions not known here, and one more if bytes are left that are no record
 * @param restartSeconds within how many seconds a restarting member will be back; 0 if it announces no restart
 */
public record Trailer(Set<Capability> capabilities, int skipped, int restartSeconds) {
    /**
     * The longest wait that a restarting member can ask for, in seconds. It bounds how long a failure can go
     * unreported.
     */
    public static final int MAX_RESTART_SECONDS = 3600;

    /** A shutdown flag: the member has begun to shut down, and callers should choose other members. */
    public static final int DRAINING = 1;

    /** A shutdown flag: the member has failed to hand over its data. */
    public static final int LOST_DATA = 2;

    /** The member stops after its drain period. Unlike {@link #DRAINING}, this flag does not change the member's status. */
    public static final int STOPPING = 4;

    /** The member is not ready, or its application accepts no traffic. Unlike the other flags, this one comes and goes. */
    public static final int NOT_SERVING = 8;

    /** A shutdown flag beside {@link #LOST_DATA}: the loss may include messages, or the record of where its topics end. */
    public static final int LOST_MESSAGES = 16;

    private static final int MAGIC = 'H' << 8 | 'S';
    private static final int HEADER = 4;
    private static final int VERSION = 1;
    private static final int RESTART_VERSION = 2;
    private static final int RESTART_BYTES = 2;
    private static final int VOTERS_VERSION = 3;
    private static final int VOTERS_BYTES = 4;
    private static final int NON_VOTER_VERSION = 9;
    private static final int NON_VOTER_BYTES = 2;
    private static final int DATACENTER_VERSION = 4;
    private static final int GROUP_VERSION = 5;
    private static final int GROUP_BYTES = 8;
    private static final int PROCESS_VERSION = 6;
    private static final int PROCESS_BYTES = 4;
    private static final int TCP_VERSION = 7;
    private static final int SHUTDOWN_VERSION = 10;

    private static final Capability[] CAPABILITIES = Capability.values();
    private static final Trailer NONE = new Trailer(Collections.emptySet(), 0);

    /** Creates the trailer of a member that announces no restart. */
    public Trailer(Set<Capability> capabilities, int skipped) {
        this(capabilities, skipped, 0);
    }

    /**
     * Decodes the trailer in a member's metadata; an empty one if there is none, or if the metadata is not Serf's.
     * Never throws.
     */
    public static Trailer decode(Bytes meta) {
        int at = Tags.end(meta);
        if (at == meta.length()) {
            return NONE;
        }
        Set<Capability> found = EnumSet.noneOf(Capability.class);
        int skipped = 0;
        int restart = 0;
        while (at < meta.length()) {
            int body = at + HEADER;
            int end = body > meta.length() ? body : body + u8(meta, at + 3);
            if (end > meta.length() || u16(meta, at) != MAGIC) {
                skipped++;
                break;
            }
            int version = u8(meta, at + 2);
            if (version == VERSION) {
                read(meta, body, end, found);
            } else if (version == RESTART_VERSION && end - body == RESTART_BYTES) {
                restart = Math.min(u16(meta, body), MAX_RESTART_SECONDS);
            } else if (version != DATACENTER_VERSION
                    && (version != TCP_VERSION || end != body)
                    && (version != SHUTDOWN_VERSION || end - body != 1)
                    && (version != VOTERS_VERSION || end - body != VOTERS_BYTES)
                    && (version != PROCESS_VERSION || end - body != PROCESS_BYTES)
                    && (version != NON_VOTER_VERSION || end - body != NON_VOTER_BYTES)
                    && (version != GROUP_VERSION || end - body != GROUP_BYTES)) {
                skipped++;
            }
            at = end;
        }
        return new Trailer(Collections.unmodifiableSet(found), skipped, restart);
    }

    /**
     * Returns the metadata with the announcement that the member will be back within that many seconds.
     *
     * @param seconds 1 to {@value #MAX_RESTART_SECONDS}
     */
    public static Bytes announceRestart(Bytes meta, int seconds) {
        Bytes restarting = append(
                without(withoutProcess(meta), RESTART_VERSION, RESTART_BYTES),
                "the announcement of a restart",
                RESTART_VERSION,
                RESTART_BYTES,
                seconds);
        return announceProcess(restarting, process(meta));
    }

    /** Returns the metadata with the id of a process, or unchanged if the id is 0. */
    public static Bytes announceProcess(Bytes meta, int process) {
        return process == 0 ? meta : append(meta, "the process id", PROCESS_VERSION, PROCESS_BYTES, process);
    }

    /** Returns the id of a member's process, or 0 if it announces none. Never throws. */
    public static int process(Bytes meta) {
        int body = find(meta, PROCESS_VERSION, PROCESS_BYTES);
        return body < 0 ? 0 : s32(meta, body);
    }

    /** Returns the metadata without the id of the process, which is the part that equal members have in common. */
    public static Bytes withoutProcess(Bytes meta) {
        return without(meta, PROCESS_VERSION, PROCESS_BYTES);
    }

    private static Bytes without(Bytes meta, int version, int length) {
        int body = find(meta, version, length);
        if (body < 0) {
            return meta;
        }
        byte[] all = meta.toArray();
        System.arraycopy(all, body + length, all, body - HEADER, all.length - body - length);
        return Bytes.adopt(Arrays.copyOf(all, all.length - HEADER - length));
    }

    /** Returns the metadata with a digest of the voters that the member names. */
    public static Bytes announceVoters(Bytes meta, int digest) {
        return append(meta, "the digest of the voters", VOTERS_VERSION, VOTERS_BYTES, digest);
    }

    /** Returns the digest of the voters that a member names, or 0 if it names none. Never throws. */
    public static int voters(Bytes meta) {
        int body = find(meta, VOTERS_VERSION, VOTERS_BYTES);
        return body < 0 ? 0 : s32(meta, body);
    }

    /** Returns the metadata with the mark of a member that is not among its own voters. */
    public static Bytes announceNonVoter(Bytes meta, int maxTermSeconds) {
        return append(meta, "the mark of a non-voter", NON_VOTER_VERSION, NON_VOTER_BYTES, maxTermSeconds);
    }

    /** Returns the maximum term of a member that does not vote, in seconds, or 0 if it may vote. Never throws. */
    public static int nonVoterTerm(Bytes meta) {
        int body = find(meta, NON_VOTER_VERSION, NON_VOTER_BYTES);
        return body < 0 ? 0 : u16(meta, body);
    }

    /** Returns the metadata with the digests of a lease group's name and of its voters. */
    public static Bytes announceGroupVoters(Bytes meta, int group, int digest) {
        return append(
                meta,
                "the digest of the voters",
                GROUP_VERSION,
                GROUP_BYTES,
                (long) group << 32 | Integer.toUnsignedLong(digest));
    }

    /** Returns the digest of the voters that a member names in that group, or 0 if it is not in it. Never throws. */
    public static int groupVoters(Bytes meta, int group) {
        int body = find(meta, GROUP_VERSION, GROUP_BYTES);
        return body < 0 || s32(meta, body) != group ? 0 : s32(meta, body + Integer.BYTES);
    }

    /** Returns the metadata with an empty record of version 7, which says that the member accepts {@link TcpFrame}s. */
    public static Bytes announceTcp(Bytes meta) {
        return append(meta, "the announcement of the transport", TCP_VERSION, 0, 0);
    }

    /** Returns whether a member announces the TCP transport. Never throws. */
    public static boolean acceptsTcp(Bytes meta) {
        return find(meta, TCP_VERSION, 0) >= 0;
    }

    /** Returns the metadata with these shutdown flags added. */
    public static Bytes announceShutdown(Bytes meta, int flags) {
        int body = find(meta, SHUTDOWN_VERSION, 1);
        if (body >= 0) {
            byte[] marked = meta.toArray();
            marked[body] |= (byte) flags;
            return Bytes.adopt(marked);
        }
        return flags == 0 ? meta : append(meta, "the shutdown flags", SHUTDOWN_VERSION, 1, flags);
    }

    /** Returns the metadata with exactly these flags. */
    public static Bytes withFlags(Bytes meta, int flags) {
        return announceShutdown(without(meta, SHUTDOWN_VERSION, 1), flags);
    }

    /** Returns a member's shutdown flags, or 0 if it announces none. Never throws. */
    public static int shutdown(Bytes meta) {
        int body = find(meta, SHUTDOWN_VERSION, 1);
        return body < 0 ? 0 : u8(meta, body);
    }

    /** Returns where the body of such a record begins, or -1. */
    private static int find(Bytes meta, int version, int length) {
        int at = Tags.end(meta);
        while (at + HEADER + length <= meta.length() && u16(meta, at) == MAGIC) {
            if (u8(meta, at + 2) == version && u8(meta, at + 3) == length) {
                return at + HEADER;
            }
            at += HEADER + u8(meta, at + 3);
        }
        return -1;
    }

    private static int s32(Bytes meta, int at) {
        return u16(meta, at) << 16 | u16(meta, at + 2);
    }

    /** Returns the metadata with a datacenter's name, or unchanged if the name is empty. */
    public static Bytes announceDatacenter(Bytes meta, String datacenter) {
        if (datacenter.isEmpty()) {
            return meta;
        }
        Bytes name = Bytes.of(datacenter);
        byte[] marked = extend(meta, "the datacenter", name.length());
        header(marked, meta.length(), DATACENTER_VERSION).octets(name);
        return Bytes.adopt(marked);
    }

    /** Returns the datacenter that a member announces; empty for none. Never throws. */
    public static String datacenter(Bytes meta) {
        int at = Tags.end(meta);
        while (at + HEADER <= meta.length() && u16(meta, at) == MAGIC) {
            int end = at + HEADER + u8(meta, at + 3);
            if (u8(meta, at + 2) == DATACENTER_VERSION && end <= meta.length()) {
                return Bytes.adopt(Arrays.copyOfRange(meta.toArray(), at + HEADER, end))
                        .text();
            }
            at = end;
        }
        return "";
    }

    /** Writes the header of a record that fills the rest of the array. */
    private static RawWriter header(byte[] meta, int at, int version) {
        RawWriter out = new RawWriter(meta, at);
        out.u16(MAGIC);
        out.octet(version);
        out.octet(meta.length - at - HEADER);
        return out;
    }

    private static Bytes append(Bytes meta, String what, int version, int length, long value) {
        byte[] marked = extend(meta, what, length);
        header(marked, meta.length(), version).fixed(value, length);
        return Bytes.adopt(marked);
    }

    private static byte[] extend(Bytes meta, String what, int length) {
        int size = meta.length() + HEADER + length;
        if (size > Limits.META_BYTES) {
            throw new IllegalArgumentException("the tags and capabilities take " + meta.length()
                    + " bytes encoded, and " + what + " " + (size - meta.length()) + ": must be at most "
                    + Limits.META_BYTES + " (memberlist's limit for metadata)");
        }
        return Arrays.copyOf(meta.toArray(), size);
    }

    private static void read(Bytes meta, int from, int to, Set<Capability> found) {
        for (Capability capability : CAPABILITIES) {
            int at = from + capability.ordinal() / Byte.SIZE;
            if (at < to && (u8(meta, at) & 1 << capability.ordinal() % Byte.SIZE) != 0) {
                found.add(capability);
            }
        }
    }

    /** Bytes that {@link #write} adds: none for no capabilities. */
    static int size(Set<Capability> capabilities) {
        return capabilities.isEmpty() ? 0 : HEADER + bodySize(capabilities);
    }

    /** Writes one record of version 1, as short as it can be. */
    static void write(Set<Capability> capabilities, RawWriter out) {
        if (capabilities.isEmpty()) {
            return;
        }
        byte[] bits = new byte[bodySize(capabilities)];
        for (Capability capability : capabilities) {
            bits[capability.ordinal() / Byte.SIZE] |= (byte) (1 << capability.ordinal() % Byte.SIZE);
        }
        out.u16(MAGIC);
        out.octet(VERSION);
        out.octet(bits.length);
        out.octets(Bytes.adopt(bits));
    }

    private static int bodySize(Set<Capability> capabilities) {
        int last = 0;
        for (Capability capability : capabilities) {
            last = Math.max(last, capability.ordinal());
        }
        return last / Byte.SIZE + 1;
    }

    private static int u16(Bytes meta, int at) {
        return u8(meta, at) << 8 | u8(meta, at + 1);
    }

    private static int u8(Bytes meta, int at) {
        return meta.at(at) & 0xFF;
    }
}
