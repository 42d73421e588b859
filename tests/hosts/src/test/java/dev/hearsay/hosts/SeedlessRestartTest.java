package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.AgentProcess;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import org.junit.jupiter.api.Test;

/** The first member of a cluster often has no seeds. Only its cluster's calls tell it that it is not the first any more. */
class SeedlessRestartTest {
    /** Prints what a Java member without seeds reads as soon as it is open. */
    public static void main(String[] arguments) {
        try (Cluster cluster = Hearsay.builder().encrypt(Network.KEY).open()) {
            System.out.println("keys: " + cluster.state().map("m", Codec.BYTES).size());
        }
    }

    @Test
    void javaMemberOpensWithItsClustersData() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "10.1.0.1/24");
            Host b = network.host("b").plug("eth0", "lan", "10.1.0.2/24");
            AgentOnHost first = a.agent();
            b.agent("-retry-join=10.1.0.1").awaitStatus("a", "alive");
            String url = "http://127.0.0.1:7474/v1/state/maps/m/k";
            b.run("curl", "-sSf", "-XPUT", "-H", "Content-Type: application/json", "-d{\"value\":\"v\"}", url);
            first.process().close();

            ProcessOnHost second = a.start(SeedlessRestartTest.class);
            second.awaitLog("keys: ");
            assertTrue(second.log().contains("keys: 1"), second.log());
        }
    }

    @Test
    void restartWithAnotherLabelIsNeverReady() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "10.1.0.1/24");
            Host b = network.host("b").plug("eth0", "lan", "10.1.0.2/24");
            AgentOnHost first = a.agent();
            b.agent("-retry-join=10.1.0.1").awaitStatus("a", "alive");
            first.process().close();

            ProcessOnHost second = a.start(
                    AgentProcess.hearsay("agent", "-stop-with-parent", "-encrypt=" + Network.KEY, "-label=other"));
            second.awaitLog("it is not ready, because");
            assertFalse(
                    new AgentOnHost(a, second).json("/v1/health").path("ready").asBoolean(true));
        }
    }
}
