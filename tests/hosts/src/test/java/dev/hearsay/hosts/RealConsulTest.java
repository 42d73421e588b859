package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The real Consul beside an agent, on a host with nothing but loopback. */
class RealConsulTest {
    @Test
    void bothGiveTheSameResultsExceptForTheListedDifferences() throws Exception {
        Installed.require("consul", "conda-forge");
        try (Network network = Network.create()) {
            Host host = network.host("n1");
            ProcessOnHost consul = host.start(List.of(
                    "consul",
                    "agent",
                    "-dev",
                    "-bind=127.0.0.1",
                    "-log-level=info",
                    "-hcl=disable_update_check=true disable_anonymous_signature=true connect{enabled=false}"));
            host.agent("-bind=127.0.0.1", "-consul-addr=127.0.0.1:18500", "-dns-addr=127.0.0.1:18600");
            consul.awaitLog("Synced node info");

            ProcessOnHost steps = host.start(
                    ConsulSteps.class,
                    Path.of("src/test/resources/consul.steps").toString());
            assertEquals(0, steps.exitCode(), steps.log());
        }
    }
}
