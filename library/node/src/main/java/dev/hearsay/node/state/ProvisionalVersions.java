package dev.hearsay.node.state;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Keeps versions out of the store while they are {@linkplain SharedState#isProvisional provisional}. Used on the loop. */
final class ProvisionalVersions {
    private final Predicate<Entry> isProvisional;
    private final Map<EntryId, Entry> held = new TreeMap<>();
    private boolean corrected;

    ProvisionalVersions(Predicate<Entry> isProvisional) {
        this.isProvisional = isProvisional;
    }

    /** Notes a change of the table, and returns whether it may be stored. A null version means that the entry was dropped. */
    boolean admits(EntryId id, @Nullable Entry version) {
        corrected |= !held.isEmpty() && id.kind() == StateKind.CORRECTION;
        Entry before = held.remove(id);
        if (version == null) {
            return before == null || !isProvisional.test(before);
        }
        if (isProvisional.test(version)) {
            held.put(id, version);
            return false;
        }
        return true;
    }

    /** Removes and returns the versions that a correction has made final. */
    List<Entry> takeFinal() {
        if (!corrected) {
            return List.of();
        }
        corrected = false;
        List<Entry> versions = new ArrayList<>(held.values());
        versions.removeIf(isProvisional);
        versions.forEach(version -> held.remove(version.id()));
        return versions;
    }
}
