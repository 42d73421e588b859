package dev.hearsay.experiment.survivable;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.survivable.Script.Action;
import dev.hearsay.experiment.survivable.Script.Fault;
import dev.hearsay.experiment.survivable.Script.Seeding;
import dev.hearsay.experiment.survivable.Script.Step;
import dev.hearsay.experiment.survivable.Script.Trait;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Performs one script, as the operator, the supervisor and the customers. Runs share nothing, so several may go side by side. */
public final class SurvivableRun {
    /** How long the operator waits for a replica to become ready. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** The rest after a fault, before the ledger is compared. It exceeds the minute for which a cache may be bypassed. */
    private static final Duration REST = Duration.ofSeconds(75);

    /** Longer than a request's timeout. */
    private static final Duration CALLS_END = Duration.ofSeconds(15);

    /** The longest time between two steady customers. */
    private static final int CUSTOMER_MILLIS = 1_500;

    private static final double PACKET_LOSS = 0.05;

    private final Script script;
    private final Platform platform;
    private final SimulatedClusters clusters;
    private final Ledger ledger;
    private final World world;
    private final Jobs jobs;
    private final WriteFaults writeFaults;
    private final Dice dice;
    private final Map<Integer, Application> running = new TreeMap<>();
    private final StringBuilder history = new StringBuilder();
    private final Set<String> powerless = new LinkedHashSet<>();
    private boolean serving;
    private boolean faultPending;
    private boolean outagePending;
    private boolean rolloutStopped;

    /**
     * The result of a run.
     *
     * @param violation what went wrong, with a summary in the first line
     * @param history the application, and what happened to the processes
     * @param seconds of virtual time
     * @param inputs that the members took
     */
    public record Result(Optional<String> violation, String history, double seconds, long inputs) {}

    private SurvivableRun(Script script, Platform platform) {
        this.script = script;
        this.platform = platform;
        this.clusters = platform.clusters();
        this.ledger = new Ledger(clusters, script);
        this.world = new World(
                clusters, script, ledger, new Database(clusters), new Bugs(script.seed() - 1), running.values());
        this.jobs = new Jobs(world);
        this.writeFaults = new WriteFaults(world);
        this.dice = new Dice(script.seed());
    }

    /** Draws a script and performs it. Equal arguments give equal results. */
    public static Result run(long number, SwitchedOff off) {
        return run(RandomScript.draw(number, off));
    }

    static Result run(Script script) {
        try (Platform platform = new Platform(script)) {
            return new SurvivableRun(script, platform).result();
        }
    }

    private Result result() {
        String violation = null;
        try {
            operate();
            verify();
            splitOffProxies();
            List<Integer> last = List.copyOf(running.keySet());
            stopAll();
            cutPower(last);
        } catch (InvariantViolation e) {
            violation = e.getMessage() + (e.getCause() == null ? "" : "\ncaused by " + stackTrace(e.getCause()));
        } catch (RuntimeException e) {
            violation = "unexpected " + stackTrace(e);
        }
        return new Result(
                Optional.ofNullable(violation),
                script.describe() + history,
                seconds(),
                clusters.simulation().totals().inputs());
    }

    private void operate() {
        for (int machine = 0; machine < clusters.size(); machine++) {
            clusters.crash(machine);
        }
        if (script.seeding() == Seeding.SEPARATE_MEMBER) {
            launch(0, "starts as the seed", false);
        }
        perform(script.steps().get(0));
        platform.onInstalled();
        int initialKeys = running.values().iterator().next().loadInitialData();
        if (script.has(Trait.SCHEDULES)) {
            clusters.await("a daily job has not run", jobs::hasDailyRun, PATIENCE);
        }
        // The operations meet a service that has loaded its partitions.
        clusters.run(Duration.ofMillis(5_000 + (long) script.allLoads()));
        clusters.await(
                "the initial data has not spread",
                () -> running.values().stream().allMatch(each -> each.keyCount() == initialKeys),
                PATIENCE);
        serving = true;
        world.bugs().setPercent(script.mishaps().throwPercent());
        serveSteadily();
        for (int index = 1; index < script.steps().size() && !rolloutStopped; index++) {
            Step step = script.steps().get(index);
            if (index == script.fault().step()) {
                scheduleFault(step.pause() + script.fault().offset());
            }
            if (index == script.mishaps().step()) {
                scheduleOutage(step.pause() + script.mishaps().offset());
            }
            SteadyWrites.beforeStep(world, index);
            clusters.run(Duration.ofMillis(step.pause()));
            // A step can be over in milliseconds, which the steady customers would miss.
            serveEverywhere();
            after(dice.between(0, 3), this::serveEverywhere);
            after((int) dice.spread(1, 1_500), this::serveEverywhere);
            perform(step);
        }
        clusters.await(() -> !faultPending && !outagePending, PATIENCE);
        clusters.run(CALLS_END);
        serving = false;
        world.bugs().setPercent(0);
    }

    private void verify() {
        if (script.hasFault(Fault.Kind.FULL_STATE)) {
            clusters.run(CALLS_END);
            writeFaults.verifyAndMakeRoom();
        }
        boolean calm = script.isFaultless() && script.mishaps().equals(Mishaps.NONE);
        clusters.run((calm ? CALLS_END : REST).plusMillis(script.allLoads()));
        ledger.verifyHolders();
        running.values().forEach(Application::verify);
        ledger.topic().verifyConfirmations();
        removeLostMember();
        ledger.beginFinalRound();
        verifyReads();
        // One request to each instance of the service.
        for (int round = 0; round <= running.size(); round++) {
            serveEverywhere();
        }
        clusters.run(CALLS_END);
        running.values().forEach(Application::verifyFinalRound);
        if (script.has(Trait.SCHEDULES)) {
            jobs.verifyProgress();
        }
    }

    /** Caches wait for a machine without power, until the operator follows their condition's remedy. */
    private void removeLostMember() {
        for (int machine : running.keySet()) {
            Cluster cluster = clusters.cluster(machine);
            if (cluster.conditions().current().stream()
                    .anyMatch(each -> each.name().equals("cache_degraded")
                            && powerless.stream().anyMatch(each.detail()::contains))) {
                note(machine, "forces the member without power to leave");
                powerless.forEach(name -> {
                    var _ = cluster.forceLeave(name, false);
                });
                clusters.run(CALLS_END);
                return;
            }
        }
    }

    /** Comes before the final round's writes, because a write that is fenced makes its holder reload. */
    private void verifyReads() {
        List<Application> replicas =
                running.values().stream().filter(Application::isServing).toList();
        Application reader = dice.pick(replicas);
        replicas.forEach(each -> each.verifyReads(each == reader ? ledger.updatedKeys() : List.of()));
        clusters.await("a call has not ended", () -> replicas.stream().noneMatch(Application::hasOpenCalls), CALLS_END);
    }

    private void splitOffProxies() {
        Proxies proxies = new Proxies(world);
        if (proxies.count() > 0) {
            note("proxies start, and are then cut off together: " + proxies.count());
            proxies.verifySplit(dice);
        }
    }

    /** The last members have no successor, but must release their partitions and exit in time too. */
    private void stopAll() {
        running.forEach((machine, application) -> supervise(machine, application, clusters.cluster(machine)::leave));
        clusters.await(running::isEmpty, PATIENCE);
        ledger.throwIfBroken();
    }

    private void cutPower(List<Integer> machines) {
        if (script.setup().hasStores() && machines.size() > 1) {
            note("the replicas start again, and lose power together");
            new PowerCut(world, machines).verify(dice);
            ledger.throwIfBroken();
        }
    }

    private void serveSteadily() {
        if (serving) {
            serve(dice.pick(List.copyOf(running.keySet())));
            after(dice.between(1, CUSTOMER_MILLIS), this::serveSteadily);
        }
    }

    private void serveEverywhere() {
        running.keySet().forEach(this::serve);
    }

    private void serve(int machine) {
        if (!clusters.simulation().node(machine).isPaused()) {
            requireNonNull(running.get(machine)).serve();
        }
    }

    private void perform(Step step) {
        for (int machine : step.machines()) {
            switch (step.action()) {
                case START -> launchReplica(machine);
                case STOP -> signal(machine);
                case START_AND_ABORT -> {
                    launchReplica(machine);
                    after((int) dice.spread(1, 1_000), () -> signal(machine));
                }
                case RUN_JOB -> {
                    Application job = launch(machine, "starts a job", false);
                    supervise(machine, job, job::runJob);
                }
            }
        }
        if (step.action() == Action.START) {
            if (faultPending && script.rolloutMayStop()) {
                awaitReadyOrRollBack(step.machines());
            } else {
                step.machines().forEach(this::awaitReady);
            }
        }
    }

    private void awaitReadyOrRollBack(List<Integer> machines) {
        List<Application> started = machines.stream().map(running::get).toList();
        Duration deadline = clusters.now().plusMillis(Script.ROLLOUT_DEADLINE);
        clusters.await(
                () -> started.stream().allMatch(Application::isReady)
                        || clusters.now().compareTo(deadline) >= 0,
                PATIENCE);
        for (Application replica : started) {
            note(replica.machine(), replica.isReady() ? "is ready" : "is not ready, which stops the rollout");
            if (!replica.isReady()) {
                rolloutStopped = true;
                supervise(replica.machine(), replica, replica::rollBack);
            }
        }
    }

    private void launchReplica(int machine) {
        launch(machine, "starts", script.has(Trait.JOINS_LATE)).startReplica();
        if (script.has(Trait.SCHEDULES)) {
            jobs.register(machine);
        }
    }

    private Application launch(int machine, String what, boolean joinsLate) {
        clusters.await(() -> !running.containsKey(machine), PATIENCE);
        note(machine, what);
        Runnable giveSeeds = platform.start(machine);
        Application application = new Application(world, machine);
        if (joinsLate) {
            application.joinLater(giveSeeds);
        } else {
            giveSeeds.run();
        }
        running.put(machine, application);
        return application;
    }

    private void awaitReady(int machine) {
        Application application = running.get(machine);
        if (application != null) {
            clusters.await(
                    "n" + machine + ": the replica is not ready",
                    () -> application.isReady() || !running.containsKey(machine),
                    PATIENCE);
            note(machine, application.isReady() ? "is ready" : "was never ready");
            application.verifyReadiness();
        }
    }

    private void signal(int machine) {
        Application application = running.get(machine);
        if (application != null) {
            note(machine, "gets the stop signal");
            supervise(machine, application, application::shutDown);
        }
    }

    private void supervise(int machine, Application application, Supplier<CompletableFuture<?>> lastWork) {
        var _ = clusters.terminate(machine, Duration.ofMillis(Script.GRACE), lastWork)
                .thenAccept(inTime -> {
                    if (running.remove(machine, application)) {
                        note(machine, "has ended");
                        application.onEnded();
                        jobs.onEnded(machine);
                        ledger.onStopped(machine, inTime);
                    }
                });
    }

    private void scheduleFault(int millis) {
        faultPending = true;
        if (script.hasFault(Fault.Kind.KILL, Fault.Kind.POWER_OFF)) {
            after(
                    Math.max(0, millis - (int) dice.spread(1, 20)),
                    () -> Optional.ofNullable(running.get(script.fault().victim()))
                            .ifPresent(Application::beforeKill));
        }
        after(millis, () -> strike(script.fault()));
    }

    private void scheduleOutage(int millis) {
        Mishaps mishaps = script.mishaps();
        outagePending = true;
        after(millis, () -> {
            note("the database " + Script.words(mishaps.outage()));
            world.database().beginOutage(mishaps.outage(), mishaps.lasts());
        });
        after(millis + mishaps.lasts(), () -> {
            note("the database is back");
            outagePending = false;
        });
    }

    private void strike(Fault fault) {
        int victim = fault.victim();
        boolean up = clusters.simulation().node(victim).isUp();
        Fault.Kind kind = up ? fault.kind() : Fault.Kind.NONE;
        String peer = kind == Fault.Kind.CUT_LINK ? " to n" : kind == Fault.Kind.CUT_OFF_HOLDER ? " with n" : null;
        note(victim, "has the fault: " + Script.words(kind) + (peer == null ? "" : peer + fault.peer()));
        switch (kind) {
            case NONE -> {}
            case KILL -> {
                writeOff(victim);
                clusters.crash(victim);
            }
            case POWER_OFF -> {
                writeOff(victim);
                powerless.add(clusters.cluster(victim).self().name());
                clusters.powerOff(victim);
            }
            case PAUSE -> pause(victim, fault.lasts());
            case ISOLATE -> clusters.isolate(victim);
            case CUT_LINK -> cutLink(victim, fault.peer());
            case DROP_CONNECTIONS -> clusters.dropConnections(victim);
            case PACKET_LOSS -> clusters.loss(PACKET_LOSS);
            case FLAPPING -> {
                for (int start = 0; start < fault.lasts(); start += Script.FLAP_CYCLE) {
                    after(start, () -> pause(victim, Script.FLAP_PAUSE));
                }
            }
            case FULL_STATE, HUNG_DISK, SLOW_MEMBER, CUT_OFF_HOLDER -> writeFaults.begin();
            case FIREWALL, DNS_FAILS, DNS_LAGS, LOAD_BALANCER, DUPLICATE_NAME, SMALLER_HEAP -> platform.setFault(kind);
        }
        after(fault.lasts(), () -> {
            if (fault.lasts() > 0) {
                note(victim, "has the fault no longer");
            }
            clusters.heal().loss(0);
            writeFaults.end();
            platform.setFault(Fault.Kind.NONE);
            faultPending = false;
        });
    }

    private void cutLink(int victim, int peer) {
        Simulation network = clusters.simulation();
        if (script.cutsOneWay()) {
            network.cut(List.of(network.node(victim)), List.of(network.node(peer)));
        } else {
            clusters.cutLink(victim, peer);
        }
        if (script.hasLastingCut()) {
            after(Script.CUT_SETTLES, ledger::onCutSettled);
        }
    }

    private void pause(int machine, int millis) {
        clusters.pause(machine);
        after(millis, () -> clusters.resume(machine));
    }

    /** A stopping process does not count as a second copy, because the victim may be the member that it has handed its writes to. */
    private void writeOff(int victim) {
        Set<String> soleCopies =
                new LinkedHashSet<>(requireNonNull(running.remove(victim)).keys());
        running.values().stream()
                .filter(other -> !other.isStopping())
                .forEach(other -> soleCopies.removeAll(other.keys()));
        ledger.onKilled(victim, soleCopies);
        jobs.onEnded(victim);
    }

    private void after(int millis, Runnable action) {
        clusters.after(Duration.ofMillis(millis), action);
    }

    private void note(int machine, String what) {
        note("n" + machine + " " + what);
    }

    private void note(String what) {
        history.append(String.format(Locale.ROOT, "%8.3f s  %s", seconds(), what))
                .append('\n');
    }

    private double seconds() {
        return clusters.now().toNanos() / 1e9;
    }

    private static String stackTrace(Throwable thrown) {
        StringWriter text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
