package dev.hearsay.agent.consul;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.access.HttpSecurity;
import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.core.state.StateConfig;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Consul's keys at an agent that has had to refuse some. */
class FullAgentKvTest {
    @Test
    void refusedKeyIsNotReportedAsAbsent() throws IOException {
        Hearsay.Builder tight =
                Hearsay.builder().name("b").state(StateConfig.DEFAULTS.with(limits -> limits.maxEntries = 10));
        try (ConsulSite roomy = new ConsulSite("a");
                ConsulSite full = new ConsulSite(tight, false, HttpSecurity.NONE, Confirm.AUTO)) {
            full.cluster
                    .join("127.0.0.1:" + roomy.cluster.self().address().getPort())
                    .join()
                    .orThrow();
            full.cluster.ready().join();
            for (int key = 0; key < 20; key++) {
                roomy.put("kv/k" + key, "v");
            }

            assertEquals(503, full.get("kv/k19").status());
            assertEquals("v", full.get("kv/k0?raw").body());
            assertEquals(200, full.get("kv/?keys").status());
            assertEquals(404, roomy.get("kv/other").status());
        }
    }
}
