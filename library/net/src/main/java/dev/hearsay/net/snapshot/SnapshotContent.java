package dev.hearsay.net.snapshot;

import dev.hearsay.core.Address;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The content of a snapshot file.
 *
 * @param alive members that were alive when it was last written, perhaps this node among them, in the order of their
 *     lines; at most {@value SnapshotReader#MAX_NAMES}
 * @param failed members that had failed, each with its last address if the file still has that; as many at most
 * @param leftOthers whether a {@code leave} line has made the node forget members
 * @param clock the last Lamport time seen of intents, 0 if none
 * @param eventClock the last Lamport time of a user event that was delivered, 0 if none
 * @param queryClock the last Lamport time of a query that was delivered, 0 if none
 * @param ignored how many lines were not understood, or too many
 * @param torn whether the last line did not end, and was ignored, too
 */
public record SnapshotContent(
        List<Known> alive,
        Map<String, Optional<Address>> failed,
        boolean leftOthers,
        long clock,
        long eventClock,
        long queryClock,
        long ignored,
        boolean torn) {
    /** The content of a new file. */
    public static final SnapshotContent NOTHING = new SnapshotContent(List.of(), Map.of(), false, 0, 0, 0, 0, false);

    /** Copies the members. */
    public SnapshotContent {
        alive = List.copyOf(alive);
        failed = Collections.unmodifiableMap(new LinkedHashMap<>(failed));
    }

    /**
     * A member as the file has it.
     *
     * @param name not empty; may contain spaces
     * @param address its port is 1 to 65535
     */
    public record Known(String name, Address address) {}
}
