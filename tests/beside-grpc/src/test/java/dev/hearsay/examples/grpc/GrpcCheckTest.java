package dev.hearsay.examples.grpc;

import static dev.hearsay.api.service.HealthStatus.CRITICAL;
import static dev.hearsay.api.service.HealthStatus.PASSING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Service;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Hearsay's gRPC check against the health service of grpc-java. */
@Timeout(60)
class GrpcCheckTest {
    private final HealthStatusManager health = new HealthStatusManager();
    private final Cluster node =
            Hearsay.builder().name("one").bind("127.0.0.1", 0).start();
    private Server server;
    private int checks;

    @AfterEach
    void stop() throws InterruptedException {
        node.close();
        if (server != null) {
            server.shutdownNow().awaitTermination();
        }
    }

    @Test
    void only_a_serving_service_passes() throws Exception {
        server = serve(InsecureServerCredentials.create())
                .addService(health.getHealthService())
                .build()
                .start();
        String longName = "shop.".repeat(40);
        health.setStatus(longName, ServingStatus.SERVING);
        health.setStatus("cart", ServingStatus.NOT_SERVING);
        health.setStatus("stock", ServingStatus.UNKNOWN);

        assertChecked(PASSING, "gRPC check 127.0.0.1:" + server.getPort() + ": success", plain(""));
        assertChecked(PASSING, "success", plain(longName));
        assertChecked(CRITICAL, "/cart: serving status: NOT_SERVING", plain("cart"));
        assertChecked(CRITICAL, "serving status: UNKNOWN", plain("stock"));
        assertChecked(CRITICAL, "NOT_FOUND: unknown service café", plain("café"));
        assertChecked(CRITICAL, "does not speak TLS", tls(true));
    }

    @Test
    void a_server_without_the_health_service_is_critical() throws Exception {
        server = serve(InsecureServerCredentials.create()).build().start();

        assertChecked(CRITICAL, "UNIMPLEMENTED: Method not found: grpc.health.v1.Health/Check", plain(""));
    }

    @Test
    void a_self_signed_server_passes_only_without_verification(@TempDir Path folder) throws Exception {
        String password = "changeit";
        Process keytool = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/keytool",
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=shop",
                        "-keystore",
                        "keys",
                        "-storepass",
                        password)
                .directory(folder.toFile())
                .start();
        assertEquals(0, keytool.waitFor());
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(
                KeyStore.getInstance(folder.resolve("keys").toFile(), password.toCharArray()), password.toCharArray());
        server = serve(TlsServerCredentials.newBuilder()
                        .keyManager(keys.getKeyManagers())
                        .build())
                .addService(health.getHealthService())
                .build()
                .start();

        assertChecked(PASSING, "success", tls(true));
        assertChecked(CRITICAL, "the certificate is not accepted", tls(false));
        assertChecked(CRITICAL, "gRPC check", plain(""));
    }

    @Test
    void an_http_check_works_on_the_same_mix_of_netty() throws Exception {
        HttpServer web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        web.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write('!');
            exchange.close();
        });
        web.start();
        try {
            assertChecked(
                    PASSING,
                    "200 OK Output: !",
                    Check.http("http://127.0.0.1:" + web.getAddress().getPort()).target());
        } finally {
            web.stop(0);
        }
    }

    private static NettyServerBuilder serve(ServerCredentials credentials) {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), credentials);
    }

    private CheckTarget plain(String service) {
        return new CheckTarget.Grpc("127.0.0.1", server.getPort(), service, false, false);
    }

    private CheckTarget tls(boolean skipVerify) {
        return new CheckTarget.Grpc("127.0.0.1", server.getPort(), "", true, skipVerify);
    }

    private void assertChecked(HealthStatus status, String why, CheckTarget target) throws Exception {
        String id = "shop-" + ++checks;
        CompletableFuture<CheckState> verdict = new CompletableFuture<>();
        node.services()
                .watchAll(changed -> node.services().allInstances(id).stream()
                        .flatMap(instance -> instance.checks().stream())
                        .filter(check -> check.type().equals(target.type()) && check.status() != HealthStatus.WARNING)
                        .forEach(verdict::complete));
        Check check = Check.of(target)
                .withInterval(Duration.ofMillis(100))
                .withTimeout(Duration.ofSeconds(50))
                .withInitialStatus(HealthStatus.WARNING);
        node.services().register(Service.of(id, 80), check).get();

        CheckState state = verdict.get();
        assertEquals(status, state.status(), state.output());
        assertTrue(state.output().contains(why), state.output());
        node.services().deregister(id).get();
    }
}
