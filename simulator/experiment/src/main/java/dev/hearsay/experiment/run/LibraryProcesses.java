package dev.hearsay.experiment.run;

import dev.hearsay.api.Lifecycle;
import dev.hearsay.core.Prng;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.scenario.Deployment;
import dev.hearsay.experiment.scenario.Members;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.workload.Coverage;
import dev.hearsay.experiment.workload.Disturbance;
import dev.hearsay.experiment.workload.Instance;
import dev.hearsay.experiment.workload.Instance.Phase;
import dev.hearsay.experiment.workload.WorkloadRun;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import dev.hearsay.sim.cluster.StoreCopy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Processes that run the library and the scenario's workloads. They join through their seeds, and leave as applications do. */
final class LibraryProcesses implements Processes {
    /** A process that was told to stop is killed if it has not exited after this time, plus the protocol's leave timeout. */
    static final Duration STOP_TIMEOUT = Duration.ofMinutes(2);

    /** A run with less time left has no final round. */
    private static final Duration FINAL_ROUND = Duration.ofSeconds(90);

    final SimulatedClusters fixture;
    final Contacts contacts;

    private final Scenario scenario;
    private final Deployment deployment;
    private final Recovery recovery;
    private final long seed;
    private final IntConsumer supervisor;
    private final BitSet stores;
    private final BitSet seeds;
    private final BitSet replacedStores = new BitSet();
    private final List<WorkloadRun> workloads = new ArrayList<>();
    private final List<LibraryInstance> latest = new ArrayList<>();
    private final List<Disturbance> disturbances = new ArrayList<>();
    private final List<Consumer<Instance>> atArrival = new ArrayList<>();
    private int starts;
    private LongSupplier excusedChecks = () -> 0;
    private boolean hadFinalRound;

    /** @param supervisor kills a process that has not stopped in time, so that the run's records know of it */
    LibraryProcesses(Scenario scenario, Deployment deployment, long seed, IntConsumer supervisor) {
        this.supervisor = supervisor;
        this.scenario = scenario;
        this.deployment = deployment;
        this.recovery = new Recovery(scenario);
        this.seed = seed;
        Members members = scenario.members();
        Prng random = new Prng(Prng.mix(seed + 0x5EED));
        this.stores = deployment.stores().choose(members, new BitSet(), random);
        this.seeds = deployment.seeds().choose(members, new BitSet(), random);
        SimulatedClustersBuilder builder = SimulatedClusters.of(members.count())
                .seed(seed)
                .config(scenario.config())
                .state(scenario.state())
                .network(scenario.network().base())
                .durable(stores::get)
                .seeds(seeds.stream().toArray())
                .uptimes(machine ->
                        Duration.ofNanos(random.delayBelow(deployment.uptime().toNanos() + 1)));
        int voters = deployment.workloads().values().stream()
                .mapToInt(plan -> plan.voters(members.count()))
                .max()
                .orElse(0);
        var plans = deployment.workloads().values();
        builder.voters(machine -> {
            boolean stray = plans.stream().anyMatch(plan -> plan.isStray(machine, members.count()));
            return IntStream.range(0, voters)
                    .mapToObj(voter -> stray && voter == 0 ? "typo" : "n" + voter)
                    .toList();
        });
        plans.stream().map(plan -> plan.maxLeaseTerm()).max(Duration::compareTo).ifPresent(builder::maxLeaseTerm);
        scenario.network()
                .zones(members)
                .ifPresent(zones -> builder.zones(zones)
                        .tags(machine -> Map.of(
                                "zone", members.zones().get(zones.of(machine)).name())));
        this.fixture = (members.start() == Members.Start.TOGETHER ? builder.together() : builder).start();
        this.contacts = new Contacts(fixture);
        fixture.simulation().listen(contacts);
    }

    @Override
    public Simulation simulation() {
        return fixture.simulation();
    }

    @Override
    public void begin(Coverage coverage) {
        long ofEarlierRuns = coverage.excused();
        excusedChecks = () -> coverage.excused() - ofEarlierRuns;
        Duration until = deployment
                .workUntil()
                .orElse(scenario.lastFault().plus(scenario.duration()).dividedBy(2));
        deployment.workloads().forEach((key, plan) -> {
            // Each has random numbers of its own: removing one leaves the others as they are.
            Dice dice = new Dice(Prng.mix(seed ^ Prng.mix(key.hashCode())));
            workloads.add(plan.begin(new LibraryStage(scenario, this, until, dice, coverage)));
        });
        for (int machine = 0; machine < fixture.size(); machine++) {
            latest.add(new LibraryInstance(fixture, machine, starts++, false, false));
        }
        latest.forEach(instance -> workloads.forEach(workload -> workload.started(instance)));
        latest.forEach(this::arrive);
        fixture.after(
                Collections.max(List.of(until, scenario.lastFault())).plus(recovery.time()), this::demandProgress);
    }

    private void demandProgress() {
        if (fixture.now().plus(FINAL_ROUND).compareTo(scenario.duration()) > 0) {
            return;
        }
        if (settledSince(fixture.now())) {
            workloads.forEach(WorkloadRun::verify);
            workloads.forEach(WorkloadRun::probe);
            hadFinalRound = true;
        } else {
            // A stop, and the start that waits for it, can outlast the scenario's last fault.
            fixture.after(Duration.ofSeconds(10), this::demandProgress);
        }
    }

    @Override
    public void report(Measurements measured) {
        if (!workloads.isEmpty()) {
            measured.put(Omissions.CHECKS, (double) excusedChecks.getAsLong());
            measured.put(Omissions.FINAL_ROUND, hadFinalRound ? 0.0 : 1.0);
        }
    }

    boolean settledSince(Duration time) {
        return recovery.isCompleteAt(time, disturbances);
    }

    @Override
    public void at(long nanos, Runnable action) {
        fixture.after(Duration.ofNanos(nanos).minus(fixture.now()), action);
    }

    @Override
    public void runUntil(long nanos) {
        fixture.run(Duration.ofNanos(nanos).minus(fixture.now()));
        if (fixture.now().equals(scenario.duration())) {
            workloads.forEach(WorkloadRun::verify);
        }
    }

    @Override
    public void start(int member, boolean elsewhere) {
        // Its node may have closed at this very moment.
        end(latest.get(member), Phase.LEFT);
        boolean keptStore = stores.get(member) && !replacedStores.get(member);
        boolean lostChanges = keptStore && fixture.hasUnsavedChanges(member);
        if (elsewhere) {
            fixture.restartElsewhere(member);
        } else {
            fixture.restart(member);
        }
        LibraryInstance instance = new LibraryInstance(fixture, member, starts++, keptStore, lostChanges);
        replacedStores.clear(member);
        latest.set(member, instance);
        happened(Disturbance.Kind.START, member);
        workloads.forEach(workload -> workload.started(instance));
        arrive(instance);
    }

    /** Has the workloads act at a process's first instant, and again when it is in the phase READY, which at a voter precedes ready(). */
    private void arrive(Instance instance) {
        Runnable act = () -> atArrival.forEach(action -> action.accept(instance));
        act.run();
        instance.cluster().lifecycle().watch(phase -> {
            if (phase == Lifecycle.Phase.READY) {
                act.run();
            }
        });
    }

    void atArrival(Consumer<Instance> action) {
        atArrival.add(action);
    }

    @Override
    public void kill(int member, boolean power) {
        if (power) {
            fixture.powerOff(member);
        } else {
            fixture.crash(member);
        }
        happened(Disturbance.Kind.CRASH, member);
        end(latest.get(member), Phase.KILLED);
    }

    @Override
    public void leave(int member) {
        LibraryInstance instance = latest.get(member);
        if (instance.phase != Phase.RUNNING) {
            return;
        }
        instance.phase = Phase.STOPPING;
        instance.afterExit.add(disturb(Disturbance.Kind.LEAVE, ScenarioCluster.only(member)));
        instance.scheduler().execute(() -> stop(instance));
        fixture.after(STOP_TIMEOUT.plusNanos(scenario.config().leaveTimeoutNanos()), () -> {
            if (instance.isUp() && simulation().node(member).isUp()) {
                supervisor.accept(member);
            }
        });
    }

    /** Runs inside the process: its applications finish, its node leaves and closes, and it exits. */
    private void stop(LibraryInstance instance) {
        // The workloads decide when their callers have noticed.
        instance.cluster().gracefulLeave().drainPeriod(Duration.ZERO);
        CompletableFuture<?>[] finished = workloads.stream()
                .map(workload -> workload.stopping(instance).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        var _ = CompletableFuture.allOf(finished)
                .thenCompose(done -> instance.cluster().leave())
                .thenCompose(left -> {
                    instance.cluster().close();
                    return instance.cluster().closed();
                })
                .whenComplete((closed, failure) -> fixture.after(Duration.ZERO, () -> {
                    if (failure != null) {
                        throw (RuntimeException) fixture.violation(instance.machine(), "its stop failed: " + failure)
                                .initCause(failure);
                    }
                    end(instance, Phase.LEFT);
                }));
    }

    private void end(LibraryInstance instance, Phase phase) {
        if (instance.isUp()) {
            fixture.exit(instance.machine());
            instance.phase = phase;
            workloads.forEach(workload -> workload.ended(instance));
            instance.afterExit.forEach(action -> fixture.after(Duration.ZERO, action));
        }
    }

    /** Schedules an action for when the machine's process has exited, if it is stopping. */
    void afterStop(int member, Runnable action) {
        if (latest.get(member).phase == Phase.STOPPING) {
            latest.get(member).afterExit.add(action);
        }
    }

    /** Returns a copy of the machine's store; an empty one if it has none. */
    StoreCopy copyStore(int member) {
        return stores.get(member) ? fixture.copyStore(member) : StoreCopy.EMPTY;
    }

    /** Replaces the store of a machine that is down, if it has one. */
    void restoreStore(int member, StoreCopy copy) {
        if (stores.get(member)) {
            fixture.restoreStore(member, copy);
            replacedStores.set(member);
            happened(Disturbance.Kind.DISK, member);
        }
    }

    boolean isSeed(int machine) {
        return seeds.get(machine);
    }

    List<Instance> instances() {
        return latest.stream()
                .<Instance>map(instance -> instance)
                .filter(Instance::isUp)
                .toList();
    }

    List<Disturbance> disturbances() {
        return Collections.unmodifiableList(disturbances);
    }

    boolean isUndisturbed(int member, Disturbance.Kind kind) {
        return disturbances.stream()
                .noneMatch(each -> each.kind() == kind
                        && each.until() == null
                        && each.machines().contains(member));
    }

    private void happened(Disturbance.Kind kind, int member) {
        disturb(kind, ScenarioCluster.only(member)).run();
    }

    @Override
    public Runnable disturb(Disturbance.Kind kind, BitSet members) {
        int index = disturbances.size();
        Disturbance begun = new Disturbance(kind, members.stream().boxed().toList(), fixture.now(), null);
        disturbances.add(begun);
        fixture.after(Duration.ZERO, contacts::onNetworkChanged);
        return () -> {
            disturbances.set(index, new Disturbance(kind, begun.machines(), begun.from(), fixture.now()));
            fixture.after(Duration.ZERO, contacts::onNetworkChanged);
        };
    }
}
