package dev.hearsay.node.arrival;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.State;
import dev.hearsay.core.Prng;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Machines whose application reads a flag as soon as its member is ready. The name "pods" lists the machines that run,
 * and "s0", "s1" and so on each list one machine while it runs.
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
    private final Set<Integer> running = new TreeSet<>();
    private final Set<Integer> ready = new TreeSet<>();
    private boolean written;
    private boolean empty;

    Deployment(SimulatedClustersBuilder builder, Bootstrap mode) {
        this(builder, mode, false);
    }

    Deployment(SimulatedClustersBuilder builder, Bootstrap mode, boolean onLoopback) {
        this.clusters = (onLoopback ? builder : builder.bootstrapWaits()).start();
        this.mode = mode;
        this.random = new Prng(Prng.mix(clusters.seed()));
        IntStream.range(0, clusters.size()).forEach(clusters::crash);
        clusters.dns(name -> running.stream()
                .filter(machine -> name.equals("pods") || name.equals("s" + machine))
                .toList());
    }

    /** Starts the first machines, writes the flag, and lets the quick retries of a young cluster end. */
    Deployment form(int members, String seeds) {
        IntStream.range(0, members).forEach(machine -> start(machine, seeds));
        timeUntilReady();
        return write();
    }

    Deployment write() {
        clusters.await(flags(0).put("flag", "chosen"), ofSeconds(10));
        clusters.run(ofMinutes(4).plus(upTo(60)));
        written = true;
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
        var _ = member.ready().thenRun(() -> {
            ready.add(machine);
            empty |= written && flags(machine).get("flag") == null;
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

    private Deployment forget(int machine) {
        running.remove(machine);
        ready.remove(machine);
        return this;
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
