package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Which address an agent with default settings announces, and how the others hear of another one. */
@Execution(ExecutionMode.CONCURRENT)
class AddressTest {

    @Test
    void neither_a_bridge_that_came_later_nor_an_address_that_moves_is_announced() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "10.1.0.1/24");
            a.run("ip", "address", "add", "10.1.0.100/32", "dev", "eth0");
            a.bridge("docker0", "172.17.0.1/16").bridge("br-0123456789ab", "172.18.0.1/16");
            Host b = network.host("b").plug("eth0", "lan", "10.1.0.2/24");

            AgentOnHost first = a.agent();
            AgentOnHost second = b.agent("-join=10.1.0.100");

            first.awaitStatus("b", "alive");
            assertEquals("10.1.0.1", second.member("a").path("address").asString());
        }
    }

    @Test
    void a_bridge_is_not_announced_though_it_was_there_first() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").bridge("docker0", "172.17.0.1/16").plug("eth0", "lan", "10.1.0.1/24");

            assertEquals("10.1.0.1", a.agent().member("a").path("address").asString());
        }
    }

    @Test
    void of_two_networks_the_one_of_the_seed_is_announced() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth1", "inside", "10.2.0.1/24");
            Host b = network.host("b").plug("eth0", "outside", "10.1.0.2/24").plug("eth1", "inside", "10.2.0.2/24");
            b.gateway("10.1.0.254");

            AgentOnHost first = a.agent();
            AgentOnHost second = b.agent("-retry-join=10.2.0.1");

            first.awaitStatus("b", "alive");
            assertEquals("10.2.0.2", first.member("b").path("address").asString());
            second.process().awaitLog("10.1.0.2 (eth0)");
        }
    }

    @Test
    void of_two_networks_the_one_where_members_may_live_is_announced() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "outside", "10.1.0.2/24").plug("eth1", "inside", "10.2.0.2/24");
            a.gateway("10.1.0.254");

            AgentOnHost agent = a.agent("-allow-cidr=10.2.0.0/16");

            assertEquals("10.2.0.2", agent.member("a").path("address").asString());
        }
    }

    @Test
    void a_host_with_ipv6_alone_announces_a_global_address() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "fd00:1::1/64");
            Host b = network.host("b").plug("eth0", "lan", "fd00:1::2/64");

            AgentOnHost first = a.agent();
            AgentOnHost second = b.agent("-iface=eth0", "-join=[fd00:1::1]:7946");

            first.awaitStatus("b", "alive");
            second.awaitStatus("a", "alive");
            assertEquals("fd00:1::2", first.member("b").path("address").asString());
        }
    }

    @Test
    void an_agent_that_starts_before_the_network_announces_the_address_it_gets() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "10.1.0.1/24");
            SerfOnHost serf = new SerfOnHost(network.host("serf").plug("eth0", "lan", "10.1.0.3/24"));
            Host late = network.host("late").plug("eth0", "lan");
            AgentOnHost first = a.agent("-join=10.1.0.3");

            AgentOnHost agent = late.agent("-retry-join=10.1.0.1", "-bootstrap=always", "-retry-interval=1s");
            assertEquals("127.0.0.1", agent.member("late").path("address").asString());
            late.run("ip", "address", "add", "10.1.0.2/24", "dev", "eth0");

            first.awaitStatus("late", "alive");
            assertEquals("10.1.0.2", first.member("late").path("address").asString());
            serf.awaitMember("late", "10.1.0.2", "alive");
        }
    }

    @Test
    void another_address_is_news_of_the_same_member_for_hearsay_and_for_serf() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "10.1.0.1/24");
            SerfOnHost serf = new SerfOnHost(network.host("serf").plug("eth0", "lan", "10.1.0.3/24"));
            Host moving = network.host("moving").plug("eth0", "lan", "10.1.0.2/24");
            AgentOnHost first = a.agent("-join=10.1.0.3");
            AgentOnHost agent = moving.agent("-join=10.1.0.3");
            first.awaitStatus("moving", "alive");
            serf.awaitMember("moving", "10.1.0.2", "alive");

            moving.renumber("eth0", "10.1.0.2/24", "10.1.0.9/24");

            serf.awaitMember("moving", "10.1.0.9", "alive");
            first.await(
                    "a sees moving at its new address",
                    () -> first.member("moving").path("address").asString().equals("10.1.0.9"));
            first.awaitStatus("moving", "alive");
            assertTrue(serf.log().contains("EventMemberLeave: moving"), serf::log);
            assertFalse(serf.log().contains("EventMemberFailed: moving"), serf::log);
            assertFalse(serf.log().contains("Conflicting address"), serf::log);
            assertFalse(
                    agent.process().log().contains("EventMemberFailed: moving"), "it hears of no failure of itself");
        }
    }

    @Test
    void a_serf_agent_that_was_away_when_an_address_changed_learns_it_later() throws Exception {
        try (Network network = Network.create()) {
            Host away = network.host("away").plug("eth0", "lan", "10.1.0.3/24");
            SerfOnHost serf = new SerfOnHost(away);
            Host a = network.host("a").plug("eth0", "lan", "10.1.0.1/24");
            Host moving = network.host("moving").plug("eth0", "lan", "10.1.0.2/24");
            AgentOnHost first = a.agent("-join=10.1.0.3");
            moving.agent("-join=10.1.0.3");
            first.awaitStatus("moving", "alive");
            serf.awaitMember("moving", "10.1.0.2", "alive");

            away.unplug("eth0");
            moving.renumber("eth0", "10.1.0.2/24", "10.1.0.9/24");
            first.await(
                    "a sees moving at its new address",
                    () -> first.member("moving").path("address").asString().equals("10.1.0.9"));
            away.replug("eth0");

            serf.awaitMember("moving", "10.1.0.9", "alive");
        }
    }

    @Test
    void an_interface_that_others_cannot_reach_is_refused_with_the_reason() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "169.254.1.1/16");

            ProcessOnHost agent = a.start(AgentProcess.hearsay("agent", "-iface=eth0"));

            assertEquals(1, agent.exitCode(), agent.log());
            assertTrue(agent.log().contains("it has only link-local addresses"), agent.log());
        }
    }

    @Test
    void agents_that_discover_each_other_do_so_from_an_address_that_came_later() throws Exception {
        try (Network network = Network.create()) {
            Host a = network.host("a").plug("eth0", "lan", "10.1.0.1/24");
            Host late = network.host("late").plug("eth0", "lan");
            AgentOnHost first = a.agent("-discover=pool");
            late.agent("-discover=pool");

            late.run("ip", "address", "add", "10.1.0.2/24", "dev", "eth0");

            first.awaitStatus("late", "alive");
            assertEquals("10.1.0.2", first.member("late").path("address").asString());
        }
    }
}
