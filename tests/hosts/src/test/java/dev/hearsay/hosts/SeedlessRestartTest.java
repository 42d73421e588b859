package dev.hearsay.hosts;
import dev.hearsay.agent.AgentProcess;

import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

/** The first agent of a cluster often has no seeds. Only its cluster's calls tell it that it is not the first any more. */
class SeedlessRestartTest {
    @Test
    void restartWithAnotherLabelIsNeverReady() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "10.1.0.1/24");
            Host b = network.host("b").plug("eth0", "lan", "10.1.0.2/24");
            AgentOnHost first = a.agent();
            b.agent("-retry-join=10.1.0.1").awaitStatus("a", "alive");
            first.process().close();

            ProcessOnHost second =
                    a.start(AgentProcess.hearsay("agent", "-stop-with-parent", "-encrypt=" + Network.KEY, "-label=other"));
            second.awaitLog("it is not ready, because");
            assertFalse(new AgentOnHost(a, second).json("/v1/health").path("ready").asBoolean(true));
        }
    }
}
