package dev.hearsay.node.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.node.feature.Serving;
import java.net.URLEncoder;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes and reads {@link Partitions#HOLDS_TAG}. A tag arrives and ends with its member's entry, so no map lags behind the
 * member list, and an ordinary filter selects by it. All names share one tag, because a member's tags have 512 bytes.
 *
 * <p>An owner that is not ready adds a mark to the list, such as {@code !unready}. No escaped name looks like that.
 */
final class HoldsTag {
    private static final String UNREADY = "!unready";
    private static final String STARTING = "!starting";

    /** The longest mark, for which room is reserved. */
    private static final String BUILT = STARTING + "+";

    private HoldsTag() {}

    /** Returns the settings with a filter for the members that list the name. */
    static PartitionSettings select(PartitionSettings settings, String name) {
        String literal = escape(name).replaceAll("[.*+]", "[$0]");
        return settings.withAmong(Partitions.HOLDS_TAG, "(^|,)" + literal + "(,|$)");
    }

    /** Returns what a member's mark says. */
    static Serving.State state(ClusterMember member) {
        String list = member.tags().getOrDefault(Partitions.HOLDS_TAG, "");
        if (list.startsWith(STARTING)) {
            return list.startsWith(BUILT) ? Serving.State.BUILT : Serving.State.STARTING;
        }
        return list.startsWith(UNREADY) ? Serving.State.UNREADY : Serving.State.READY;
    }

    /** Makes the tags list exactly these names, after the mark of that state. */
    static void put(Map<String, String> tags, Serving.State state, Stream<String> names) {
        Stream<String> mark = switch (state) {
            case READY -> Stream.empty();
            case UNREADY -> Stream.of(UNREADY);
            case BUILT -> Stream.of(BUILT);
            case STARTING -> Stream.of(STARTING);
        };
        String list = Stream.concat(mark, names.map(HoldsTag::escape).sorted()).collect(Collectors.joining(","));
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
