package dev.hearsay.node.partition;

import dev.hearsay.api.Codec;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.PartitionSettings;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * What a member has of some partitions. docs/wire.md has the format.
 *
 * @param keyspace the count and key hash of the sender's map. Partition numbers mean the same only if it is equal
 * @param version of the sender's map
 * @param peers in a reply, members that may hold partitions and may be missing from the asker's map
 * @param sender who wrote it, as it may come through a third member. Empty from releases without a failover delay
 * @param silent in a reply, failed members that may still hold partitions
 */
record Inventory(int keyspace, long version, List<Item> items, List<String> peers, String sender, List<String> silent) {
    private static final int MORE = 1;
    private static final int ACTIVE = 1;
    private static final int RESERVED = 2;
    private static final int ITEM_BYTES = Character.BYTES + 2 * Long.BYTES + 1;

    /** Decoding throws {@link IllegalArgumentException} for malformed bytes, and ignores trailing ones. */
    static final Codec<Inventory> CODEC = new Codec<>() {
        @Override
        public byte[] encode(Inventory value) {
            byte[] peers = names(value.peers);
            byte[] more = value.sender.isEmpty()
                    ? new byte[0]
                    : Texts.tagged(MORE, Texts.encode(List.of(value.sender), names(value.silent)));
            ByteBuffer out = ByteBuffer.allocate(
                    Long.BYTES + 2 * Integer.BYTES + value.items.size() * ITEM_BYTES + peers.length + more.length);
            out.putInt(value.keyspace).putLong(value.version).putInt(value.items.size());
            for (Item item : value.items) {
                out.putChar((char) item.partition);
                out.putLong(item.lineage.beganMillis()).putLong(item.lineage.handovers());
                out.put((byte) ((item.active ? ACTIVE : 0) | (item.reserved ? RESERVED : 0)));
            }
            return out.put(peers).put(more).array();
        }

        @Override
        public Inventory decode(byte[] bytes) {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            try {
                Inventory first =
                        new Inventory(in.getInt(), in.getLong(), list(in, Inventory::item), list(in, Texts::read));
                String sender = in.hasRemaining() && in.get() == MORE ? Texts.read(in) : "";
                return sender.isEmpty() ? first : first.from(sender, list(in, Texts::read));
            } catch (BufferUnderflowException e) {
                throw new IllegalArgumentException("the inventory is cut short after " + bytes.length + " bytes", e);
            }
        }
    };

    /**
     * One partition at one member.
     *
     * @param active from {@code onAcquire} until {@code onRelease}
     * @param reserved in a reply, that the asker must not acquire it
     */
    record Item(int partition, Lineage lineage, boolean active, boolean reserved) {
        Item(int partition, Lineage lineage, boolean active) {
            this(partition, lineage, active, false);
        }

        Item reserve() {
            return new Item(partition, lineage, active, true);
        }
    }

    Inventory(int keyspace, long version, List<Item> items, List<String> peers) {
        this(keyspace, version, items, peers, "", List.of());
    }

    Inventory(PartitionMap map, List<Item> items) {
        this(keyspace(map), map.version(), items, List.of());
    }

    Inventory from(String member, List<String> silentMembers) {
        return new Inventory(keyspace, version, items, peers, member, silentMembers);
    }

    String senderOr(String carrier) {
        return sender.isEmpty() ? carrier : sender;
    }

    static int keyspace(PartitionMap map) {
        return switch (map.settings().keyHash()) {
            case DEFAULT -> map.count();
            case REDIS -> -map.count();
        };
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

    private static Item item(ByteBuffer in) {
        int partition = in.getChar();
        Lineage lineage = new Lineage(in.getLong(), in.getLong());
        int flags = in.get();
        return new Item(partition, lineage, (flags & ACTIVE) != 0, (flags & RESERVED) != 0);
    }

    private static byte[] names(List<String> names) {
        byte[] texts = Texts.encode(names, new byte[0]);
        return ByteBuffer.allocate(Integer.BYTES + texts.length)
                .putInt(names.size())
                .put(texts)
                .array();
    }
}
