package dev.hearsay.agent.http.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.InsideAgent;
import dev.hearsay.agent.http.FakeHost;
import dev.hearsay.agent.http.HttpServer;
import dev.hearsay.agent.http.Site;
import dev.hearsay.agent.http.json.JsonBytes;
import dev.hearsay.agent.http.server.HttpLimits;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.core.Bytes;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * A session with three agents that share state, as it stands in {@code state-session.txt}: a request begins with the agent's name, its answer
 * follows indented. What only reads is asked again until it answers so. With {@code -Dtranscripts.rewrite=true} the file is written anew.
 */
@Tag("slow")
class StateSessionTest {
    private static final Path FILE = Path.of("src/test/resources/http/state-session.txt");
    private static final boolean REWRITE = Boolean.getBoolean("transcripts.rewrite");
    private static final Duration BOUND = Duration.ofSeconds(REWRITE ? 2 : 60);

    private static final Pattern CONTEXT = Pattern.compile("(?<=\"context\":\")[^\"]+");

    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<String, HttpServer> servers = new LinkedHashMap<>();
    private final Set<String> used = new TreeSet<>();

    /** The last register's context that was read. The file has the word CONTEXT in its place. */
    private String context = "";

    /** A request of the file, after the agent's name. */
    private record Line(String method, String target, Map<String, String> headers, Bytes body) {
        static Line parse(String text) {
            String[] words = text.split(" ", 3);
            String rest = words.length == 3 ? words[2] : "";
            Map<String, String> headers = new LinkedHashMap<>();
            while (rest.matches("(Accept|Content-Type):\\S+.*")) {
                String[] parts = rest.split(" ", 2);
                headers.put(parts[0].split(":", 2)[0], parts[0].split(":", 2)[1]);
                rest = parts.length == 2 ? parts[1] : "";
            }
            if (rest.startsWith("{")) {
                headers.put("Content-Type", "application/json");
            }
            return new Line(words[0], words[1], headers, bytes(rest));
        }

        private static Bytes bytes(String text) {
            return Bytes.of(
                    text.startsWith("base64:")
                            ? Base64.getDecoder().decode(text.substring(7))
                            : text.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void threeAgentsAnswerAsTheTranscriptSays() throws Exception {
        try (InsideAgent one = InsideAgent.start("one", Map.of());
                InsideAgent two = InsideAgent.start("two", Map.of());
                InsideAgent three = InsideAgent.start("three", Map.of());
                HttpServer first = serve(one);
                HttpServer second = serve(two);
                HttpServer third = serve(three)) {
            servers.put("one", first);
            servers.put("two", second);
            servers.put("three", third);
            two.join(one, 2);
            three.join(one, 3);
            JsonNode document = Site.JSON.readTree(
                    send(first, Line.parse("GET /v1/openapi.json")).body());
            List<String> expected = Files.readAllLines(FILE);
            List<String> seen = new ArrayList<>();
            for (int i = 0; i < expected.size(); i++) {
                String line = expected.get(i);
                if (line.isEmpty() || line.startsWith("#")) {
                    seen.add(line);
                } else if (!line.startsWith(" ")) {
                    seen.add(line);
                    String next = i + 1 < expected.size() ? expected.get(i + 1) : "";
                    seen.add("    " + answer(document, line, next.trim()));
                }
            }
            if (REWRITE) {
                Files.write(FILE, seen);
            }
            assertEquals(String.join("\n", expected), String.join("\n", seen));
            everyRouteWasUsed(first);
        }
    }

    private void everyRouteWasUsed(HttpServer server) {
        Set<String> all = new TreeSet<>();
        Site.routes(server).stream()
                .filter(route -> route.path().startsWith("/v1/state"))
                // A backup has the time and random numbers in it, so BackupRoutesTest has these routes.
                .filter(route -> !route.path().equals("/v1/state/backup"))
                .forEach(route -> all.add(route.method() + " " + route.path()));
        assertTrue(all.size() > 15, all.toString());
        assertEquals(all, used);
    }

    /** Asks; what only reads, until it answers as expected. */
    private String answer(JsonNode document, String request, String expected) throws Exception {
        String[] words = request.split(" ", 2);
        HttpServer server = servers.get(words[0]);
        Line line = Line.parse(words[1]);
        long deadline = System.nanoTime() + BOUND.toNanos();
        while (true) {
            HttpResponse<byte[]> response = send(server, line);
            String shown = shown(response);
            if (shown.equals(expected) || !line.method().equals("GET") || System.nanoTime() > deadline) {
                fits(document, server, line, response);
                return shown;
            }
            Thread.onSpinWait();
        }
    }

    private void fits(JsonNode document, HttpServer server, Line line, HttpResponse<byte[]> response) throws Exception {
        String path = Site.routes(server).stream()
                .filter(route -> route.method().name().equals(line.method()))
                .map(Route::path)
                .filter(route ->
                        line.target().replaceFirst("\\?.*", "").matches(route.replaceAll("\\{[a-z]+}", "[^/]+")))
                .findFirst()
                .orElseThrow();
        used.add(line.method() + " " + path);
        String type = response.headers().firstValue("Content-Type").orElse("");
        if (type.equals("application/json")) {
            String status = response.statusCode() == 200 ? "200" : "default";
            String pointer =
                    "/paths/" + path.replace("/", "~1") + "/" + line.method().toLowerCase(Locale.ROOT) + "/responses/"
                            + status + "/content/application~1json/schema";
            OpenApiTest.fits(document, pointer, Site.JSON.readTree(response.body()));
        }
    }

    /** Status, content type unless it is JSON, and body; without figures, which depend on time. */
    private String shown(HttpResponse<byte[]> response) {
        String type = response.headers().firstValue("Content-Type").orElse("");
        String text = JsonBytes.text(Bytes.of(response.body()));
        String body = text == null ? "base64:" + Base64.getEncoder().encodeToString(response.body()) : text;
        Matcher found = CONTEXT.matcher(body);
        if (found.find()) {
            context = found.group();
            body = found.replaceFirst("CONTEXT");
        }
        return response.statusCode() + " "
                + (type.equals("application/json") ? "" : type + " ")
                + body.replaceFirst("\"stats\":\\{[^}]*}", "\"stats\":{}")
                        .replaceAll("(?<=\"ttl_seconds\":)[0-9.]+", "SECONDS");
    }

    private HttpResponse<byte[]> send(HttpServer server, Line line) throws Exception {
        HttpRequest.Builder request = Site.request(server, line.target().replace("CONTEXT", context));
        line.headers().forEach(request::header);
        return client.send(
                request.method(
                                line.method(),
                                HttpRequest.BodyPublishers.ofByteArray(
                                        line.body().toArray()))
                        .build(),
                HttpResponse.BodyHandlers.ofByteArray());
    }

    private static HttpServer serve(InsideAgent agent) throws Exception {
        return Site.start(agent.cluster(), new FakeHost(agent.cluster()), HttpLimits.DEFAULTS);
    }
}
