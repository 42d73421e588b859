package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Two hosts behind a router whose way to one of them carries less, and which tells nobody. */
@Execution(ExecutionMode.CONCURRENT)
class SmallMtuTest {
    private static final String MTU = "1280";

    /** Routers that filter ICMP give streams a chance: they have them announce smaller segments. */
    private static void route(Host host, String gateway) throws Exception {
        host.run("ip", "route", "add", "default", "via", gateway, "advmss", "1200");
    }

    private static void put(Host host, String key, int bytes) throws Exception {
        String body = "{\"value\":\"" + "v".repeat(bytes) + "\"}";
        String url = "http://127.0.0.1:7474" + path(key);
        host.run("curl", "-sSf", "-X", "PUT", "-H", "Content-Type: application/json", "-d", body, url);
    }

    private static String path(String key) {
        return "/v1/state/maps/m/" + key;
    }

    @Test
    void values_of_every_length_arrive() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "near", "10.1.0.1/24");
            Host router = network.host("r").plug("eth0", "near", "10.1.0.9/24").plug("eth1", "far", "10.2.0.9/24");
            Host b = network.host("b").plug("eth0", "far", "10.2.0.1/24");
            router.run("sysctl", "-qw", "net.ipv4.ip_forward=1");
            router.run("ip", "link", "set", "eth1", "mtu", MTU);
            // What it says itself goes nowhere; what it passes on does.
            router.run("ip", "rule", "add", "iif", "lo", "blackhole");
            route(a, "10.1.0.9");
            route(b, "10.2.0.9");
            AgentOnHost first = a.agent();
            AgentOnHost second = b.agent("-join=10.1.0.1");
            first.awaitStatus("b", "alive");

            for (int bytes = 1150; bytes <= 1450; bytes += 25) {
                String key = "k" + bytes;
                put(a, key, bytes);
                second.await(
                        bytes + " bytes are there", () -> second.get(path(key)).contains("vvv"));
            }
            // A busy machine may cause a brief suspicion.
            second.awaitStatus("a", "alive");
            String log = second.process().log();
            assertFalse(log.contains("EventMemberFailed"), log);
        }
    }
}
