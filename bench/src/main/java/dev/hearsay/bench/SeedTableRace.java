package dev.hearsay.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.Hearsay;
import dev.hearsay.JdbcSeeds;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Pool;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Ten processes start a member each at one moment, and meet through a table in PostgreSQL. Each process has run a lone
 * member before, so that loading classes is not measured.
 */
public final class SeedTableRace {
    private static final int MEMBERS = 10;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private SeedTableRace() {}

    /** Arguments: the JDBC URL of a database with the table {@code hearsay_seeds}, and the number of runs. */
    public static void main(String[] args) throws Exception {
        if (args.length == 0) {
            throw new IllegalArgumentException("usage: bench/run seeds JDBC_URL [RUNS]");
        }
        for (int run = 0; run < (args.length > 1 ? Integer.parseInt(args[1]) : 5); run++) {
            System.out.println("Hearsay " + race(HearsayMember.class.getName(), "", args[0]) + " ms, JDBC_PING2 "
                    + race(
                            "dev.hearsay.peers.JdbcPingMember",
                            ":bench/peers/target/classes:bench/peers/target/lib/*",
                            args[0])
                    + " ms");
        }
    }

    private static long race(String main, String libraries, String url) throws Exception {
        String pool = UUID.randomUUID().toString();
        List<Process> processes = new CopyOnWriteArrayList<>();
        Runnable kill = () ->
                processes.forEach(process -> process.destroyForcibly().onExit().join());
        CompletableFuture.delayedExecutor(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .execute(kill);
        try {
            for (int i = 0; i < MEMBERS; i++) {
                processes.add(new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-Xmx128m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path") + libraries,
                                main,
                                url,
                                pool,
                                String.valueOf(i))
                        .redirectErrorStream(true)
                        .start());
            }
            awaitLine(processes, "ready");
            long start = System.nanoTime();
            for (Process process : processes) {
                process.getOutputStream().write('\n');
                process.getOutputStream().flush();
            }
            awaitLine(processes, "sees " + MEMBERS);
            return (System.nanoTime() - start) / 1_000_000;
        } finally {
            kill.run();
        }
    }

    private static void awaitLine(List<Process> processes, String line) throws IOException {
        for (Process process : processes) {
            if (process.inputReader(UTF_8).lines().noneMatch(line::equals)) {
                throw new IOException("a member has ended without printing '" + line + "'");
            }
        }
    }

    /** One process. Arguments: URL, pool, number. */
    static final class HearsayMember {
        private HearsayMember() {}

        public static void main(String[] args) throws IOException {
            PGSimpleDataSource database = new PGSimpleDataSource();
            database.setUrl(args[0]);
            Function<String, Cluster> start = pool -> Hearsay.builder()
                    .name("n" + args[2])
                    .bind("127.0.0.1", 0)
                    .encrypt(Base64.getEncoder().encodeToString(new byte[32]))
                    .seedSource(JdbcSeeds.of(database, pool))
                    .start();
            try (Cluster lone = start.apply(args[1] + args[2])) {
                Pool.of(lone).joined().join();
            }
            System.out.println("ready");
            System.in.read();
            try (Cluster cluster = start.apply(args[1])) {
                Runnable print = () -> System.out.println(
                        "sees " + Pool.of(cluster).liveMembers().size());
                cluster.listen(event -> print.run());
                print.run();
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }
}
