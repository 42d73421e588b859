package dev.hearsay.bench.partitions;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.sim.cluster.Operator;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Replaces all members of a simulated sharded service in four waves, and prints the longest shutdown and any loss. */
public final class PartitionDeploy {
    private static final int PARTITIONS = 1024;
    private static final int WAVES = 4;
    private static final Duration WAVE = ofSeconds(15);
    private static final Duration OVERLAP = ofSeconds(5);
    private static final Duration LIMIT = ofMinutes(5);
    private static final String DATA = "written before the deploy";

    private final SimulatedClusters clusters;
    private final int members;
    private final Map<Integer, String> held = new HashMap<>();
    private final List<Duration> shutdowns = new ArrayList<>();

    private PartitionDeploy(SimulatedClusters clusters, int members) {
        this.clusters = clusters;
        this.members = members;
    }

    /** Takes the number of members and the number of seeds. */
    public static void main(String[] args) {
        int members = args.length > 0 ? Integer.parseInt(args[0]) : 48;
        int seeds = args.length > 1 ? Integer.parseInt(args[1]) : 10;
        if (members < WAVES || seeds < 1) {
            System.err.println("give at least " + WAVES + " members and one seed");
            System.exit(2);
        }
        for (int seed = 1; seed <= seeds; seed++) {
            try (var clusters =
                    SimulatedClusters.of(2 * members).seed(seed).together().start()) {
                System.out.println("seed " + seed + ": " + new PartitionDeploy(clusters, members).run());
            }
        }
    }

    private String run() {
        new Operator(clusters, this::serve).scaleTo(members, Operator.Stop.LEAVE);
        clusters.awaitAgreement(LIMIT);
        IntStream.range(0, members).forEach(this::serve);
        clusters.await(() -> held.size() == PARTITIONS, LIMIT);
        held.replaceAll((partition, empty) -> DATA);
        for (int wave = 0; wave < WAVES; wave++) {
            replace(wave * members / WAVES, (wave + 1) * members / WAVES);
        }
        clusters.await(() -> shutdowns.size() == members && held.size() == PARTITIONS, LIMIT);
        return String.format(
                Locale.ROOT,
                "the longest shutdown took %.2f s, and %d of %d partitions lost their data",
                Collections.max(shutdowns).toMillis() / 1000.0,
                PARTITIONS - Collections.frequency(held.values(), DATA),
                PARTITIONS);
    }

    private void replace(int first, int end) {
        List<String> youngest = IntStream.range(members + first - 3, members + first)
                .mapToObj(clusters::name)
                .toList();
        for (int old = first; old < end; old++) {
            clusters.restart(members + old).seeds(Seeds.of(youngest));
            serve(members + old);
        }
        Duration signalled = clusters.run(OVERLAP).now();
        for (int old = first; old < end; old++) {
            var _ = clusters.terminate(old)
                    .thenRun(() -> shutdowns.add(clusters.now().minus(signalled)));
        }
        clusters.run(WAVE.minus(OVERLAP));
    }

    private void serve(int node) {
        clusters.cluster(node)
                .partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(PARTITIONS)
                .onAcquire(Codec.TEXT, (partition, received) -> {
                    if (held.put(partition, received.orElse("")) != null) {
                        throw new IllegalStateException("partition " + partition + " has two holders");
                    }
                })
                .onRelease(Codec.TEXT, partition -> Objects.requireNonNull(held.remove(partition)))
                .build();
    }
}
