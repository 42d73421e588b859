package dev.hearsay.net.snapshot;

import dev.hearsay.core.Address;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The members that a snapshot names as failed, or above a {@code leave} line. A rewritten file keeps their lines, so
 * that it still shows whom the node misses. Belongs to one thread at a time.
 */
final class FormerMembers {
    /** The address is null if the member had failed. */
    private final Map<String, @Nullable Address> beforeLeave = new LinkedHashMap<>();

    private final Set<String> failed = new LinkedHashSet<>();

    /** The failed members, above a {@code leave} line or not, that may run beyond a split. */
    private final Set<String> inDoubt = new LinkedHashSet<>();

    /** Notes that the member has failed, and returns the line for that. Returns nothing beyond the limit. */
    String addFailed(String name) {
        return failed.size() < SnapshotReader.MAX_NAMES && failed.add(name) ? failedLine(name) : "";
    }

    /** Notes that a failed member is in doubt, and returns the line for that. Returns nothing for another member. */
    String addDoubt(String name) {
        return failed.contains(name) && inDoubt.add(name) ? doubtLine(name) : "";
    }

    /** Notes later news of a member, and returns whether it was among these. */
    boolean remove(String name) {
        inDoubt.remove(name);
        boolean wasBeforeLeave = beforeLeave.keySet().remove(name);
        return failed.remove(name) || wasBeforeLeave;
    }

    Map<String, @Nullable Address> beforeLeave() {
        return Collections.unmodifiableMap(new LinkedHashMap<>(beforeLeave));
    }

    List<String> failed() {
        return List.copyOf(failed);
    }

    Set<String> inDoubt() {
        return Set.copyOf(inDoubt);
    }

    /** Notes a {@code leave} line that makes the node forget these members, and those that have failed. */
    void onLeave(Map<String, Address> alive) {
        alive.forEach(this::keep);
        failed.forEach(name -> keep(name, null));
        failed.clear();
        inDoubt.retainAll(beforeLeave.keySet());
    }

    private String failedLine(String name) {
        return SnapshotReader.FAILED + name + '\n' + (inDoubt.contains(name) ? doubtLine(name) : "");
    }

    private static String doubtLine(String name) {
        return SnapshotReader.IN_DOUBT + name + '\n';
    }

    private void keep(String name, @Nullable Address address) {
        if (beforeLeave.size() < SnapshotReader.MAX_NAMES) {
            beforeLeave.put(name, address);
        }
    }

    /** Returns the lines that begin a rewritten file. */
    String linesBeforeLeave() {
        StringBuilder lines = new StringBuilder();
        beforeLeave.forEach((name, address) ->
                lines.append(address == null ? failedLine(name) : SnapshotWriter.alive(name, address)));
        return lines.append(beforeLeave.isEmpty() ? "" : "leave\n").toString();
    }

    /** Returns the lines of the failed members. They must follow the {@code alive} lines, which would cancel them. */
    String failedLines() {
        return failed.stream().map(this::failedLine).collect(Collectors.joining());
    }
}
