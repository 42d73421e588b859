package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The default {@code reject} of nftables and iptables fails a dial with the same error as a closed port. */
class FirewallTest {
    private static String statusOfAWrite(Host host) throws Exception {
        String url = "http://127.0.0.1:7474/v1/state/maps/m/k";
        String json = "Content-Type: application/json";
        return host.run(
                        "curl",
                        "-so",
                        "/dev/null",
                        "-w",
                        "%{http_code}",
                        "-XPUT",
                        "-H",
                        json,
                        "-d{\"value\":\"v\"}",
                        url)
                .strip();
    }

    /** By default, Linux rejects one packet a second, and drops the others. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1000})
    void membersBehindARejectingFirewallHaveNotEndedButKilledOnesHave(int millisPerRejection) throws Exception {
        Installed.require("nft", "Debian: nftables");
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "10.1.0.1/24");
            Host b = network.host("b").plug("eth0", "lan", "10.1.0.2/24");
            Host c = network.host("c").plug("eth0", "lan", "10.1.0.3/24");
            AgentOnHost first = a.agent();
            List<AgentOnHost> others = List.of(b.agent("-join=10.1.0.1"), c.agent("-join=10.1.0.1"));
            awaitGuards(first);

            for (Host other : List.of(b, c)) {
                other.run("sysctl", "-qw", "net.ipv4.icmp_ratelimit=" + millisPerRejection);
                other.run(
                        "nft",
                        "table inet t { chain i { type filter hook input priority 0; ip saddr 10.1.0.1 reject; }; }");
            }
            first.awaitStatus("b", "failed");
            first.awaitStatus("c", "failed");
            assertEquals("504", statusOfAWrite(a));
            assertEquals("504", statusOfAWrite(a), "a dials again while a write waits");

            b.run("nft", "flush ruleset");
            c.run("nft", "flush ruleset");
            first.awaitStatus("b", "alive");
            first.awaitStatus("c", "alive");
            others.get(0).process().signal("STOP");
            others.get(1).process().close();
            first.awaitStatus("b", "failed");
            first.awaitStatus("c", "failed");
            others.get(0).process().close();
            first.await("a writes alone", () -> statusOfAWrite(a).startsWith("2"));
        }
    }

    private static void awaitGuards(AgentOnHost agent) throws Exception {
        agent.await(
                "the guard streams are open", () -> agent.get("/metrics").matches("(?s).*\\nhearsay_guards [2-9].*"));
    }
}
