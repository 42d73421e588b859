package dev.hearsay.api.service;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.Require;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a member offers. Immutable. Start with {@link #of}. A value outside its range throws {@link IllegalArgumentException}.
 *
 * @param id unique within its member; 1 to 255 bytes
 * @param name what clients look up, in any letter case; 1 to 255 bytes. DNS needs letters, digits and hyphens
 * @param address a host name or an IP address; empty for the address of the member. A wildcard such as {@code 0.0.0.0}
 *     becomes empty, because a caller would reach itself there
 * @param port 0 to 65535; 0 if it has none
 * @param tags at most 256, of at most 1,024 bytes each
 * @param meta at most 64 pairs, ordered by key; a key has 1 to 128 bytes, a value at most 512
 * @param weights its share of the calls
 */
public record Service(
        String id,
        String name,
        String address,
        int port,
        List<String> tags,
        Map<String, String> meta,
        Weights weights) {
    private static final Pattern WILDCARD = Pattern.compile("(?i)([0:]*:ffff:)?[0.:]+(%.*)?");

    /** Checks the values and copies the collections. */
    public Service {
        Require.name("service name", name, 255);
        Require.name("service id", id, 255);
        address = requireNonNull(address, "address is null").isEmpty() ? "" : Require.host("service address", address);
        address = !address.isEmpty() && WILDCARD.matcher(address).matches() ? "" : address;
        Require.range("service port", port, 0, 65_535);
        Require.range("number of tags", requireNonNull(tags, "tags is null").size(), 0, 256);
        tags.forEach(tag -> Require.text("a tag", tag, 1024));
        tags = List.copyOf(tags);
        Require.range(
                "number of meta keys", requireNonNull(meta, "meta is null").size(), 0, 64);
        meta.forEach((key, value) -> {
            Require.name("a meta key", key, 128);
            Require.text("the value of meta key '" + key + "'", value, 512);
        });
        meta = meta.isEmpty() ? Collections.emptyMap() : Collections.unmodifiableMap(new TreeMap<>(meta));
        requireNonNull(weights, "weights is null");
    }

    /** Returns a service at the member's address, with its name as id, and with weight 1. */
    public static Service of(String name, int port) {
        return new Service(name, name, "", port, List.of(), Map.of(), Weights.DEFAULT);
    }

    /** Returns a copy with this id. A member needs ids to offer a service more than once. */
    public Service withId(String id) {
        return new Service(id, name, address, port, tags, meta, weights);
    }

    /** Returns a copy with this address. */
    public Service withAddress(String address) {
        return new Service(id, name, address, port, tags, meta, weights);
    }

    /** Returns a copy with these tags. */
    public Service withTags(String... tags) {
        return new Service(id, name, address, port, Arrays.asList(tags), meta, weights);
    }

    /** Returns a copy with this metadata. */
    public Service withMeta(Map<String, String> meta) {
        return new Service(id, name, address, port, tags, meta, weights);
    }

    /** Returns a copy with these {@link Weights}. */
    public Service withWeights(int passing, int warning) {
        return new Service(id, name, address, port, tags, meta, new Weights(passing, warning));
    }

    /**
     * An instance's share of the calls, relative to the other instances.
     *
     * @param passing while all its checks pass; 1 to 65535
     * @param warning while one warns; 0 to 65535
     */
    public record Weights(int passing, int warning) {
        /** 1 in both cases. */
        public static final Weights DEFAULT = new Weights(1, 1);

        /** Checks the values. */
        public Weights {
            Require.range("passing weight", passing, 1, 65_535);
            Require.range("warning weight", warning, 0, 65_535);
        }
    }
}
