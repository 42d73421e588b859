package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.internal.OwnedKeys;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.core.Event;
import dev.hearsay.core.Reach;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.feature.Loss;
import dev.hearsay.node.feature.Serving;
import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.feature.Step;
import dev.hearsay.node.feature.TagRoom;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.runtime.EnumCounters;
import java.util.ArrayList;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** All partition maps of one node. Runs on the loop, unless stated otherwise. */
public final class NodePartitions implements Partitions.Lifecycle, OwnedKeys, HandsOver {
    final EnumCounters<HandoffLog.Count> counters = new EnumCounters<>("hearsay.", HandoffLog.Count.class);
    final OpenRequests openRequests;

    private final FeatureContext context;
    private final Arrival arrival;
    private final Serving serving;

    /** The maps that follow the members. A closed one stays until it has handed over. */
    private final List<LivePartitions> open = new CopyOnWriteArrayList<>();

    /** The latest handoff of each name. It goes on answering after its end, so that a successor leaves no gap. */
    private final Map<String, HandoffDriver> handoffs = new ConcurrentHashMap<>();

    /** The names that have request handlers. Guarded by itself. */
    private final Set<String> registered = new TreeSet<>();

    /** The open handoffs for whose tags there is room. Guarded by itself. */
    private final List<LivePartitions> withRoom = new ArrayList<>();

    /** The names of all handoffs so far that {@link HoldsTag} does not list. Guarded by {@link #withRoom}. */
    private final Set<String> unlistedNames = new TreeSet<>();

    /** Those of them that are closed. Only their tags keep this member out of those maps. */
    private final Set<String> closedNames = new TreeSet<>();

    /** The closed maps among holders that still hand over, the earliest first. */
    private final List<LivePartitions> closing = new ArrayList<>();

    /** The refusals of the builder's calls to maps that this member did not run at the time, by name. */
    private final Map<String, IllegalStateException> calledEarly = new ConcurrentHashMap<>();

    private boolean withdrawn;
    private CompletableFuture<Void> moved = CompletableFuture.completedFuture(null);
    private long lastCallbacksNanos = Long.MAX_VALUE;

    /** The states that this member has failed to keep or hand on. A shutdown counts them anew. */
    private final AtomicInteger lost = new AtomicInteger();

    /** Starts nothing; any thread. */
    public NodePartitions(FeatureContext context) {
        this.context = context;
        this.openRequests = new OpenRequests(context.setup().messages().maxRequestsInFlight());
        this.arrival = new Arrival(context, this::onMembersChanged);
        this.serving = context.lifecycle().serving();
        serving.observe(this::onMembersChanged);
    }

    /** Registers what every member does for the handoffs of others, even if it has no partitions. Any thread. */
    public static void assist(FeatureContext context, Requests requests) {
        requests.register(HandoffRelays.RELAY, request -> HandoffRelays.relay(context, request.payload()));
    }

    @Override
    public boolean hasOwner() {
        return open.stream().anyMatch(partitions -> partitions.handoff() != null);
    }

    /** Returns whether the application keeps this node from acquiring partitions. Any thread. */
    public boolean isHeld() {
        return arrival.held();
    }

    /** Returns whether this member leaves the keys of one of its maps to members that are better able to serve. Any thread. */
    public static boolean standsBack(Partitions partitions) {
        return partitions instanceof LivePartitions live && live.participation().willStandBack(live.current());
    }

    /** Returns the tag that takes a member out of the maps with this name. */
    static String closedTag(String name) {
        return TagRoom.CLOSED_TAG + name;
    }

    /** Returns a builder for one more map; any thread. */
    public Partitions.Builder builder() {
        return new PartitionsBuilder(context, this);
    }

    /** Any thread. Throws {@link IllegalStateException} if the handoff's name is in use, or does not fit in the tags. */
    void add(LivePartitions partitions) {
        HandoffDriver handoff = partitions.handoff();
        String name = partitions.name();
        synchronized (registered) {
            if (handoff != null && open.stream().anyMatch(other -> other.handsOver(name))) {
                Subject subject = new Subject(name);
                throw new IllegalStateException(
                        subject.isEntities()
                                ? subject + " run on this member already: each type must have its own name"
                                : "partitions named '" + name
                                        + "' hand over on this member already: each map must have its own name(...)");
            }
            if (handoff != null) {
                refuseIfCalledEarly(name);
                reserveTagsFor(partitions);
            }
            if (partitions.isListedInTag()) {
                context.members().onRetag();
            }
            partitions.followService();
            open.add(partitions);
            if (handoff != null) {
                context.loop().execute(() -> install(name, handoff));
                if (registered.add(name)) {
                    register(name);
                }
                if (partitions.isListedInTag()) {
                    context.loop().execute(this::updateTags);
                }
            }
        }
        context.loop().execute(partitions::onMembersChanged);
    }

    /**
     * Any thread. Refuses a call from the thread that builds the application to a map that this member runs. Other members could
     * serve it, but not if all start together. If the map is built only later, that fails instead.
     */
    void refuseOwnBuilder(String name) {
        if (serving.isStarting()) {
            serving.refusalOfBuilder(() -> "a call to this member's own " + new Subject(name))
                    .ifPresent(refusal -> {
                        if (open.stream().anyMatch(each -> each.handsOver(name))) {
                            throw refusal;
                        }
                        calledEarly.putIfAbsent(name, refusal);
                    });
        }
    }

    private void refuseIfCalledEarly(String name) {
        IllegalStateException refusal = calledEarly.remove(name);
        if (refusal != null && serving.refusalOfBuilder(() -> name).isPresent()) {
            throw refusal;
        }
    }

    private void reserveTagsFor(LivePartitions added) {
        try {
            synchronized (withRoom) {
                reserveTags(Stream.concat(withRoom.stream(), Stream.of(added)).toList());
                withRoom.add(added);
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(
                    "this member's tags have no room for the name '" + added.name() + "': " + e.getMessage(), e);
        }
    }

    /** Reserves room for the most that {@link #updateTags} must say about these maps. */
    private void reserveTags(List<LivePartitions> maps) {
        Set<String> listed = new TreeSet<>();
        Set<String> unlisted = new TreeSet<>(unlistedNames);
        maps.forEach(each -> (each.isAmongHolders() ? listed : unlisted).add(each.name()));
        Map<String, String> tags = new TreeMap<>();
        if (!listed.isEmpty() || !unlisted.isEmpty()) {
            HoldsTag.put(tags, Serving.State.BUILT, listed.stream());
            unlisted.forEach(name -> tags.put(closedTag(name), "1"));
            // This is enough for the tag of a leave, or to move any one name from the list to a tag of its own.
            tags.put(closedTag(""), "11");
        }
        context.feature(TagRoom.class).reserve(tags);
        unlistedNames.addAll(unlisted);
    }

    /** Returns the open maps that have a handoff. */
    private Stream<LivePartitions> hosted() {
        return open.stream().filter(each -> each.handsOver(each.name()));
    }

    private void install(String name, HandoffDriver handoff) {
        HandoffDriver earlier = handoffs.put(name, handoff);
        if (earlier != null) {
            handoff.succeed(earlier);
        }
        boolean wasClosing = closing.removeIf(each -> each.name().equals(name));
        if (closedNames.remove(name) || wasClosing) {
            updateTags();
        }
    }

    private void register(String name) {
        handle(Routes.INVENTORY, name, HandoffDriver::onInventory);
        handle(Routes.TAKE, name, HandoffDriver::onTake);
        handle(
                KeyCall.REQUEST,
                name,
                (handoff, request) ->
                        serving.isStarting() ? onEarlyRequest(name, request) : handoff.onRequest(request));
    }

    /** A caller that is turned away tries again, until this application is built or another member has the key. */
    private CompletableFuture<byte[]> onEarlyRequest(String name, Request<byte[]> request) {
        if (!serving.takesCalls()) {
            return CompletableFuture.completedFuture(KeyCall.Outcome.ELSEWHERE.reply(""));
        }
        hosted().filter(each -> each.name().equals(name)).forEach(LivePartitions::onNeeded);
        return requireNonNull(handoffs.get(name)).onRequest(request);
    }

    private void handle(
            String prefix, String name, BiFunction<HandoffDriver, Request<byte[]>, CompletableFuture<byte[]>> handler) {
        context.onRequest(
                RequestType.of(prefix + name), request -> handler.apply(requireNonNull(handoffs.get(name)), request));
    }

    Arrival.Stage arrival() {
        return arrival.stage();
    }

    /** A map has begun to hand over, because the application closed it. */
    void onClosing(LivePartitions partitions) {
        if (Objects.equals(partitions.handoff(), handoffs.get(partitions.name()))) {
            if (partitions.isAmongHolders()) {
                closing.add(partitions);
            } else {
                closedNames.add(partitions.name());
            }
            // Later, because a successor with the same name may be next in the loop's queue.
            context.loop().execute(this::updateTags);
        }
    }

    void remove(LivePartitions partitions) {
        open.remove(partitions);
        synchronized (withRoom) {
            if (withRoom.remove(partitions)) {
                reserveTags(withRoom);
            }
        }
        if (closing.remove(partitions)) {
            context.loop().execute(this::updateTags);
        }
    }

    @Override
    public void onEvents(List<Event> events) {
        for (Event event : events) {
            switch (event) {
                case Event.MemberEvent _ -> onMembersChanged();
                case Event.LocalPause pause ->
                    context.loop().execute(() -> openHandoffs().forEach(handoff -> handoff.onPause(pause.nanos())));
                case Event.ReachChanged changed -> {
                    boolean alone = changed.reach() == Reach.ALONE;
                    context.loop().execute(() -> openHandoffs().forEach(handoff -> handoff.onAlone(alone)));
                }
                default -> {}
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
        EnumCounters<HandoffLog.Gauge> gauges = new EnumCounters<>("hearsay.", HandoffLog.Gauge.class);
        for (LivePartitions partitions : open) {
            HandoffDriver handoff = partitions.handoff();
            if (handoff != null) {
                handoff.application.addGauges(gauges, partitions.owned());
            }
        }
        gauges.addTo(figures);
    }

    private void onMembersChanged() {
        open.forEach(LivePartitions::onMembersChanged);
        if (withdrawn || !closedNames.isEmpty() || !closing.isEmpty() || state() != Serving.State.READY) {
            // The application may have replaced the tags.
            context.loop().execute(this::updateTags);
        }
    }

    /** This member enters or leaves a map, or its mark changes. */
    void onParticipationChanged() {
        context.members().onRetag();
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
        CompletableFuture<Void> result = context.promises().make();
        context.loop().submit(() -> {
            if (!context.loop().stopped()) {
                withdrawn |= !handoffs.isEmpty();
                var _ = beginHandoff(partitions -> partitions.leave(Long.MAX_VALUE))
                        .thenRun(() -> context.promises().complete(result, null));
            }
        });
        return result;
    }

    @Override
    public Step begin(Stage stage, TimeLeft time) {
        if (stage == Stage.DRAIN) {
            lost.set(0);
        } else if (stage == Stage.CLOSE) {
            lastCallbacksNanos = time.nanos();
        }
        Step step = switch (stage) {
            case MOVE_PARTITIONS -> move(time);
            // An abandoned move still calls onRelease.
            case FINISH_LISTENERS, AWAIT_FRAMEWORK -> Step.until(moved::isDone);
            case LATE_MOVE ->
                Step.until(() -> open.stream().allMatch(LivePartitions::finishLeave))
                        .orElse(() -> openHandoffs().forEach(HandoffDriver::abandonStranded));
            default -> Step.DONE;
        };
        // The application may build its first map even after the move.
        return step.losing(Loss.PARTITION_STATES, this::lostInShutdown);
    }

    private Step move(TimeLeft time) {
        List<CompletableFuture<Void>> withOwnTimeout = new ArrayList<>();
        moved = beginHandoff(partitions -> {
            HandoffDriver handoff = partitions.handoff();
            if (handoff == null || !handoff.hasExplicitTimeout()) {
                return partitions.leave(time.nanos());
            }
            withOwnTimeout.add(partitions.leave(time.lateNanos()));
            return withOwnTimeout.getLast();
        });
        return Step.until(moved::isDone)
                .lateIf(() -> !withOwnTimeout.stream().allMatch(CompletableFuture::isDone))
                .orElse(() -> openHandoffs().forEach(HandoffDriver::timeOut));
    }

    private int lostInShutdown() {
        return lost.get()
                + handoffs.values().stream().mapToInt(HandoffDriver::unsettled).sum();
    }

    void onStateLost() {
        lost.incrementAndGet();
    }

    private CompletableFuture<Void> beginHandoff(Function<LivePartitions, CompletableFuture<Void>> leave) {
        CompletableFuture<Void> handedOver = all(leave);
        // An owner that holds nothing yet must leave the map too, or requests to its keys would wait for its exit.
        withdrawn |= !handedOver.isDone() || open.stream().anyMatch(LivePartitions::isExpectedToHold);
        updateTags();
        return handedOver;
    }

    private Stream<HandoffDriver> openHandoffs() {
        return open.stream().map(LivePartitions::handoff).filter(Objects::nonNull);
    }

    private CompletableFuture<Void> all(Function<LivePartitions, CompletableFuture<Void>> step) {
        return CompletableFuture.allOf(open.stream().map(step).toArray(CompletableFuture<?>[]::new));
    }

    /** Takes this node into and out of maps by tags. The status "leaving" would not do: it ends by itself, and joiners miss it. */
    private void updateTags() {
        ClusterMember self = context.members().self();
        if (context.loop().stopped() || self.restarting() || !self.status().live()) {
            return;
        }
        // The closed maps that find no room yet stay in the list, until earlier ones have handed over.
        int announced = closing.size();
        while (announced > 1 && !context.setup().metadata().fits(tags(self, announced))) {
            announced--;
        }
        Map<String, String> tags = tags(self, announced);
        if (!tags.equals(self.tags())) {
            TagRoom room = context.feature(TagRoom.class);
            context.loop().turn((node, now, out) -> node.updateMeta(room.encode(tags, node), now, out));
        }
    }

    /** @param announced how many of the {@link #closing} maps get a tag */
    private Map<String, String> tags(ClusterMember self, int announced) {
        Map<String, String> tags = new TreeMap<>(self.tags());
        tags.keySet().removeIf(tag -> tag.startsWith(TagRoom.CLOSED_TAG));
        Stream<String> listed = Stream.concat(
                        hosted().filter(LivePartitions::isListedInTag),
                        closing.stream().skip(announced))
                .filter(each -> !each.participation().standsBack())
                .map(LivePartitions::name)
                .distinct();
        HoldsTag.put(tags, withdrawn ? Serving.State.READY : state(), listed);
        if (withdrawn) {
            tags.put(Partitions.LEAVING_TAG, "1");
        } else {
            closedNames.forEach(name -> tags.put(closedTag(name), "1"));
            closing.stream().limit(announced).forEach(each -> tags.put(closedTag(each.name()), "1"));
            hosted().filter(each ->
                            !each.isListedInTag() && each.participation().standsBack())
                    .forEach(each -> tags.put(closedTag(each.name()), "1"));
        }
        return tags;
    }

    /** Closes all maps, and completes when their last callbacks have run or had their time. */
    @Override
    public CompletableFuture<Void> stop() {
        return all(partitions -> partitions.onNodeStopped(lastCallbacksNanos));
    }
}
