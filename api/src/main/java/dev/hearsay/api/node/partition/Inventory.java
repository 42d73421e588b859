package dev.hearsay.api.node.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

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
 */
record Inventory(int keyspace, long version, List<Item> items, List<String> peers) {
    private static final int ACTIVE = 1;
    private static final int RESERVED = 2;
    private static final int ITEM_BYTES = Character.BYTES + 2 * Long.BYTES + 1;

    /** Decoding throws {@link IllegalArgumentException} for malformed bytes, and ignores trailing ones. */
    static final Codec<Inventory> CODEC = new Codec<>() {
        @Override
        public byte[] encode(Inventory value) {
            List<byte[]> names =
                    value.peers.stream().map(name -> name.getBytes(UTF_8)).toList();
            int nameBytes = names.stream()
                    .mapToInt(name -> Character.BYTES + name.length)
                    .sum();
            ByteBuffer out =
                    ByteBuffer.allocate(Long.BYTES + 3 * Integer.BYTES + value.items.size() * ITEM_BYTES + nameBytes);
            out.putInt(value.keyspace).putLong(value.version).putInt(value.items.size());
            for (Item item : value.items) {
                out.putChar((char) item.partition);
                out.putLong(item.lineage.beganMillis()).putLong(item.lineage.handovers());
                out.put((byte) ((item.active ? ACTIVE : 0) | (item.reserved ? RESERVED : 0)));
            }
            out.putInt(names.size());
            names.forEach(name -> out.putChar((char) name.length).put(name));
            return out.array();
        }

        @Override
        public Inventory decode(byte[] bytes) {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            try {
                return new Inventory(in.getInt(), in.getLong(), list(in, Inventory::item), list(in, Inventory::name));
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

    Inventory(PartitionMap map, List<Item> items) {
        this(keyspace(map), map.version(), items, List.of());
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

    private static String name(ByteBuffer in) {
        byte[] name = new byte[in.getChar()];
        in.get(name);
        return new String(name, UTF_8);
    }
}
