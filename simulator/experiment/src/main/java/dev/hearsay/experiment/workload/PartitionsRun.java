package dev.hearsay.experiment.workload;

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
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The application of {@link PartitionsWorkload}, and its checks. Each release returns a new number as the state.
 *
 * <ul>
 *   <li>A partition has one holder, unless the cluster is split ({@link Separations}).
 *   <li>A new holder gets the latest state, unless there was a split, a crash or a leave that could not hand over.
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
    private long states;
    private int requests;
    private Duration lastShortage = Duration.ZERO;
    private Duration lastVerdictDue = SETTLING.negated();

    private record Release(long state, Worker by, Duration at) {}

    private final class Worker {
        final Instance instance;
        final BitSet held = new BitSet();
        final Partitions partitions;

        @Nullable Duration stoppingAt;

        @Nullable Duration endedAt;

        Duration mapAgreedAt = stage.now();
        Duration mapChangedAt = stage.now();
        long mapVersion;

        Worker(Instance instance) {
            Partitions.Builder builder = Partitions.of(instance.cluster())
                    .count(settings.count())
                    .onAcquire((partition, state) -> onAcquire(this, partition, state))
                    .onRelease(partition -> onRelease(this, partition))
                    .onRequest(TOUCH, request -> onRequest(this, request));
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
        stage.work(settings.every(), this::request);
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
        if (instance.phase() == Phase.LEFT && !worker.held.isEmpty() && !timedOut(worker)) {
            throw stage.violation(instance, "it has left without onRelease\nof the partitions " + worker.held);
        }
        worker.held.stream().forEach(latest::remove);
    }

    // ---- holders and states

    private void onAcquire(Worker worker, int partition, byte[] bytes) {
        if (worker.held.get(partition)) {
            throw stage.violation(worker.instance, "it acquired partition " + partition + " twice");
        }
        worker.held.set(partition);
        checkOneHolder(partition);
        long state = bytes.length == 0 ? 0 : ByteBuffer.wrap(bytes).getLong();
        if (bytes.length != 0 && bytes.length != settings.stateBytes()) {
            throw stage.violation(worker.instance, "it got a state of " + bytes.length + " bytes");
        }
        Release release = latest.remove(partition);
        if (release != null && release.state() != state && !leftOver.get(partition) && !mayBeLost(release)) {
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
        latest.put(partition, new Release(++states, worker, stage.now()));
        return ByteBuffer.allocate(settings.stateBytes()).putLong(states).array();
    }

    private void checkOneHolder(int partition) {
        List<Worker> holders = holders(partition);
        // A leaver whose executor is stuck gives up on its calls of onRelease.
        if (holders.size() > 1
                && !leftOverFromSplit(partition, holders.get(0))
                && !separations.reconcilingSince(stage.now())
                && holders.stream().noneMatch(this::timedOut)) {
            throw stage.violation(null, "partition " + partition + " has two holders\n" + names(holders));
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

    private boolean mayBeLost(Release release) {
        Worker by = release.by();
        // A crash may also hit the member that has taken the state, before its onAcquire.
        if (separations.reconcilingSince(release.at())
                || stage.disturbedSince(release.at(), each -> each.kind() == Kind.CRASH)) {
            return true;
        }
        Duration stoppingAt = by.stoppingAt;
        if (stoppingAt == null) {
            return false;
        }
        Duration until = by.endedAt == null ? stage.now() : by.endedAt;
        boolean hindered = disturbedSince(stoppingAt.minus(SETTLING));
        Duration known = stoppingAt.minus(hindered ? SETTLING : NEWS);
        boolean heir = workers.values().stream()
                .anyMatch(other -> other.instance.startedAt().compareTo(known) <= 0
                        && (other.stoppingAt == null || other.stoppingAt.compareTo(until) > 0)
                        && (other.endedAt == null || other.endedAt.compareTo(until) > 0));
        return !heir || (timedOut(by) && (hindered || misconfigured() || slow()));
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
        var unused = worker.partitions.request(key, TOUCH, String.valueOf(id)).whenComplete((reply, failure) -> {
            completed.set(id);
            stage.after(Duration.ZERO, () -> onOutcome(instance, key, sent, reply, failure));
        });
        stage.after(TIMEOUT.plusSeconds(1), () -> {
            if (!completed.get(id) && instance.isUp() && !disturbedSince(sent)) {
                throw stage.violation(instance, "request " + id + " has outlasted its timeout");
            }
        });
    }

    private String onRequest(Worker worker, KeyRequest<String> request) {
        int id = Integer.parseInt(request.payload());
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

    private void onOutcome(Instance sender, String key, Duration sent, String reply, @Nullable Throwable failure) {
        if (failure == null && !reply.equals(key)) {
            throw stage.violation(sender, "the request to " + key + " got the reply of " + reply);
        }
        Duration before = sent.minus(SETTLING);
        boolean excused = sender.phase() != Phase.RUNNING
                || misconfigured()
                || slow()
                || seedMayBeSilent(sent.minus(TIMEOUT).minus(NEWS))
                || lastShortage.compareTo(sent) >= 0
                || disturbedSince(before)
                || (failure instanceof MemberUnreachableException
                        && stage.disturbedSince(
                                before.minus(Conditions.IDLE_LINK), each -> each.kind() == Kind.DROPPED_CONNECTIONS))
                || (lastVerdictDue.compareTo(before) >= 0
                        && stage.disturbedSince(Duration.ZERO, each -> each.kind() == Kind.CRASH))
                || separations.splitSince(before);
        if (failure != null && !excused) {
            throw stage.violation(sender, "a request failed without a fault\n" + failure);
        }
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
        }
        BitSet once = new BitSet();
        for (Worker worker : up) {
            BitSet twice = (BitSet) worker.held.clone();
            twice.and(once);
            twice.stream().forEach(this::checkOneHolder);
            once.or(worker.held);
        }
        if (stage.working() || !settled) {
            stage.after(WATCH, this::watch);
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
        if (right.equals(map) || !instance.isActive()) {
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
            for (int partition : worker.partitions.mine()) {
                if (!worker.held.get(partition)) {
                    throw stage.violation(
                            worker.instance,
                            "it owns partition " + partition + " and does not hold it\nholders: "
                                    + names(holders(partition)));
                }
            }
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
        if (!right && (idle.isEmpty() || stage.now().minus(worker.mapChangedAt).compareTo(WARNING) > 0)) {
            throw stage.violation(
                    worker.instance,
                    "its warnings are wrong\nowners without a handover: " + idle + ", but " + warnings);
        }
    }

    @Override
    public void verify() {
        if (!separations.splitSince(stage.now().minus(SETTLING))) {
            checkSettled();
            for (int partition = 0; partition < settings.count(); partition++) {
                checkOneHolder(partition);
            }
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
