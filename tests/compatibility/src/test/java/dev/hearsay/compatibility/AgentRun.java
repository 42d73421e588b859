package dev.hearsay.compatibility;

import dev.hearsay.net.Await;
import dev.hearsay.net.Ports;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** An agent of some build, on the loopback interface. */
final class AgentRun implements AutoCloseable {
    private static final long START_SECONDS = 90;

    /** A call that comes when its turn is over finds the agent well: it is alone. */
    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(10)).build();

    private final ObjectMapper json = new ObjectMapper();
    private final DatagramSocket figures = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    private final Path log = Files.createTempFile("agent-", ".log");
    private final Path config = Files.createTempFile("agent-", ".json");
    private final String http;
    private final String rpc;
    private final String token;
    private final Process process;

    /** Starts one that is alone, on free ports, and sends its figures here. Waits until it answers. */
    AgentRun(Build build) throws IOException, InterruptedException {
        http = freeAddress();
        rpc = freeAddress();
        token = "";
        Files.writeString(config, "{\"statsd_addr\": \"127.0.0.1:" + figures.getLocalPort() + "\"}");
        process = start(
                build,
                Path.of("."),
                List.of(
                        "-node=one",
                        "-bind=" + freeAddress(),
                        "-rpc-addr=" + rpc,
                        "-http-addr=" + http,
                        "-config-file=" + config));
        awaitAnswer();
    }

    /** Starts one in a folder, with flags that make it listen on the default ports of that host. The token may be empty. */
    AgentRun(Build build, Path folder, String host, String token, List<String> flags)
            throws IOException, InterruptedException {
        this.http = host + ":7474";
        this.rpc = host + ":7373";
        this.token = token;
        process = start(build, folder, flags);
        awaitAnswer();
    }

    private Process start(Build build, Path folder, List<String> flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx128m",
                "-cp",
                build.classPath(),
                "dev.hearsay.agent.Main",
                "agent",
                "-stop-with-parent"));
        command.addAll(flags);
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    private void awaitAnswer() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (!answers()) {
            if (!process.isAlive() || System.nanoTime() - deadline > 0) {
                String said = Files.readString(log);
                close();
                throw new IOException("the agent does not answer. It said:\n" + said);
            }
            process.waitFor(100, TimeUnit.MILLISECONDS);
        }
    }

    /** Where it listens for commands. */
    String rpc() {
        return rpc;
    }

    String get(String path) throws IOException, InterruptedException {
        return send(request(path).GET());
    }

    JsonNode json(String path) throws IOException, InterruptedException {
        return json.readTree(get(path));
    }

    /** Asks until the agent has caught up and answers. */
    JsonNode await(String path) throws IOException, InterruptedException {
        Await.until(path + " answers", Duration.ofSeconds(START_SECONDS), () -> get(path) != null);
        return json(path);
    }

    void post(String path, String body) throws IOException, InterruptedException {
        send(request(path).header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    JsonNode upload(String path, Path file) throws IOException, InterruptedException {
        return json.readTree(send(request(path).PUT(HttpRequest.BodyPublishers.ofFile(file))));
    }

    /** The figures it sends, line by line, up to the first of that name. */
    List<String> figuresUntil(String name) throws IOException {
        List<String> lines = new ArrayList<>();
        figures.setSoTimeout((int) TimeUnit.SECONDS.toMillis(START_SECONDS));
        while (lines.stream().noneMatch(line -> line.contains(name))) {
            DatagramPacket packet = new DatagramPacket(new byte[1 << 16], 1 << 16);
            figures.receive(packet);
            new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8)
                    .lines()
                    .forEach(lines::add);
        }
        return lines;
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        figures.close();
        Files.delete(log);
        Files.delete(config);
    }

    private boolean answers() throws InterruptedException {
        try {
            return !get("/v1/agent").isEmpty();
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Takes a path of the HTTP interface, or a whole URL. */
    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://" + http).resolve(path))
                .timeout(Duration.ofSeconds(30));
        return token.isEmpty() ? request : request.header("Authorization", "Bearer " + token);
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() >= 300) {
            throw new IOException(answer.uri() + " answers " + answer.statusCode() + ": " + answer.body());
        }
        return answer.body();
    }

    private static String freeAddress() {
        return "127.0.0.1:" + Ports.free();
    }
}
