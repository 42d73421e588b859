package dev.hearsay.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import dev.hearsay.net.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Plays a file of steps against Consul and an agent on this host, and exits with 1 if one has another result. The file explains its form. */
final class ConsulSteps {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern STATUS = Pattern.compile("status: (\\w+)");

    private static final int MAX_FAILURES = 20;

    private final Side consul = new Side("consul", 8500, 8600);
    private final Side hearsay = new Side("hearsay", 18500, 18600);
    private final Set<String> ignored = new HashSet<>();
    private final List<String> failures = new ArrayList<>();

    private ConsulSteps() {}

    public static void main(String[] arguments) throws Exception {
        serveChecks();
        ConsulSteps steps = new ConsulSteps();
        List<String> all = List.of(Files.readString(Path.of(arguments[0]))
                .replaceAll("(?m)^(#.*)?\n", "")
                .split("\n(?! )"));
        for (String step : all) {
            steps.play(step.lines().map(String::strip).toList());
        }
        steps.failures.forEach(System.out::println);
        System.out.println(all.size() + " steps, " + steps.failures.size() + " failures");
        System.exit(steps.failures.isEmpty() ? 0 : 1);
    }

    /** {@code /200} answers with that status, and {@code /302?URL} redirects there. */
    private static void serveChecks() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 9000), 0);
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders()
                    .add("Location", String.valueOf(exchange.getRequestURI().getQuery()));
            exchange.sendResponseHeaders(
                    Integer.parseInt(exchange.getRequestURI().getPath().substring(1)), -1);
            exchange.close();
        });
        server.start();
    }

    private void play(List<String> lines) throws Exception {
        String step = lines.get(0);
        String[] words = (step + "  ").split(" ", 3);
        Map<String, String> said = new HashMap<>();
        lines.stream()
                .skip(1)
                .map(line -> (line + " ").split(" ", 2))
                .forEach(line -> said.put(line[0], line[1].strip()));
        boolean differs = words[0].equals("IGNORE") || said.containsKey(consul.name) || said.containsKey(hearsay.name);
        if (differs != said.containsKey("because")) {
            failures.add(step + ": a difference needs a reason, and a reason a difference");
        }
        if (words[0].equals("IGNORE")) {
            ignored.addAll(List.of(step.substring("IGNORE ".length()).split(" ")));
        } else if (words[0].equals("RANDOM")) {
            RandomConsulCalls calls = new RandomConsulCalls(Long.parseLong(words[1]));
            for (int i = Integer.parseInt(words[2].strip()); i > 0 && failures.size() < MAX_FAILURES; i--) {
                RandomConsulCalls.Call call = calls.next();
                expect(
                        step + ": " + call,
                        "[]",
                        call.method().equals("GET"),
                        () -> differences(call).toString());
            }
        } else if (words[0].equals("SAME")) {
            expect(step, "[]", true, () -> differences(words[1]).toString());
        } else {
            for (Side side : List.of(consul, hearsay)) {
                String expected = said.getOrDefault(side.name, said.getOrDefault("both", "200"));
                boolean read = !Set.of("PUT", "DELETE", "MARK").contains(words[0]);
                expect(side.name + ": " + step, expected, read, () -> side.play(words[0], words[1], words[2].strip()));
            }
        }
    }

    /** A read is repeated, since checks and Consul's catalog follow a write later. After a failure the others get less time. */
    private void expect(String step, String expected, boolean read, Callable<String> play) throws Exception {
        AtomicReference<String> result = new AtomicReference<>();
        try {
            Await.until(step, Duration.ofSeconds(failures.isEmpty() ? 30 : 1), () -> {
                result.set(play.call());
                return !read || expected.equals(result.get());
            });
        } catch (AssertionError late) {
            // The last result says more.
        }
        if (!expected.equals(result.get())) {
            failures.add(step + "\n    expected " + expected + "\n    but got  " + result.get());
        }
    }

    /** Compares every field that Consul gives. To Go's clients, a zero value is the same as none. */
    private List<String> differences(String path) throws IOException {
        Map<String, String> theirs = leaves(consul.call("GET", path, "").json(), "", new TreeMap<>());
        Map<String, String> ours = leaves(hearsay.call("GET", path, "").json(), "", new TreeMap<>());
        return theirs.isEmpty() ? List.of("Consul's answer is empty") : differences(theirs, ours);
    }

    private List<String> differences(RandomConsulCalls.Call call) throws IOException {
        return differences(outcome(consul, call), outcome(hearsay, call));
    }

    /** Returns the status, the fields or the text of a success, and the order of the keys' indexes. */
    private Map<String, String> outcome(Side side, RandomConsulCalls.Call call) throws IOException {
        Answer answer = side.call(call.method(), call.path(), call.body());
        Map<String, String> fields = new TreeMap<>(Map.of("the status", String.valueOf(answer.status)));
        if (answer.status == 200 && !answer.body.startsWith("[")) {
            fields.put("the body", answer.body);
        } else if (answer.status == 200) {
            // Consul's filter for passing instances shuffles them.
            List<JsonNode> sortedById = answer.json()
                    .valueStream()
                    .sorted(Comparator.comparing(each -> each.at("/Service/ID").asString()))
                    .toList();
            leaves(JSON.valueToTree(sortedById), "", fields);
            if (call.path().startsWith("kv/")) {
                List<String> indexes = new ArrayList<>(answer.json().findValuesAsString("CreateIndex"));
                indexes.addAll(answer.json().findValuesAsString("ModifyIndex"));
                List<Long> sorted = indexes.stream().map(Long::valueOf).sorted().toList();
                fields.put(
                        "the order of indexes",
                        indexes.stream()
                                .map(Long::valueOf)
                                .map(sorted::indexOf)
                                .toList()
                                .toString());
            }
        }
        return fields;
    }

    private static List<String> differences(Map<String, String> theirs, Map<String, String> ours) {
        Set<String> fields = new TreeSet<>(theirs.keySet());
        fields.addAll(ours.keySet());
        return fields.stream()
                .filter(field -> !String.valueOf(theirs.get(field)).equals(String.valueOf(ours.get(field))))
                .map(field -> field + " is " + ours.get(field) + ", not " + theirs.get(field))
                .toList();
    }

    private Map<String, String> leaves(JsonNode value, String path, Map<String, String> all) {
        if (ignored.stream().anyMatch(field -> path.endsWith("/" + field))) {
            return all;
        }
        value.properties().forEach(field -> leaves(field.getValue(), path + "/" + field.getKey(), all));
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            leaves(value.get(i), path + "/" + i, all);
        }
        if (value.isValueNode() && !Set.of("null", "\"\"", "0", "false").contains(value.toString())) {
            all.put(path, value.toString());
        }
        return all;
    }

    private record Answer(int status, String body, long index) {
        JsonNode json() throws IOException {
            return JSON.readTree(body);
        }
    }

    private record Side(String name, int httpPort, int dnsPort, Map<String, Long> marks) {
        Side(String name, int httpPort, int dnsPort) {
            this(name, httpPort, dnsPort, new HashMap<>());
        }

        String play(String verb, String subject, String rest) throws IOException, InterruptedException {
            return switch (verb) {
                case "PUT", "DELETE" -> String.valueOf(call(verb, subject, rest).status);
                case "GET" -> read(call(verb, subject, ""), rest);
                case "TEXT" -> read(call("GET", subject, "", "text/plain"), "text");
                case "MARK" -> {
                    Answer answer = call("GET", subject, "");
                    marks.put(subject, answer.index);
                    yield String.valueOf(answer.status);
                }
                case "WATCH" -> watch(subject, rest.isEmpty() ? subject : rest);
                case "DNS" -> dig(subject, rest);
                default -> throw new IllegalArgumentException("no such step: " + verb);
            };
        }

        private static String read(Answer answer, String what) throws IOException {
            if (what.isEmpty()) {
                return String.valueOf(answer.status);
            }
            if (what.equals("text")) {
                return answer.status + " " + answer.body;
            }
            JsonNode json = answer.body.matches("(?s)[\\[{].*") ? answer.json() : JSON.missingNode();
            return what.startsWith("/")
                    ? json.at(what).toString()
                    : json.findValuesAsString(what).stream().sorted().toList().toString();
        }

        private String watch(String marked, String path) throws IOException {
            long known = marks.get(marked);
            long index = call("GET", path + (path.contains("?") ? "&" : "?") + "wait=50ms&index=" + known, "").index;
            marks.put(marked, index);
            return index == known ? "waits" : "wakes";
        }

        private String dig(String name, String type) throws IOException, InterruptedException {
            String said =
                    Commands.run("dig", "@127.0.0.1", "-p", "" + dnsPort, "+noall", "+comments", "+answer", name, type);
            Matcher status = STATUS.matcher(said);
            return ((status.find() ? status.group(1) : said) + " "
                            + said.lines()
                                    .filter(line -> !line.isBlank() && !line.startsWith(";"))
                                    .map(line -> line.split("\\s+", 5)[4])
                                    .sorted()
                                    .collect(Collectors.joining(", ")))
                    .strip();
        }

        Answer call(String method, String path, String body) throws IOException {
            return call(method, path, body, "*/*");
        }

        private Answer call(String method, String path, String body, String accept) throws IOException {
            var request = (HttpURLConnection) URI.create("http://127.0.0.1:" + httpPort + "/v1/" + path)
                    .toURL()
                    .openConnection(Proxy.NO_PROXY);
            request.setRequestMethod(method);
            request.setInstanceFollowRedirects(method.equals("GET"));
            request.setRequestProperty("Accept", accept);
            if (method.equals("PUT")) {
                request.setDoOutput(true);
                request.getOutputStream()
                        .write(body.replace("LONG", "x".repeat(600))
                                .replace("HUGE", "x".repeat(100_000))
                                .getBytes(UTF_8));
            }
            int status = request.getResponseCode();
            try (InputStream in = status < 400 ? request.getInputStream() : request.getErrorStream()) {
                return new Answer(
                        status,
                        in == null ? "" : new String(in.readAllBytes(), UTF_8).strip(),
                        request.getHeaderFieldLong("X-Consul-Index", 0));
            }
        }
    }
}
