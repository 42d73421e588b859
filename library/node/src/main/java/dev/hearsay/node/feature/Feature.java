package dev.hearsay.node.feature;

import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A capability of a node, such as topics, as the node calls it. The node makes a feature on first use, on any thread,
 * so a constructor starts nothing. From then on it calls the feature on its loop, in the order of {@code FeatureList}.
 * A feature overrides only what it needs, and reaches the node through its {@link FeatureContext}.
 */
public interface Feature {
    /** Takes the events of the last turns, such as changes of members, before the application's listeners do. User events may be left out. */
    default void onEvents(List<Event> events) {}

    /**
     * Takes note that a fact of shared state was written or dropped. This is in the middle of a turn, so the feature
     * must not begin another one.
     */
    default void onFact(EntryId fact) {}

    /** Takes a new value in {@link ReservedMaps#TOPIC_ENDS}. This is in the middle of a turn too. */
    default void onReservedEntry(Entry entry) {}

    /** Publishes what the turn has changed. */
    default void onTurnEnd() {}

    /** Adds the feature's figures to the node's statistics. Any thread. */
    default void addFigures(Map<String, Object> figures) {}

    /** Tells the doctor the settings that members must share, and the mistakes that the feature sees. It changes nothing. */
    default void examine(Checkup checkup) {}

    /** Ends all work, because the node has stopped. The node is closed when the result completes, which never fails. */
    default CompletableFuture<Void> stop() {
        return CompletableFuture.completedFuture(null);
    }
}
