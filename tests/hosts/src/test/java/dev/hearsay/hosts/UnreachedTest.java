package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;

/** An agent that others do not reach says so, with the address and what to do, until they do. */
@Execution(ExecutionMode.CONCURRENT)
class UnreachedTest {
    private static JsonNode health(AgentOnHost agent) throws Exception {
        return agent.json("/v1/health?check=live");
    }

    @Test
    void an_address_that_nobody_has_is_noticed_by_who_announces_it() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "10.1.0.1/24");
            Host b = network.host("b").plug("eth0", "lan", "10.1.0.2/24");
            AgentOnHost first = a.agent();
            AgentOnHost second = b.agent("-join=10.1.0.1", "-advertise=10.1.0.99");

            second.await("b notices", () -> !health(second).path("reached").asBoolean());
            assertEquals("10.1.0.99:7946", health(second).path("address").asString());
            String advice = health(second).path("advice").asString();
            assertTrue(advice.contains("10.1.0.99:7946") && advice.contains("-advertise"), advice);
            second.process().awaitLog("[WARN] hearsay: member 'b': " + advice);
            assertTrue(second.get("/metrics").contains("hearsay_reached 0.0"));
            assertTrue(health(first).path("reached").asBoolean(), "the fault is not a's");

            // Somebody gets the address: the fault is mended from outside.
            b.run("ip", "address", "add", "10.1.0.99/24", "dev", "eth0");
            second.await(
                    "b notices that too", () -> health(second).path("reached").asBoolean());
            second.process().awaitLog("other members reach this member at 10.1.0.99:7946 again");
        }
    }

    @Test
    void a_firewall_that_drops_udp_is_told_from_one_that_drops_everything() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "10.1.0.1/24");
            Host b = network.host("b").plug("eth0", "lan", "10.1.0.2/24");
            a.agent();
            AgentOnHost second = b.agent("-join=10.1.0.1");
            second.awaitStatus("a", "alive");
            // Before the rule that finds what is meant for this host.
            b.run("ip", "rule", "add", "pref", "10", "lookup", "local");
            b.run("ip", "rule", "del", "pref", "0");
            b.run("ip", "rule", "add", "pref", "5", "iif", "eth0", "ipproto", "udp", "blackhole");

            second.await("b notices", () -> !health(second).path("reached").asBoolean());
            String advice = health(second).path("advice").asString();
            assertTrue(advice.contains("let UDP port 7946 in"), advice);
            b.run("ip", "rule", "del", "pref", "5");
            second.await(
                    "b notices that too", () -> health(second).path("reached").asBoolean());
        }
    }

    @Test
    void who_is_cut_off_says_so_in_its_health_and_its_log_until_the_cable_is_back() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "10.1.0.1/24");
            Host b = network.host("b").plug("eth0", "lan", "10.1.0.2/24");
            AgentOnHost first = a.agent();
            AgentOnHost second = b.agent("-join=10.1.0.1");
            first.awaitStatus("b", "alive");
            second.awaitStatus("a", "alive");

            b.unplug("eth0");
            second.await("b notices", () -> !health(second).path("reached").asBoolean());
            String advice = health(second).path("advice").asString();
            assertTrue(advice.startsWith("no other member answers this member"), advice);
            second.process().awaitLog("[WARN] hearsay: member 'b': " + advice);
            assertTrue(health(second).path("ready").asBoolean(), "to end it would mend nothing");

            b.replug("eth0");
            second.await(
                    "b notices that too", () -> health(second).path("reached").asBoolean());
            second.process().awaitLog("other members reach this member at 10.1.0.2:7946 again");
            second.awaitStatus("a", "alive");
            assertEquals("", health(second).path("advice").asString());
        }
    }

    @Test
    void bindOnLoopbackWithARemoteSeedIsNamed() throws Exception {
        try (Network network = Network.create()) {
            network.host("a").plug("eth0", "lan", "10.1.0.1/24");
            Host b = network.host("b").plug("eth0", "lan", "10.1.0.2/24");
            // It never gets ready.
            b.start(AgentProcess.hearsay(
                            "agent",
                            "-stop-with-parent",
                            "-encrypt=" + Network.KEY,
                            "-bind=127.0.0.1",
                            "-retry-join=10.1.0.1"))
                    .awaitLog("[bound_to_loopback]");
        }
    }
}
