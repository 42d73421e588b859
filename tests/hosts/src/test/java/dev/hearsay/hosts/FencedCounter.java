package dev.hearsay.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.Leases;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A process that raises two rows in PostgreSQL while it holds a lease, each by a read and a later write. One write checks
 * the fencing token. The other does not, to show what the faults would do without it.
 */
final class FencedCounter {
    private final PrintWriter statements;
    private final BufferedReader results;

    private FencedCounter(Process psql) {
        this.statements = new PrintWriter(psql.outputWriter(UTF_8), true);
        this.results = psql.inputReader(UTF_8);
    }

    /** The arguments are the address for gossip, the seeds, the voters and the database's URL. */
    public static void main(String[] args) throws IOException {
        FencedCounter counter = new FencedCounter(new ProcessBuilder("psql", "-XqAt", args[3])
                .redirectErrorStream(true)
                .start());
        Cluster cluster = Hearsay.builder()
                .encrypt(Network.KEY)
                .bind(args[0])
                .seeds(args[1])
                .voters(args[2])
                .start();
        Leases leases = cluster.leases();
        leases.lead("counter", lease -> counter.raise(cluster.self().name(), lease));
        leases.ready().join();
        System.out.println("ready");
        cluster.closed().join();
    }

    private void raise(String self, Lease lease) throws IOException {
        // From here on, the database refuses earlier holders.
        ask(
                "WITH u AS (UPDATE fenced SET token = %d, holder = '%s' WHERE token < %1$d RETURNING 1) SELECT count(*) FROM u"
                        .formatted(lease.token(), self));
        while (lease.isHeld()) {
            String[] read =
                    ask("SELECT fenced.value, bare.value FROM fenced, bare").split("\\|", -1);
            // The work, during which a fault will most likely strike. Like much real work, it ignores interrupts.
            new CompletableFuture<>()
                    .completeOnTimeout(null, 300, TimeUnit.MILLISECONDS)
                    .join();
            ask(("WITH f AS (UPDATE fenced SET value = %s + 1 WHERE token = %d RETURNING 1),"
                            + " b AS (UPDATE bare SET value = %s + 1)"
                            + " INSERT INTO writes SELECT %2$d, count(*) = 1 FROM f RETURNING 1")
                    .formatted(read[0], lease.token(), read[1]));
        }
    }

    private String ask(String statement) throws IOException {
        statements.println(statement + ";");
        return results.readLine();
    }
}
