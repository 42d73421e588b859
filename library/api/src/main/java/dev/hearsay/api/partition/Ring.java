package dev.hearsay.api.partition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

/**
 * The ketama ring of nginx's {@code hash $key consistent}: it tells which server the proxy picks for a key. It is
 * independent of {@link PartitionMap}, and has no load limit. Immutable, and nothing may be null.
 */
public final class Ring {
    /** Highest sum of weights. */
    public static final int MAX_WEIGHT = 10_000;

    private static final int POINTS_PER_WEIGHT = 160;
    private static final String UNIX = "unix:";

    private final List<String> servers;

    /** Sorted. The high half is the position, and the low half the index of the server. */
    private final long[] points;

    private Ring(Map<String, Integer> weights, int total) {
        this.servers = List.copyOf(weights.keySet());
        this.points = new long[total * POINTS_PER_WEIGHT];
        int next = 0;
        int index = 0;
        for (Map.Entry<String, Integer> server : weights.entrySet()) {
            byte[] prefix = hostAndPort(server.getKey()).getBytes(UTF_8);
            ByteBuffer input = ByteBuffer.allocate(prefix.length + Integer.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .put(prefix);
            for (int i = 0; i < server.getValue() * POINTS_PER_WEIGHT; i++) {
                long position = crc32(input.array());
                input.putInt(prefix.length, (int) position);
                points[next++] = (position << 32) | index;
            }
            index++;
        }
        Arrays.sort(points);
    }

    /** Returns a builder without servers. */
    public static Builder ketama() {
        return new Builder();
    }

    /** Returns the servers in the order in which they were added. */
    public List<String> servers() {
        return servers;
    }

    /** Returns the server for the UTF-8 bytes of a key. nginx does not hash an empty key, but uses round robin. */
    public String owner(String key) {
        return owner(requireNonNull(key, "key is null").getBytes(UTF_8));
    }

    /** Returns the server for a binary key. */
    public String owner(byte[] key) {
        int found = Arrays.binarySearch(points, crc32(requireNonNull(key, "key is null")) << 32);
        return servers.get((int) points[(found < 0 ? -found - 1 : found) % points.length]);
    }

    /** nginx hashes the text of the configuration, with a zero byte between host and port. */
    private static String hostAndPort(String server) {
        if (server.regionMatches(true, 0, UNIX, 0, UNIX.length())) {
            return server.substring(UNIX.length()) + '\0';
        }
        return server.replaceFirst("(?::(\\d*))?$", "\0$1");
    }

    private static long crc32(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return crc.getValue();
    }

    /** Collects the servers of an {@code upstream} block. Not thread-safe. */
    public static final class Builder {
        private final Map<String, Integer> weights = new LinkedHashMap<>();
        private int total;

        private Builder() {}

        /** Adds a server with weight 1; see {@link #server(String, int)}. */
        public Builder server(String address) {
            return server(address, 1);
        }

        /**
         * Adds a server.
         *
         * @param address spelled exactly as in nginx's {@code server} directive
         * @param weight 1 or more; at most {@value Ring#MAX_WEIGHT} for all servers together
         * @throws IllegalArgumentException if the address is malformed or repeated, or the weight is out of range
         */
        public Builder server(String address, int weight) {
            if (!requireNonNull(address, "address is null").matches("[^\\s;]+") || address.contains("://")) {
                throw new IllegalArgumentException(
                        "address is '" + address + "': must be host, host:port or unix:path, as in nginx");
            }
            if (weight < 1 || weight > MAX_WEIGHT - total) {
                throw new IllegalArgumentException("weight of " + address + " is " + weight
                        + ": must be 1 or more, and at most " + MAX_WEIGHT + " for all servers together");
            }
            if (weights.putIfAbsent(address, weight) != null) {
                throw new IllegalArgumentException(address + " is in the ring already: add it once, with a weight");
            }
            total += weight;
            return this;
        }

        /**
         * Computes the ring.
         *
         * @throws IllegalStateException if there is no server
         */
        public Ring build() {
            if (weights.isEmpty()) {
                throw new IllegalStateException("the ring is empty: must have at least one server");
            }
            return new Ring(weights, total);
        }
    }
}
