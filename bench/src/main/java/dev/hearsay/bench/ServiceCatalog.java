package dev.hearsay.bench;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.Services;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Services among members in one JVM over loopback: how fast a registration spreads, and what a full catalog costs. */
public final class ServiceCatalog {
    private static final int NAMES = 100;
    private static final int SAMPLES = 51;
    private static final int LOOK_UPS = 5_000_000;

    private ServiceCatalog() {}

    /** Arguments: members (100), instances (5,000). */
    public static void main(String[] args) throws InterruptedException {
        int size = args.length > 0 ? Integer.parseInt(args[0]) : 100;
        int instances = args.length > 1 ? Integer.parseInt(args[1]) : 5000;
        try (Loopback pool = new Loopback(size)) {
            if (Double.isNaN(pool.converge(120))) {
                throw new IllegalStateException("the members did not find each other");
            }
            List<Services> members =
                    pool.nodes().stream().map(Cluster::services).toList();
            String[] names =
                    IntStream.range(0, NAMES).mapToObj(i -> "service-" + i).toArray(String[]::new);
            long heap = Machine.heapUsed();
            long start = System.nanoTime();
            for (int i = 0; i < NAMES; i++) {
                register(members, names[i], i * instances / NAMES, (i + 1) * instances / NAMES);
            }
            Report report = new Report("services")
                    .line("members", size, "")
                    .line("instances", instances, "each with two tags, metadata and a check")
                    .line("filled", Machine.seconds(start), "s")
                    .line("heap", (Machine.heapUsed() - heap) / 1e6 / size, "MB for each member");
            double[] millis = new double[SAMPLES];
            for (int i = 0; i < SAMPLES; i++) {
                Thread.sleep(200); // The last registration is still being repeated.
                millis[i] = register(members, "single-" + i, instances + i, instances + i + 1);
            }
            Arrays.sort(millis);
            Services reader = members.get(0);
            report.line("visible_at_all_median", millis[SAMPLES / 2], "ms")
                    .line("visible_at_all_worst", millis[SAMPLES - 1], "ms")
                    .line(
                            "look_up",
                            nanos(names, name -> !reader.instances(name).isEmpty()),
                            "ns")
                    .line(
                            "round_robin",
                            nanos(names, name -> reader.roundRobin(name).isPresent()),
                            "ns")
                    .print();
        }
    }

    /** Returns the milliseconds until the last member's watcher has all these instances. */
    private static double register(List<Services> members, String name, int from, int to) throws InterruptedException {
        CountDownLatch seen = new CountDownLatch(members.size());
        List<Cluster.Subscription> watches = members.stream()
                .map(member -> member.watch(name, instances -> {
                    if (instances.size() == to - from) {
                        seen.countDown();
                    }
                }))
                .toList();
        Check check = Check.ttl(Duration.ofHours(1)).withInitialStatus(HealthStatus.PASSING);
        long start = System.nanoTime();
        for (int i = from; i < to; i++) {
            Service service = Service.of(name, 8080)
                    .withId(name + "-" + i)
                    .withTags("v1", "primary")
                    .withMeta(Map.of("zone", "eu-west-1a"));
            var _ = members.get(i % members.size()).register(service, check);
        }
        if (!seen.await(60, TimeUnit.SECONDS)) {
            throw new IllegalStateException(seen.getCount() + " members lack instances of " + name + " after a minute");
        }
        double millis = Machine.seconds(start) * 1e3;
        watches.forEach(Cluster.Subscription::close);
        return millis;
    }

    private static double nanos(String[] names, Predicate<String> lookUp) {
        double[] rounds = new double[5];
        for (int round = 0; round < rounds.length; round++) {
            long start = System.nanoTime();
            for (int i = 0; i < LOOK_UPS; i++) {
                if (!lookUp.test(names[i % NAMES])) {
                    throw new IllegalStateException(names[i % NAMES] + " has no instance");
                }
            }
            rounds[round] = (System.nanoTime() - start) / (double) LOOK_UPS;
        }
        Arrays.sort(rounds);
        return rounds[rounds.length / 2];
    }
}
