package dev.hearsay.examples;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import java.util.Arrays;

/** An embedded member that prints membership changes until Ctrl-C. Arguments: a name, a port, seeds. */
public final class Embedded {

    private Embedded() {}

    /** Runs the program. */
    public static void main(String[] args) {
        if (args.length < 2) {
            System.err.println("usage: Embedded NAME PORT [SEED...]   e.g. Embedded b 7947 127.0.0.1:7946");
            System.exit(2);
        }
        try (Cluster cluster = Hearsay.builder()
                .name(args[0])
                .bind("127.0.0.1", Integer.parseInt(args[1]))
                .seeds(Arrays.copyOfRange(args, 2, args.length))
                .open()) {
            cluster.listen(event ->
                    System.out.println(event.kind() + " " + event.member().name()));
            System.out.println("members: " + cluster.members());
            cluster.closed().join();
        }
    }
}
