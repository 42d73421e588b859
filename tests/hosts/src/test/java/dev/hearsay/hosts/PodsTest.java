package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.hosts.PodNetwork.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What goes wrong with gossip on Kubernetes. The pods' settings come from the manual. */
@Execution(ExecutionMode.CONCURRENT)
class PodsTest {
    @TempDir
    Path folder;

    @Test
    void pods_meet_although_dns_lags_by_thirty_seconds() throws Exception {
        try (PodNetwork network = PodNetwork.create(folder, Manifest.documentedService())) {
            Pod a = network.pod("shop", "a", "10.3.0.1");
            Pod b = network.pod("shop", "b", "10.3.0.2");
            network.publish(network.pod("shop", "ended", "10.3.0.3"));
            ProcessOnHost first = application(a);
            ProcessOnHost second = application(b);
            first.awaitLog("shared [a]");
            // A node warns after 30 s.
            first.awaitLog("none of its seeds has let it join");

            network.publish(a, b);

            first.awaitLog("shared [a, b]");
            second.awaitLog("shared [a, b]");
        }
    }

    @Test
    void a_rollout_changes_every_address_and_keeps_shared_state() throws Exception {
        try (PodNetwork network = PodNetwork.create(folder, Manifest.documentedService())) {
            Pod a = network.pod("shop", "a", "10.3.0.1");
            Pod b = network.pod("shop", "b", "10.3.0.2");
            Pod c = network.pod("shop", "c", "10.3.0.3");
            Pod d = network.pod("shop", "d", "10.3.0.4");
            network.publish(a, b);
            ProcessOnHost first = application(a);
            ProcessOnHost second = application(b);
            second.awaitLog("shared [a, b]");

            // DNS stays a step behind: each new pod is told of one that is gone.
            terminate(a, first);
            second.awaitLog(seen(a, "left"));
            ProcessOnHost third = application(c);
            third.awaitLog("shared [a, b, c]");
            network.publish(b, c);
            terminate(b, second);
            third.awaitLog(seen(b, "left"));
            ProcessOnHost fourth = application(d);

            for (ProcessOnHost process : List.of(third, fourth)) {
                process.awaitLog("shared [a, b, c, d]");
                assertFalse(process.log().contains(":7946, failed"), process.log());
            }
        }
    }

    @Test
    void an_address_that_another_cluster_reuses_merges_nothing() throws Exception {
        try (PodNetwork network = PodNetwork.create(folder, Manifest.documentedService())) {
            Pod a = network.pod("shop", "a", "10.3.0.1");
            Pod b = network.pod("shop", "b", "10.3.0.2");
            network.publish(a, b);
            ProcessOnHost survivor = application(a);
            ProcessOnHost crashing = application(b);
            survivor.awaitLog("shared [a, b]");

            crashing.signal("KILL");
            survivor.awaitLog(seen(b, "failed"));
            b.host().unplug("eth0");
            Pod foreign = network.pod("staging", "foreign", b.address());
            // Network plugins announce the new hardware address.
            a.host().run("ip", "neighbour", "flush", "all");
            network.publish(foreign);
            // The calls of the other cluster would keep it from starting its own.
            List<String> command = new ArrayList<>(List.of("env", "HEARSAY_BOOTSTRAP=always"));
            command.addAll(Host.java(PodApplication.class));
            ProcessOnHost stranger = foreign.start(Manifest.documentedContainer(), command);
            stranger.awaitLog("shared [foreign]");
            stranger.awaitLog("the labels differ");
            ProcessOnHost replacement = application(network.pod("shop", "c", "10.3.0.3"));

            for (ProcessOnHost process : List.of(survivor, replacement)) {
                process.awaitLog("shared [a, b, c]");
                assertFalse(process.log().contains(foreign.name()), process.log());
            }
            assertEquals(
                    List.of("shared [foreign]"),
                    stranger.log()
                            .lines()
                            .filter(line -> line.matches("(member|shared) .*"))
                            .filter(line -> !line.startsWith(seen(foreign, "alive")))
                            .distinct()
                            .toList());
        }
    }

    private static ProcessOnHost application(Pod pod) throws IOException {
        return pod.start(Manifest.documentedContainer(), Host.java(PodApplication.class));
    }

    private static void terminate(Pod pod, ProcessOnHost process) throws IOException, InterruptedException {
        process.signal("TERM");
        process.exitCode();
        pod.host().unplug("eth0");
    }

    private static String seen(Pod pod, String status) {
        return "member " + pod.name() + " at " + pod.address() + ":7946, " + status;
    }
}
