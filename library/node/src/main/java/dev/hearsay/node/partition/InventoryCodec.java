package dev.hearsay.node.partition;

import dev.hearsay.api.Codec;
import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.core.Address;
import dev.hearsay.node.partition.Inventory.Holder;
import dev.hearsay.node.partition.Inventory.Item;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Converts inventories at one moment, which the ages in them count from. Decoding throws {@link IllegalArgumentException}
 * for malformed bytes, and ignores trailing ones.
 *
 * @param nowNanos this node's monotonic clock
 * @param poolMillis the pool's time. Releases before 0.4 send no ages, so theirs are estimated from the origins
 */
record InventoryCodec(long nowNanos, long poolMillis) implements Codec<Inventory> {
    private static final int SENDER = 1;
    private static final int HISTORIES = 2;
    private static final int MOVES = 3;
    private static final int LIMITS = 4;
    private static final int ACTIVE = 1;
    private static final int RESERVED = 2;
    private static final int GIVEN = 4;
    private static final int LOADING = 8;
    private static final int LINEAGE_BYTES = 2 * Long.BYTES;
    private static final int ITEM_BYTES = Character.BYTES + LINEAGE_BYTES + 1;

    /** Keeps differences of nanoseconds from overflowing. */
    private static final long MAX_AGE_MILLIS = TimeUnit.DAYS.toMillis(36_500);

    @Override
    public byte[] encode(Inventory value) {
        byte[] peers = names(value.peers());
        byte[] sender = value.sender().isEmpty()
                ? new byte[0]
                : Texts.tagged(SENDER, Texts.encode(List.of(value.sender()), names(value.silent())));
        byte[] histories = value.settlesConflicts() ? histories(value.items()) : new byte[0];
        byte[] limits = value.allowance() > 0 || !value.holders().isEmpty() ? limits(value) : new byte[0];
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES
                + 2 * Integer.BYTES
                + value.items().size() * ITEM_BYTES
                + peers.length
                + sender.length
                + histories.length
                + limits.length
                + (value.takesOffers() ? 1 + Long.BYTES : 0));
        out.putInt(value.keyspace())
                .putLong(value.version())
                .putInt(value.items().size());
        for (Item item : value.items()) {
            put(item.lineage(), out.putChar((char) item.partition()));
            out.put((byte) ((item.active() ? ACTIVE : 0)
                    | (item.reserved() ? RESERVED : 0)
                    | (item.given() ? GIVEN : 0)
                    | (item.loading() ? LOADING : 0)));
        }
        out.put(peers).put(sender).put(histories);
        if (value.takesOffers()) {
            out.put((byte) MOVES).putLong(value.unmovedNanos());
        }
        return out.put(limits).array();
    }

    private byte[] limits(Inventory value) {
        List<byte[]> holders = value.holders().stream().map(this::encodeHolder).toList();
        ByteBuffer out = ByteBuffer.allocate(2 * Integer.BYTES
                + holders.stream().mapToInt(each -> each.length).sum());
        out.putInt(value.allowance()).putInt(holders.size());
        holders.forEach(out::put);
        return Texts.tagged(LIMITS, out.array());
    }

    private byte[] encodeHolder(Holder holder) {
        Address address = holder.address();
        byte[] ip = address == null ? new byte[0] : address.ip();
        ByteBuffer out = ByteBuffer.allocate(1 + ip.length + Character.BYTES + Long.BYTES)
                .put((byte) ip.length)
                .put(ip)
                .putChar((char) (address == null ? 0 : address.port()))
                .putLong(holder.until() - nowNanos);
        return Texts.encode(List.of(holder.name()), out.array());
    }

    private byte[] histories(List<Item> items) {
        List<History> histories =
                items.stream().map(Item::history).filter(History::exists).toList();
        ByteBuffer out = ByteBuffer.allocate(histories.stream()
                .mapToInt(each -> Long.BYTES + Integer.BYTES + each.settled().size() * LINEAGE_BYTES)
                .sum());
        for (History history : histories) {
            out.putLong(TimeUnit.NANOSECONDS.toMillis(nowNanos - history.beganNanos()))
                    .putInt(history.settled().size());
            history.settled().forEach(lineage -> put(lineage, out));
        }
        return Texts.tagged(HISTORIES, out.array());
    }

    private static void put(Lineage lineage, ByteBuffer out) {
        out.putLong(lineage.origin()).putLong(lineage.handovers());
    }

    private static byte[] names(List<String> names) {
        byte[] texts = Texts.encode(names, new byte[0]);
        return ByteBuffer.allocate(Integer.BYTES + texts.length)
                .putInt(names.size())
                .put(texts)
                .array();
    }

    @Override
    public Inventory decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            int keyspace = in.getInt();
            long version = in.getLong();
            List<Item> items = list(in, this::item);
            List<String> peers = list(in, Texts::read);
            String sender = in.hasRemaining() && in.get() == SENDER ? Texts.read(in) : "";
            List<String> silent = sender.isEmpty() ? List.of() : list(in, Texts::read);
            boolean histories = !sender.isEmpty() && in.hasRemaining() && in.get() == HISTORIES;
            items.replaceAll(item -> histories && item.history().exists() ? withHistory(item, in) : item);
            long unmoved =
                    histories && in.hasRemaining() && in.get() == MOVES ? Math.max(0, in.getLong()) : Inventory.UNTOLD;
            int allowance = 0;
            List<Holder> holders = List.of();
            if (unmoved != Inventory.UNTOLD && in.hasRemaining() && in.get() == LIMITS) {
                allowance = Math.max(0, in.getInt());
                holders = list(in, this::holder);
            }
            return new Inventory(
                    keyspace, version, items, peers, sender, silent, histories, unmoved, allowance, holders);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the inventory is cut short after " + bytes.length + " bytes", e);
        }
    }

    private Holder holder(ByteBuffer in) {
        String name = Texts.read(in);
        byte[] ip = new byte[Byte.toUnsignedInt(in.get())];
        int port = in.get(ip).getChar();
        Address address = ip.length == 4 || ip.length == 16 ? Address.of(ip, port) : null;
        return new Holder(name, address, nowNanos + Math.max(0, in.getLong()));
    }

    private Item item(ByteBuffer in) {
        int partition = in.getChar();
        Lineage lineage = lineage(in);
        int flags = in.get();
        History history = lineage.equals(Lineage.NONE)
                ? History.NONE
                : new History(lineage, ago(poolMillis - lineage.origin()), List.of());
        return new Item(
                partition,
                history,
                (flags & ACTIVE) != 0,
                (flags & GIVEN) != 0,
                (flags & RESERVED) != 0,
                (flags & LOADING) != 0);
    }

    private Item withHistory(Item item, ByteBuffer in) {
        History history = new History(item.lineage(), ago(in.getLong()), list(in, InventoryCodec::lineage));
        return new Item(item.partition(), history, item.active(), item.given(), item.reserved(), item.loading());
    }

    private long ago(long millis) {
        return nowNanos - TimeUnit.MILLISECONDS.toNanos(Math.max(0, Math.min(millis, MAX_AGE_MILLIS)));
    }

    private static Lineage lineage(ByteBuffer in) {
        return new Lineage(in.getLong(), in.getLong());
    }

    private static <T> List<T> list(ByteBuffer in, Function<ByteBuffer, T> element) {
        int size = in.getInt();
        if (size < 0 || size > PartitionSettings.MAX_COUNT) {
            throw new IllegalArgumentException(
                    "the inventory has a list of " + size + ": must be 0 to " + PartitionSettings.MAX_COUNT);
        }
        List<T> list = new ArrayList<>();
        while (list.size() < size) {
            list.add(element.apply(in));
        }
        return list;
    }
}
