package dev.hearsay.node.topic;

import dev.hearsay.core.Bytes;
import dev.hearsay.node.callback.RunningWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One topic at this node: its listeners, the other subscribers, and a tree for each stream. */
final class LocalTopic {
    /** Beyond this, an ended stream is forgotten. If none has ended, frames of a new one are dropped. */
    static final int MAX_STREAMS = 4096;

    /** How long messages stay for repair, and how long the history of an ended stream stays. Both are guesses. */
    private static final long REPAIR_NANOS = Duration.ofMinutes(5).toNanos();

    private static final long ENDED_HISTORY_NANOS = Duration.ofMinutes(10).toNanos();

    /** A listener, the first message that it wants of each stream, and the streams that it has heard of. */
    private record Follower(Inbox inbox, int history, Map<StreamId, Long> starts, Set<StreamId> begun) {
        void messages(StreamId stream, long first, Batch batch) {
            begun.add(stream);
            inbox.messages(stream, first, batch);
        }

        void gap(StreamId stream, long first, long last) {
            long start = Math.max(first, starts.getOrDefault(stream, 0L));
            if (start <= last) {
                begun.add(stream);
                inbox.gap(stream, start, last);
            }
        }

        void forget(StreamId stream) {
            starts.remove(stream);
            begun.remove(stream);
        }
    }

    private final TopicContext context;
    private final String name;
    private final ZoneOverlay overlay;
    private final Confirmations confirmations;
    private final Map<String, Bytes> subscribers = new HashMap<>();
    private final NavigableMap<StreamId, BroadcastTree> trees = new TreeMap<>();
    private final List<Follower> followers = new ArrayList<>();

    /** By publisher, the session of the last message that listeners got. */
    private final Map<String, BroadcastTree> lastDelivered = new HashMap<>();

    /** Subscribers that were declared failed while publishes waited. They may only be paused, and confirm after all. */
    private final Set<String> failedSubscribers = new HashSet<>();

    private @Nullable BroadcastTree own;
    private long subscribedAt;

    LocalTopic(TopicContext context, String name, Duration timeout) {
        this.context = context;
        this.name = name;
        this.overlay = new ZoneOverlay(name, context.directory().self());
        this.confirmations = new Confirmations(context, name, timeout);
    }

    String name() {
        return name;
    }

    long subscribedAt() {
        return subscribedAt;
    }

    List<String> neighbors() {
        return overlay.neighbors();
    }

    List<String> backups() {
        return overlay.backups();
    }

    boolean isDetour(String member, StreamId stream) {
        return overlay.isDetour(member, stream.publisher(), context.directory()::locality);
    }

    private void placeSelf(boolean subscribes) {
        overlay.placeSelf(context.directory().locality(context.directory().self()), subscribes);
    }

    Collection<BroadcastTree> trees() {
        return trees.values();
    }

    Collection<BroadcastTree> sessionsBefore(StreamId id) {
        return trees.subMap(id.withSession(Long.MIN_VALUE), id).values();
    }

    boolean publishes(BroadcastTree tree) {
        return tree == own;
    }

    @Nullable BroadcastTree lastDelivered(String publisher) {
        return lastDelivered.get(publisher);
    }

    /** Returns whether the member subscribed before the stream's history ended. The clocks may differ by that history. */
    boolean subscribedDuring(String member, BroadcastTree tree) {
        Bytes subscription = subscribers.get(member);
        long ended = context.directory().poolMillis() - (tree.quietNanos() - ENDED_HISTORY_NANOS) / 1_000_000;
        return subscription != null && Directory.startMillis(subscription) < ended;
    }

    private Collection<BroadcastTree> sessionsAfter(StreamId id) {
        return trees.subMap(id, false, id.withSession(Long.MAX_VALUE), true).values();
    }

    /** Returns whether it holds nothing but published messages. */
    boolean idle() {
        return followers.isEmpty() && confirmations.isEmpty();
    }

    void publish(Publication publication) {
        if (own == null) {
            Directory directory = context.directory();
            own = new BroadcastTree(context, this, new StreamId(name, directory.self(), directory.newSession()));
            trees.put(own.id(), own);
            own.start(1, 1);
        }
        if (confirmations.isEmpty()) {
            failedSubscribers.clear();
        }
        MessageLog log = own.log();
        long sequence = log.next();
        own.append(publication.batch(), context.now());
        boolean unwanted = nobodyElseSubscribes();
        for (Topics.Outcome outcome : publication.outcomes()) {
            if (unwanted) {
                outcome.accept(null);
            } else {
                log.countUnconfirmed(1);
                confirmations.await(sequence++, failure -> {
                    log.countUnconfirmed(-1);
                    outcome.accept(failure);
                });
            }
        }
    }

    private boolean nobodyElseSubscribes() {
        return subscribers.isEmpty() && context.directory().isComplete();
    }

    void subscribe(Inbox inbox, int history, long time) {
        if (followers.isEmpty()) {
            subscribedAt = time;
            context.directory().declare(name, true);
            placeSelf(true);
            neighbors().forEach(context.scheduler()::prepare);
        }
        Follower follower = new Follower(inbox, history, new HashMap<>(), new HashSet<>());
        followers.add(follower);
        List<BroadcastTree> inOrder = new ArrayList<>(trees());
        if (inOrder.stream().allMatch(tree -> tree.incarnation() != 0)) {
            inOrder.sort(Comparator.comparingLong(BroadcastTree::incarnation));
        }
        for (BroadcastTree tree : inOrder) {
            long start = tree.startFor(history);
            follower.starts.put(tree.id(), start);
            while (start < tree.log().next()) {
                MessageLog.Kept kept = tree.log().get(start);
                follower.messages(tree.id(), start, kept.batch().from(kept.index(start)));
                start = kept.next();
            }
        }
    }

    void finish(RunningWork work) {
        followers.forEach(follower -> follower.inbox.seal());
        if (own != null && !confirmations.isEmpty()) {
            RunningWork.Task unconfirmed = work.open(RunningWork.Kind.PUBLISHER);
            confirmations.await(own.log().next() - 1, failure -> unconfirmed.close());
        }
    }

    void unsubscribe(Inbox inbox) {
        followers.removeIf(follower -> follower.inbox == inbox);
        if (followers.isEmpty()) {
            context.directory().declare(name, false);
            placeSelf(false);
            trees().stream().filter(tree -> tree != own).toList().forEach(this::forget);
        }
    }

    /** Returns false if the frame is dropped. */
    boolean onFrame(String member, TopicHead head, byte[] body) {
        BroadcastTree tree = trees.get(head.stream());
        if (tree == null) {
            if (followers.isEmpty() || !makeRoom()) {
                return false;
            }
            tree = new BroadcastTree(context, this, head.stream());
            trees.put(tree.id(), tree);
        } else if (tree == own) {
            if (head.next() > tree.log().next()) {
                return false;
            }
            confirmations.confirmBefore(head.next());
        }
        tree.onFrame(member, head, body);
        return true;
    }

    void onStart(BroadcastTree tree) {
        for (Follower follower : followers) {
            long start = tree.startFor(follower.history);
            // A listener that wants the whole log also wants to hear of a gap before it.
            follower.starts.put(tree.id(), start == tree.log().first() ? 0 : start);
        }
    }

    void onMessages(BroadcastTree tree, long first, Batch batch) {
        StreamId stream = tree.id();
        lastDelivered.put(stream.publisher(), tree);
        for (Follower follower : followers) {
            long start = Math.max(first, follower.starts.getOrDefault(stream, 0L));
            if (start < first + batch.count()) {
                follower.messages(stream, start, batch.from((int) (start - first)));
            }
        }
    }

    void onCatchingUp() {
        confirmations.onCatchingUp();
    }

    void onGap(StreamId stream, long first, long last) {
        followers.forEach(follower -> follower.gap(stream, first, last));
    }

    /** These messages came after a later session's. History is a gap only to a listener that has begun the stream. */
    void onOvertaken(StreamId stream, long first, long last, long liveFrom) {
        for (Follower follower : followers) {
            follower.gap(stream, follower.begun.contains(stream) ? first : Math.max(first, liveFrom), last);
        }
    }

    /** Reads the status and subscription of these members again. */
    void refresh(Collection<String> members) {
        Directory directory = context.directory();
        List<String> formerNeighbors = neighbors();
        placeSelf(!followers.isEmpty());
        for (String member : members) {
            if (member.equals(directory.self())) {
                continue;
            }
            Bytes subscription = directory.subscription(member, name);
            Bytes before = subscription == null ? subscribers.remove(member) : subscribers.put(member, subscription);
            boolean changed = !Objects.equals(before, subscription);
            if (changed && subscription == null) {
                overlay.remove(member);
            } else if (subscription != null) {
                overlay.add(member, directory.locality(member));
            }
            if (!directory.failed(member)) {
                failedSubscribers.remove(member);
            } else if (before != null && !confirmations.isEmpty()) {
                failedSubscribers.add(member);
            }
            boolean gone = !directory.live(member);
            for (BroadcastTree tree : trees()) {
                // A publisher serves its stream whether it subscribes or not.
                if (gone
                        || (changed
                                && subscription == null
                                && !member.equals(tree.id().publisher()))) {
                    tree.reset(member);
                } else if (changed) {
                    tree.onResubscribed(member);
                }
            }
        }
        for (String member : neighbors()) {
            if (!followers.isEmpty() && !formerNeighbors.contains(member)) {
                context.scheduler().prepare(member);
            }
        }
        trees().forEach(BroadcastTree::announceNews);
        completeUnwanted();
    }

    /** Returns whether publishes wait for this subscriber although it is declared failed. */
    boolean awaitsFailed(String member) {
        return failedSubscribers.contains(member);
    }

    /** The process of a failed member has ended, so it misses no message. */
    void onProcessEnded(String member) {
        if (failedSubscribers.remove(member)) {
            completeUnwanted();
        }
    }

    private void completeUnwanted() {
        if (nobodyElseSubscribes() && failedSubscribers.isEmpty()) {
            confirmations.confirmBefore(Long.MAX_VALUE);
        }
    }

    /** Drops old messages, and repeats unconfirmed announcements. One stream repeats all, which keeps the links open. */
    void sweep() {
        boolean first = true;
        for (BroadcastTree tree : trees()) {
            if (ended(tree) && tree.quietNanos() > ENDED_HISTORY_NANOS) {
                tree.retire();
            } else {
                tree.log().expire(context.now() - REPAIR_NANOS);
                neighbors().forEach(first ? tree::remind : tree::remindIfBehind);
                first = false;
            }
        }
    }

    private boolean ended(BroadcastTree tree) {
        String publisher = tree.id().publisher();
        return tree != own
                && (!context.directory().live(publisher)
                        || sessionsAfter(tree.id()).stream().anyMatch(later -> later.follows(tree))
                        || lastDelivered.getOrDefault(publisher, tree).follows(tree));
    }

    private boolean makeRoom() {
        if (trees.size() >= MAX_STREAMS) {
            // A recent stream is still announced, and would be delivered again.
            trees().stream()
                    .filter(tree -> tree.quietNanos() > 2 * ENDED_HISTORY_NANOS && ended(tree))
                    .max(Comparator.comparingLong(BroadcastTree::quietNanos))
                    .ifPresent(this::forget);
        }
        return trees.size() < MAX_STREAMS;
    }

    private void forget(BroadcastTree tree) {
        tree.close();
        trees.remove(tree.id());
        lastDelivered.remove(tree.id().publisher(), tree);
        followers.forEach(follower -> follower.forget(tree.id()));
    }
}
