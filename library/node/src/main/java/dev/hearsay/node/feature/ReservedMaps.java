package dev.hearsay.node.feature;

import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.merge.Merging;

/** The maps that features keep to themselves. A handoff carries them, but they are not listed, watched or counted as data. */
public final class ReservedMaps {
    /** Where the sessions of stopped publishers end. */
    public static final String TOPIC_ENDS = "hearsay.topic-ends";

    /** The exports and imports that the state has seen, by which an export knows whether it may replace a backup. */
    public static final String HISTORY = Merging.HISTORY;

    private ReservedMaps() {}

    /** Returns whether an entry belongs to a reserved map. */
    public static boolean contains(EntryId id) {
        return id.kind() == StateKind.MAP
                && (id.collection().equals(TOPIC_ENDS) || id.collection().equals(HISTORY));
    }

    /** Returns whether an entry belongs to {@link #TOPIC_ENDS}. */
    public static boolean isTopicEnd(EntryId id) {
        return id.kind() == StateKind.MAP && id.collection().equals(TOPIC_ENDS);
    }
}
