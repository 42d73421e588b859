package dev.hearsay.node.topic;

import dev.hearsay.api.topic.Topic;
import dev.hearsay.core.state.StateKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds a node's topics, and bounds their number. On the loop.
 *
 * <p>Only an {@linkplain LocalTopic#isUnwanted unwanted} topic is ever forgotten. While there is room, such a topic
 * stays as long as messages do for repairs, because a subscription may be on its way.
 */
final class TopicTable {
    /** So many unwanted topics stay for good, to give their history to later subscribers. */
    static final int KEPT_TOPICS = 2 * Topic.MAX_SUBSCRIPTIONS;

    private static final int MAX_TOPICS = 1 << 16;

    /** A topic takes about an eighth of this, without its messages. */
    private static final int HEAP_BYTES_PER_TOPIC = 16 << 10;

    private final int maxTopics;
    private final Map<String, LocalTopic> topics = new LinkedHashMap<>();

    /** The longest unused first. */
    private final Set<LocalTopic> unwanted = new LinkedHashSet<>();

    TopicTable(long heapBytes) {
        this.maxTopics = maxTopics(heapBytes);
    }

    private static int maxTopics(long heapBytes) {
        return (int) Math.max(KEPT_TOPICS, Math.min(MAX_TOPICS, heapBytes / HEAP_BYTES_PER_TOPIC));
    }

    static int maxSubscriptions(long heapBytes) {
        return Math.min(StateKind.MAX_SUBSCRIPTION_FACTS, maxTopics(heapBytes) / 2);
    }

    /** Describes the bound, for a refusal. */
    String rule() {
        return "this member may use at most " + maxTopics + " topics that have subscribers. Use fewer topics"
                + (maxTopics < MAX_TOPICS ? ", or a larger heap" : "");
    }

    @Nullable LocalTopic get(String name) {
        return topics.get(name);
    }

    Collection<LocalTopic> all() {
        return topics.values();
    }

    List<BroadcastTree> trees() {
        List<BroadcastTree> trees = new ArrayList<>();
        all().forEach(topic -> trees.addAll(topic.trees()));
        return trees;
    }

    void add(LocalTopic topic) {
        topics.put(topic.name(), topic);
    }

    /** The topic has been used, or its subscribers have changed. */
    void touch(LocalTopic topic) {
        unwanted.remove(topic);
        if (topic.isUnwanted()) {
            unwanted.add(topic);
        }
    }

    /** Returns whether the table has the topic, or room for the topic. */
    boolean makeRoomFor(String name) {
        if (topics.containsKey(name)) {
            return true;
        }
        while (topics.size() >= maxTopics && !unwanted.isEmpty()) {
            forget(unwanted.iterator().next());
        }
        return topics.size() < maxTopics;
    }

    /** Forgets the surplus of unwanted topics and of long-ended streams, which each deploy of a publisher leaves. */
    void trim() {
        while (unwanted.size() > KEPT_TOPICS && unwanted.iterator().next().isPastRepair()) {
            forget(unwanted.iterator().next());
        }
        record Ended(LocalTopic topic, BroadcastTree tree, long quietNanos) {}
        all().stream()
                .flatMap(topic -> topic.longEnded().map(tree -> new Ended(topic, tree, tree.session.quietNanos())))
                .sorted(Comparator.comparingLong(Ended::quietNanos))
                .skip(Math.max(LocalTopic.MAX_STREAMS, maxTopics / 2))
                .toList()
                .forEach(ended -> ended.topic().forget(ended.tree()));
    }

    void forget(LocalTopic topic) {
        topic.close();
        topics.remove(topic.name());
        unwanted.remove(topic);
    }

    void clear() {
        all().forEach(LocalTopic::close);
        topics.clear();
        unwanted.clear();
    }
}
