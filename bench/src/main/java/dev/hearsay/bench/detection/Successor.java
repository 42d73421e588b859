package dev.hearsay.bench.detection;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.bench.LoopbackAgent;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * The process that takes the place of a killed member in {@link Restarts}. No JVM starts within a given millisecond, so it runs
 * and has loaded its classes beforehand. It prints a line when it is ready, reads when to start, and prints when its node had started.
 * Both times are those of {@link System#nanoTime}, which Linux shares between processes.
 */
public final class Successor {
    private static final int REHEARSALS = 20;

    private Successor() {}

    /** Arguments: the member's name, its address, and the seed's. */
    public static void main(String[] args) throws IOException, InterruptedException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        // The first node keeps the threads running.
        try (Cluster first = start(args, 0)) {
            for (int i = 0; i < REHEARSALS; i++) {
                start(args, 0).close();
            }
            System.out.println(first.self().name() + " is ready");
            TimeUnit.NANOSECONDS.sleep(Long.parseLong(in.readLine()) - System.nanoTime());
            try (Cluster node = start(args, LoopbackAgent.PORT)) {
                System.out.println(System.nanoTime());
                node.join(args[2] + ":" + LoopbackAgent.PORT).join().orThrow();
                in.readLine();
            }
        }
    }

    private static Cluster start(String[] args, int port) {
        return Hearsay.builder().name(args[0]).bind(args[1], port).start();
    }
}
