package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.Versions;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.wire.StreamCodec;
import dev.hearsay.wire.Tags;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LargePoolTest {
    private static final int MEMBERS = 5_000;

    @Test
    void a_node_that_joins_thousands_reports_all_repeats_few_and_decodes_equal_tags_once() throws Exception {
        try (Nodes nodes = new Nodes();
                ServerSocket seed = Nodes.silent()) {
            Cluster node = nodes.start(Nodes.builder("newcomer").config(Config.lan()));
            Set<String> heard = ConcurrentHashMap.newKeySet();
            CountDownLatch joined = new CountDownLatch(1);
            node.listen(event -> {
                assertDoesNotThrow(() -> joined.await(20, TimeUnit.SECONDS));
                heard.add(event.member().name());
            });

            join(node, seed);
            node.tags(Map.of("joined", "yes")).get(20, TimeUnit.SECONDS);
            joined.countDown();

            Await.until("the listener has heard of everybody", () -> heard.size() == MEMBERS + 1);
            Await.until("the figures include the join", () -> Nodes.stat(node, "hearsay.push_pulls") > 0);
            assertTrue(
                    Nodes.stat(node, "hearsay.updates_queued") < MEMBERS / 2,
                    () -> node.stats().toString());
            assertEquals(Map.of("role", "web"), node.members().get(0).tags());
            assertSame(node.members().get(0).tags(), node.members().get(1).tags());
        }
    }

    private static void join(Cluster node, ServerSocket seed) throws Exception {
        Address address = Address.of(seed.getInetAddress().getAddress(), seed.getLocalPort());
        Bytes meta = Tags.encode(Map.of("role", "web"));
        List<MemberClaim> pool = IntStream.range(0, MEMBERS)
                .mapToObj(i -> new MemberClaim("m" + i, 1, address, meta, Versions.SERF, MemberState.ALIVE))
                .toList();
        byte[] reply = StreamCodec.encode(new StreamMessage.PushPull(true, pool, null));
        var result = node.join(address.toString());
        seed.setSoTimeout(20_000);
        try (Socket stream = seed.accept()) {
            stream.getOutputStream().write(reply);
            assertEquals(1, result.get(20, TimeUnit.SECONDS).contacted());
        }
    }
}
