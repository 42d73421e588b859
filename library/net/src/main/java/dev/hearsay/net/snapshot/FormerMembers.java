package dev.hearsay.net.snapshot;

import dev.hearsay.core.Address;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A sample of the members that a snapshot names, but that the node will not rejoin. A rewritten file keeps their lines,
 * so that it still shows that the node has been in a cluster. Belongs to one thread at a time.
 */
final class FormerMembers {
    /** One of them may be the node itself. */
    private static final int KEPT_BEFORE_LEAVE = 2;

    private final Map<String, String> linesBeforeLeave = new LinkedHashMap<>();
    private @Nullable String lastGone;

    void onGone(String name) {
        lastGone = name;
    }

    /** Notes a {@code leave} line that makes the node forget these members, and those that were gone. */
    void onLeave(Map<String, Address> alive) {
        if (lastGone != null) {
            keep(lastGone, SnapshotWriter.notAlive(lastGone));
            lastGone = null;
        }
        alive.forEach((name, address) -> keep(name, SnapshotWriter.alive(name, address)));
    }

    private void keep(String name, String line) {
        if (linesBeforeLeave.size() < KEPT_BEFORE_LEAVE) {
            linesBeforeLeave.put(name, line);
        }
    }

    @Nullable String lastGone() {
        return lastGone;
    }

    /** Returns the lines that begin a rewritten file. */
    String lines() {
        return (linesBeforeLeave.isEmpty() ? "" : String.join("", linesBeforeLeave.values()) + "leave\n")
                + (lastGone == null ? "" : SnapshotWriter.notAlive(lastGone));
    }
}
