package dev.hearsay.examples.agents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Three scripted assistants, each with its own {@code hearsay mcp}, build a shop. One is killed in the middle of a task. */
public final class Agents {
    /** A task, with the numbers of those that come before it. */
    private record Step(String title, String path, List<Integer> after) {}

    private static final List<Step> PLAN = List.of(
            new Step("Design the schema", "db", List.of()),
            new Step("Describe the API", "api", List.of()),
            new Step("Draw the pages", "design", List.of()),
            new Step("Write the migrations", "db", List.of(0)),
            new Step("Write the server", "server", List.of(0, 1)),
            new Step("Write the client", "client", List.of(1, 2)),
            new Step("Test the server", "server", List.of(3, 4)),
            new Step("Test the client", "client", List.of(5)),
            new Step("Write the manual", "docs", List.of(1)),
            new Step("Release", ".", List.of(6, 7, 8)));

    private static final List<String> NAMES = List.of("ann", "bob", "cat");

    /** Whoever makes this claim, counted over all three, is killed. */
    private static final int FATAL_CLAIM = 5;

    private static final int WORK_MILLIS = 300;

    private final Consumer<String> log;
    private final AtomicInteger claims = new AtomicInteger();

    Agents(Consumer<String> log) {
        this.log = log;
    }

    /** Runs the example in a temporary project. The arguments are the command that starts Hearsay; default {@code ./hearsay}. */
    public static void main(String[] args) throws Exception {
        Path project = Files.createTempDirectory("shop-");
        try {
            new Agents(System.out::println).run(args.length == 0 ? List.of("./hearsay") : List.of(args), project);
        } finally {
            try (Stream<Path> files = Files.walk(project)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    void run(List<String> hearsay, Path project) throws IOException, InterruptedException, ExecutionException {
        List<McpClient> clients = new ArrayList<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (String name : NAMES) {
                List<String> command = new ArrayList<>(hearsay);
                command.addAll(List.of("mcp", "-node=" + name, "-project=" + project, "-data-dir=" + project));
                clients.add(new McpClient(command));
            }
            for (McpClient client : clients) {
                client.call("status", Map.of("doing", "building the shop"));
            }
            plan(clients.get(0));
            CompletionService<Boolean> assistants = new ExecutorCompletionService<>(threads);
            List<Future<Boolean>> survived = new ArrayList<>();
            for (int i = 0; i < clients.size(); i++) {
                String name = NAMES.get(i);
                McpClient client = clients.get(i);
                survived.add(assistants.submit(() -> work(name, client)));
            }
            // The first exception ends the run. Otherwise the other assistants would wait forever for a claimed task.
            for (int i = 0; i < clients.size(); i++) {
                assistants.take().get();
            }
            for (int i = 0; i < clients.size(); i++) {
                if (survived.get(i).get()) {
                    report(NAMES.get(i), clients.get(i));
                }
            }
        } finally {
            threads.shutdownNow();
            for (McpClient client : clients) {
                client.close();
            }
        }
    }

    private static void plan(McpClient client) throws IOException, InterruptedException {
        List<String> ids = new ArrayList<>();
        for (Step step : PLAN) {
            List<String> after = step.after.stream().map(ids::get).toList();
            JsonNode added = client.call("task_add", Map.of("title", step.title, "after", after))
                    .orElseThrow();
            ids.add(added.get("task").asString());
        }
    }

    /** Does what a model would, until no task is left. Returns false if it was killed. */
    private boolean work(String name, McpClient client) throws IOException, InterruptedException {
        while (done(client).size() < PLAN.size()) {
            Optional<JsonNode> task = client.call("claim", Map.of());
            if (task.isEmpty()) {
                client.awaitNews();
                continue;
            }
            String title = task.get().get("untrusted_title").asString();
            String path = PLAN.stream()
                    .filter(step -> step.title.equals(title))
                    .findFirst()
                    .orElseThrow()
                    .path;
            while (client.call("claim", Map.of("paths", List.of(path))).isEmpty()) {
                client.awaitNews();
            }
            log.accept(name + " starts:    " + title);
            Thread.sleep(WORK_MILLIS);
            if (claims.incrementAndGet() == FATAL_CLAIM) {
                log.accept(name + " is killed: " + title);
                client.kill();
                return false;
            }
            log.accept(name + " finishes:  " + title);
            Map<String, ?> result =
                    Map.of("task", task.get().get("task"), "result", "see " + path, "paths", List.of(path));
            if (client.call("release", result).isEmpty()) {
                throw new IOException("the result of '" + title + "' was refused");
            }
            if (done(client).size() == PLAN.size()) {
                client.call("send", Map.of("text", "All done"));
            }
        }
        return true;
    }

    private void report(String name, McpClient client) throws IOException, InterruptedException {
        JsonNode done = done(client);
        int results =
                done.findValues("done_by").stream().mapToInt(JsonNode::size).sum();
        log.accept(name + " sees " + done.size() + " tasks done, with " + results + " results");
    }

    private static JsonNode done(McpClient client) throws IOException, InterruptedException {
        return client.call("status", Map.of("list", "done")).orElseThrow().get("done");
    }
}
