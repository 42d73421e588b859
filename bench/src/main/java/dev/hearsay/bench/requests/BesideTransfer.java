package dev.hearsay.bench.requests;

import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/** In virtual time: the round trip of small requests while their sender moves 16 MB, to the same member or to another. */
public final class BesideTransfer {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final RequestType<byte[], byte[]> CALL =
            RequestType.of("call", Codec.BYTES, Codec.BYTES).withTimeout(LIMIT);

    private BesideTransfer() {}

    /** Takes no arguments. */
    public static void main(String[] args) {
        for (int mbit : new int[] {10, 100, 1000}) {
            measure("LAN", Network.lan(), mbit);
            measure("LAN, 1 % loss", Network.lan().withLoss(0.01), mbit);
            measure("10 ms", Network.fixed(Duration.ofMillis(10)), mbit);
            measure("WAN", Network.wan(), mbit);
        }
    }

    private static void measure(String name, Network network, int mbit) {
        for (String to : List.of("n1", "n2")) {
            SimulatedClusters pool = SimulatedClusters.of(3)
                    .seed(1)
                    .network(network.withBandwidth(mbit * 125_000L))
                    .start()
                    .joinAll(LIMIT);
            pool.clusters().forEach(member -> member.onRequest("call", request -> new byte[1]));
            pool.await(pool.cluster(0).request(to, CALL, new byte[100]), LIMIT);
            Duration start = pool.now();
            CompletableFuture<Duration> transfer = pool.cluster(0)
                    .request("n1", CALL, new byte[16_000_000])
                    .thenApply(reply -> pool.now().minus(start));
            long worst = 0;
            while (!transfer.isDone()) {
                Duration sent = pool.now();
                pool.await(pool.cluster(0).request(to, CALL, new byte[100]), LIMIT);
                worst = Math.max(worst, pool.now().minus(sent).toMillis());
            }
            System.out.printf(
                    Locale.ROOT,
                    "%4d Mbit/s, %-14s transfer to n1 %,6d ms, slowest request to %s %,5d ms%n",
                    mbit,
                    name + ":",
                    transfer.join().toMillis(),
                    to,
                    worst);
        }
    }
}
