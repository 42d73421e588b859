package dev.hearsay.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.gson.Gson;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Versions;
import dev.hearsay.wire.Capability;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What an application is given can be handed to any JSON library as it is. */
class JsonTest {
    private static final String MEMBER =
            "{\"name\":\"orders-1\",\"address\":\"10.0.0.1\",\"port\":7946,\"status\":\"alive\",\"tags\":{\"role\":\"orders\"},\"incarnation\":7,"
                    + "\"versions\":{\"protocol_min\":1,\"protocol_max\":5,\"protocol\":2,\"delegate_min\":2,\"delegate_max\":5,\"delegate\":5},"
                    + "\"capabilities\":[\"" + Capability.values()[0].text() + "\"],\"serving\":true}";

    private static ClusterMember member() throws Exception {
        return member("10.0.0.1");
    }

    private static ClusterMember member(String ip) throws Exception {
        return new ClusterMember(
                "orders-1",
                new InetSocketAddress(InetAddress.getByName(ip), 7946),
                Map.of("role", "orders"),
                Bytes.of((byte) 0xFF),
                ClusterMember.Status.ALIVE,
                7,
                Versions.SERF,
                EnumSet.of(Capability.values()[0]),
                false,
                false);
    }

    /** The same from both, neither of them configured. */
    private static void assertJson(String json, Map<String, Object> plain) throws Exception {
        assertEquals(json, new ObjectMapper().writeValueAsString(plain), "Jackson");
        assertEquals(new ObjectMapper().readTree(json), new ObjectMapper().readTree(new Gson().toJson(plain)), "Gson");
    }

    @Test
    void a_member_and_what_happens_to_it() throws Exception {
        assertJson(MEMBER, member().toMap());
        assertJson(
                "{\"kind\":\"name_lost\",\"member\":" + MEMBER + ",\"by\":\"10.0.0.2:7946\"}",
                new MemberEvent(MemberEvent.Kind.NAME_LOST, member(), "10.0.0.2:7946").toMap());
    }

    @Test
    void an_ipv6_address_is_spelled_as_in_rfc_5952() throws Exception {
        ClusterMember member = member("fd00:0:0:0:0:0:0:1");

        assertJson(MEMBER.replace("10.0.0.1", "fd00::1"), member.toMap());
        assertEquals("orders-1 at [fd00::1]:7946, alive, {role=orders}", member.toString());
    }

    @Test
    void a_member_that_is_held_back_or_restarts_says_so() throws Exception {
        ClusterMember held = member(ClusterMember.Status.FAILED, true, false);
        assertJson(MEMBER.replace("alive", "failed").replaceFirst("}$", ",\"damped\":true}"), held.toMap());
        assertEquals("orders-1 at 10.0.0.1:7946, failed (damped), {role=orders}", held.toString());
        ClusterMember stopped = member(ClusterMember.Status.LEAVING, false, true);
        assertJson(
                MEMBER.replace("alive", "leaving").replace("true", "false").replaceFirst("}$", ",\"restarting\":true}"),
                stopped.toMap());
        assertEquals("orders-1 at 10.0.0.1:7946, leaving (restarting), {role=orders}", stopped.toString());
    }

    private static ClusterMember member(ClusterMember.Status status, boolean damped, boolean restarting)
            throws Exception {
        ClusterMember m = member();
        return new ClusterMember(
                m.name(),
                m.address(),
                m.tags(),
                m.meta(),
                status,
                m.incarnation(),
                m.versions(),
                m.capabilities(),
                damped,
                restarting);
    }

    @Test
    void payloads_are_text_where_they_are_text_and_base64_in_any_case() throws Exception {
        assertJson(
                "{\"name\":\"deploy\",\"payload\":\"v1\",\"payload_base64\":\"djE=\",\"time\":3,\"coalesce\":false}",
                new UserEvent("deploy", Bytes.of("v1"), 3, false).toMap());
        assertJson(
                "{\"name\":\"deploy\",\"payload_base64\":\"/w==\",\"time\":3,\"coalesce\":true}",
                new UserEvent("deploy", Bytes.of((byte) 0xFF), 3, true).toMap());
    }

    @Test
    void what_came_of_a_query() throws Exception {
        assertJson(
                "{\"acks\":[\"a\"],\"answers\":[{\"from\":\"a\",\"payload\":\"0.4\",\"payload_base64\":\"MC40\"}],\"silent\":[\"b\"],\"complete\":false,"
                        + "\"took_seconds\":1.5}",
                new QueryResult(
                                Set.of("a"),
                                new TreeMap<>(Map.of("a", Bytes.of("0.4"))),
                                Set.of("b"),
                                Duration.ofMillis(1500))
                        .toMap());
    }

    @Test
    void a_change_of_shared_state() throws Exception {
        Instant written = Instant.parse("2024-02-29T12:00:00Z");
        assertJson(
                "{\"type\":\"map\",\"collection\":\"flags\",\"key\":\"dark\",\"key_base64\":\"ZGFyaw==\",\"deleted\":false,\"value\":\"on\",\"value_base64\":\"b24=\","
                        + "\"written\":\"2024-02-29T12:00:00Z\",\"own\":true}",
                new StateChange(StateType.MAP, "flags", Bytes.of("dark"), null, Bytes.of("on"), written, true).toMap());
        assertJson(
                "{\"type\":\"map\",\"collection\":\"flags\",\"key\":\"dark\",\"key_base64\":\"ZGFyaw==\",\"deleted\":true,\"written\":\"2024-02-29T12:00:00Z\","
                        + "\"own\":false}",
                new StateChange(StateType.MAP, "flags", Bytes.of("dark"), Bytes.of("on"), null, written, false)
                        .toMap());
    }
}
