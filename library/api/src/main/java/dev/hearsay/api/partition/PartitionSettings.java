package dev.hearsay.api.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.wire.QueryFilters;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a {@link PartitionMap} depends on besides the members. All members need the same settings. Start from
 * {@link #DEFAULT}. A wrong value throws {@link IllegalArgumentException}, whose message names the rule.
 *
 * @param among regular expressions (RE2) by tag. A member takes part if each is found in the value of its tag. A missing
 *     tag counts as empty. Immutable
 * @param count how many partitions there are: 1 to {@value #MAX_COUNT}
 * @param replicas how many members have each partition, the owner included: 1 to {@value #MAX_REPLICAS}
 * @param load how many times its fair share a member gets at most: 1 to {@value #MAX_LOAD}, or {@link #NO_LOAD_LIMIT}. The
 *     limit is never below the fair share rounded up. With a limit, one departure can replace several of a key's replicas
 * @param zoneTag the tag with a member's zone in any letter case, or empty. Members without the tag form one zone
 * @param weightTag the tag with a member's weight, or empty. A weight is 0, or 0.001 to 1,000,000. Members without
 *     the tag weigh 1
 * @param keyHash how keys map to partitions
 */
public record PartitionSettings(
        Map<String, String> among,
        int count,
        int replicas,
        double load,
        String zoneTag,
        String weightTag,
        KeyHash keyHash) {
    /** Most partitions. */
    public static final int MAX_COUNT = 65_536;

    /** Most replicas. */
    public static final int MAX_REPLICAS = 16;

    /** Highest load limit. */
    public static final int MAX_LOAD = 100;

    /** The load with which a member that joins or departs replaces at most one of a key's replicas. */
    public static final double NO_LOAD_LIMIT = Double.POSITIVE_INFINITY;

    /** All members, 1,024 partitions, one replica, a load of 1.25, no zones and no weights. */
    public static final PartitionSettings DEFAULT =
            new PartitionSettings(Collections.emptyMap(), 1024, 1, 1.25, "", "", KeyHash.DEFAULT);

    /** Checks the values. */
    public PartitionSettings {
        among = Collections.unmodifiableMap(new TreeMap<>(requireNonNull(among, "among is null")));
        among.forEach(PartitionSettings::checkFilter);
        requireNonNull(zoneTag, "zoneTag is null");
        requireNonNull(weightTag, "weightTag is null");
        requireNonNull(keyHash, "keyHash is null");
        checkRange("count", count, MAX_COUNT);
        checkRange("replicas", replicas, MAX_REPLICAS);
        if (load != NO_LOAD_LIMIT) {
            checkRange("load", load, MAX_LOAD);
        }
        if (keyHash == KeyHash.REDIS) {
            checkRange("count with Redis slots", count, KeyHash.REDIS_SLOTS);
        }
    }

    private static void checkRange(String what, Number value, int most) {
        if (!(value.doubleValue() >= 1 && value.doubleValue() <= most)) {
            throw new IllegalArgumentException(what + " is " + value + ": must be 1 to " + most);
        }
    }

    private static void checkFilter(String tag, String expression) {
        if (tag.isBlank()) {
            throw new IllegalArgumentException("the tag in among is empty: must name a tag, such as role");
        }
        try {
            QueryFilters.pattern(requireNonNull(expression, "expression is null"));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "among " + tag + " must be a regular expression (RE2), such as ^orders$: " + e.getMessage(), e);
        }
    }

    /** Returns these settings with one more filter in {@link #among()}. It replaces an earlier one for the tag. */
    public PartitionSettings withAmong(String tag, String expression) {
        Map<String, String> filters = new TreeMap<>(among);
        filters.put(requireNonNull(tag, "tag is null"), expression);
        return new PartitionSettings(filters, count, replicas, load, zoneTag, weightTag, keyHash);
    }

    /** Returns these settings with another {@link #count()}. */
    public PartitionSettings withCount(int count) {
        return new PartitionSettings(among, count, replicas, load, zoneTag, weightTag, keyHash);
    }

    /** Returns these settings with another {@link #replicas()}. Give a new ring {@link #NO_LOAD_LIMIT} too. */
    public PartitionSettings withReplicas(int replicas) {
        return new PartitionSettings(among, count, replicas, load, zoneTag, weightTag, keyHash);
    }

    /** Returns these settings with another {@link #load()}. */
    public PartitionSettings withLoad(double load) {
        return new PartitionSettings(among, count, replicas, load, zoneTag, weightTag, keyHash);
    }

    /** Returns these settings with another {@link #zoneTag()}. */
    public PartitionSettings withZoneTag(String zoneTag) {
        return new PartitionSettings(among, count, replicas, load, zoneTag, weightTag, keyHash);
    }

    /** Returns these settings with another {@link #weightTag()}. */
    public PartitionSettings withWeightTag(String weightTag) {
        return new PartitionSettings(among, count, replicas, load, zoneTag, weightTag, keyHash);
    }

    /** Returns these settings with another {@link #keyHash()}. */
    public PartitionSettings withKeyHash(KeyHash keyHash) {
        return new PartitionSettings(among, count, replicas, load, zoneTag, weightTag, keyHash);
    }
}
