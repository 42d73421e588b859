package dev.hearsay.examples.dynamo;

import com.sun.net.httpserver.HttpServer;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.partition.Partitions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.concurrent.Executors;

/** One node on this machine, with N replicas, R answers for a read and W for a write. */
public final class Dynamo {
    static final int N = 3;
    static final int R = 2;
    static final int W = 2;
    private static final int REPAIR_MILLIS = 5000;

    private Dynamo() {}

    static Partitions ring(Cluster cluster) {
        return cluster.partitions()
                .among("role", "^dynamo$")
                .count(64)
                .replicas(N)
                .noLoadLimit()
                .build();
    }

    /** Takes the node's number, and the addresses of seeds. */
    public static void main(String[] args) throws Exception {
        int number = Integer.parseInt(args[0]);
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 8100 + number), 0);
        Hearsay.Builder node = Hearsay.builder().name("n" + number).bind("127.0.0.1", 7100 + number);
        Cluster cluster = node.tag("role", "dynamo").seeds(args[1].split(",")).open();
        Partitions ring = ring(cluster);
        Replica replica = new Replica(cluster, ring);
        replica.serve(new SecureRandom());
        server.createContext("/", new HttpApi(new Coordinator(cluster, ring, R, W), replica));
        server.setExecutor(Executors.newFixedThreadPool(16));
        server.start();
        cluster.onShutdown(() -> server.stop(1));
        ring.listen(change ->
                System.out.println("n" + number + " sees " + change.after().members()));
        while (!cluster.closed().isDone()) {
            Thread.sleep(REPAIR_MILLIS);
            replica.repair();
        }
    }
}
