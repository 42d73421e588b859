package dev.hearsay.bench.partitions;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.partition.PartitionChange;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Versions;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** The map alone: CPU time, balance and movement. */
final class MapFigures {
    private static final int ROUNDS = 200;

    private MapFigures() {}

    static void print() {
        List<ClusterMember> members = members("orders", 1000);
        PartitionSettings plain = PartitionSettings.DEFAULT;
        for (PartitionSettings settings : List.of(plain, plain.withReplicas(3).withZoneTag("zone"))) {
            double nanos = medianNanos(() -> PartitionMap.of(members, settings).version());
            System.out.printf(
                    Locale.ROOT,
                    "1,024 partitions, 1,000 members, replicas %d: %.2f ms to compute%n",
                    settings.replicas(),
                    nanos / 1e6);
        }
        PartitionMap map = PartitionMap.of(members, plain);
        List<String> keys =
                IntStream.range(100_000, 150_000).mapToObj(i -> "order-" + i).toList();
        double nanos = medianNanos(() -> lookUp(map, keys));
        System.out.printf(Locale.ROOT, "owner of a key of 12 characters: %.1f ns%n", nanos / keys.size());
        for (int size : new int[] {10, 40, 100, 1000}) {
            movement(size, plain, 100);
        }
        movement(1000, plain.withCount(32_768), 30);
    }

    private static long lookUp(PartitionMap map, List<String> keys) {
        long sum = 0;
        for (String key : keys) {
            sum += map.owner(key).length();
        }
        return sum;
    }

    private static double medianNanos(LongSupplier work) {
        long expected = work.getAsLong();
        long[] nanos = new long[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            long began = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            if (work.getAsLong() != expected) {
                throw new IllegalStateException("the same input gave another result");
            }
            nanos[i] = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - began;
        }
        Arrays.sort(nanos);
        return (double) nanos[ROUNDS / 2];
    }

    /** A join, a leave and a crash lie between the same two maps. Sizes vary, because the limit changes in steps. */
    private static void movement(int upTo, PartitionSettings settings, int trials) {
        int sizes = Math.min(trials, upTo / 5);
        double moved = 0;
        double least = 0;
        double worst = 0;
        double largest = 0;
        for (int trial = 0; trial < trials; trial++) {
            List<ClusterMember> members = members("pool" + trial, upTo - trial % sizes);
            PartitionMap with = PartitionMap.of(members, settings);
            int moves = new PartitionChange(with, with.withMembers(members.subList(1, members.size())))
                    .moved()
                    .size();
            int share = with.ownedBy(members.get(0).name()).size();
            moved += moves;
            least += share;
            worst = Math.max(worst, (double) moves / Math.max(1, share));
            largest = Math.max(largest, largestShare(with));
        }
        System.out.printf(
                Locale.ROOT,
                "%5d partitions, %3d to %4d members: largest/average %.2f, moved/least %.2f, at worst %.2f%n",
                settings.count(),
                upTo - sizes + 1,
                upTo,
                largest,
                moved / least,
                worst);
    }

    private static double largestShare(PartitionMap map) {
        Map<String, Integer> shares = new HashMap<>();
        IntStream.range(0, map.count())
                .forEach(partition -> shares.merge(map.ownersOf(partition).get(0), 1, Integer::sum));
        return (double) Collections.max(shares.values()) * map.members().size() / map.count();
    }

    private static List<ClusterMember> members(String prefix, int size) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946);
        return IntStream.range(0, size)
                .mapToObj(i -> new ClusterMember(
                        prefix + "-" + i,
                        address,
                        Map.of("zone", "z" + i % 3),
                        Bytes.of(""),
                        ClusterMember.Status.ALIVE,
                        0,
                        Versions.SERF,
                        Set.of()))
                .toList();
    }
}
