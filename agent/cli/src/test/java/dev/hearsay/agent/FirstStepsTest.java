package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.Await;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What users of Serf and Consul try first, with real agents. */
@EnabledOnOs(OS.LINUX)
@Timeout(180)
@Tag("slow")
class FirstStepsTest {
    private static final Duration BOUND = Duration.ofSeconds(60);

    @Test
    void aDefaultAddressThatIsTakenCostsAWarningAndNotTheStart() throws Exception {
        try (ServerSocket first = new ServerSocket()) {
            try {
                first.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 7474));
            } catch (BindException taken) {
                // An agent of this machine serves the purpose as well.
            }
            try (AgentProcess second = AgentProcess.startHearsayAsItIs("second", "127.0.74.4")) {
                Await.until("it warns", BOUND, () -> second.log().contains("No HTTP listener on the default address"));
                assertTrue(second.log().contains("HTTP addr: off"), second.log());
            }
        }
    }

    @Test
    void theFolderOfAConsulClientStartsAnAgent(@TempDir Path folder) throws Exception {
        Path data = folder.resolve("new/data");
        try (AgentProcess agent = AgentProcess.startHearsay(
                "client",
                "127.0.74.5",
                "-config-dir=../server/src/test/resources/consul-client",
                "-data-dir=" + data,
                "-join-wait=0")) {
            String services = get("http://127.0.74.5:8500/v1/catalog/service/web");
            assertTrue(services.contains("\"Datacenter\":\"east\"") && services.contains("\"rack\":\"a1\""), services);
            assertTrue(agent.log().contains("DNS addr: '127.0.74.5:8653'"), agent.log());
            assertTrue(Files.exists(data.resolve("hearsay.snapshot")));
        }
    }

    private static String get(String url) throws IOException, InterruptedException {
        HttpResponse<String> response = HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response.body());
        return response.body();
    }
}
