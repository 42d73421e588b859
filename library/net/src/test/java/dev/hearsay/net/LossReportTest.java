package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.ShutdownReport;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A real process reports what its shutdown loses. */
@Tag("slow")
@Timeout(120)
@EnabledOnOs(OS.LINUX)
class LossReportTest {
    private static Hearsay.Builder member(String name) {
        return Hearsay.builder().name(name).bind("127.0.0.1", 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"shutdown", "close"})
    void memberWhoseConnectionsAreRefusedReportsItsLoss(String ending) throws Exception {
        String output = Child.runInOwnNetwork("ip link set lo up && nft add table ip t", Refused.class, ending);

        assertTrue(output.contains("lostData true, lastMember false"), output);
    }

    /** Stops while a firewall refuses TCP and lets UDP pass. */
    static final class Refused {
        private Refused() {}

        public static void main(String[] args) throws Exception {
            try (Cluster seed = member("seed").start()) {
                Cluster leaver = member("leaver").seeds(Nodes.address(seed)).start();
                leaver.ready().get();
                String rule =
                        "table ip t { chain c { type filter hook input priority 0; tcp flags & rst == 0 reject with tcp reset; }; }";
                assertEquals(
                        0, new ProcessBuilder("nft", rule).inheritIO().start().waitFor());
                // The value does not fit into a packet.
                leaver.state()
                        .confirmedBy(0)
                        .map("rows", Codec.BYTES)
                        .put("k", new byte[20_000])
                        .get();
                leaver.gracefulLeave().timeout(Duration.ofSeconds(4));

                if (args[0].equals("shutdown")) {
                    leaver.shutdown().get();
                }
                leaver.close();

                ShutdownReport report = leaver.gracefulLeave().report().orElseThrow();
                System.out.println("lostData " + report.lostData() + ", lastMember " + report.lastMember());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"hearsay, 1", "framework, 1", "hearsay, 0"})
    void onlyALossAtSigtermIsPrintedToStandardError(String hook, int writes) throws Exception {
        String output = Child.run("exec >/dev/null", Job.class, hook, String.valueOf(writes));

        assertEquals(
                writes,
                output.lines()
                        .filter(line -> line.startsWith("Hearsay: member 'job' has failed to hand over its data"))
                        .count(),
                output);
    }

    @Test
    void periodicJobThatTheExitCutsShortIsPrintedToStandardError() throws Exception {
        String output = Child.run("exec >/dev/null", Scheduler.class);

        assertTrue(output.contains("Hearsay: member 'cron' has abandoned running work"), output);
    }

    /** Exits while a periodic job runs. */
    static final class Scheduler {
        private Scheduler() {}

        public static void main(String[] args) throws Exception {
            Cluster cron = member("cron")
                    .voters("cron")
                    .shutdownTimeout(Duration.ofSeconds(2))
                    .open();
            CountDownLatch started = new CountDownLatch(1);
            cron.leases().every("invoices", Duration.ofDays(1), lease -> {
                started.countDown();
                new CountDownLatch(1).await();
            });
            started.await();
            System.exit(0);
        }
    }

    /** Writes while its seed is down, and gets SIGTERM. */
    static final class Job {
        private Job() {}

        public static void main(String[] args) throws Exception {
            Cluster seed = member("seed").start();
            Hearsay.Builder builder = member("job").seeds(Nodes.address(seed));
            seed.close();
            Cluster job = builder.shutdownHook(args[0].equals("hearsay")).open();
            if (args[0].equals("framework")) {
                Runtime.getRuntime().addShutdownHook(new Thread(job::close));
            }
            for (int i = 0; i < Integer.parseInt(args[1]); i++) {
                job.state().map("rows", Codec.TEXT).put("k" + i, "v").get();
            }
            new ProcessBuilder(
                            "sh", "-c", "kill -TERM " + ProcessHandle.current().pid())
                    .start();
            job.closed().get(1, TimeUnit.MINUTES);
        }
    }
}
