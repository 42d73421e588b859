package dev.hearsay.bench.spring;

import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A gateway and three instances of {@code stock} from examples/spring-orders, as processes. */
final class Deployment implements AutoCloseable {
    static final int INSTANCES = 3;

    private static final int GATEWAY_PORT = 18_080;
    static final String URL = "http://127.0.0.1:" + GATEWAY_PORT + "/stock/paper";

    private static final String SEED = "127.0.0.1:17946";
    private static final int EUREKA_PORT = 18_761;
    private static final String EUREKA = "http://127.0.0.1:" + EUREKA_PORT + "/eureka/";
    private static final String EXAMPLE = "examples/spring-orders/target/";
    private static final String EUREKA_LIBRARIES = File.pathSeparator + "bench/eureka/target/lib/*";
    private static final Path LOGS = Path.of("bench/target/spring");
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final boolean eureka;
    private final Map<Integer, Process> byPort = new ConcurrentHashMap<>();

    Deployment(boolean eureka) {
        this.eureka = eureka;
    }

    /** Returns when every instance has answered through the gateway. */
    void start() throws IOException, InterruptedException {
        Files.createDirectories(LOGS);
        if (eureka) {
            // A server without peers, as Spring's guide sets it up.
            launch(
                    EUREKA_PORT,
                    onEureka("bench/eureka/target/", "dev.hearsay.eureka.EurekaServer"),
                    "--eureka.client.register-with-eureka=false",
                    "--eureka.client.fetch-registry=false");
            await(EUREKA + "apps", "applications");
        } else {
            launch(GATEWAY_PORT, shop(), "--hearsay.bind=" + SEED);
        }
        for (int i = 0; i < INSTANCES; i++) {
            startInstance(i);
        }
        if (eureka) {
            // A gateway that started earlier would cache a shorter list for a minute.
            for (int i = 0; i < INSTANCES; i++) {
                await(EUREKA + "apps", ":" + port(i));
            }
            launch(GATEWAY_PORT, shop());
        }
        for (int i = 0; i < INSTANCES; i++) {
            await(URL, ":" + port(i));
        }
    }

    /** Sends SIGTERM, starts the instance again, and waits until it gets calls. */
    void restart(int instance) throws IOException, InterruptedException {
        Process old = requireNonNull(byPort.get(port(instance)));
        old.destroy();
        if (!old.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            throw new IOException("an instance does not end. See " + LOGS);
        }
        startInstance(instance);
        await(URL, ":" + port(instance));
    }

    void kill(int instance) {
        requireNonNull(byPort.get(port(instance))).destroyForcibly();
    }

    private static int port(int instance) {
        return GATEWAY_PORT + 1 + instance;
    }

    private void startInstance(int instance) throws IOException {
        launch(port(instance), shop(), "--spring.profiles.active=stock");
    }

    private List<String> shop() {
        if (!eureka) {
            return List.of("-jar", EXAMPLE + "orders.jar", "--hearsay.seeds=" + SEED);
        }
        List<String> program = new ArrayList<>(onEureka(EXAMPLE, "dev.hearsay.examples.orders.Shop"));
        // Jersey comes with the server's libraries. An ordinary client does not have it.
        program.add("--eureka.client.jersey.enabled=false");
        return program;
    }

    private static List<String> onEureka(String target, String main) {
        return List.of(
                "-cp",
                target + "classes" + EUREKA_LIBRARIES,
                main,
                "--eureka.instance.hostname=127.0.0.1",
                "--eureka.client.service-url.defaultZone=" + EUREKA);
    }

    private void launch(int port, List<String> program, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                // On two cores, the JDK's HTTP client would otherwise start a thread for each answer.
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1"));
        command.addAll(program);
        command.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + port));
        command.addAll(List.of(options));
        File log =
                LOGS.resolve((eureka ? "eureka-" : "hearsay-") + port + ".log").toFile();
        byPort.put(
                port,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log))
                        .start());
    }

    private void await(String url, String part) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (!get(url).exceptionally(failure -> "").join().contains(part)) {
            if (System.nanoTime() - start > PATIENCE.toNanos()
                    || !byPort.values().stream().allMatch(Process::isAlive)) {
                throw new IOException(url + " does not answer with '" + part + "'. See " + LOGS);
            }
            Thread.sleep(200);
        }
    }

    /** Completes with the body, and fails unless the status is 200. */
    static CompletableFuture<String> get(String url) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .header("Accept", "application/json")
                .timeout(Duration.ofSeconds(30))
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenApply(response -> {
            if (response.statusCode() != 200) {
                throw new IllegalStateException(url + " answers with status " + response.statusCode());
            }
            return response.body();
        });
    }

    @Override
    public void close() {
        byPort.values().forEach(process -> process.destroyForcibly().onExit().join());
    }
}
