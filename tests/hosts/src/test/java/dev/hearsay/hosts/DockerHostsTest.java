package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The first thing that people try: two agents with default settings, on two hosts with Docker. */
@Execution(ExecutionMode.CONCURRENT)
class DockerHostsTest {
    @Test
    void agents_with_default_settings_see_each_other() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "192.168.7.1/24").bridge("docker0", "172.17.0.1/16");
            Host b = network.host("b").plug("eth0", "lan", "192.168.7.2/24").bridge("docker0", "172.17.0.1/16");
            AgentOnHost first = a.agent();
            AgentOnHost second = b.agent("-join=192.168.7.1");

            first.awaitStatus("b", "alive");
            second.awaitStatus("a", "alive");
            assertEquals("192.168.7.1", first.member("a").path("address").asString());
            assertEquals("192.168.7.2", first.member("b").path("address").asString());
        }
    }
}
