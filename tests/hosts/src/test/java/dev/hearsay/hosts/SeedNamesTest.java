package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import dev.hearsay.net.Await;
import dev.hearsay.net.dns.SmallDns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Seeds that are one name for all, as in Kubernetes, on hosts that ask a DNS server whose answers change. */
@Execution(ExecutionMode.CONCURRENT)
class SeedNamesTest {
    private static final String PODS =
            "search shop.svc.cluster.local svc.cluster.local cluster.local\noptions ndots:5\nnameserver ";

    private static final String SERVICE = "orders-gossip.shop.svc.cluster.local";

    private static final String JOIN = "http://127.0.0.1:7474/v1/join";

    @TempDir
    Path folder;

    private void service(String addresses) throws IOException {
        // At once: the server may read it at this moment.
        Path next = Files.writeString(folder.resolve("next"), SERVICE + addresses + "\n");
        Files.move(next, folder.resolve("zone"), java.nio.file.StandardCopyOption.ATOMIC_MOVE);
    }

    private void startDns(Host host) throws IOException {
        service("");
        host.start(SmallDns.class, folder.resolve("zone").toString()).awaitLog("DNS answers");
    }

    @Test
    void pods_that_started_when_the_service_listed_only_themselves_meet() throws Exception {
        try (Network network = Network.create()) {
            startDns(network.host("dns").plug("eth0", "lan", "10.2.0.53/24"));
            Host a = network.host("a").plug("eth0", "lan", "10.2.0.1/24").file("resolv.conf", PODS + "10.2.0.53\n");
            Host b = network.host("b").plug("eth0", "lan", "10.2.0.2/24").file("resolv.conf", PODS + "10.2.0.53\n");

            service(" 10.2.0.1");
            AgentOnHost first = a.agent("-retry-join=orders-gossip");
            service(" 10.2.0.2");
            AgentOnHost second = b.agent("-retry-join=orders-gossip:7946");
            service(" 10.2.0.1 10.2.0.2");

            first.awaitStatus("b", "alive");
            second.awaitStatus("a", "alive");
        }
    }

    /** The seeds are those of the chart with {@code clusterDomain}. */
    @Test
    void fullNamesNeedNoSearchDomain() throws Exception {
        try (Network network = Network.create()) {
            Host pod = network.host("a").plug("eth0", "lan", "10.2.0.1/24");
            startDns(pod);
            service(" 10.2.0.1 10.2.0.2");
            network.host("broken").plug("eth0", "lan", "10.2.0.2/24");
            startWaiting(pod, "10.2.0.1", "ready=orders-ready.shop.svc.cluster.local./" + SERVICE + ".")
                    .awaitLog("because DNS lists no ready member");
        }
    }

    @Test
    void failingLookUpOfTheReadyNameIsLoggedOnce() throws Exception {
        try (Network network = Network.create()) {
            // Its name server does not run.
            ProcessOnHost agent = startWaiting(network.host("a"), "127.0.0.1", "ready=orders-ready/127.0.0.2");
            String warning = "cannot tell which pods are ready";
            agent.awaitLog(warning);
            agent.awaitLog("is not ready after 1");
            List<String> lines =
                    agent.log().lines().filter(line -> line.contains(warning)).toList();
            assertEquals(1, lines.size(), agent.log());
            assertTrue(lines.get(0).contains("cannot resolve 'orders-ready'"), lines.get(0));
        }
    }

    @Test
    void halves_of_a_cluster_that_have_forgotten_each_other_meet_again() throws Exception {
        Path forgetful = Files.writeString(folder.resolve("agent.json"), "{\"reconnect_timeout\": \"1s\"}");
        try (Network network = Network.create()) {
            Host router =
                    network.host("router").plug("eth0", "one", "10.2.1.254/24").plug("eth1", "two", "10.2.2.254/24");
            router.run("sysctl", "-qw", "net.ipv4.ip_forward=1");
            startDns(router);
            service(" 10.2.1.1 10.2.1.2 10.2.2.1 10.2.2.2");
            AgentOnHost[] agents = new AgentOnHost[4];
            for (int i = 0; i < agents.length; i++) {
                int half = i / 2 + 1;
                agents[i] = network.host("n" + i)
                        .plug("eth0", half == 1 ? "one" : "two", "10.2." + half + "." + (i % 2 + 1) + "/24")
                        .gateway("10.2." + half + ".254")
                        .file("resolv.conf", PODS + "10.2." + half + ".254\n")
                        .agent("-retry-join=orders-gossip", "-bootstrap=always", "-config-file=" + forgetful);
            }
            awaitMembers(agents, 4);

            router.unplug("eth1");
            awaitMembers(agents, 2);
            router.replug("eth1");

            awaitMembers(agents, 4);
        }
    }

    @Test
    void a_name_whose_host_vanished_is_taken_over_by_the_first_join() throws Exception {
        try (Network network = Network.create()) {
            AgentOnHost a = network.host("a").plug("eth0", "lan", "10.2.0.1/24").agent();
            AgentOnHost b = network.host("b").plug("eth0", "lan", "10.2.0.2/24").agent("-join=10.2.0.1");
            Host vanishing = network.host("old").plug("eth0", "lan", "10.2.0.3/24");
            vanishing.agent("-node=moved", "-join=10.2.0.1");
            b.awaitStatus("moved", "alive");
            Host next = network.host("new").plug("eth0", "lan", "10.2.0.4/24");
            AgentOnHost moved = next.agent("-node=moved");

            vanishing.unplug("eth0");
            String said = next.run(
                    "curl", "-sS", "-H", "Content-Type: application/json", "-d", "{\"seeds\":[\"10.2.0.1\"]}", JOIN);

            assertTrue(said.contains("\"contacted\":1"), said);
            for (AgentOnHost each : new AgentOnHost[] {a, b, moved}) {
                each.await(
                        "moved is alive at its new address",
                        () -> each.member("moved").path("address").asString().equals("10.2.0.4")
                                && each.member("moved")
                                        .path("status")
                                        .asString()
                                        .equals("alive"));
            }
        }
    }

    /** Unlike {@link Host#agent}, this does not wait for the agent to answer. */
    private static ProcessOnHost startWaiting(Host host, String address, String seed) throws IOException {
        return host.start(AgentProcess.hearsay(
                "agent",
                "-stop-with-parent",
                "-encrypt=" + Network.KEY,
                "-bind=" + address,
                "-bootstrap=majority",
                "-retry-join=" + seed));
    }

    /** Waits until each knows exactly so many, the failed ones included. */
    private static void awaitMembers(AgentOnHost[] agents, int count) {
        for (AgentOnHost agent : agents) {
            Await.until(
                    count + " members",
                    Network.BOUND,
                    () -> agent.json("/v1/members").path("members").size() == count);
        }
    }
}
