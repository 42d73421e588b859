package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.Service;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CheckThresholdsTest {
    @Test
    void afterTheFirstResultOnlyEnoughInARowChangeTheStatus() throws Exception {
        String answers = "+---+-++--+---+";
        StringBuilder seen = new StringBuilder();
        CompletableFuture<String> done = new CompletableFuture<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (Cluster cluster = Hearsay.builder().name("a").bind("127.0.0.1", 0).start()) {
            // Each request notes the status that the requests before it have led to.
            server.createContext("/", exchange -> {
                boolean healthy = answers.startsWith("+", seen.length());
                seen.append(cluster.services().instances("web").isEmpty() ? '-' : '+');
                if (seen.length() > answers.length()) {
                    done.complete(seen.substring(1));
                }
                exchange.sendResponseHeaders(healthy ? 200 : 500, -1);
                exchange.close();
            });
            server.start();
            Check check = Check.http("http://localhost:" + server.getAddress().getPort())
                    .withInterval(Duration.ofMillis(100))
                    .withThresholds(2, 3);
            cluster.services().register(Service.of("web", 80), check).get();
            assertEquals("+++----++++++--", done.get(60, TimeUnit.SECONDS));
        } finally {
            server.stop(0);
        }
    }
}
