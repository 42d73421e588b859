package dev.hearsay.bench;

import static java.time.Duration.ofSeconds;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.cache.ClusterCache;
import dev.hearsay.cache.ClusterCaches;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The database's load in virtual time, if one of three machines is lost each hour and replaced under a new name. */
public final class CacheLoadBench {
    private static final int INSTANCES = 3;
    private static final int KEYS = 100;
    private static final int HOUR = 3600;
    private static final int OPERATOR_SECONDS = 600;

    private enum Kind {
        NO_LOSS,
        FIXED,
        /** The operator runs {@code force-leave} after ten minutes. */
        FIXED_WITH_FORCE_LEAVE,
        DNS_NAME,
        READY_NAME,
        COMPLETE_SOURCE
    }

    private final Kind kind;
    private final SimulatedClusters sim;
    private final Map<Integer, ClusterCache<Integer, Integer>> running = new TreeMap<>();
    private long loads;

    private CacheLoadBench(Kind kind, SimulatedClusters sim) {
        this.kind = kind;
        this.sim = sim.dns(name -> List.copyOf(running.keySet()));
    }

    /** Arguments: hours (3). */
    public static void main(String[] args) {
        int hours = args.length > 0 ? Integer.parseInt(args[0]) : 3;
        Report report = new Report("cache-load");
        for (Kind kind : Kind.values()) {
            try (SimulatedClusters sim =
                    SimulatedClusters.of(INSTANCES + hours).seed(1).start()) {
                report.line(
                        kind.name().toLowerCase(Locale.ROOT), new CacheLoadBench(kind, sim).run(hours), "% of reads");
            }
        }
        report.print();
    }

    private double run(int hours) {
        IntStream.range(0, sim.size()).forEach(sim::crash);
        IntStream.range(0, INSTANCES).forEach(this::start);
        read(300);
        loads = 0;
        for (int lost = 0; lost < hours; lost++) {
            if (kind != Kind.NO_LOSS) {
                sim.powerOff(lost);
                running.remove(lost);
                start(INSTANCES + lost);
            }
            read(OPERATOR_SECONDS);
            if (kind == Kind.FIXED_WITH_FORCE_LEAVE) {
                var _ = sim.cluster(lost + 1).forceLeave(sim.name(lost), false);
            }
            read(HOUR - OPERATOR_SECONDS);
        }
        return 100.0 * loads / hours / HOUR / INSTANCES / KEYS;
    }

    private void start(int machine) {
        var cluster = sim.restart(machine);
        running.put(
                machine,
                ClusterCaches.builder(cluster)
                        .scheduler(sim.scheduler(machine), () -> sim.nanoTime(machine))
                        .start()
                        .cache("rows"));
        switch (kind) {
            case DNS_NAME -> cluster.seeds(Seeds.of("pods"));
            case READY_NAME -> cluster.seeds(Seeds.of("ready=ready/pods"));
            case COMPLETE_SOURCE -> cluster.pool().seeds(Seeds.of(), List.of(new CompleteList()));
            default -> cluster.seeds(Seeds.of(addresses().toArray(String[]::new)));
        }
    }

    private List<String> addresses() {
        return running.keySet().stream().map(sim::address).toList();
    }

    private void read(int seconds) {
        for (int second = 0; second < seconds; second++) {
            for (ClusterCache<Integer, Integer> cache : running.values()) {
                IntStream.range(0, KEYS).forEach(key -> cache.get(key, this::load));
            }
            sim.run(ofSeconds(1));
        }
    }

    private int load(int key) {
        loads++;
        return key;
    }

    private final class CompleteList implements SeedSource {
        @Override
        public List<String> seeds(ClusterMember self) {
            return addresses();
        }

        @Override
        public boolean isComplete() {
            return true;
        }
    }
}
