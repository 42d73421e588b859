package dev.hearsay.node.topic;

import dev.hearsay.core.Bytes;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.presence.Presence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One topic at this node: its listeners, the other subscribers, and a tree for each stream. */
final class LocalTopic {
    /** Beyond this, an ended stream is forgotten. If none has ended, frames of a new one are dropped. */
    static final int MAX_STREAMS = 4096;

    /** How long messages stay for repair. A guess. */
    private static final long REPAIR_NANOS = Duration.ofMinutes(5).toNanos();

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
    private final TopicTable table;
    private final String name;
    private final ZoneOverlay overlay;
    private final UnconfirmedMessages confirmations;
    private final Map<String, Bytes> subscribers = new LinkedHashMap<>();
    private final NavigableMap<StreamId, BroadcastTree> trees = new TreeMap<>();
    private final List<Follower> followers = new ArrayList<>();

    /** By publisher, the session of the last message that listeners got. */
    private final Map<String, Session> lastDelivered = new HashMap<>();

    /**
     * The subscribers that are declared failed, and whether publishes have waited since before that verdict. Such a
     * subscriber may only be paused, and confirm after all.
     */
    private final Map<String, Boolean> failedSubscribers = new LinkedHashMap<>();

    private @Nullable BroadcastTree own;
    private boolean ownEnded;
    private long subscribedAt;

    /** The number under which this member has declared its subscription. */
    private long ownSubscription;

    /** When the newest known subscription began, in milliseconds by its member's clock. */
    private long newestSubscription;

    /** See {@link SessionEnd#subscribedBy}. Covers each known subscription, even if its member's clock is ahead. */
    private long subscribedBy;

    LocalTopic(TopicContext context, String name, Duration timeout, TopicTable table) {
        this.context = context;
        this.table = table;
        this.name = name;
        this.overlay = new ZoneOverlay(name, context.directory().self());
        this.confirmations = new UnconfirmedMessages(context, name, timeout);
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

    Collection<BroadcastTree> treesBefore(StreamId id) {
        return trees.subMap(id.withSession(Long.MIN_VALUE), id).values();
    }

    boolean publishes(BroadcastTree tree) {
        return tree == own;
    }

    /** Returns whether the stream has this member's name, and ended before this member's subscription. */
    private boolean isOfPredecessor(StreamId stream) {
        return stream.publisher().equals(context.directory().self())
                && (own == null || !own.id().equals(stream));
    }

    /** Returns the session of the publisher's last message that listeners got, or the given one before the first. */
    Session lastDelivered(Session session) {
        return lastDelivered.getOrDefault(session.id.publisher(), session);
    }

    boolean hasSubscribedFor(String member, long nanos) {
        Bytes subscription = subscribers.get(member);
        return subscription != null
                && Directory.startMillis(subscription) < context.directory().poolMillis() - nanos / 1_000_000;
    }

    Collection<BroadcastTree> treesAfter(StreamId id) {
        return trees.subMap(id, false, id.withSession(Long.MAX_VALUE), true).values();
    }

    boolean hasListeners() {
        return !followers.isEmpty();
    }

    /** Returns whether the topic has no subscriber, not even a failed one, and no publish waits. */
    boolean isUnwanted() {
        return followers.isEmpty() && subscribers.isEmpty() && failedSubscribers.isEmpty() && confirmations.isEmpty();
    }

    boolean isPastRepair() {
        return own == null || own.session.quietNanos() > REPAIR_NANOS;
    }

    boolean involves(String member) {
        return subscribers.containsKey(member)
                || failedSubscribers.containsKey(member)
                || trees().stream().anyMatch(tree -> tree.hasEdge(member));
    }

    void publish(Batch batch, Consumer<@Nullable Exception> outcome) {
        if (own == null) {
            Directory directory = context.directory();
            own = new BroadcastTree(context, this, new StreamId(name, directory.self(), directory.newSession()));
            trees.put(own.id(), own);
            own.start(1, 1);
        }
        if (confirmations.isEmpty()) {
            failedSubscribers.replaceAll((member, awaited) -> false);
        }
        MessageLog log = own.log();
        own.append(batch, context.now());
        subscribedBy = Math.max(
                subscribedBy, Math.max(newestSubscription, context.directory().poolMillis()));
        if (nobodyElseSubscribes()) {
            outcome.accept(null);
        } else {
            int count = batch.count();
            log.countUnconfirmed(count);
            confirmations.await(log.next() - 1, failure -> {
                log.countUnconfirmed(-count);
                table.touch(this);
                outcome.accept(failure);
            });
        }
        table.touch(this);
    }

    private boolean nobodyElseSubscribes() {
        return subscribers.isEmpty() && context.directory().isComplete();
    }

    void subscribe(Inbox inbox, int history, long time) {
        if (followers.isEmpty()) {
            subscribedAt = time;
            ownSubscription = context.directory().subscribe(name);
            placeSelf(true);
            neighbors().forEach(context.scheduler()::prepare);
        }
        Follower follower = new Follower(inbox, history, new HashMap<>(), new HashSet<>());
        followers.add(follower);
        table.touch(this);
        List<BroadcastTree> inOrder = new ArrayList<>(trees());
        if (inOrder.stream().allMatch(tree -> tree.session.incarnation() != 0)) {
            inOrder.sort(Comparator.comparingLong(tree -> tree.session.incarnation()));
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

    void resetTimer() {
        confirmations.resetTimer();
    }

    /** Returns the end of this member's session, or null if this member has published nothing. */
    @Nullable SessionEnd endSession() {
        ownEnded = true;
        return own == null ? null : new SessionEnd(own.id(), own.log().next(), subscribedBy, own.session.incarnation());
    }

    /** Returns whether each known subscriber has confirmed all messages of this member. */
    boolean hasReachedAll() {
        return own == null
                || (failedSubscribers.isEmpty() && subscribers.keySet().stream().allMatch(own::hasReached));
    }

    /** Reports what listeners lack of an ended session as a gap. Returns false if that has to wait. */
    boolean settle(SessionEnd end) {
        BroadcastTree known = trees.get(end.stream());
        boolean begun = known != null && known.log().started();
        boolean history = Directory.startMillis(ownSubscription) > end.subscribedBy() || isOfPredecessor(end.stream());
        if (followers.isEmpty() || (!begun && history)) {
            return true;
        }
        BroadcastTree tree = known == null ? addTree(end.stream()) : known;
        return tree != null && (tree == own || tree.session.settle(end));
    }

    private @Nullable BroadcastTree addTree(StreamId stream) {
        if (followers.isEmpty() || !makeRoom()) {
            return null;
        }
        BroadcastTree tree = new BroadcastTree(context, this, stream);
        trees.put(stream, tree);
        return tree;
    }

    void unsubscribe(Inbox inbox) {
        followers.removeIf(follower -> follower.inbox == inbox);
        if (followers.isEmpty()) {
            context.directory().unsubscribe(name, ownSubscription);
            table.touch(this);
            placeSelf(false);
            trees().stream().filter(tree -> tree != own).toList().forEach(this::forget);
        }
    }

    /** Returns false if the frame is dropped. */
    boolean onFrame(String member, TopicHead head, byte[] body) {
        BroadcastTree tree = trees.get(head.stream());
        if (tree == null) {
            tree = addTree(head.stream());
            if (tree == null) {
                return false;
            }
        } else if (tree == own) {
            if (head.next() > tree.log().next()) {
                return false;
            }
            // A subscriber that has skipped to the recorded end has a gap instead of the messages.
            if (!ownEnded || head.first() < head.next()) {
                confirmations.confirmBefore(head.next());
            }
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

    /**
     * Gives listeners the messages, or a gap if they have had a later session's. History is a gap only to a listener that
     * has begun the stream.
     */
    void deliver(Session session, long first, Batch batch, long published, long liveFrom) {
        StreamId stream = session.id;
        long next = first + batch.count();
        if (session.isOvertaken(published)) {
            // The parent may have reported the history's end too early, but no message looks older than it is.
            // A message of this member's former process is history, however young its travel makes it look.
            long live = published - subscribedAt < 0 || isOfPredecessor(stream) ? next : Math.max(first, liveFrom);
            followers.forEach(each -> each.gap(stream, each.begun.contains(stream) ? first : live, next - 1));
            return;
        }
        lastDelivered.put(stream.publisher(), session);
        for (Follower follower : followers) {
            long start = Math.max(first, follower.starts.getOrDefault(stream, 0L));
            if (start < next) {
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

    /** The stream may have had further messages. */
    void onBrokenOff(StreamId stream, long next) {
        followers.forEach(follower -> follower.inbox.gap(stream, next, next - 1));
    }

    /** Reads the status and subscription of these members again. */
    void refresh(Collection<String> members) {
        Directory directory = context.directory();
        boolean wasUnwanted = isUnwanted();
        List<String> formerNeighbors = neighbors();
        placeSelf(!followers.isEmpty());
        for (String member : members) {
            if (member.equals(directory.self())) {
                continue;
            }
            Bytes declared = directory.subscription(member, name);
            boolean gone = !directory.live(member);
            Bytes subscription = gone ? null : declared;
            Bytes before = subscription == null ? subscribers.remove(member) : subscribers.put(member, subscription);
            boolean changed = !Objects.equals(before, subscription);
            if (changed && subscription == null) {
                overlay.remove(member);
            } else if (subscription != null) {
                overlay.add(member, directory.locality(member));
            }
            if (declared != null && directory.presence().listed(member) == Presence.SILENT) {
                boolean awaited = awaitsFailed(member) || (before != null && !confirmations.isEmpty());
                failedSubscribers.put(member, awaited && directory.isListed(member));
            } else {
                failedSubscribers.remove(member);
            }
            if (declared != null) {
                newestSubscription = Math.max(newestSubscription, Directory.startMillis(declared));
            }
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
        if (!confirmations.isEmpty()) {
            subscribedBy = Math.max(subscribedBy, newestSubscription);
        }
        completeUnwanted();
        if (wasUnwanted != isUnwanted()) {
            table.touch(this);
        }
    }

    /** Returns whether publishes wait for this subscriber although it is declared failed. */
    boolean awaitsFailed(String member) {
        return failedSubscribers.getOrDefault(member, false);
    }

    /** The process of a failed member has ended, so it misses no message. */
    void onProcessEnded(String member) {
        if (failedSubscribers.replace(member, true, false)) {
            completeUnwanted();
        }
    }

    private void completeUnwanted() {
        if (nobodyElseSubscribes() && !failedSubscribers.containsValue(true)) {
            confirmations.confirmBefore(Long.MAX_VALUE);
        }
    }

    /**
     * Drops old messages, and repeats unconfirmed announcements. One reminder keeps a link open, so a neighbor that has
     * caught up gets one only if it is not among the {@code reminded} members of this sweep.
     */
    void sweep(Set<String> reminded) {
        for (BroadcastTree tree : trees()) {
            if (tree.session.isRetired()) {
                tree.retire();
            } else {
                tree.log().expire(context.now() - REPAIR_NANOS);
                for (String member : neighbors()) {
                    tree.remindIfBehind(member);
                    if (tree.concerns(member) && reminded.add(member)) {
                        tree.remind(member);
                    }
                }
            }
        }
    }

    private boolean makeRoom() {
        if (trees.size() >= MAX_STREAMS) {
            longEnded()
                    .max(Comparator.comparingLong(tree -> tree.session.quietNanos()))
                    .ifPresent(this::forget);
        }
        return trees.size() < MAX_STREAMS;
    }

    /** Returns the streams that may be forgotten. A recent stream is still announced, and would be delivered again. */
    Stream<BroadcastTree> longEnded() {
        return trees().stream()
                .filter(tree -> tree.session.quietNanos() > 2 * Session.HISTORY_NANOS && tree.session.isDormant());
    }

    /** The topic is forgotten. */
    void close() {
        trees().forEach(BroadcastTree::close);
        if (own != null) {
            context.directory().retire(own.id().session());
        }
    }

    void forget(BroadcastTree tree) {
        tree.close();
        trees.remove(tree.id());
        lastDelivered.remove(tree.id().publisher(), tree.session);
        followers.forEach(follower -> follower.forget(tree.id()));
    }
}
