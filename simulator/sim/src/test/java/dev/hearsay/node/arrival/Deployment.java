package dev.hearsay.node.arrival;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.State;
import dev.hearsay.core.Prng;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Machines whose application reads a flag as soon as its member is ready. The name "pods" lists the machines that run,
 * "ready" those that are ready or were so 20 s ago, and "s0", "s1" and so on each list one machine while it runs. "host0"
 * and so on are second names for the machines.
 */
final class Deployment {
    /** What became of the members that started after the flag was written. */
    enum Outcome {
        READY,
        WAITS,
        EMPTY
    }

    final SimulatedClusters clusters;
    private final Bootstrap mode;
    private final Prng random;
    final Set<Integer> running = new TreeSet<>();
    final Set<Integer> ready = new TreeSet<>();

    /** Until when a cache of DNS lists a machine as ready. */
    private final Map<Integer, Duration> cachedUntil = new TreeMap<>();

    private String flag = "";
    private boolean empty;

    Deployment(SimulatedClustersBuilder builder, Bootstrap mode) {
        this(builder, mode, false);
    }

    Deployment(SimulatedClustersBuilder builder, Bootstrap mode, boolean onLoopback) {
        this.clusters = (onLoopback ? builder : builder.bootstrapWaits()).start();
        this.mode = mode;
        this.random = new Prng(Prng.mix(clusters.seed()));
        IntStream.range(0, clusters.size()).forEach(clusters::crash);
        clusters.dns(name -> IntStream.range(0, clusters.size())
                .filter(machine -> lists(name, machine))
                .boxed()
                .toList());
    }

    private boolean lists(String name, int machine) {
        return switch (name) {
            case "pods" -> running.contains(machine);
            case "ready" ->
                ready.contains(machine)
                        || clusters.now().compareTo(cachedUntil.getOrDefault(machine, Duration.ZERO)) < 0;
            default -> name.equals("host" + machine) || (name.equals("s" + machine) && running.contains(machine));
        };
    }

    /** Starts the first machines, writes the flag, and lets the quick retries of a young cluster end. */
    Deployment form(int members, String seeds) {
        IntStream.range(0, members).forEach(machine -> start(machine, seeds));
        timeUntilReady();
        return write();
    }

    Deployment write() {
        return write(0, "chosen");
    }

    Deployment write(int machine, String value) {
        clusters.await(flags(machine).put("flag", value), ofSeconds(10));
        clusters.run(ofMinutes(4).plus(upTo(60)));
        flag = value;
        return this;
    }

    Deployment start(int machine, String seeds) {
        return launch(machine, clusters.restart(machine), seeds);
    }

    Deployment startElsewhere(int machine, String seeds) {
        return launch(machine, clusters.restartElsewhere(machine), seeds);
    }

    private Deployment launch(int machine, Cluster member, String seeds) {
        running.add(machine);
        member.lifecycle().bootstrap(mode);
        member.seeds(seeds.isEmpty() ? Seeds.of() : Seeds.of(seeds));
        member.feature(NodeArrival.class).listenForCluster(ofMinutes(1));
        var _ = member.ready().thenRun(() -> {
            ready.add(machine);
            empty |= !flag.isEmpty() && flags(machine).get("flag") == null;
        });
        return this;
    }

    Deployment stop(int machine) {
        clusters.await(clusters.terminate(machine), ofSeconds(40));
        return forget(machine);
    }

    Deployment kill(int machine) {
        clusters.crash(machine);
        return forget(machine);
    }

    Deployment powerOff(int machine) {
        clusters.powerOff(machine);
        return forget(machine);
    }

    /** Returns the report of the machine's last stop. */
    ShutdownReport report(int machine) {
        return clusters.cluster(machine).gracefulLeave().report().orElseThrow();
    }

    private Deployment forget(int machine) {
        running.remove(machine);
        return unready(machine);
    }

    /** The machine fails its readiness probe, and stays among the pods. */
    Deployment unready(int machine) {
        if (ready.remove(machine)) {
            cachedUntil.put(machine, clusters.now().plusSeconds(20));
        }
        return this;
    }

    /** Fails unless exactly these machines are ready, in one cluster, and with the last value of the flag. */
    void assertOneClusterOf(Set<Integer> machines, String story) {
        List<String> waits = machines.stream()
                .filter(machine -> !ready.contains(machine))
                .map(machine -> "n" + machine + ": "
                        + clusters.cluster(machine).lifecycle().reason())
                .toList();
        assertEquals(machines, ready, () -> "a start never ends, or ends too soon: " + story + waits);
        for (int machine : machines) {
            assertEquals(flag, flags(machine).get("flag"), () -> "the data is lost: " + story);
            assertEquals(
                    machines.size(), clusters.cluster(machine).liveMembers().size(), () -> "apart: " + story);
        }
    }

    void assertNobodyWasEmpty(String story) {
        assertFalse(empty, () -> "a member was ready without the data: " + story);
    }

    Deployment isolate(int... machines) {
        clusters.isolate(machines);
        return this;
    }

    Deployment heal() {
        clusters.heal();
        return this;
    }

    Deployment after(int seconds) {
        clusters.run(ofSeconds(seconds));
        return this;
    }

    /** Starts the machines at random moments within that time. */
    Deployment startWithin(int seconds, String seeds, List<Integer> machines) {
        machines.forEach(machine -> clusters.after(upTo(seconds), () -> start(machine, seeds)));
        return after(seconds);
    }

    /** Waits up to a minute for all running members. */
    Outcome outcome() {
        for (int i = 0; i < 300 && !ready.containsAll(running); i++) {
            clusters.run(ofMillis(200));
        }
        return empty ? Outcome.EMPTY : ready.containsAll(running) ? Outcome.READY : Outcome.WAITS;
    }

    Duration timeUntilReady() {
        return clusters.await(() -> ready.containsAll(running), ofSeconds(60));
    }

    private Duration upTo(int seconds) {
        return ofMillis(random.below(1000 * seconds));
    }

    private State.SharedMap<String> flags(int machine) {
        return clusters.cluster(machine).state().map("flags", Codec.TEXT);
    }
}
