package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.Await;
import dev.hearsay.net.LocalPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Five processes raise a row in PostgreSQL under one lease, while its holder is killed, stopped and cut off in turn. The
 * database has a network of its own, so a holder that is cut off from the voters can still write. A round of the
 * three faults takes half a minute, and {@code -Dhearsay.rounds} asks for more than one.
 */
class FencedRowTest {
    private static final String URL = "postgresql://postgres@10.2.0.9/postgres";

    private final List<Host> hosts = new ArrayList<>();
    private final List<ProcessOnHost> workers = new ArrayList<>();
    private Host database;

    @Test
    @Timeout(1800)
    void no_update_is_lost(@TempDir Path folder) throws Exception {
        Path bin = LocalPostgres.programs();
        try (Network network = Network.create()) {
            database = network.host("db").plug("eth0", "storage", "10.2.0.9/24");
            ProcessOnHost postgres = startPostgres(bin, folder);
            for (int i = 1; i <= 5; i++) {
                hosts.add(network.host("w" + i)
                        .plug("eth0", "lan", "10.1.0." + i + "/24")
                        .plug("eth1", "storage", "10.2.0." + i + "/24"));
                workers.add(startWorker(i - 1));
            }
            for (ProcessOnHost worker : workers) {
                worker.awaitLog("ready");
            }
            for (int i = 0; i < 3 * Integer.getInteger("hearsay.rounds", 1); i++) {
                disturbHolder(i % 3);
            }
            String counts = sql("SELECT count(*) FILTER (WHERE accepted), (SELECT value FROM fenced), count(*),"
                    + " (SELECT value FROM bare), count(DISTINCT token) FROM writes");
            long[] count = Stream.of(counts.split("\\|", -1))
                    .mapToLong(Long::parseLong)
                    .toArray();
            System.out.printf(
                    "%d holders. Fenced: %d writes accepted, %d refused, the row is %d. Unfenced: %d updates lost%n",
                    count[4], count[0], count[2] - count[0], count[1], count[2] - count[3]);
            assertEquals(count[0], count[1], "each accepted write has raised the fenced row");
            assertTrue(count[3] < count[2], "the faults have not even harmed the unfenced row");
            postgres.signal("QUIT");
            postgres.exitCode();
        }
    }

    private void disturbHolder(int fault) throws Exception {
        awaitWritesAfter("0");
        String[] row = sql("SELECT holder, token FROM fenced").split("\\|", -1);
        int holder = Integer.parseInt(row[0].substring(1)) - 1;
        if (fault == 0) {
            workers.get(holder).signal("KILL");
            awaitWritesAfter(row[1]);
            workers.set(holder, startWorker(holder));
            workers.get(holder).awaitLog("ready");
        } else if (fault == 1) {
            workers.get(holder).signal("STOP");
            awaitWritesAfter(row[1]);
            workers.get(holder).signal("CONT");
        } else {
            hosts.get(holder).unplug("eth0");
            awaitWritesAfter(row[1]);
            hosts.get(holder).replug("eth0");
        }
    }

    /** Waits until the present holder, whose token is above that one, has made a few writes. */
    private void awaitWritesAfter(String token) {
        String query = "SELECT count(*) >= 3 FROM writes JOIN fenced USING (token) WHERE accepted AND token > " + token;
        Await.until(
                "a holder after " + token + " writes",
                Network.BOUND,
                () -> sql(query).equals("t"));
    }

    private ProcessOnHost startWorker(int index) throws Exception {
        return hosts.get(index)
                .start(FencedCounter.class, "10.1.0." + (index + 1), "10.1.0.1,10.1.0.2,10.1.0.3", "w1,w2,w3", URL);
    }

    /** PostgreSQL refuses to run as root. */
    private ProcessOnHost startPostgres(Path bin, Path folder) throws Exception {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        String script =
                "cd \"$0\" && $1/initdb -N -U postgres data && echo 'host all all 10.2.0.0/24 trust' >>data/pg_hba.conf"
                        + " && exec $1/postgres -D data -h 10.2.0.9 -k '' -F";
        ProcessOnHost postgres = database.start(List.of(
                "setpriv",
                "--reuid=65534",
                "--regid=65534",
                "--clear-groups",
                "sh",
                "-c",
                script,
                "" + folder,
                "" + bin));
        postgres.awaitLog("ready to accept connections");
        sql(
                "CREATE TABLE fenced AS SELECT 0::bigint AS value, 0::bigint AS token, ''::text AS holder;"
                        + " CREATE TABLE bare AS SELECT 0::bigint AS value; CREATE TABLE writes (token bigint, accepted boolean)");
        return postgres;
    }

    private String sql(String statement) throws Exception {
        return database.run("psql", "-XqAt", URL, "-c", statement).strip();
    }
}
