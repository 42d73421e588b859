package dev.hearsay.node.arrival;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.core.Event;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Replaces members as Kubernetes does, with 25 % surge and 25 % unavailable, and with seeds from a headless Service. Long
 * tags and quick starts fill the gossip packets of a small cluster as a thousand members would.
 */
final class QuickUpdate implements Simulation.Listener {
    private static final int START_MILLIS = 1000;

    private final SimulatedClusters sim;
    private final int members;
    private final int bystanders;
    private final Random random;
    private final List<Integer> running = new ArrayList<>();
    private final Deque<Integer> outdated = new ArrayDeque<>();
    private final Map<String, Duration> readyAt = new HashMap<>();
    private final Set<String> heardIntents = new HashSet<>();
    private int next;

    /** From the moment when two members are ready until one lists the other. */
    Duration latestArrival = Duration.ZERO;

    Duration longestShutdown = Duration.ZERO;

    /** The leavers that a member has reported as failed, or that a bystander would if it were Serf's. */
    final List<String> failed = new ArrayList<>();

    /** The payload that the mean member has sent, for each replacement. */
    long bytes;

    /** Returns the machines for an update, with two for each member. */
    static SimulatedClustersBuilder machines(int members, long seed) {
        return SimulatedClusters.of(2 * members)
                .seed(seed)
                .tags(machine -> Map.of("labels", "x".repeat(380)))
                .countStreams();
    }

    /** @param bystanders how many of the first machines are not replaced */
    QuickUpdate(SimulatedClusters sim, int bystanders) {
        this.sim = sim;
        this.members = sim.size() / 2;
        this.bystanders = bystanders;
        this.random = new Random(sim.seed());
    }

    QuickUpdate run() {
        IntStream.range(0, sim.size()).forEach(sim::crash);
        sim.dns(name -> {
            Collections.shuffle(running, random);
            return List.copyOf(running);
        });
        IntStream.range(0, members).forEach(machine -> create(() -> {}));
        sim.await(() -> isComplete(members), ofMinutes(1));
        sim.run(ofSeconds(10)).simulation().listen(this);

        long before = sent();
        IntStream.range(bystanders, members).forEach(outdated::add);
        for (int i = 0; i < members / 4; i++) {
            sim.after(ofMillis(random.nextInt(START_MILLIS)), this::stopOne);
        }
        IntStream.range(0, members / 2).forEach(pod -> replaceOne());
        sim.await(() -> isComplete(sim.size() - bystanders), ofMinutes(1));
        bytes = (sent() - before) / members / (members - bystanders);
        return this;
    }

    private void replaceOne() {
        if (next < sim.size() - bystanders) {
            create(() -> {
                stopOne();
                replaceOne();
            });
        }
    }

    private void create(Runnable onServing) {
        int machine = next++;
        sim.after(ofMillis(random.nextInt(START_MILLIS)), () -> {
            Cluster member = sim.restartElsewhere(machine);
            running.add(machine);
            member.seeds(Seeds.of("pods"));
            member.gracefulLeave().drainPeriod(ofSeconds(2));
            var _ = member.ready().thenRun(() -> {
                readyAt.put(sim.name(machine), sim.now());
                sim.after(ofSeconds(1), onServing);
            });
        });
    }

    private void stopOne() {
        Integer machine = outdated.poll();
        if (machine != null) {
            Duration began = sim.now();
            var _ = sim.terminate(machine).thenRun(() -> {
                longestShutdown = max(longestShutdown, sim.now().minus(began));
                running.remove(/* element */ machine);
            });
        }
    }

    @Override
    public void onEvent(SimNode node, Event event) {
        if (!(event instanceof Event.MemberEvent about) || about.member().name().equals(node.name())) {
            return;
        }
        String pair = about.member().name() + " at " + node.name();
        Duration own = readyAt.get(node.name());
        Duration other = readyAt.get(about.member().name());
        if (event instanceof Event.MemberJoined && own != null && other != null) {
            latestArrival = max(latestArrival, sim.now().minus(max(own, other)));
        } else if (event instanceof Event.MemberLeaving) {
            heardIntents.add(pair);
        } else if (event instanceof Event.MemberFailed
                || (event instanceof Event.MemberLeft && node.index() < bystanders && !heardIntents.contains(pair))) {
            failed.add(pair);
        }
    }

    private boolean isComplete(int started) {
        return readyAt.size() == started
                && running.size() == members
                && running.stream()
                        .allMatch(machine ->
                                sim.simulation().node(machine).members().live() == members);
    }

    private long sent() {
        return sim.simulation().nodes().stream()
                .mapToLong(node -> node.bytesSent() + node.streamBytesSent())
                .sum();
    }

    private static Duration max(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    @Override
    public String toString() {
        return "%d bytes, arrival %s, shutdown %s, failed %s".formatted(bytes, latestArrival, longestShutdown, failed);
    }
}
