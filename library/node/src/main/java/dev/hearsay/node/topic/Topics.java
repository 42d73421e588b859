package dev.hearsay.node.topic;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.link.Link;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.runtime.BufferPool;
import dev.hearsay.node.runtime.EnumCounters;
import dev.hearsay.node.runtime.HeapBudget;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The topics that a node subscribes or publishes to. Routes commands and frames to them, and bounds their memory. */
public final class Topics implements Links.Receiver {
    /** How often old messages are dropped and announcements repeated. A guess. */
    private static final long SWEEP_NANOS = 30_000_000_000L;

    final TopicContext context;
    private final Links links;
    private final MessageConfig config;
    private final BufferPool backlogs;
    private final TopicTable topics;
    private final Set<String> changedMembers = new LinkedHashSet<>();

    /** By topic, the members whose subscriptions have changed. */
    private final Map<String, Set<String>> changedSubscribers = new LinkedHashMap<>();

    private boolean sessionsEnded;
    private boolean refreshDue;
    private boolean awaitsDirectory;
    private boolean sweeping;

    /** Starts nothing. Any thread. */
    public Topics(NodeLoop loop, Links links, Directory directory, MessageConfig config, PublishWindow window) {
        EnumCounters<TopicCount> counters = new EnumCounters<>("hearsay.topic_", TopicCount.class);
        this.context = new TopicContext(
                loop,
                directory,
                new Publishers(loop, directory.presence()),
                new FrameScheduler(loop, links, this::onLoss),
                new PublishLimit(loop, this::resetTimers),
                counters,
                new Retention(counters, config, loop.budget(), window::bytes));
        this.topics = new TopicTable(loop.maxHeapBytes());
        this.links = links;
        this.config = config;
        this.backlogs =
                BufferPool.ofListeners(loop.budget(), loop.budget().bytes(HeapBudget.Share.TOPIC_LISTENERS, config));
    }

    /** Makes the inbox of a listener, which gets its own copy of each payload. Any thread. */
    public Inbox inbox(TopicListener<byte[]> listener, Callbacks callbacks) {
        return new Inbox(listener, callbacks, context.counters(), Retention.maxBytes(config), backlogs.open());
    }

    /** The outcome hears once how publishing has ended: null after success. */
    void publish(String name, Batch batch, Consumer<@Nullable Exception> outcome) {
        NodeLifecycle lifecycle = context.directory().lifecycle();
        String self = context.directory().self();
        if (sessionsEnded || lifecycle.phase().compareTo(Phase.HANDING_OFF) >= 0) {
            outcome.accept(new HearsayStateException(
                    Verdict.REFUSED, "cannot publish to '" + name + "': member '" + self + "' is leaving or has left"));
            return;
        }
        if (!topics.makeRoomFor(name)) {
            outcome.accept(new OverloadedException(self, "cannot publish to '" + name + "': " + topics.rule()));
            return;
        }
        context.counters().add(TopicCount.PUBLISHED, batch.count());
        use(name).publish(batch, outcome);
        evict();
        if (!awaitsDirectory && !context.directory().isComplete()) {
            awaitsDirectory = true;
            lifecycle.when(lifecycle::hasArrived, this::onDirectoryComplete);
        }
    }

    /** Completes the early publishes of topics that turn out to have no other subscriber. */
    private void onDirectoryComplete() {
        awaitsDirectory = false;
        topics.all().forEach(topic -> topic.refresh(context.directory().audience(topic.name())));
    }

    /** Adds a listener that subscribed at the given time of the loop's clock. The caller bounds their number. */
    public void subscribe(String name, Inbox inbox, int history, long time) {
        topics.makeRoomFor(name);
        use(name).subscribe(inbox, history, time);
    }

    /** Removes a listener. */
    public void unsubscribe(String name, Inbox inbox) {
        LocalTopic topic = requireNonNull(topics.get(name));
        topic.unsubscribe(inbox);
        if (!topic.hasListeners() && topic.trees().isEmpty()) {
            topics.forget(topic);
        }
    }

    /** A member's status or subscriptions may have changed. They are read after the node's turn. */
    public void onMemberChanged(String member) {
        if (!topics.all().isEmpty()) {
            changedMembers.add(member);
            refreshSoon();
        }
    }

    /** A member's machine has refused a connection. */
    void onEnded(String member) {
        context.publishers().review(member);
        topics.all().forEach(topic -> topic.onProcessEnded(member));
    }

    /** A fact has been written or dropped. */
    public void onFact(EntryId fact) {
        String topic = Directory.topicOf(fact);
        if (fact.key().length() == 0) {
            // It says which process's facts count.
            onMemberChanged(fact.collection());
        } else if (topic != null && topics.get(topic) != null) {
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
            refreshMembers(members);
            members.forEach(context.publishers()::review);
            context.publishers().dialSilent(SWEEP_NANOS);
        }
        subscribers.forEach((name, changed) -> {
            LocalTopic topic = topics.get(name);
            if (topic != null) {
                topic.refresh(changed);
            }
        });
        for (String member : members) {
            if (topics.all().stream().anyMatch(topic -> topic.awaitsFailed(member))) {
                context.directory().presence().dial(member, 0);
            }
        }
    }

    /** Most topics have nothing to do with a given member, and are spared the look-ups in shared state. */
    private void refreshMembers(List<String> members) {
        Directory directory = context.directory();
        boolean all = members.contains(directory.self());
        Set<String> subscribed = directory.topicsOf(members);
        for (LocalTopic topic : topics.all()) {
            if (all || subscribed.contains(topic.name()) || members.stream().anyMatch(topic::involves)) {
                topic.refresh(members);
            }
        }
    }

    private void resetTimers() {
        topics.all().forEach(LocalTopic::resetTimer);
    }

    /** Gives listeners no further messages, and has a leave wait for unconfirmed ones. The node still forwards. */
    void finish(RunningWork work) {
        topics.all().forEach(topic -> topic.finish(work));
    }

    /**
     * Refuses further messages, and returns the ends of the sessions that a subscriber may lack, once. If subscriptions
     * may be unknown here, the most recently used other sessions count too.
     */
    List<SessionEnd> endSessions() {
        if (sessionsEnded) {
            return List.of();
        }
        sessionsEnded = true;
        List<SessionEnd> lacked = new ArrayList<>();
        List<SessionEnd> others = new ArrayList<>();
        for (LocalTopic topic : topics.all()) {
            SessionEnd end = topic.endSession();
            if (end != null) {
                (topic.hasReachedAll() ? others : lacked).add(end);
            }
        }
        if (!others.isEmpty() && context.directory().mayLackSubscriptions()) {
            others.sort(Comparator.comparingLong(SessionEnd::subscribedBy).reversed());
            others.stream().limit(TopicTable.KEPT_TOPICS).forEach(lacked::add);
        }
        return lacked;
    }

    /** See {@link LocalTopic#settle}. */
    boolean settle(SessionEnd end) {
        LocalTopic topic = topics.get(end.stream().topic());
        return topic == null || topic.settle(end);
    }

    /** The node has stopped. Frees all messages. */
    public void stop() {
        topics.clear();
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
        topics.trees().forEach(tree -> tree.onLoss(member));
    }

    private LocalTopic use(String name) {
        LocalTopic topic = topics.get(name);
        if (topic == null) {
            links.listen(this);
            topic = new LocalTopic(context, name, config.timeout(), topics);
            topics.add(topic);
            topic.refresh(context.directory().audience(name));
            scheduleSweep();
        }
        return topic;
    }

    private void evict() {
        if (context.retention().exceeded()) {
            context.retention()
                    .evict(topics.trees().stream().map(BroadcastTree::log).toList());
        }
    }

    private void scheduleSweep() {
        if (!sweeping && !topics.all().isEmpty()) {
            sweeping = true;
            context.loop().schedule(this::sweep, SWEEP_NANOS);
        }
    }

    private void sweep() {
        sweeping = false;
        topics.trim();
        context.publishers().dialSilent(SWEEP_NANOS / 2);
        Set<String> reminded = new LinkedHashSet<>();
        topics.all().forEach(topic -> topic.sweep(reminded));
        // A publish that has timed out no longer has room of its own.
        evict();
        scheduleSweep();
    }
}
