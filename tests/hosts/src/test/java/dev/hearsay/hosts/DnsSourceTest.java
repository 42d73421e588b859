package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A container asks the DNS of its host, at an address that is not on their link. */
class DnsSourceTest {
    @Test
    void aWildcardServerAnswersFromTheAddressThatWasAskedAlsoIfThatCameLater() throws Exception {
        try (Network network = Network.create()) {
            Host host = network.host("host")
                    .plug("docker0", "lan", "10.1.0.1/24", "fd01::1/64")
                    .bridge("eth0", "10.2.0.5/24");
            host.run("ip", "address", "add", "fd02::5/128", "dev", "lo");
            Host container = network.host("container")
                    .plug("eth0", "lan", "10.1.0.2/24", "fd01::2/64")
                    .gateway("10.1.0.1")
                    .gateway("fd01::1");
            AgentOnHost agent = host.agent("-bind=10.1.0.1", "-dns-addr=0.0.0.0:8600");

            assertEquals("10.1.0.1", ask(container, "10.2.0.5", 10));
            assertEquals("10.1.0.1", ask(container, "fd02::5", 10));
            host.run("ip", "address", "add", "10.3.0.9/32", "dev", "eth0");
            agent.await(
                    "the floating address answers",
                    () -> ask(container, "10.3.0.9", 1).equals("10.1.0.1"));
        }
    }

    private static String ask(Host client, String server, int seconds) throws InterruptedException {
        try {
            return client.run(
                            "dig",
                            "+short",
                            "+tries=1",
                            "+time=" + seconds,
                            "-p",
                            "8600",
                            "@" + server,
                            "host.node.consul")
                    .strip();
        } catch (IOException unanswered) {
            return unanswered.getMessage();
        }
    }
}
