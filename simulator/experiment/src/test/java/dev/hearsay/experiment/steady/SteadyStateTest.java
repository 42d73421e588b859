package dev.hearsay.experiment.steady;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.core.Config;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Timeline;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member's heap and cost follow its live data, and not its age or the number of deploys. Each run compares its middle with
 * its end. All that is kept for a time, such as tombstones, must reach its level before the middle, so those times are
 * shortened. {@code -Dhearsay.steady.full=true} runs 1,000 deploys in 100 hours.
 */
@Tag("slow")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class SteadyStateTest implements OneSeed {
    private static final boolean FULL = Boolean.getBoolean("hearsay.steady.full");
    private static final int ROUNDS = FULL ? 1000 : 64;
    private static final Duration ROUND = Duration.ofSeconds(FULL ? 360 : 40);

    /** Tombstones stay seven times as long. */
    private static final Duration REAP_AFTER = Duration.ofMinutes(FULL ? 240 : 1);

    private static final int NAMES_PER_ROUND = 3;
    private static final int SAMPLED_ROUNDS = 6;

    /**
     * What deploys fill up to a fixed number, which no run reaches: a cache of 256 decoded announcements, and the positions in
     * 4,096 ended sessions of a topic, which prevent duplicates if a publisher returns. The sketch keeps the size that
     * the largest comparison has needed, up to a fixed number of cells.
     */
    private static final Set<String> CAPPED = Set.of(
            "AnnouncedPeers.remembered",
            "LazySketch.sketch",
            "LocalTopic.trees",
            "LocalTopic.lastDelivered",
            "Follower.starts",
            "Follower.begun");

    enum Deployment {
        /** One process runs for ever. */
        ALONE,
        /** In each round a second process joins, and the first leaves. */
        ONE_REPLACED,
        /** One of three processes runs for ever, and in each round another is replaced. */
        THREE_REPLACED,
        /** Likewise, by a kill. Nothing counts for ever, because a killed process leaves its shares behind. */
        THREE_KILLED
    }

    private final List<Application> running = new ArrayList<>();
    private SimulatedClusters sim;

    @ParameterizedTest
    @EnumSource
    void all_capabilities_reach_a_steady_state(Deployment deployment) throws ReflectiveOperationException {
        start(deployment);
        running.get(0).fillHistories();
        Set<String> skipped = new HashSet<>(CAPPED);
        if (!FULL) {
            // The index of expiring keys has a record of each publisher that has left in the last hour.
            skipped.add("Size.ends");
        }
        compare(deployment.name(), ROUNDS, () -> running.get(0).roots(), skipped, round -> {
            Duration end = sim.now().plus(ROUND);
            deploy(deployment, round);
            if (deployment != Deployment.THREE_KILLED) {
                running.forEach(Application::count);
            }
            for (int i = 0; i < NAMES_PER_ROUND; i++) {
                running.get(i % running.size())
                        .use("name-" + (100_000 + round * NAMES_PER_ROUND + i), running.get((i + 1) % running.size()));
            }
            sim.run(end.compareTo(sim.now()) > 0 ? end.minus(sim.now()) : Duration.ZERO);
        });
    }

    /** A member keeps the history of 2,048 unused topics, so this run needs more names than the others. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void topics_that_are_used_once_leave_the_heap(int members) throws ReflectiveOperationException {
        startWithShortTimes(SimulatedClusters.of(members).together());
        int topics = FULL ? 10 : 160;
        List<Object> roots = List.of(sim.simulation().node(0).core(), sim.cluster(0));
        compare("topics on " + members, FULL ? ROUNDS : 40, () -> roots, Set.of(), round -> {
            for (int i = 0; i < topics; i++) {
                String name = "topic-" + (100_000 + round * topics + i);
                Subscription subscription = sim.cluster(members - 1).topic(name).subscribe(message -> {});
                sim.run(ROUND.dividedBy(topics));
                sim.await(sim.cluster(0).topic(name).publish(new byte[100]), ROUND);
                subscription.close();
            }
        });
    }

    /** The times are the defaults. Live tokens take a twentieth of the limit. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void tokens_that_expire_are_never_refused_and_leave_the_heap(int members) {
        sim = SimulatedClusters.of(members)
                .seed(seed())
                .state(StateConfig.DEFAULTS.with(state -> state.maxBytes = 300_000))
                .together()
                .start();
        var tokens = sim.cluster(0).state().map("tokens", Codec.BYTES);
        AtomicInteger refused = new AtomicInteger();
        IntConsumer tenMinutes = round -> {
            for (int i = 0; i < 120; i++) {
                var _ = tokens.put("token-" + (1_000_000 + round * 120 + i), new byte[1000], Duration.ofMinutes(1))
                        .whenComplete((none, failure) -> refused.addAndGet(failure == null ? 0 : 1));
                sim.run(Duration.ofSeconds(5));
            }
        };
        List<Object> roots = List.of(sim.simulation().node(0).core(), sim.cluster(0));
        assertAll(
                () -> compare("tokens on " + members, FULL ? 600 : 36, () -> roots, Set.of(), tenMinutes),
                () -> assertEquals(0, refused.get(), "refused writes"));
    }

    private static void compare(
            String run, int rounds, Supplier<List<Object>> roots, Set<String> skipped, IntConsumer round)
            throws ReflectiveOperationException {
        List<Samples> halves = List.of(new Samples(), new Samples());
        int half = rounds / 2;
        for (int i = 0; i < rounds; i++) {
            int number = i;
            if (i % half < half - SAMPLED_ROUNDS) {
                round.accept(number);
            } else {
                halves.get(i / half).measure(() -> round.accept(number));
                halves.get(i / half).weigh(roots.get(), skipped);
            }
        }
        halves.get(1).assertNoGrowthSince(halves.get(0), run, FULL);
    }

    private void start(Deployment deployment) {
        var builder = switch (deployment) {
            case ALONE -> SimulatedClusters.of(1).voters(0);
            case ONE_REPLACED -> SimulatedClusters.of(2);
            case THREE_REPLACED, THREE_KILLED ->
                SimulatedClusters.of(3).voters(0).together();
        };
        startWithShortTimes(builder);
        if (deployment == Deployment.ONE_REPLACED) {
            sim.crash(1);
        }
        sim.simulation().nodes().stream()
                .filter(SimNode::isUp)
                .forEach(node -> running.add(new Application(sim, node.index())));
    }

    private void startWithShortTimes(SimulatedClustersBuilder builder) {
        builder.state(StateConfig.DEFAULTS.with(state -> {
            // A process that is younger than the grace period distrusts its clock, and keeps tombstones while it has
            // room.
            state.graceNanos = ROUND.toNanos() / 2;
            state.skewNanos = ROUND.toNanos() / 6;
            state.leaseNanos = Math.min(state.leaseNanos, 2 * REAP_AFTER.toNanos());
        }));
        sim = builder.seed(seed())
                .config(Config.lan().toBuilder()
                        .reapFailedAfter(REAP_AFTER)
                        .reapLeftAfter(REAP_AFTER)
                        .build())
                .start();
    }

    private void deploy(Deployment deployment, int round) {
        int turn = round % 2;
        switch (deployment) {
            case ALONE -> {}
            case ONE_REPLACED -> {
                running.set(0, startProcess(1 - turn, turn, round));
                sim.run(Duration.ofSeconds(5));
                sim.await(sim.terminate(turn), ROUND);
            }
            case THREE_REPLACED -> {
                sim.await(sim.terminate(1 + turn), ROUND);
                running.set(1 + turn, startProcess(1 + turn, 0, round));
            }
            case THREE_KILLED -> {
                sim.crash(1 + turn).awaitAgreement(ROUND);
                running.set(1 + turn, startProcess(1 + turn, 0, round));
            }
        }
    }

    /** Starts a process with a new name and a new address. */
    private Application startProcess(int node, int seed, int round) {
        SimNode machine = sim.simulation().node(node);
        // The fixture has one name for each machine, and a machine for each deploy would keep all ended processes in
        // memory.
        try {
            field(SimNode.class, "name").set(machine, "pod-" + (10_000 + round));
            ((Timeline) field(SimulatedClusters.class, "timeline").get(sim)).rename(machine, machine);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot rename a machine", e);
        }
        sim.restartElsewhere(node).seeds(Seeds.of(sim.address(seed)));
        return new Application(sim, node);
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
