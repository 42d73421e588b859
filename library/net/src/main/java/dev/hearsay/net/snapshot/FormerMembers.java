package dev.hearsay.net.snapshot;

import dev.hearsay.core.Address;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A sample of the members that a snapshot names, but that the node will not rejoin. A rewritten file keeps their lines,
 * so that it still shows that the node has been in a cluster. Belongs to one thread at a time.
 */
final class FormerMembers {
    /** One of them may be the node itself. */
    private static final int KEPT_BEFORE_LEAVE = 2;

    private final Map<String, String> linesBeforeLeave = new LinkedHashMap<>();

    /** See {@link SnapshotFile#failed}; empty for none. */
    private String lastFailed = "";

    /** Returns the line for that change, or nothing if the file has it already. */
    String setLastFailed(String name) {
        String line = name.equals(lastFailed) ? "" : failedLine(name);
        lastFailed = name;
        return line;
    }

    /** Notes a {@code leave} line that makes the node forget these members, and the one that has failed. */
    void onLeave(Map<String, Address> alive) {
        if (!lastFailed.isEmpty()) {
            keep(lastFailed, failedLine(lastFailed));
            lastFailed = "";
        }
        alive.forEach((name, address) -> keep(name, SnapshotWriter.alive(name, address)));
    }

    private static String failedLine(String name) {
        return SnapshotReader.FAILED + name + '\n';
    }

    private void keep(String name, String line) {
        if (linesBeforeLeave.size() < KEPT_BEFORE_LEAVE) {
            linesBeforeLeave.put(name, line);
        }
    }

    String lastFailed() {
        return lastFailed;
    }

    /** Returns the lines that begin a rewritten file. */
    String lines() {
        return (linesBeforeLeave.isEmpty() ? "" : String.join("", linesBeforeLeave.values()) + "leave\n")
                + (lastFailed.isEmpty() ? "" : failedLine(lastFailed));
    }
}
