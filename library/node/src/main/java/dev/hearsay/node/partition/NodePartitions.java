package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.Reach;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.feature.Loss;
import dev.hearsay.node.feature.Serving;
import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.feature.Step;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.runtime.Counters;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All partition maps of one node. Runs on the loop, unless stated otherwise. */
public final class NodePartitions implements Partitions.Lifecycle, HandsOver {
    private static final Logger log = LoggerFactory.getLogger(NodePartitions.class);
    private static final String CLOSED_TAG = "hearsay-closed/";

    final Counters<HandoverLog.Count> counters = new Counters<>("hearsay.", HandoverLog.Count.class);

    private final Host host;
    private final Arrival arrival;
    private final Serving serving;

    /** The maps that follow the members. A closed one stays until it has handed over. */
    private final List<LivePartitions> open = new CopyOnWriteArrayList<>();

    /** The latest handover of each name. It goes on answering after its end, so that a successor leaves no gap. */
    private final Map<String, HandoverDriver> handovers = new ConcurrentHashMap<>();

    /** The names that have request handlers. Guarded by itself. */
    private final Set<String> registered = new TreeSet<>();

    private final Set<String> closedNames = new TreeSet<>();
    private boolean withdrawn;
    private CompletableFuture<Void> moved = CompletableFuture.completedFuture(null);
    private long lastCallbacksNanos = Long.MAX_VALUE;
    private @Nullable Map<String, String> refusedTags;

    /** Starts nothing; any thread. */
    public NodePartitions(FeatureContext context) {
        this.host = new Host(context, context.callbacks());
        this.arrival = new Arrival(host, this::onMembersChanged);
        this.serving = context.lifecycle().serving();
        serving.observe(this::onMembersChanged);
    }

    /** Registers what every member does for the handovers of others, even if it has no partitions. Any thread. */
    public static void assist(FeatureContext context, Requests requests) {
        requests.register(EarlierRelays.RELAY, request -> EarlierRelays.relay(context, request.payload()));
    }

    /** Returns whether the application keeps this node from acquiring partitions. Any thread. */
    public boolean isHeld() {
        return arrival.held();
    }

    /** Returns whether this member leaves the keys of one of its maps to members that are better able to serve. Any thread. */
    public static boolean standsBack(Partitions partitions) {
        return partitions instanceof LivePartitions live && live.participation().willStandBack(live.map());
    }

    /** Returns the tag that takes a member out of the maps with this name. */
    static String closedTag(String name) {
        return CLOSED_TAG + name;
    }

    /** Returns a builder for one more map; any thread. */
    public Partitions.Builder builder() {
        return new PartitionsBuilder(host, this);
    }

    /** Any thread. Throws {@link IllegalStateException} if the handover's name is in use, or does not fit in the tags. */
    void add(LivePartitions partitions) {
        HandoverDriver handover = partitions.handover();
        String name = partitions.name();
        synchronized (registered) {
            if (handover != null && open.stream().anyMatch(other -> other.handsOver(name))) {
                Subject subject = new Subject(name);
                throw new IllegalStateException(
                        subject.isEntities()
                                ? subject + " run on this member already: each type must have its own name"
                                : "partitions named '" + name
                                        + "' hand over on this member already: each map must have its own name(...)");
            }
            if (partitions.isListedInTag()) {
                checkRoomInTags(name);
                host.members().onRetag();
            }
            partitions.followService();
            open.add(partitions);
            if (handover != null) {
                host.loop().execute(() -> install(name, handover));
                partitions.participation().acquireIfAwaited(partitions::onMembersChanged);
                if (registered.add(name)) {
                    register(name);
                }
                if (partitions.isListedInTag()) {
                    host.loop().execute(this::updateTags);
                }
            }
        }
        host.loop().execute(partitions::onMembersChanged);
    }

    /** The tag of a leave must fit too, or the member could not hand over. */
    private void checkRoomInTags(String name) {
        Map<String, String> tags = new TreeMap<>(host.members().self().tags());
        Stream<String> listed =
                open.stream().filter(LivePartitions::isListedInTag).map(LivePartitions::name);
        HoldsTag.put(tags, Serving.State.READY, Stream.concat(listed, Stream.of(name)));
        tags.put(Partitions.LEAVING_TAG, "1");
        try {
            var unused = host.context().setup().meta(tags);
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(
                    "this member's tags have no room for the name '" + name + "' in " + Partitions.HOLDS_TAG
                            + ". Shorten names or tags: with those of a shutdown, " + e.getMessage(),
                    e);
        }
    }

    /** Returns the open maps that have a handover. */
    private Stream<LivePartitions> hosted() {
        return open.stream().filter(each -> each.handsOver(each.name()));
    }

    private void install(String name, HandoverDriver handover) {
        HandoverDriver earlier = handovers.put(name, handover);
        if (earlier != null) {
            handover.succeed(earlier);
        }
        if (closedNames.remove(name)) {
            updateTags();
        }
    }

    private void register(String name) {
        handle(Routes.INVENTORY, name, HandoverDriver::onInventory);
        handle(Routes.TAKE, name, HandoverDriver::onTake);
        handle(
                KeyCall.REQUEST,
                name,
                (handover, request) ->
                        serving.isStarting() ? onEarlyRequest(name, request) : handover.onRequest(request));
    }

    /** A caller that is turned away tries again, until this start has ended or another member has the key. */
    private CompletableFuture<byte[]> onEarlyRequest(String name, Request<byte[]> request) {
        CompletableFuture<Boolean> decision = new CompletableFuture<>();
        serving.askIfStarting(request.from(), decision::complete);
        return decision.thenCompose(fromStart -> {
            if (!fromStart || !serving.servesStarts()) {
                return CompletableFuture.completedFuture(KeyCall.Outcome.ELSEWHERE.reply(""));
            }
            hosted().filter(each -> each.name().equals(name)).forEach(LivePartitions::onNeeded);
            return requireNonNull(handovers.get(name)).onRequest(request);
        });
    }

    private void handle(
            String prefix,
            String name,
            BiFunction<HandoverDriver, Request<byte[]>, CompletableFuture<byte[]>> handler) {
        host.context()
                .onRequest(
                        RequestType.of(prefix + name),
                        request -> handler.apply(requireNonNull(handovers.get(name)), request));
    }

    Arrival.Stage arrival() {
        return arrival.stage();
    }

    /** A map has begun to hand over, because the application closed it. */
    void onClosing(String name, HandoverDriver handover) {
        if (handover.equals(handovers.get(name))) {
            closedNames.add(name);
            // Later, because a successor with the same name may be next in the loop's queue.
            host.loop().execute(this::updateTags);
        }
    }

    void remove(LivePartitions partitions) {
        open.remove(partitions);
    }

    @Override
    public void onEvents(List<Event> events) {
        for (Event event : events) {
            if (event instanceof Event.MemberEvent) {
                onMembersChanged();
            } else if (event instanceof Event.LocalPause pause) {
                host.loop().execute(() -> openHandovers().forEach(handover -> handover.onPause(pause.nanos())));
            } else if (event instanceof Event.ReachChanged changed) {
                boolean alone = changed.reach() == Reach.ALONE;
                host.loop().execute(() -> openHandovers().forEach(handover -> handover.onAlone(alone)));
            }
        }
    }

    @Override
    public void examine(Checkup checkup) {
        PartitionChecks.examine(open, checkup);
    }

    @Override
    public void addFigures(Map<String, Object> figures) {
        counters.addTo(figures);
        Counters<HandoverLog.Gauge> gauges = new Counters<>("hearsay.", HandoverLog.Gauge.class);
        for (LivePartitions partitions : open) {
            HandoverDriver handover = partitions.handover();
            if (handover != null) {
                handover.addGauges(gauges, partitions.mine());
            }
        }
        gauges.addTo(figures);
    }

    private void onMembersChanged() {
        open.forEach(LivePartitions::onMembersChanged);
        if (withdrawn || !closedNames.isEmpty() || state() != Serving.State.READY) {
            // The application may have replaced the tags.
            host.loop().execute(this::updateTags);
        }
    }

    /** This member enters or leaves a map, or its mark changes. */
    void onParticipationChanged() {
        host.members().onRetag();
        updateTags();
        open.forEach(LivePartitions::onMembersChanged);
    }

    /** Returns the application's state, as far as it matters to any map. */
    private Serving.State state() {
        return hosted().map(each -> each.participation().state())
                .max(Comparator.naturalOrder())
                .orElse(Serving.State.READY);
    }

    @Override
    public Cluster.Subscription hold() {
        return arrival.hold();
    }

    @Override
    public CompletableFuture<Void> handOver() {
        CompletableFuture<Void> result = host.promises().make();
        host.loop().execute(() -> {
            if (!host.loop().stopped()) {
                withdrawn |= !handovers.isEmpty();
                var unused = beginHandover(Long.MAX_VALUE)
                        .thenRun(() -> host.promises().complete(result, null));
            }
        });
        return result;
    }

    @Override
    public Step begin(Stage stage, TimeLeft time) {
        long before = discarded();
        if (stage == Stage.CLOSE) {
            lastCallbacksNanos = time.nanos();
        }
        Step step = switch (stage) {
            case MOVE_PARTITIONS -> move(time);
            // An abandoned move still calls onRelease.
            case FINISH_LISTENERS, AWAIT_FRAMEWORK -> Step.until(moved::isDone);
            case LATE_MOVE ->
                Step.until(() -> open.stream().allMatch(LivePartitions::finishLeave))
                        .orElse(() -> openHandovers().forEach(HandoverDriver::abandonStranded));
            default -> Step.DONE;
        };
        // The application may build its first map even after the move.
        return stage.isBefore(Stage.MOVE_PARTITIONS)
                ? step
                : step.losing(Loss.PARTITION_STATES, () -> lostSince(before));
    }

    private Step move(TimeLeft time) {
        boolean ownTimeout = openHandovers().anyMatch(HandoverDriver::hasExplicitTimeout);
        moved = beginHandover(ownTimeout ? time.lateNanos() : time.nanos());
        return Step.until(moved::isDone)
                .lateIf(() -> ownTimeout)
                .orElse(() -> openHandovers().forEach(HandoverDriver::timeOut));
    }

    private int lostSince(long discardedBefore) {
        return (int) (discarded() - discardedBefore)
                + handovers.values().stream()
                        .mapToInt(HandoverDriver::unsettled)
                        .sum();
    }

    private long discarded() {
        return counters.get(HandoverLog.Count.PARTITION_STATES_DISCARDED);
    }

    private CompletableFuture<Void> beginHandover(long budgetNanos) {
        CompletableFuture<Void> handedOver = all(partitions -> partitions.leave(budgetNanos));
        // An owner that holds nothing yet must leave the map too, or requests to its keys would wait for its exit.
        withdrawn |= !handedOver.isDone() || open.stream().anyMatch(LivePartitions::isExpectedToHold);
        updateTags();
        return handedOver;
    }

    private Stream<HandoverDriver> openHandovers() {
        return open.stream().map(LivePartitions::handover).filter(Objects::nonNull);
    }

    private CompletableFuture<Void> all(Function<LivePartitions, CompletableFuture<Void>> step) {
        return CompletableFuture.allOf(open.stream().map(step).toArray(CompletableFuture<?>[]::new));
    }

    /** Takes this node into and out of maps by tags. The status "leaving" would not do: it ends by itself, and joiners miss it. */
    private void updateTags() {
        ClusterMember self = host.members().self();
        Map<String, String> tags = new TreeMap<>(self.tags());
        tags.keySet().removeIf(tag -> tag.startsWith(CLOSED_TAG));
        Stream<String> listed = hosted().filter(
                        each -> each.isListedInTag() && !each.participation().standsBack())
                .map(LivePartitions::name);
        HoldsTag.put(tags, withdrawn ? Serving.State.READY : state(), listed);
        if (withdrawn) {
            tags.put(Partitions.LEAVING_TAG, "1");
        } else {
            closedNames.forEach(name -> tags.put(closedTag(name), "1"));
            hosted().filter(each ->
                            !each.isListedInTag() && each.participation().standsBack())
                    .forEach(each -> tags.put(closedTag(each.name()), "1"));
        }
        boolean gone =
                host.loop().stopped() || self.restarting() || !self.status().live();
        if (gone || tags.equals(self.tags()) || tags.equals(refusedTags)) {
            return;
        }
        try {
            Bytes meta = host.context().setup().meta(tags);
            host.loop()
                    .turn((node, now, out) ->
                            node.updateMeta(host.context().setup().withProcess(meta, node), now, out));
        } catch (IllegalArgumentException e) {
            refusedTags = tags;
            log.warn(
                    "{}: cannot enter a map of partitions, or hand its partitions over, because the tag that says so does not fit: {}",
                    host.name(),
                    e.getMessage());
            open.forEach(LivePartitions::abandon);
        }
    }

    /** Closes all maps, and completes when their last callbacks have run or had their time. */
    @Override
    public CompletableFuture<Void> stop() {
        return all(partitions -> partitions.onNodeStopped(lastCallbacksNanos));
    }
}
