package dev.hearsay.experiment.workload;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.KeyRequest;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import dev.hearsay.experiment.workload.Instance.Phase;
import dev.hearsay.experiment.workload.PartitionStates.Beginning;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The application of {@link PartitionsWorkload}, and its checks. Each release returns a new number as the state.
 *
 * <ul>
 *   <li>A partition has one holder, unless the cluster is split ({@link Separations}).
 *   <li>A new holder gets the latest state, unless there was a split, a crash or a leave that could not hand over.
 *   <li>The promised state survives a split ({@link PartitionStates}).
 *   <li>A leave ends only after {@code onRelease}, or after its timeout.
 *   <li>Each map follows its node's member list within seconds.
 *   <li>Soon after the last fault and its verdicts, each partition is held by its owner. One cut link is no excuse.
 *   <li>A request runs once, at a holder, and ends in time. Starts and leaves do not make it fail.
 *   <li>A warning names the owners that run no handover.
 * </ul>
 */
final class PartitionsRun implements WorkloadRun {
    private static final Duration FAILOVER_DELAY = Duration.ofSeconds(15);
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Covers the failover delay and two dead links, one after the other. */
    private static final Duration SETTLING = Duration.ofSeconds(40);

    /** News of a member or its service has reached everybody by then. */
    private static final Duration NEWS = Duration.ofSeconds(5);

    /** An owner without a handover is named by then, counted from when the map has it. */
    private static final Duration WARNING = Duration.ofSeconds(25);

    private static final Duration WATCH = Duration.ofMillis(500);

    private static final long EXECUTOR_MILLIS = 20;
    private static final String SERVICE = "shards";
    private static final RequestType<String, String> TOUCH =
            RequestType.of("touch", Codec.TEXT, Codec.TEXT).withTimeout(TIMEOUT);

    /** These do not keep members from talking to each other. */
    private static final Set<Kind> HARMLESS = EnumSet.of(Kind.START, Kind.LEAVE, Kind.DISK, Kind.CLOCK, Kind.DRIFT);

    private final Stage stage;
    private final PartitionsWorkload.Settings settings;
    private final Duration transfer;
    private final Separations separations;

    /** By the id of the instance, including those that have ended. */
    private final Map<Integer, Worker> workers = new LinkedHashMap<>();

    private final Map<Integer, Release> latest = new TreeMap<>();
    private final Set<InetSocketAddress> addresses = new LinkedHashSet<>();
    private final BitSet leftOver = new BitSet();
    private final BitSet handled = new BitSet();
    private final BitSet completed = new BitSet();
    private final List<PartitionStates> histories;

    /** What each state number stands for. Number 0 is no state. */
    private final List<Set<Beginning>> states = new ArrayList<>(List.of(Set.of()));

    private int requests;
    private Duration lastShortage = Duration.ZERO;
    private Duration lastVerdictDue = SETTLING.negated();

    private record Release(Worker by, Duration at, boolean contested) {}

    private final class Worker {
        final Instance instance;
        final BitSet held = new BitSet();
        final Map<Integer, Set<Beginning>> contents = new TreeMap<>();
        final Map<Integer, Duration> heldSince = new TreeMap<>();
        final Partitions partitions;

        @Nullable Duration stoppingAt;

        @Nullable Duration endedAt;

        Duration mapAgreedAt = stage.now();
        Duration mapChangedAt = stage.now();
        long mapVersion;
        List<String> listed = List.of();
        Duration listChangedAt = stage.now();

        Worker(Instance instance) {
            Partitions.Builder builder = Partitions.of(instance.cluster())
                    .count(settings.count())
                    .onAcquire((partition, state) -> onAcquire(this, partition, state))
                    .onRelease(partition -> onRelease(this, partition))
                    .onRequest(TOUCH, request -> onRequest(this, request));
            if (settings.merge()) {
                builder.onConflict(PartitionsRun.this::merge);
            }
            if (settings.ownExecutor()) {
                builder.executor(task -> {
                    var unused = instance.scheduler().schedule(task, EXECUTOR_MILLIS, TimeUnit.MILLISECONDS);
                });
            }
            this.instance = instance;
            this.partitions = (settings.service() ? builder.amongService(SERVICE) : builder).build();
        }
    }

    PartitionsRun(Stage stage, PartitionsWorkload.Settings settings) {
        this.stage = stage;
        this.settings = settings;
        this.transfer = settings.settlingTime(stage.network().bandwidth());
        this.separations = new Separations(stage, FAILOVER_DELAY, queueing());
        this.histories = Stream.generate(() -> new PartitionStates(stage, settings.merge()))
                .limit(settings.count())
                .toList();
        stage.work(settings.every(), this::request);
        stage.atArrival(this::request);
        stage.after(WATCH, this::watch);
    }

    /** Returns how long an answer and the next request can wait behind the states that a member's connections have taken. */
    private Duration queueing() {
        long bandwidth = stage.network().bandwidth();
        long bytes = Math.min((long) settings.count() * settings.stateBytes(), Conditions.mostQueuedBytes(stage));
        return bandwidth == 0 ? Duration.ZERO : Duration.ofMillis(2_000 * bytes / bandwidth);
    }

    @Override
    public void started(Instance instance) {
        separations.started(instance);
        addresses.add(instance.cluster().self().address());
        if (!isBystander(instance)) {
            workers.put(instance.id(), new Worker(instance));
            if (settings.service()) {
                var unused = instance.cluster().services().register(Service.of(SERVICE, 80));
            }
        }
    }

    private boolean isBystander(Instance instance) {
        return settings.bystander() && instance.machine() == stage.machines() - 1;
    }

    /** Returns whether the settings give partitions to a member that never takes them. */
    private boolean misconfigured() {
        return settings.bystander() && !settings.service();
    }

    @Override
    public CompletionStage<?> stopping(Instance instance) {
        Worker worker = workers.get(instance.id());
        CompletableFuture<Void> drained = new CompletableFuture<>();
        if (worker == null) {
            return CompletableFuture.completedFuture(null);
        }
        worker.stoppingAt = stage.now();
        if (settings.service()) {
            var unused = instance.cluster().services().deregister(SERVICE);
        }
        Runnable next = () -> {
            if (settings.closeFirst()) {
                worker.partitions.close();
            }
            drained.complete(null);
        };
        var unused = instance.scheduler().schedule(next, settings.service() ? 2 : 0, TimeUnit.SECONDS);
        return drained;
    }

    @Override
    public void ended(Instance instance) {
        Worker worker = workers.get(instance.id());
        if (worker == null) {
            return;
        }
        worker.endedAt = stage.now();
        if (instance.phase() == Phase.LEFT
                && stage.owes(Promise.LEAVE_RELEASES, Excuse.LEAVE_TIMEOUT.when(timedOut(worker)))
                && !worker.held.isEmpty()) {
            throw stage.violation(instance, "it has left without onRelease\nof the partitions " + worker.held);
        }
        worker.held.stream().forEach(latest::remove);
        for (int partition = 0; partition < settings.count(); partition++) {
            histories.get(partition).ended(instance, mayHaveTaken(worker, partition));
        }
    }

    /** Returns whether a process may have had a state that its application has not seen. */
    private boolean mayHaveTaken(Worker worker, int partition) {
        return worker.partitions.map().owns(worker.instance.name(), partition)
                || !Conditions.spared(
                        stage,
                        worker.instance,
                        Objects.requireNonNullElse(worker.endedAt, stage.now()).minus(NEWS),
                        Conditions.STALLS);
    }

    // ---- holders and states

    private void onAcquire(Worker worker, int partition, byte[] bytes) {
        if (worker.held.get(partition)) {
            throw stage.violation(worker.instance, "it acquired partition " + partition + " twice");
        }
        worker.held.set(partition);
        if (holders(partition).size() > 1) {
            checkOneHolder(worker, false);
        }
        long state = bytes.length == 0 ? 0 : ByteBuffer.wrap(bytes).getLong();
        if (bytes.length != 0 && bytes.length != settings.stateBytes()) {
            throw stage.violation(worker.instance, "it got a state of " + bytes.length + " bytes");
        }
        Release release = latest.remove(partition);
        PartitionStates history = histories.get(partition);
        Set<Beginning> content = states.get((int) state);
        boolean lost = release != null
                && stage.owes(
                        Promise.STATE_ARRIVES, split(release, worker, partition).or(mayBeLost(release, partition)))
                && !history.isLatest(content, state);
        worker.contents.put(partition, history.acquired(worker.instance, content, state));
        worker.heldSince.put(partition, stage.now());
        if (release != null && lost) {
            throw stage.violation(
                    worker.instance,
                    "it acquired partition " + partition + (state == 0 ? " without state" : " with an old state") + "\n"
                            + release.by().instance.name() + " released it at " + release.at());
        }
    }

    private byte[] onRelease(Worker worker, int partition) {
        if (!worker.held.get(partition)) {
            throw stage.violation(worker.instance, "it released partition " + partition + ", which it does not hold");
        }
        worker.held.clear(partition);
        latest.put(
                partition,
                new Release(worker, stage.now(), histories.get(partition).contested()));
        Set<Beginning> content = requireNonNull(worker.contents.remove(partition));
        histories.get(partition).released(worker.instance, content, states.size());
        return newState(content);
    }

    private byte[] merge(byte[] ours, byte[] theirs) {
        Set<Beginning> both = new LinkedHashSet<>();
        Stream.of(ours, theirs)
                .forEach(state ->
                        both.addAll(states.get((int) ByteBuffer.wrap(state).getLong())));
        long merged = states.size();
        Stream.of(ours, theirs)
                .forEach(state -> histories.forEach(
                        each -> each.merged(ByteBuffer.wrap(state).getLong(), merged)));
        return newState(both);
    }

    private byte[] newState(Set<Beginning> content) {
        states.add(content);
        return ByteBuffer.allocate(settings.stateBytes())
                .putLong(states.size() - 1L)
                .array();
    }

    /** Compares a worker with each other one. Only ticks are counted, so that the share is one of time. */
    private void checkOneHolder(Worker worker, boolean tick) {
        for (Worker other : up()) {
            if (other == worker) {
                continue;
            }
            BitSet both = (BitSet) worker.held.clone();
            both.and(other.held);
            OptionalInt doubled = both.stream()
                    .filter(partition -> !leftOverFromSplit(partition, worker))
                    .max();
            // A leaver whose executor is stuck gives up on its calls of onRelease.
            Excuse excuse = separations
                    .between(worker.instance, other.instance, stage.now())
                    .or(Excuse.LEAVE_TIMEOUT.when(timedOut(worker) || timedOut(other)))
                    .or(Excuse.MISCONFIGURED.when(doubled.isEmpty() && !both.isEmpty()));
            if ((tick ? stage.owesAtTick(Promise.PARTITION_EXCLUSIVE, excuse) : excuse == Excuse.NONE)
                    && doubled.isPresent()) {
                throw stage.violation(
                        null, "partition " + doubled.getAsInt() + " has two holders\n" + names(List.of(worker, other)));
            }
        }
    }

    /** The owner settles which of two holders stays. An owner without a handover leaves that to the next one. */
    private boolean leftOverFromSplit(int partition, Worker holder) {
        boolean stuck = misconfigured()
                && separations.splitSince(Duration.ZERO)
                && stage.instances().stream()
                        .anyMatch(each ->
                                isBystander(each) && holder.partitions.map().owns(each.name(), partition));
        if (stuck) {
            leftOver.set(partition);
        }
        return leftOver.get(partition);
    }

    /** The loser of a conflict is dropped, so the next holder must then reach the winner, wherever that is. */
    private Excuse split(Release release, Worker next, int partition) {
        boolean apart = workers.values().stream()
                .filter(each -> each == release.by()
                        || (release.contested() && (each.endedAt == null || each.endedAt.compareTo(release.at()) >= 0)))
                .anyMatch(
                        each -> Conditions.unlisted(stage, each.instance, next.instance, release.at()) != Excuse.NONE);
        return Excuse.SPLIT.when(leftOver.get(partition)
                || (separations.reconcilingSince(release.at())
                        && (apart || histories.get(partition).forked())));
    }

    private Excuse mayBeLost(Release release, int partition) {
        Worker by = release.by();
        // A crash may also hit the member that has taken the state, before its onAcquire.
        boolean crashed = workers.values().stream()
                .anyMatch(each -> each.instance.phase() == Phase.KILLED
                        && each.endedAt != null
                        && each.endedAt.compareTo(release.at()) >= 0
                        && (each == by || mayHaveTaken(each, partition)));
        Excuse excuse = Excuse.ENDED.when(crashed);
        Duration stoppingAt = by.stoppingAt;
        if (stoppingAt == null) {
            return excuse;
        }
        Duration until = by.endedAt == null ? stage.now() : by.endedAt;
        boolean hindered = disturbedSince(stoppingAt.minus(SETTLING));
        Duration known = stoppingAt.minus(hindered ? SETTLING : NEWS);
        boolean heir = workers.values().stream()
                .anyMatch(other -> other.instance.startedAt().compareTo(known) <= 0
                        && (other.stoppingAt == null || other.stoppingAt.compareTo(until) > 0)
                        && (other.endedAt == null || other.endedAt.compareTo(until) > 0));
        return excuse.or(Excuse.NO_HEIR.when(!heir))
                .or(Excuse.LEAVE_TIMEOUT.when(timedOut(by) && (hindered || misconfigured() || slow())));
    }

    private boolean timedOut(Worker worker) {
        Duration until = worker.endedAt == null ? stage.now() : worker.endedAt;
        // Its clock may run fast.
        return worker.stoppingAt != null
                && until.minus(worker.stoppingAt).plus(WATCH).compareTo(LEAVE_TIMEOUT) >= 0;
    }

    /** A starting member waits for a seed whose machine is off or was replaced, until its join times out. */
    private boolean seedMayBeSilent(Duration since) {
        return stage.disturbedSince(since, each -> each.kind() == Kind.START)
                && (addresses.size() > stage.machines()
                        || stage.disturbedSince(Duration.ZERO, each -> each.kind() == Kind.CRASH));
    }

    private boolean slow() {
        return transfer.compareTo(NEWS) > 0;
    }

    private boolean disturbedSince(Duration time) {
        return stage.disturbedSince(time, each -> !HARMLESS.contains(each.kind()));
    }

    // ---- requests

    private void request(Instance instance) {
        Worker worker = workers.get(instance.id());
        if (worker == null) {
            return;
        }
        int id = requests++;
        String key = "key-" + id;
        Duration sent = stage.now();
        int partition = worker.partitions.partition(key);
        Optional<Worker> holder = holders(partition).stream()
                .filter(each -> worker.partitions.map().owns(each.instance.name(), partition))
                .findFirst();
        var unused = worker.partitions.request(key, TOUCH, String.valueOf(id)).whenComplete((reply, failure) -> {
            completed.set(id);
            stage.after(Duration.ZERO, () -> {
                Excuse excuse = holder.filter(each -> keeps(each, partition, sent))
                        .map(each -> onTheWay(instance, each.instance, sent))
                        .orElseGet(() -> duringMove(
                                instance, sent, failure == null || failure instanceof MemberUnreachableException));
                onOutcome(instance, key, excuse.or(Excuse.FULL_LINK.when(slow())), reply, failure);
            });
        });
        stage.after(TIMEOUT.plusSeconds(1), () -> {
            if (!completed.get(id) && instance.isUp() && !disturbedSince(sent)) {
                throw stage.violation(instance, "request " + id + " has outlasted its timeout");
            }
        });
    }

    private String onRequest(Worker worker, KeyRequest<String> request) {
        int id = Integer.parseInt(request.payload());
        stage.checks(Promise.KEY_CALL_RUNS_ONCE);
        String problem = "";
        if (!worker.held.get(worker.partitions.partition(request.key()))) {
            problem = "request " + id + " ran at a member that does not hold its partition";
        } else if (handled.get(id)) {
            problem = "request " + id + " ran twice";
        }
        handled.set(id);
        if (!problem.isEmpty()) {
            // A handler's exception would only reach the sender.
            var violation = stage.violation(worker.instance, problem);
            stage.after(Duration.ZERO, () -> {
                throw violation;
            });
        }
        return request.key();
    }

    private void onOutcome(Instance sender, String key, Excuse excuse, String reply, @Nullable Throwable failure) {
        if (failure == null && !reply.equals(key)) {
            throw stage.violation(sender, "the request to " + key + " got the reply of " + reply);
        }
        if (stage.owes(Promise.KEY_CALL_SUCCEEDS, excuse) && failure != null) {
            throw stage.violation(sender, "a request failed without a fault\n" + failure);
        }
    }

    private static boolean keeps(Worker worker, int partition, Duration since) {
        return worker.held.get(partition)
                && worker.instance.phase() == Phase.RUNNING
                && requireNonNull(worker.heldSince.get(partition)).compareTo(since) <= 0;
    }

    /** A request to a partition that stays with its owner depends on those two members alone. */
    private Excuse onTheWay(Instance sender, Instance holder, Duration sent) {
        return Conditions.ended(sender, holder)
                .or(Conditions.between(stage, sender, holder, sent.minus(Conditions.DEAD_LINK)))
                .or(Conditions.unlisted(stage, sender, holder, sent))
                .or(Conditions.dropped(stage, sender, holder, sent.minus(Conditions.IDLE_LINK)));
    }

    /** A move needs an answer from every member. */
    private Excuse duringMove(Instance sender, Duration sent, boolean mayBeUnreachable) {
        Duration before = sent.minus(SETTLING);
        return Conditions.ended(sender, sender)
                .or(Excuse.MISCONFIGURED.when(misconfigured()))
                .or(Excuse.SPLIT.when(separations.splitSince(before)))
                .or(Excuse.RECENT_FAULT.when(disturbedSince(before)
                        || (lastVerdictDue.compareTo(before) >= 0
                                && stage.disturbedSince(Duration.ZERO, each -> each.kind() == Kind.CRASH))))
                .or(Excuse.SILENT_SEED.when(seedMayBeSilent(sent.minus(TIMEOUT).minus(NEWS))))
                .or(Excuse.NO_HEIR.when(lastShortage.compareTo(sent) >= 0))
                .or(Excuse.any(
                        stage.instances(),
                        other -> Conditions.dropped(stage, sender, other, before.minus(Conditions.IDLE_LINK))
                                .when(mayBeUnreachable)));
    }

    // ---- what holds over time

    private void watch() {
        List<Worker> up = up();
        separations.watch();
        if (running().isEmpty()) {
            lastShortage = stage.now();
        }
        if (separations.verdictsAreDue()) {
            lastVerdictDue = stage.now();
        }
        up.forEach(this::checkMap);
        Duration quiet = stage.now().minus(SETTLING).minus(transfer);
        boolean settled = !quiet.isNegative()
                && lastVerdictDue.compareTo(quiet) < 0
                && !separations.splitSince(quiet)
                && !stage.disturbedSince(quiet, this::unsettles);
        if (settled) {
            leftOver.clear();
            checkSettled();
        } else {
            running().forEach(worker -> checkHolds(worker, false));
        }
        up.forEach(worker -> checkOneHolder(worker, true));
        if (stage.working() || !settled) {
            stage.after(WATCH, this::watch);
        }
    }

    /** An owner needs only the members that it lists, so one side of a split must settle, too. */
    private void checkHolds(Worker worker, boolean settled) {
        Instance owner = worker.instance;
        boolean deadLinks = stage.disturbedSince(
                stage.now().minus(Conditions.IDLE_LINK), each -> each.kind() == Kind.DROPPED_CONNECTIONS);
        Duration since = stage.now()
                .minus(deadLinks ? SETTLING : FAILOVER_DELAY.plus(NEWS))
                .minus(transfer);
        List<String> names = owner.cluster().members().stream()
                .filter(Separations::answers)
                .map(ClusterMember::name)
                .toList();
        List<Instance> listed = stage.instances().stream()
                .filter(other -> names.contains(other.name()))
                .toList();
        if (!names.equals(worker.listed) || listed.size() < names.size()) {
            worker.listed = names;
            worker.listChangedAt = stage.now();
        }
        Excuse excuse = Excuse.RECENT_FAULT
                .when(worker.listChangedAt.compareTo(since) >= 0
                        || workers.values().stream()
                                .anyMatch(each -> listed.contains(each.instance)
                                        && (each.mapChangedAt.compareTo(since) >= 0
                                                || each.mapVersion != worker.mapVersion))
                        || lastVerdictDue.compareTo(since) >= 0)
                .or(Excuse.any(
                        listed,
                        other -> Conditions.between(stage, owner, other, since)
                                .or(Conditions.unlisted(stage, owner, other, since))));
        if (stage.owesAtTick(Promise.PARTITION_HELD, excuse.when(!settled))) {
            for (int partition : worker.partitions.mine()) {
                if (!worker.held.get(partition)) {
                    throw stage.violation(
                            owner,
                            "it owns partition " + partition + " and does not hold it\nholders: "
                                    + names(holders(partition)));
                }
            }
        }
    }

    private boolean unsettles(Disturbance disturbance) {
        return switch (disturbance.kind()) {
            case CLOCK, DRIFT, DISK -> false;
            case CUT_LINK ->
                separations.noThird() || stage.now().minus(disturbance.from()).compareTo(SETTLING) < 0;
            default -> true;
        };
    }

    private void checkMap(Worker worker) {
        Instance instance = worker.instance;
        PartitionMap map = worker.partitions.map();
        if (map.version() != worker.mapVersion) {
            worker.mapVersion = map.version();
            worker.mapChangedAt = stage.now();
        }
        List<ClusterMember> members = new ArrayList<>(instance.cluster().members());
        members.removeIf(member -> member.tags().containsKey("hearsay-closed/default"));
        if (settings.service()) {
            List<String> providers = instance.cluster().services().allInstances(SERVICE).stream()
                    .map(ServiceInstance::member)
                    .toList();
            // The catalog does not show what a damped member offers.
            members.removeIf(member -> !(member.damped() ? map.members() : providers).contains(member.name()));
        }
        PartitionMap right = map.withMembers(members);
        if (!stage.owesAtTick(
                        Promise.MAP_FOLLOWS,
                        Conditions.ended(instance, instance).or(Excuse.STALLED.when(instance.isPaused())))
                || right.equals(map)) {
            worker.mapAgreedAt = stage.now();
        } else if (stage.now().minus(worker.mapAgreedAt).compareTo(NEWS) > 0) {
            throw stage.violation(
                    instance, "its map does not follow its members\n" + map.members() + ", not " + right.members());
        }
    }

    private void checkSettled() {

        List<String> owners = stage.instances().stream()
                .filter(each -> !isBystander(each) || misconfigured())
                .map(Instance::name)
                .sorted()
                .toList();
        for (Worker worker : running()) {
            PartitionMap map = worker.partitions.map();
            if (!map.members().equals(owners)) {
                throw stage.violation(
                        worker.instance, "its map has the wrong members\n" + map.members() + ", not " + owners);
            }
            checkHolds(worker, true);
            for (int partition : worker.partitions.mine()) {
                histories
                        .get(partition)
                        .settled(worker.instance, requireNonNull(worker.contents.get(partition)), transfer);
            }
            worker.partitions.mine().forEach(latest::remove);
            checkWarnings(worker);
        }
    }

    private void checkWarnings(Worker worker) {
        List<String> warnings = worker.partitions.warnings();
        List<String> idle = stage.instances().stream()
                .filter(each -> isBystander(each) && misconfigured())
                .map(Instance::name)
                .toList();
        boolean right = idle.isEmpty()
                ? warnings.isEmpty()
                : warnings.stream().anyMatch(warning -> warning.contains(": " + idle.get(0) + "."));
        boolean early =
                !idle.isEmpty() && stage.now().minus(worker.mapChangedAt).compareTo(WARNING) <= 0;
        if (stage.owes(Promise.ABSENT_OWNER_NAMED, Excuse.STARTING.when(early)) && !right) {
            throw stage.violation(
                    worker.instance,
                    "its warnings are wrong\nowners without a handover: " + idle + ", but " + warnings);
        }
    }

    @Override
    public void verify() {
        if (!separations.splitSince(stage.now().minus(SETTLING))) {
            checkSettled();
            up().forEach(worker -> checkOneHolder(worker, false));
        }
    }

    private List<Worker> up() {
        return stage.instances().stream()
                .filter(each -> workers.containsKey(each.id()))
                .map(each -> workers.get(each.id()))
                .toList();
    }

    private List<Worker> running() {
        return up().stream()
                .filter(each -> each.instance.phase() == Phase.RUNNING)
                .toList();
    }

    private List<Worker> holders(int partition) {
        return up().stream().filter(each -> each.held.get(partition)).toList();
    }

    private static List<String> names(List<Worker> some) {
        return some.stream().map(each -> each.instance.name()).toList();
    }
}
