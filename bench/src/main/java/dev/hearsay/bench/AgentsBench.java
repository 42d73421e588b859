package dev.hearsay.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Measures {@code hearsay mcp} as assistants use it: real processes, started by {@code ./hearsay}, in temporary projects. */
public final class AgentsBench {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int RUNS = 5;

    private final Path temp;
    private final Report report = new Report("agents");
    private final List<Client> started = new ArrayList<>();

    private AgentsBench(Path temp) {
        this.temp = temp;
    }

    /** Arguments: any of start, send, kill, crowd and tasks; all by default. */
    public static void main(String[] args) throws Exception {
        AgentsBench bench = new AgentsBench(Files.createTempDirectory("agents-"));
        try {
            // Unlike mcp, this command waits until the class-data archive is made.
            new ProcessBuilder("./hearsay", "tasks", "-help")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
            for (String part : args.length > 0 ? List.of(args) : List.of("start", "send", "kill", "crowd", "tasks")) {
                switch (part) {
                    case "start" -> bench.start();
                    case "send" -> bench.send();
                    case "kill" -> bench.kill();
                    case "crowd" -> bench.crowd();
                    case "tasks" -> bench.tasks();
                    default -> throw new IllegalArgumentException("there is no part " + part);
                }
                bench.stopAll();
            }
            bench.report.print();
        } finally {
            bench.stopAll();
            try (Stream<Path> files = Files.walk(bench.temp)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private void start() throws IOException {
        ready("start");
        double[] seconds = new double[RUNS];
        double[] cpu = new double[RUNS];
        double[] megabytes = new double[RUNS];
        for (int i = 0; i < RUNS; i++) {
            long start = System.nanoTime();
            Client client = ready("start");
            seconds[i] = Machine.seconds(start);
            cpu[i] = client.cpuSeconds();
            megabytes[i] = client.megabytes();
            client.close();
        }
        report.line("start_to_first_result", median(seconds), "s, beside a running process")
                .line("start_cpu", median(cpu), "s")
                .line("start_resident", median(megabytes), "MB");
    }

    private void send() throws IOException {
        Client sender = ready("send");
        Client receiver = ready("send");
        double[] millis = new double[51];
        for (int i = 0; i < millis.length; i++) {
            receiver.ask("wait", Map.of());
            sender.call("status", Map.of());
            long start = System.nanoTime();
            sender.ask("send", Map.of("text", "hello"));
            require(receiver.answer().has("messages"), "wait returns without the message");
            millis[i] = 1000 * Machine.seconds(start);
            sender.answer();
        }
        report.line("send_to_wait", median(millis), "ms").line("send_to_wait_worst", worst(millis), "ms");
    }

    private void kill() throws IOException {
        Client heir = ready("kill");
        double[] seconds = new double[RUNS];
        for (int i = 0; i < RUNS; i++) {
            Client victim = ready("kill");
            JsonNode task = victim.call("task_add", Map.of("title", "inherit")).get("task");
            Map<String, ?> claim = Map.of("task", task, "paths", List.of("src"));
            require(victim.call("claim", claim).has("agreed"), "the first claim is refused");
            heir.call("wait", Map.of("seconds", 1));
            long start = System.nanoTime();
            victim.process.destroyForcibly();
            while (!heir.call("claim", claim).has("agreed")) {
                heir.call("wait", Map.of());
            }
            seconds[i] = Machine.seconds(start);
            heir.call("release", Map.of("task", task, "result", "inherited"));
        }
        report.line("kill_to_claim", median(seconds), "s").line("kill_to_claim_worst", worst(seconds), "s");
    }

    private void crowd() throws IOException {
        List<Client> all = new ArrayList<>();
        for (int wave = 1; wave <= 2; wave++) {
            long start = System.nanoTime();
            for (int i = 0; i < 10; i++) {
                all.add(new Client("crowd"));
            }
            for (Client client : all) {
                client.call("status", Map.of());
            }
            for (Client client : all) {
                while (client.call("status", Map.of("list", "members"))
                                .get("members")
                                .size()
                        < all.size()) {
                    require(Machine.seconds(start) < 300, "the processes do not form one cluster");
                    client.call("wait", Map.of("seconds", 1));
                }
            }
            report.line(wave == 1 ? "ten_form_one_cluster" : "ten_more_join_it", Machine.seconds(start), "s");
        }
        int rounds = 10;
        int single = 0;
        for (int round = 0; round < rounds; round++) {
            JsonNode task =
                    all.get(round).call("task_add", Map.of("title", "contend")).get("task");
            for (Client client : all) {
                client.ask("claim", Map.of("task", task));
            }
            int winners = 0;
            for (Client client : all) {
                winners += client.answer().has("agreed") ? 1 : 0;
            }
            single += winners == 1 ? 1 : 0;
        }
        report.line("one_winner_of_twenty", single, "of " + rounds + " rounds");
    }

    private void tasks() throws IOException {
        Client client = ready("tasks");
        long begin = System.nanoTime();
        for (int i = 0; i < 10_000; i++) {
            String title = "Move the callers of module " + i + " to the new interface, and keep its tests green";
            require(client.call("task_add", Map.of("title", title)).has("task"), "a task is refused");
        }
        report.line("add_10000_tasks", Machine.seconds(begin), "s");
        double[] millis = new double[21];
        int bytes = 0;
        for (int i = 0; i < millis.length; i++) {
            long start = System.nanoTime();
            bytes = JSON.writeValueAsBytes(client.call("status", Map.of())).length;
            millis[i] = 1000 * Machine.seconds(start);
        }
        report.line("status_of_10000", median(millis), "ms")
                .line("status_of_10000_worst", worst(millis), "ms")
                .line("status_of_10000_size", bytes, "bytes")
                .line("resident_with_10000", client.megabytes(), "MB");
        client.close();
        begin = System.nanoTime();
        ready("tasks");
        report.line("start_with_10000", Machine.seconds(begin), "s");
    }

    private Client ready(String project) throws IOException {
        Client client = new Client(project);
        require(client.call("status", Map.of()).has("you"), "status fails");
        return client;
    }

    private void stopAll() {
        started.forEach(client -> client.process.destroyForcibly());
        started.forEach(client -> client.process.onExit().join());
        started.clear();
    }

    private static void require(boolean holds, String otherwise) throws IOException {
        if (!holds) {
            throw new IOException(otherwise);
        }
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    private static double worst(double[] values) {
        return Arrays.stream(values).max().orElseThrow();
    }

    /** One process, and the assistant's end of its pipes. */
    private final class Client {
        final Process process;
        private final BufferedReader answers;
        private int lastId;

        Client(String project) throws IOException {
            Path folder = Files.createDirectories(temp.resolve(project));
            process = new ProcessBuilder("./hearsay", "mcp", "-project=" + folder, "-data-dir=" + temp)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            answers = process.inputReader(StandardCharsets.UTF_8);
            started.add(this);
        }

        void ask(String tool, Map<String, ?> arguments) throws IOException {
            Map<String, ?> params = Map.of("name", tool, "arguments", arguments);
            Map<String, ?> request = Map.of("jsonrpc", "2.0", "id", ++lastId, "method", "tools/call", "params", params);
            process.getOutputStream().write(JSON.writeValueAsBytes(request));
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
        }

        /** Returns the next result; an empty object for a refusal. */
        JsonNode answer() throws IOException {
            String line = answers.readLine();
            require(line != null, "the process has ended");
            JsonNode result = JSON.readTree(line).path("result");
            return JSON.readTree(
                    result.path("isError").asBoolean(true)
                            ? "{}"
                            : result.at("/content/0/text").asText());
        }

        JsonNode call(String tool, Map<String, ?> arguments) throws IOException {
            ask(tool, arguments);
            return answer();
        }

        double cpuSeconds() {
            return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1e3;
        }

        double megabytes() throws IOException {
            String line = Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                    .filter(each -> each.startsWith("VmRSS:"))
                    .findFirst()
                    .orElseThrow();
            return Long.parseLong(line.replaceAll("\\D", "")) * 1024 / 1e6;
        }

        void close() throws IOException {
            process.getOutputStream().close();
            process.onExit().join();
        }
    }
}
