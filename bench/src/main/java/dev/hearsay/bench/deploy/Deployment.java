package dev.hearsay.bench.deploy;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.hearsay.api.MemberEvent;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Plays Kubernetes on a simulated LAN without faults. A rolling update has the default strategy, with 25 % surge and 25 %
 * unavailable. The lease's voters are a StatefulSet, whose pods keep their names and are replaced one at a time.
 */
final class Deployment implements AutoCloseable {
    static final int MIN_MEMBERS = 8;

    /** Pods that are created together start within this time. */
    private static final int SPREAD_MILLIS = 10_000;

    private static final Duration BOOT = ofSeconds(5);

    /** From a pod's registration until its readiness probe has passed, and the pod gets traffic. */
    private static final Duration PROBE = ofSeconds(1);

    private static final Duration LIMIT = ofMinutes(5);
    private static final int PROGRESS_SECONDS = 5;

    /** One phase of a run. The bytes are the payload sent, for each replica and by the busiest machine. */
    record Phase(Duration took, long meanBytes, long mostBytes, Map<String, Ledger.Timing> timings) {}

    private final int members;
    private final int voters;
    private final boolean allCapabilities;
    private final Consumer<String> progress;
    private final SimulatedClusters sim;
    private final Ledger ledger;
    private final Traffic traffic;
    private final Random random;
    private final Map<String, Pod> running = new LinkedHashMap<>();
    private final List<Pod> serving = new ArrayList<>();
    private final Deque<Pod> outdated = new ArrayDeque<>();
    private int nextMachine;
    private int replaced;

    /** @param allCapabilities false for a service and shared state only */
    Deployment(int members, long seed, boolean allCapabilities, Consumer<String> progress) {
        this.members = members;
        this.voters = allCapabilities ? 3 : 0;
        this.allCapabilities = allCapabilities;
        this.progress = progress;
        this.nextMachine = members;
        this.random = new Random(seed);
        this.sim = SimulatedClusters.of(2 * members - voters)
                .seed(seed)
                .voters(IntStream.range(0, voters).toArray())
                .countStreams()
                .blockingLimit(Duration.ZERO)
                .start();
        this.ledger = new Ledger(sim::now);
        this.traffic = new Traffic(sim, ledger, serving);
    }

    /** Starts all pods, and waits until every member list and catalog is complete. */
    Phase coldStart() {
        IntStream.range(0, sim.size()).forEach(sim::crash);
        sim.dns(name -> shuffledPods().stream().map(pod -> pod.machine).toList());
        return measure(() -> {
            IntStream.range(0, members).forEach(machine -> create(machine, Duration.ZERO, pod -> {}));
            await("the cold start", this::isComplete);
        });
    }

    Phase rest(Duration time) {
        return measure(() -> run(time));
    }

    /** Replaces every pod under traffic, and waits until every member list and catalog is complete. */
    Phase update() {
        return measure(() -> {
            shuffledPods().stream().filter(pod -> pod.machine >= voters).forEach(outdated::add);
            traffic.start(allCapabilities);
            int unavailable = outdated.size() / 4;
            int surge = (outdated.size() + 3) / 4;
            for (int i = 0; i < unavailable; i++) {
                sim.after(ofMillis(random.nextInt(1000)), this::stopOutdated);
            }
            for (int i = 0; i < surge + unavailable; i++) {
                createReplacement();
            }
            replaceVoter(0);
            await("the update", () -> replaced == members && isComplete());
            traffic.stop();
        });
    }

    /** Lets the last calls end, and returns how often each promise was broken in the whole run. */
    Map<String, Integer> audit() {
        run(Traffic.DELIVERY);
        await("a call", () -> ledger.openCalls() == 0);
        serving.forEach(Pod::audit);
        return ledger.violations();
    }

    private List<Pod> shuffledPods() {
        List<Pod> pods = new ArrayList<>(running.values());
        Collections.shuffle(pods, random);
        return pods;
    }

    private void createReplacement() {
        if (nextMachine < sim.size()) {
            create(nextMachine++, BOOT, pod -> {
                onReplaced(pod);
                stopOutdated();
                createReplacement();
            });
        }
    }

    private void replaceVoter(int machine) {
        Pod old = running.get(sim.name(machine));
        if (machine < voters && old != null) {
            stop(
                    old,
                    () -> create(machine, Duration.ZERO, pod -> {
                        onReplaced(pod);
                        replaceVoter(machine + 1);
                    }));
        }
    }

    private void onReplaced(Pod successor) {
        replaced++;
        traffic.callNewcomer(successor);
    }

    private void create(int machine, Duration earliest, Consumer<Pod> onAvailable) {
        sim.after(earliest.plusMillis(random.nextInt(SPREAD_MILLIS)), () -> {
            sim.restartElsewhere(machine);
            Pod pod = new Pod(sim, machine, ledger);
            running.put(pod.name, pod);
            pod.cluster.listen(event -> onEvent(pod, event));
            pod.start(
                    allCapabilities,
                    () -> sim.after(PROBE, () -> {
                        serving.add(pod);
                        onAvailable.accept(pod);
                    }));
        });
    }

    private void onEvent(Pod observer, MemberEvent event) {
        ledger.check(event.kind() != MemberEvent.Kind.FAILED, "a member was reported as failed");
        Pod subject = running.get(event.member().name());
        if (event.kind() == MemberEvent.Kind.JOINED && subject != null) {
            timeArrival(observer, subject);
        }
    }

    private void timeArrival(Pod observer, Pod subject) {
        Duration bothReady = observer.readyAt == null || subject.readyAt == null
                ? sim.now()
                : Collections.max(List.of(observer.readyAt, subject.readyAt));
        ledger.time(Ledger.ARRIVAL, bothReady);
    }

    private void stopOutdated() {
        if (!outdated.isEmpty()) {
            stop(outdated.remove(), () -> {});
        }
    }

    private void stop(Pod pod, Runnable onExit) {
        serving.remove(pod);
        // An arrival that this pod may never hear of is at least this late.
        serving.stream().filter(other -> !pod.lists(other)).forEach(other -> timeArrival(pod, other));
        pod.stop(() -> {
            running.remove(pod.name);
            onExit.run();
        });
    }

    private boolean isComplete() {
        return serving.size() == members
                && running.size() == members
                && (!allCapabilities || (ledger.heldPartitions() == Pod.PARTITIONS && ledger.isLeaseHeld()))
                && serving.stream().allMatch(this::listsAll);
    }

    private boolean listsAll(Pod pod) {
        return sim.simulation().node(pod.machine).members().live() == members
                && pod.cluster.services().instances(Pod.APP).size() == members;
    }

    private void run(Duration time) {
        Duration end = sim.now().plus(time);
        await("a pause", () -> sim.now().compareTo(end) >= 0);
    }

    private void await(String what, BooleanSupplier done) {
        for (long left = LIMIT.toSeconds(); left > 0 && !done.getAsBoolean(); left--) {
            long second = sim.run(ofSeconds(1)).now().toSeconds();
            if (second % PROGRESS_SECONDS == 0) {
                progress.accept("second %d: %d running, %d serving, %d replaced, violations %s"
                        .formatted(second, running.size(), serving.size(), replaced, ledger.violations()));
            }
        }
        ledger.check(done.getAsBoolean(), what + " did not end");
    }

    private Phase measure(Runnable phase) {
        Duration began = sim.now();
        long[] before =
                IntStream.range(0, sim.size()).mapToLong(this::bytesSent).toArray();
        phase.run();
        LongSummaryStatistics sent = IntStream.range(0, sim.size())
                .mapToLong(machine -> bytesSent(machine) - before[machine])
                .summaryStatistics();
        return new Phase(sim.now().minus(began), sent.getSum() / members, sent.getMax(), ledger.takeTimings());
    }

    private long bytesSent(int machine) {
        var node = sim.simulation().node(machine);
        return node.bytesSent() + node.streamBytesSent();
    }

    @Override
    public void close() {
        sim.close();
    }
}
