package dev.hearsay.agent.consul;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.consul.ConsulSite.Answer;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.net.Await;
import dev.hearsay.node.condition.NodeConditions;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsulKeysTest {
    private ConsulSite site;
    private State.SharedMap<String> map;

    @BeforeEach
    void start() throws IOException {
        site = new ConsulSite("a");
        map = site.cluster.state().map("kv", Codec.TEXT);
    }

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void keysThatAreNotUtf8DoNotCollide() throws IOException {
        List<String> keys = List.of("caf%E8", "caf%E9", "caf%EF%BF%BD", "caf%C3%A9");
        for (String key : keys) {
            site.put("kv/" + key, key);
        }
        for (String key : keys) {
            assertEquals(key, site.get("kv/" + key + "?raw").body());
        }
        assertEquals(1, site.get("kv/caf%C3?recurse").json().size());
        site.call("DELETE", "kv/caf%E8?recurse", "");
        assertEquals(404, site.get("kv/caf%E8").status());
        assertEquals(3, map.size());
    }

    /** Another writer has given the key x//y its slashes. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT    | kv/x//y               | 200 |                         | a/b a/c x//y
            PUT    | kv/a//n%20%E9?flags=1 | 301 | /v1/kv/a/n%20%E9?flags=1 | a/b a/c x//y
            PUT    | kv/./a                | 301 | /v1/kv/a                | a/b a/c x//y
            PUT    | kv/a/%2E%2E/b         | 400 |                         | a/b a/c x//y
            PUT    | kv/a%20               | 400 |                         | a/b a/c x//y
            DELETE | kv/x//y               | 200 |                         | a/b a/c
            DELETE | /kv/x//y              | 200 |                         | a/b a/c
            DELETE | kv/a//b               | 301 | /v1/kv/a/b              | a/b a/c x//y
            DELETE | kv/x//?recurse        | 200 |                         | a/b a/c
            DELETE | kv/a//b?recurse       | 301 | /v1/kv/a/b?recurse      | a/b a/c x//y
            DELETE | kv/a//?recurse        | 400 |                         | a/b a/c x//y
            DELETE | kv/a/./?recurse       | 400 |                         | a/b a/c x//y
            DELETE | kv//?recurse          | 400 |                         | a/b a/c x//y
            DELETE | /kv//?recurse         | 400 |                         | a/b a/c x//y
            DELETE | kv/a/?recurse=false   | 200 |                         | a/b a/c x//y
            """)
    void anExistingKeyWinsAndNoDeletionWidens(String method, String path, int status, String location, String left)
            throws IOException {
        List.of("a/b", "a/c", "x//y").forEach(key -> map.put(key, "").join());
        Answer answer = site.call(method, path, "");
        assertEquals(status, answer.status(), answer.body());
        assertEquals(location != null, answer.head().contains("Location: " + location + "\r\n"), answer.head());
        assertEquals(left, String.join(" ", map.all().keySet()));
    }

    @Test
    void indexesFollowTheOrderOfWritesWhateverIsReadFirst() throws IOException {
        List<String> keys =
                IntStream.range(0, 200).mapToObj(i -> "k" + (i * 7 % 200)).toList();
        keys.stream().map(key -> map.put(key, "v")).toList().forEach(CompletableFuture::join);
        long later = Long.MAX_VALUE;
        for (int i = keys.size() - 1; i >= 0; i--) {
            long index = modified(keys.get(i));
            assertTrue(index < later, keys.get(i));
            later = index;
        }
    }

    @Test
    void aValueThatComesBackHasANewIndexAndOneThatStaysKeepsIt() throws IOException {
        map.put("k", "a").join();
        long created = modified("k");
        map.put("k", "a").join();
        assertEquals(created, modified("k"));
        map.put("k", "b").join();
        map.put("k", "a").join();
        assertTrue(modified("k") > created);
        assertEquals(created, site.get("kv/k").json().at("/0/CreateIndex").asLong());
        assertEquals(modified("k"), site.get("kv/k?raw").index());
    }

    @Test
    void aHeldListingWakesForItsFolderAndForAnExpiry() throws IOException {
        map.put("a/b/c", "").join();
        Socket held = site.hold("kv//a/?keys&separator=/");
        map.put("a/b/d", "").join();
        map.put("b", "").join();
        map.put("a/c", "").join();
        assertEquals("[\"a/b/\",\"a/c\"]", Answer.read(held).json().toString());
        held = site.hold("kv/a/c?");
        map.put("a/c", "", Duration.ofMillis(100)).join();
        assertEquals(404, Answer.read(held).status());
    }

    @Test
    void anAgentThatIsCutOffKnowsNoLeader() throws IOException {
        ConditionList conditions = site.cluster.feature(NodeConditions.class).list();
        conditions.raiseQuietly(ConditionKind.CUT_OFF, "nobody answers", "look");
        Await.until(
                "the last contact ages",
                Duration.ofSeconds(30),
                () -> !site.get("kv/k").head().contains("X-Consul-LastContact: 0\r\n"));
        String head = site.get("kv/k").head();
        assertTrue(head.contains("X-Consul-KnownLeader: false"), head);
        assertEquals("", site.get("status/leader").json().asString());
        conditions.clear(ConditionKind.CUT_OFF);
        head = site.get("kv/k").head();
        assertTrue(head.contains("X-Consul-KnownLeader: true") && head.contains("X-Consul-LastContact: 0\r\n"), head);
        assertFalse(site.get("status/leader").json().asString().isEmpty());
    }

    private long modified(String key) throws IOException {
        return site.get("kv/" + key).json().at("/0/ModifyIndex").asLong();
    }
}
