package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.Seeds;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node among its own seeds, at whatever address. */
class OwnAnswerTest {
    private final Nodes nodes = Nodes.onOneLoop();

    @AfterEach
    void stop() {
        nodes.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.0.0.2", "0.0.0.0", "localhost"})
    void an_answer_from_oneself_is_neither_success_nor_failure(String own) throws Exception {
        Loopback.assumeAddress(own);
        Cluster node = nodes.start(
                Nodes.builder("alone").encrypt("none").bind("0.0.0.0", 0).advertise("127.0.0.1"));

        JoinResult result = node.join(own + ":" + Nodes.port(node))
                .get(20, TimeUnit.SECONDS)
                .orThrow();

        assertEquals(0, result.contacted(), () -> "counted itself: " + result);
        assertTrue(result.onlySelf(), result::toString);
    }

    @Test
    void a_node_in_company_recognises_itself_too() throws Exception {
        List<Cluster> pair = nodes.cluster("pair", 2);
        Cluster node = nodes.start("third");
        Nodes.join(node, pair.get(0));

        try (PortMapping mapping = new PortMapping(nodes.loop())) {
            mapping.to(Nodes.port(node));
            JoinResult result = node.join("127.0.0.1:" + mapping.port(), Nodes.address(pair.get(1)))
                    .get(20, TimeUnit.SECONDS);

            assertEquals(
                    List.of(true, false),
                    result.seeds().stream().map(JoinResult.Seed::self).toList(),
                    result::toString);
            assertEquals(1, result.contacted());
        }
    }

    @Test
    void loadBalancerThatPicksNewMembersFirstStillLeadsToTheData() throws Exception {
        Cluster old = nodes.start("old");
        old.state().map("m", Codec.TEXT).put("k", "v").join();
        Cluster starting = nodes.start("starting");
        starting.lifecycle().bootstrap(Bootstrap.NEVER);
        Cluster node = nodes.start("new");
        try (PortMapping balancer = new PortMapping(nodes.loop())) {
            balancer.divert(Nodes.port(node), Nodes.port(node), Nodes.port(starting), Nodes.port(node));
            balancer.to(Nodes.port(old));
            node.seeds(Seeds.of("127.0.0.1:" + balancer.port()));
            node.lifecycle().ready().get(20, TimeUnit.SECONDS);
            assertEquals("v", node.state().map("m", Codec.TEXT).get("k"));
        }
    }

    @Test
    void firstMemberBehindALoadBalancerBootstraps() throws Exception {
        Cluster node = nodes.start("first");
        try (PortMapping balancer = new PortMapping(nodes.loop())) {
            balancer.to(Nodes.port(node));
            node.seeds(Seeds.of("127.0.0.1:" + balancer.port()));
            node.lifecycle().ready().get(20, TimeUnit.SECONDS);
            assertTrue(node.lifecycle().founded());
        }
    }

    @Test
    void a_mapped_port_that_leads_back_is_recognised() throws Exception {
        Cluster node = nodes.start("mapped");
        try (PortMapping mapping = new PortMapping(nodes.loop())) {
            mapping.to(Nodes.port(node));
            JoinResult result = node.join("127.0.0.1:" + mapping.port())
                    .get(20, TimeUnit.SECONDS)
                    .orThrow();

            assertTrue(result.onlySelf(), result::toString);
        }
    }
}
