package dev.hearsay.node.partition;

import static dev.hearsay.wire.binary.Width.I32;
import static dev.hearsay.wire.binary.Width.U16;
import static dev.hearsay.wire.binary.Width.U8;

import dev.hearsay.api.Codec;
import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.core.Address;
import dev.hearsay.node.partition.Inventory.Holder;
import dev.hearsay.node.partition.Inventory.Item;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import dev.hearsay.wire.binary.MalformedException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Converts inventories at one moment, which the ages in them count from. Decoding throws {@link MalformedException}
 * for malformed bytes, and ignores trailing ones.
 *
 * @param nowNanos this node's monotonic clock
 */
record InventoryCodec(long nowNanos) implements Codec<Inventory> {
    private static final int SENDER = 1;
    private static final int HISTORIES = 2;
    private static final int MOVES = 3;
    private static final int LIMITS = 4;
    private static final int DIGEST = 5;
    private static final int PIECE = 6;
    private static final int ACTIVE = 1;
    private static final int RESERVED = 2;
    private static final int GIVEN = 4;
    private static final int LOADING = 8;

    /** Keeps differences of nanoseconds from overflowing. */
    private static final long MAX_AGE_MILLIS = TimeUnit.DAYS.toMillis(36_500);

    @Override
    public byte[] encode(Inventory value) {
        BinaryWriter out = new BinaryWriter().i32(value.keyspace()).i64(value.version());
        out.list(I32, value.items(), item -> writeItem(item, out)).list(I32, value.peers(), out::text);
        out.u8(SENDER).text(value.sender()).list(I32, value.silent(), out::text).u8(HISTORIES);
        value.items().stream().map(Item::history).filter(CopyHistory::exists).forEach(each -> writeHistory(each, out));
        out.u8(MOVES).i64(value.unmovedNanos());
        boolean hasDigest = !value.digest().equals(MemberDigest.NONE);
        if (value.allowance() > 0 || !value.holders().isEmpty() || hasDigest) {
            out.u8(LIMITS).i32(value.allowance()).list(I32, value.holders(), holder -> writeHolder(holder, out));
        }
        if (hasDigest) {
            out.u8(DIGEST).list(U16, value.digest().sums(), out::i32);
        } else if (value.offset() != Inventory.WHOLE) {
            out.u8(PIECE).i32(value.offset());
        }
        return out.toArray();
    }

    private static void writeItem(Item item, BinaryWriter out) {
        writeLineage(item.lineage(), out.u16(item.partition()));
        out.u8((item.active() ? ACTIVE : 0)
                | (item.reserved() ? RESERVED : 0)
                | (item.given() ? GIVEN : 0)
                | (item.loading() ? LOADING : 0));
    }

    private void writeHistory(CopyHistory history, BinaryWriter out) {
        out.i64(TimeUnit.NANOSECONDS.toMillis(nowNanos - history.beganNanos()));
        out.list(I32, history.settled(), lineage -> writeLineage(lineage, out));
    }

    private void writeHolder(Holder holder, BinaryWriter out) {
        Address address = holder.address();
        out.text(holder.name()).bytes(U8, address == null ? new byte[0] : address.ip());
        out.u16(address == null ? 0 : address.port()).i64(holder.until() - nowNanos);
    }

    private static void writeLineage(CopyLineage lineage, BinaryWriter out) {
        out.i64(lineage.origin(), lineage.handoffs());
    }

    @Override
    public Inventory decode(byte[] bytes) {
        BinaryReader in = new BinaryReader("the inventory", bytes);
        int keyspace = in.i32();
        long version = in.i64();
        List<Item> items = list(in, () -> item(in));
        List<String> peers = list(in, in::text);
        String sender = section(SENDER, in).text();
        List<String> silent = list(in, in::text);
        section(HISTORIES, in);
        items.replaceAll(item -> item.history().exists() ? withHistory(item, in) : item);
        long unmoved = Math.max(0, section(MOVES, in).i64());
        boolean limits = begins(LIMITS, in);
        int allowance = limits ? Math.max(0, in.i32()) : 0;
        List<Holder> holders = limits ? list(in, () -> holder(in)) : List.of();
        int lastPart = limits && in.hasMore() ? in.u8() : 0;
        int offset = lastPart == PIECE ? Math.max(0, in.i32()) : Inventory.WHOLE;
        MemberDigest digest = lastPart == DIGEST
                ? new MemberDigest(in.list(U16, PartitionSettings.MAX_COUNT, in::i32))
                : MemberDigest.NONE;
        return new Inventory(
                keyspace, version, items, peers, sender, silent, unmoved, allowance, offset, holders, digest);
    }

    private static BinaryReader section(int section, BinaryReader in) {
        if (!begins(section, in)) {
            throw in.malformed("it lacks the part " + section);
        }
        return in;
    }

    private static boolean begins(int section, BinaryReader in) {
        return in.hasMore() && in.u8() == section;
    }

    private Holder holder(BinaryReader in) {
        String name = in.text();
        byte[] ip = in.bytes(U8);
        int port = in.u16();
        Address address = ip.length == 4 || ip.length == 16 ? Address.of(ip, port) : null;
        return new Holder(name, address, nowNanos + Math.max(0, in.i64()));
    }

    /** The rest of its history follows in a later part. */
    private Item item(BinaryReader in) {
        int partition = in.u16();
        CopyLineage lineage = lineage(in);
        int flags = in.u8();
        CopyHistory history =
                lineage.equals(CopyLineage.NONE) ? CopyHistory.NONE : new CopyHistory(lineage, nowNanos, List.of());
        return new Item(
                partition,
                history,
                (flags & ACTIVE) != 0,
                (flags & GIVEN) != 0,
                (flags & RESERVED) != 0,
                (flags & LOADING) != 0);
    }

    private Item withHistory(Item item, BinaryReader in) {
        return item.withHistory(new CopyHistory(item.lineage(), ago(in.i64()), list(in, () -> lineage(in))));
    }

    private long ago(long millis) {
        return nowNanos - TimeUnit.MILLISECONDS.toNanos(Math.max(0, Math.min(millis, MAX_AGE_MILLIS)));
    }

    private static CopyLineage lineage(BinaryReader in) {
        return new CopyLineage(in.i64(), in.i64());
    }

    private static <T> List<T> list(BinaryReader in, Supplier<T> item) {
        return in.list(I32, PartitionSettings.MAX_COUNT, item);
    }
}
