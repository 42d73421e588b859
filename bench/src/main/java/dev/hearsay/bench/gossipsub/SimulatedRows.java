package dev.hearsay.bench.gossipsub;

import dev.hearsay.bench.Machine;
import dev.hearsay.gossipsub.router.RouterConfig;
import dev.hearsay.gossipsub.sim.Attack;
import dev.hearsay.gossipsub.sim.AttackRun;
import dev.hearsay.gossipsub.sim.CalmRun;
import dev.hearsay.gossipsub.sim.Defense;
import dev.hearsay.gossipsub.sim.Deliveries;
import dev.hearsay.gossipsub.sim.PeerNetwork;
import dev.hearsay.gossipsub.sim.SimPeer;
import dev.hearsay.gossipsub.sim.SpreadRun;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The figures of {@code bench/run gossipsub} that come from the simulator. All but CPU time and heap follow from seeds. */
final class SimulatedRows {
    /** The names of the rows, in the order in which they run. */
    private static final List<String> NAMES = List.of("rest", "scale", "attacks", "calm", "idontwant");

    private static final int MANY = 10_000;
    private static final int FEW = 100;
    private static final int DIALS = 10;

    private SimulatedRows() {}

    /** Prints the rows with these names, or all if there are none. */
    static void run(List<String> rows) {
        for (String row : rows.isEmpty() ? NAMES : rows) {
            switch (row) {
                case "rest" -> rest();
                case "scale" -> scale();
                case "attacks" -> attacks();
                case "calm" -> calm();
                case "idontwant" -> idontwant();
                default ->
                    throw new IllegalArgumentException("there is no row '" + row + "': must be cpu, or among " + NAMES);
            }
        }
    }

    private static PeerNetwork network(int peers, long seed) {
        PeerNetwork network = new PeerNetwork(seed).expectPerSecond(10);
        List<SimPeer> all = network.add(peers, RouterConfig.builder().build());
        network.dial(all, all, DIALS);
        network.run(Duration.ofSeconds(5));
        return network;
    }

    private record Cost(double heap, double idleBytes, double bytesPerMessage) {}

    private static void rest() {
        Cost few = cost(FEW);
        Cost many = cost(MANY);
        print("a router and its simulated connections, among %,d and among %,d peers", FEW, MANY);
        print("  heap at rest           %,8.0f %,8.0f bytes, ratio %.2f", few.heap, many.heap, many.heap / few.heap);
        print("  sent at rest           %,8.1f %,8.1f bytes a second", few.idleBytes, many.idleBytes);
        print(
                "  sent for 256 bytes     %,8.0f %,8.0f bytes, ratio %.2f",
                few.bytesPerMessage, many.bytesPerMessage, many.bytesPerMessage / few.bytesPerMessage);
    }

    /** Builds networks with 10,000 peers in all, so that both sizes are measured equally well. */
    private static Cost cost(int peers) {
        long heapBefore = Machine.heapUsed();
        List<PeerNetwork> networks = IntStream.range(0, MANY / peers)
                .mapToObj(seed -> network(peers, seed))
                .toList();
        long heap = Machine.heapUsed() - heapBefore;
        long idle = 0;
        long message = 0;
        for (PeerNetwork network : networks) {
            long start = network.bytesSent();
            network.run(Duration.ofSeconds(5));
            long rested = network.bytesSent();
            network.peers().get(0).publish(256);
            network.run(Duration.ofSeconds(5));
            idle += rested - start;
            message += network.bytesSent() - rested;
        }
        return new Cost((double) heap / MANY, idle / 5.0 / MANY, (double) message / MANY);
    }

    private static void scale() {
        long cpu = Machine.cpuNanos();
        PeerNetwork network = network(MANY, 1);
        Deliveries deliveries = network.observe(new Deliveries(network.peers()));
        network.publishSteadily(network.peers(), 100, 10, 256);
        network.run(Duration.ofSeconds(15));
        double seconds = (Machine.cpuNanos() - cpu) / 1e9;
        long heap = Machine.heapUsed();
        print("%,d peers, 100 messages of 256 bytes: %s", MANY, text(deliveries));
        print("  %.0f s of CPU, %d MiB of heap, trace %x", seconds, heap >> 20, network.traceHash());
    }

    private static void attacks() {
        for (Attack attack : Attack.values()) {
            print("%s, %d honest peers, %d s", attack.scenario(), AttackRun.HONEST_PEERS, AttackRun.SECONDS);
            for (Defense defense : Defense.values()) {
                AttackRun run = AttackRun.of(attack, defense, AttackRun.HONEST_PEERS, AttackRun.SECONDS, 1);
                print(
                        "  %-16s %s, Sybils hold %.0f %% of the meshes",
                        defense.label(), text(run.deliveries()), 100 * run.sybilShare());
            }
        }
    }

    private static void calm() {
        print("100 seeds without attackers, 30 peers, 30 s");
        for (double share : new double[] {1, 0.5, 0.1}) {
            List<CalmRun> runs = LongStream.rangeClosed(1, 100)
                    .mapToObj(seed -> CalmRun.of(share, 30, 30, seed))
                    .toList();
            print(
                    "  %3.0f %% of the expected rate: %d graylisted, lowest score %.1f, %d of %,d deliveries lost",
                    100 * share,
                    runs.stream().mapToInt(CalmRun::graylisted).sum(),
                    runs.stream().mapToDouble(CalmRun::lowestScore).min().orElseThrow(),
                    runs.stream().mapToLong(run -> run.deliveries().lost()).sum(),
                    runs.stream().mapToLong(run -> run.deliveries().due()).sum());
        }
    }

    private static void idontwant() {
        SpreadRun without = SpreadRun.ofLargeMessages(false, 2000, 1);
        SpreadRun with = SpreadRun.ofLargeMessages(true, 2000, 1);
        print(
                "2,000 peers, 10 messages of 500 KB: IDONTWANT saves %.1f %% of the bytes",
                100 * (1 - with.copies() / without.copies()));
        print("  without  %.2f copies, %s", without.copies(), text(without.deliveries()));
        print("  with     %.2f copies, %s", with.copies(), text(with.deliveries()));
    }

    private static String text(Deliveries deliveries) {
        return String.format(
                Locale.ROOT,
                "%,d of %,d deliveries lost, median %,d ms, p99 %,d ms",
                deliveries.lost(),
                deliveries.due(),
                deliveries.delayMillis(0.5),
                deliveries.delayMillis(0.99));
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation's library is no dependency.
    private static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
