package dev.hearsay.node.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.api.partition.Partitions;
import java.net.URLEncoder;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes and reads {@link Partitions#HOLDS_TAG}. A tag arrives and ends with its member's entry, so no map lags behind the
 * member list, and an ordinary filter selects by it. All names share one tag, because a member's tags have 512 bytes.
 */
final class HoldsTag {
    private HoldsTag() {}

    /** Returns the settings with a filter for the members that list the name. */
    static PartitionSettings select(PartitionSettings settings, String name) {
        String literal = escape(name).replaceAll("[.*+]", "[$0]");
        return settings.withAmong(Partitions.HOLDS_TAG, "(^|,)" + literal + "(,|$)");
    }

    /** Makes the tags list exactly these names. */
    static void put(Map<String, String> tags, Stream<String> names) {
        String list = names.map(HoldsTag::escape).sorted().collect(Collectors.joining(","));
        if (list.isEmpty()) {
            tags.remove(Partitions.HOLDS_TAG);
        } else {
            tags.put(Partitions.HOLDS_TAG, list);
        }
    }

    private static String escape(String name) {
        return URLEncoder.encode(name, UTF_8);
    }
}
