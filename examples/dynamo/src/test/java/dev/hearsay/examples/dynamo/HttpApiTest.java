package dev.hearsay.examples.dynamo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class HttpApiTest {
    private final HttpClient client = HttpClient.newHttpClient();
    private HttpServer server;

    @Test
    void theContextOfAnAnswerReplacesOrDeletesItsValues() throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (Cluster cluster = Hearsay.builder()
                .name("n1")
                .bind("127.0.0.1", 0)
                .tag("role", "dynamo")
                .start()) {
            Partitions ring = Dynamo.ring(cluster);
            Replica replica = new Replica(cluster, ring);
            replica.serve(new Random(1));
            server.createContext("/", new HttpApi(new Coordinator(patient(cluster), ring, 1, 1), replica));
            server.start();

            ask(404, "GET", "", "");
            ask(200, "PUT", "", "thé");
            HttpApi.Reply both = ask(200, "PUT", "", "jam");
            assertEquals(List.of("jam", "thé"), both.values());
            HttpApi.Reply merged = ask(200, "PUT", both.context(), "both");
            assertEquals(List.of("both"), merged.values());
            ask(400, "PUT", "yesterday", "jam");
            ask(400, "PUT", "", "x".repeat(HttpApi.MAX_VALUE_BYTES + 1));
            ask(400, "DELETE", "", "");
            ask(200, "DELETE", merged.context(), "");
            ask(404, "GET", "", "");
        } finally {
            server.stop(0);
        }
    }

    /** The store's timeout is too short for a busy build machine. */
    private static Cluster patient(Cluster cluster) {
        InvocationHandler handler = (proxy, method, args) -> {
            args[1] = ((RequestType<?, ?>) args[1]).withTimeout(Duration.ofMinutes(1));
            return method.invoke(cluster, args);
        };
        return (Cluster)
                Proxy.newProxyInstance(Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, handler);
    }

    private HttpApi.Reply ask(int status, String method, String context, String body) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/kv/carts/17");
        HttpRequest request = HttpRequest.newBuilder(uri)
                .header("Context", context)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        assertEquals(status, response.statusCode(), response.body());
        return Json.GSON.fromJson(response.body(), HttpApi.Reply.class);
    }
}
