package dev.hearsay.node.topic;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.node.callback.BacklogPool;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.link.Link;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.runtime.Counters;
import dev.hearsay.node.runtime.HeapBudget;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The topics that a node subscribes or publishes to. Routes commands and frames to them, and bounds their memory. */
public final class Topics implements Links.Receiver {
    /** Beyond this, the longest unused topic without listeners is forgotten, with its history. */
    private static final int MAX_TOPICS = 2 * Topic.MAX_SUBSCRIPTIONS;

    /** How often old messages are dropped and announcements repeated. A guess. */
    private static final long SWEEP_NANOS = 30_000_000_000L;

    /** Hears once how publishing has ended. */
    @FunctionalInterface
    public interface Outcome {
        /** The failure is null after success. */
        void accept(@Nullable Exception failure);
    }

    private final TopicContext context;
    private final Links links;
    private final MessageConfig config;
    private final BacklogPool backlogs;

    /** In the order of their last local use. */
    private final Map<String, LocalTopic> topics = new LinkedHashMap<>();

    private final Set<String> changedMembers = new LinkedHashSet<>();

    /** By topic, the members whose subscriptions have changed. */
    private final Map<String, Set<String>> changedSubscribers = new LinkedHashMap<>();

    /** By topic, the messages that wait for the loop to finish the tasks that it already has. */
    private final Map<String, Publication> gathered = new LinkedHashMap<>();

    private boolean refreshDue;
    private boolean awaitsDirectory;
    private boolean sweeping;

    /** Starts nothing. Any thread. */
    public Topics(NodeLoop loop, Links links, Directory directory, MessageConfig config, PublishWindow window) {
        Counters<TopicCount> counters = new Counters<>("hearsay.topic_", TopicCount.class);
        this.context = new TopicContext(
                loop,
                directory,
                new FrameScheduler(loop, links, this::onLoss),
                counters,
                new Retention(counters, config, loop.maxHeapBytes(), window::bytes));
        this.links = links;
        this.config = config;
        this.backlogs = new BacklogPool(HeapBudget.TOPIC_LISTENERS.of(loop.maxHeapBytes(), config));
    }

    /** Makes the inbox of a listener, which must not change payloads. Any thread. */
    public Inbox inbox(TopicListener<byte[]> listener, Callbacks callbacks) {
        return new Inbox(listener, callbacks, context.counters(), Retention.maxBytes(config), backlogs.open());
    }

    /** Counts a message that a listener's codec could not read. Any thread. */
    public void countUnreadable() {
        context.counters().add(TopicCount.MISSED, 1);
    }

    /** Adds the figures to a node's statistics. Any thread. */
    public void addFigures(Map<String, Object> stats) {
        context.counters().addTo(stats);
    }

    /** Publishes a payload, which must not change afterwards. Those that already wait for the loop join its batch. */
    public void publish(String name, byte[] payload, Outcome outcome) {
        if (gathered.isEmpty()) {
            context.loop().command(this::publishGathered);
        }
        Publication publication = gathered.get(name);
        if (publication == null || !publication.hasRoomFor(payload)) {
            if (publication != null) {
                publish(name, publication);
            }
            publication = new Publication();
            gathered.put(name, publication);
        }
        publication.add(payload, outcome);
    }

    private void publishGathered() {
        gathered.forEach(this::publish);
        gathered.clear();
    }

    private void publish(String name, Publication publication) {
        if (!makeRoomFor(name)) {
            for (Outcome outcome : publication.outcomes()) {
                outcome.accept(new OverloadedException(
                        context.directory().self(),
                        "cannot publish to '" + name + "': at most " + MAX_TOPICS + " topics may be in use at once"));
            }
            return;
        }
        context.counters().add(TopicCount.PUBLISHED, publication.outcomes().size());
        use(name).publish(publication);
        evict();
        if (!awaitsDirectory && !context.directory().isComplete()) {
            awaitsDirectory = true;
            context.directory().whenComplete(this::onDirectoryComplete);
        }
    }

    /** Completes the early publishes of topics that turn out to have no other subscriber. */
    private void onDirectoryComplete() {
        awaitsDirectory = false;
        topics.forEach((name, topic) -> topic.refresh(context.directory().subscribers(name)));
    }

    /** Adds a listener that subscribed at the given time of the loop's clock. The caller bounds their number. */
    public void subscribe(String name, Inbox inbox, int history, long time) {
        // Earlier messages are history to this listener.
        publishGathered();
        makeRoomFor(name);
        use(name).subscribe(inbox, history, time);
    }

    /** Removes a listener. */
    public void unsubscribe(String name, Inbox inbox) {
        LocalTopic topic = requireNonNull(topics.get(name));
        topic.unsubscribe(inbox);
        if (topic.idle() && topic.trees().isEmpty()) {
            topics.remove(name);
        }
    }

    /** A member's status or subscriptions may have changed. They are read after the node's turn. */
    public void onMemberChanged(String member) {
        if (!topics.isEmpty()) {
            changedMembers.add(member);
            refreshSoon();
        }
    }

    /** A fact has been written or dropped. */
    public void onFact(EntryId fact) {
        String topic = Directory.topicOf(fact);
        if (fact.key().length() == 0) {
            // It says which process's facts count.
            onMemberChanged(fact.collection());
        } else if (topic != null && topics.containsKey(topic)) {
            changedSubscribers
                    .computeIfAbsent(topic, name -> new LinkedHashSet<>())
                    .add(fact.collection());
            refreshSoon();
        }
    }

    private void refreshSoon() {
        if (!refreshDue) {
            refreshDue = true;
            context.loop().execute(this::refresh);
        }
    }

    private void refresh() {
        List<String> members = List.copyOf(changedMembers);
        Map<String, Set<String>> subscribers = new LinkedHashMap<>(changedSubscribers);
        changedMembers.clear();
        changedSubscribers.clear();
        refreshDue = false;
        if (!members.isEmpty()) {
            topics.values().forEach(topic -> topic.refresh(members));
        }
        subscribers.forEach((name, changed) -> {
            LocalTopic topic = topics.get(name);
            if (topic != null) {
                topic.refresh(changed);
            }
        });
        for (String member : members) {
            if (topics.values().stream().anyMatch(topic -> topic.awaitsFailed(member))) {
                links.checkGone(member, () -> topics.values().forEach(topic -> topic.onProcessEnded(member)));
            }
        }
    }

    /** Gives listeners no further messages, and has a leave wait for unconfirmed ones. The node still forwards. */
    void finish(RunningWork work) {
        publishGathered();
        topics.values().forEach(topic -> topic.finish(work));
    }

    /** The node has stopped. Frees all messages. */
    public void stop() {
        trees().forEach(BroadcastTree::close);
        topics.clear();
        gathered.clear();
    }

    @Override
    public void onFrame(Link link, Frame frame) {
        TopicHead head = frame.body().length > Topic.MAX_BYTES ? null : TopicHead.decode(frame.head());
        LocalTopic topic = head == null ? null : topics.get(head.stream().topic());
        if (head == null || topic == null || !topic.onFrame(link.member(), head, frame.body())) {
            context.counters().add(TopicCount.FRAMES_DROPPED, 1);
        }
        evict();
    }

    @Override
    public void onDown(Link link, String reason) {
        context.scheduler().onDown(link.member());
    }

    @Override
    public void onWritable(Link link) {
        context.scheduler().resume(link.member());
    }

    private void onLoss(String member) {
        trees().forEach(tree -> tree.onLoss(member));
    }

    private List<BroadcastTree> trees() {
        return topics.values().stream().flatMap(topic -> topic.trees().stream()).toList();
    }

    private boolean makeRoomFor(String name) {
        if (topics.size() < MAX_TOPICS || topics.containsKey(name)) {
            return true;
        }
        topics.values().stream().filter(LocalTopic::idle).findFirst().ifPresent(oldest -> {
            oldest.trees().forEach(BroadcastTree::close);
            topics.remove(oldest.name());
        });
        return topics.size() < MAX_TOPICS;
    }

    private LocalTopic use(String name) {
        LocalTopic topic = topics.remove(name);
        if (topic == null) {
            links.listen(this);
            topic = new LocalTopic(context, name, config.timeout());
            topic.refresh(context.directory().subscribers(name));
        }
        topics.put(name, topic);
        scheduleSweep();
        return topic;
    }

    private void evict() {
        if (context.retention().exceeded()) {
            context.retention().evict(trees().stream().map(BroadcastTree::log).toList());
        }
    }

    private void scheduleSweep() {
        if (!sweeping && !topics.isEmpty()) {
            sweeping = true;
            context.loop().schedule(this::sweep, SWEEP_NANOS);
        }
    }

    private void sweep() {
        sweeping = false;
        topics.values().forEach(LocalTopic::sweep);
        // A publish that has timed out no longer has room of its own.
        evict();
        scheduleSweep();
    }
}
