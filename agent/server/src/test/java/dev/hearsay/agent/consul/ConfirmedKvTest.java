package dev.hearsay.agent.consul;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.access.HttpSecurity;
import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Consul's keys at an agent whose writes wait for another member. */
class ConfirmedKvTest {
    private static ConsulSite confirming() throws IOException {
        return new ConsulSite("a", false, HttpSecurity.NONE, Confirm.parse("1"));
    }

    @Test
    void otherAgentReadsWritesAndDeletionsAtOnce() throws IOException {
        try (ConsulSite writer = confirming();
                ConsulSite reader = new ConsulSite("b")) {
            writer.cluster
                    .join("127.0.0.1:" + reader.cluster.self().address().getPort())
                    .join()
                    .orThrow();
            writer.cluster.ready().join();
            writer.put("kv/k", "v");
            assertEquals("v", reader.get("kv/k?raw").body());
            assertEquals(200, writer.call("DELETE", "kv/k", "").status());
            assertEquals(404, reader.get("kv/k").status());
        }
    }

    @Test
    void loneAgentFailsAWriteThatNeedsACopyAndAllMembers() throws IOException {
        try (ConsulSite alone = new ConsulSite("a", false, HttpSecurity.NONE, Confirm.parse("1,all"))) {
            assertEquals(504, alone.call("PUT", "kv/k", "v").status());
        }
    }

    @Test
    void unconfirmedDeletionOfATreeFailsButIsAppliedAsAWhole() throws IOException {
        try (ConsulSite alone = confirming()) {
            State.SharedMap<String> keys = alone.cluster.state().map("kv", Codec.TEXT);
            keys.putAll(IntStream.range(0, 600).boxed().collect(Collectors.toMap(i -> "tree/" + i, i -> "v")))
                    .join();
            ConsulSite.Answer answer = alone.call("DELETE", "kv/tree?recurse", "");
            assertEquals(504, answer.status());
            assertTrue(answer.body().startsWith("applied here, not confirmed"), answer.body());
            assertEquals(0, keys.size());
        }
    }
}
