package dev.hearsay.agent.demo;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.Main;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.RpcMap;
import dev.hearsay.agent.rpc.RpcMember;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** One agent of the demo: its process, and the connection over which it reports its view. */
final class DemoAgent {
    /** The query that the demo's agents answer: for how long they have been running. */
    static final String UPTIME = "uptime";

    /** The agents that vote on leases. Even the smallest demo has them. */
    static final List<String> VOTERS = List.of("n1", "n2", "n3");

    private static final String EVENTS =
            "member-join,member-leave,member-failed,member-update,member-reap,member-suspect,member-refute,user,query:"
                    + UPTIME;
    private static final Map<String, String> STATUS = Map.of(
            "member-join", "alive",
            "member-update", "alive",
            "member-refute", "alive",
            "member-suspect", "suspect",
            "member-failed", "failed",
            "member-leave", "left",
            "member-reap", "");

    private final String name;
    private final HostPort bind;
    private final InetSocketAddress rpc;
    private final HostPort http;
    private final Path log;
    private final DemoView view;
    private volatile long started;
    private @Nullable Process process;
    private @Nullable RpcClient connection;
    private volatile @Nullable Process freezer;

    /** Something that an agent can be asked. */
    interface Question<T> {
        T ask(DemoAgent agent) throws IOException, RpcException;
    }

    /** Creates an agent that gossips on that port, and serves RPC and HTTP on the next two. */
    DemoAgent(String name, HostPort bind, Path log, DemoView view) {
        this.name = name;
        this.bind = bind;
        this.rpc = new InetSocketAddress(bind.host(), bind.port() + 1);
        this.http = new HostPort(bind.host(), bind.port() + 2);
        this.log = log;
        this.view = view;
    }

    String name() {
        return name;
    }

    HostPort bind() {
        return bind;
    }

    String rpcAddress() {
        return HostPort.of(rpc).toString();
    }

    /** Returns where it answers HTTP. */
    HostPort http() {
        return http;
    }

    long pid() {
        return process == null ? 0 : process.pid();
    }

    boolean runs() {
        return process != null && process.isAlive();
    }

    /** Opens a connection of the caller's own. */
    RpcClient connect() throws IOException, RpcException {
        return RpcClient.connect(rpc, "");
    }

    /** Starts the process; it joins through the seed unless that is empty. */
    void start(String seed) throws IOException {
        started = System.nanoTime();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        for (String argument : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            if (argument.startsWith("-X")) {
                command.add(argument);
            }
        }
        command.addAll(List.of("-Xmx64m", "-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(
                List.of("agent", "-node=" + name, "-bind=" + bind, "-rpc-addr=" + rpcAddress(), "-http-addr=" + http));
        command.addAll(List.of("-stop-with-parent", "-log-level=debug", "-tag", "role=demo"));
        command.add("-voters=" + String.join(",", VOTERS));
        if (!seed.isEmpty()) {
            command.add("-join=" + seed);
        }
        // Standard input stays a pipe that only the demo holds: when the demo dies, however it dies, the agent sees its
        // end.
        ProcessBuilder agent = new ProcessBuilder(command);
        // The user's key belongs to another cluster.
        agent.environment().remove("HEARSAY_ENCRYPT");
        process = agent.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    /**
     * Waits until the agent answers, and listens to it from then on.
     *
     * @throws IOException if it ends before, or does not answer within the time; the message says why, for a person
     */
    void listen(long millis) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (true) {
            try {
                listen(connect());
                return;
            } catch (IOException | RpcException e) {
                if (!runs()) {
                    throw new IOException(name + " did not start: " + complaint(), e);
                }
                if (System.nanoTime() - deadline > 0) {
                    throw new IOException(name + " does not answer at " + rpcAddress() + ": " + e.getMessage(), e);
                }
                TimeUnit.MILLISECONDS.sleep(20);
            }
        }
    }

    /** Asks until the agent gives the expected answer, and fails with its last one if the time runs out. */
    <T> void awaitAnswer(String topic, Question<T> question, T expected, long millis)
            throws InterruptedException, DemoFailure {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (true) {
            String last;
            try {
                T answer = question.ask(this);
                if (expected.equals(answer)) {
                    return;
                }
                last = "it answers '" + answer + "'";
            } catch (RpcException e) {
                // An agent refuses questions about the cluster until it has caught up.
                last = "it refuses: " + e.getMessage();
            } catch (IOException e) {
                throw new DemoFailure(name + " does not answer at " + rpcAddress() + ": " + e.getMessage());
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new DemoFailure("waited " + millis / 1000 + " s for " + name + " to have '" + expected + "' for "
                        + topic + ", but " + last);
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    /** Sends SIGKILL, so that the process cannot say goodbye. */
    void kill() throws InterruptedException {
        if (process != null) {
            process.destroyForcibly();
            process.waitFor();
        }
        hangUp();
    }

    /**
     * Stops the process for that long, and returns at once. A shell wakes it, so that it can notice the demo's end even if the
     * demo is killed meanwhile.
     *
     * @throws IOException where there is no shell, as on Windows
     */
    void freeze(int seconds) throws IOException {
        if (runs()) {
            freezer = new ProcessBuilder(
                            "sh",
                            "-c",
                            "kill -STOP $0; sleep $1; kill -CONT $0",
                            Long.toString(pid()),
                            Integer.toString(seconds))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        }
    }

    /** Makes the agent leave, and returns when it has. */
    void leave() throws IOException, RpcException {
        try (RpcClient client = connect()) {
            client.leave();
        }
        hangUp();
    }

    /** Makes the agent fire a user event, and returns when it has accepted that. */
    void fire(String event, String payload) throws IOException, RpcException {
        try (RpcClient client = connect()) {
            client.event(event, payload.getBytes(StandardCharsets.UTF_8), false);
        }
    }

    /**
     * Makes the agent query all members, and returns when the query has ended. Passes on each answer with its sender.
     */
    void ask(String query, BiConsumer<String, String> onAnswer) throws IOException, RpcException {
        try (RpcClient client = connect()) {
            client.query(QueryRequest.named(query));
            for (RpcMap item = client.nextAnswer(); item != null; item = client.nextAnswer()) {
                if (item.text("Type").equals("response")) {
                    onAnswer.accept(item.text("From"), new String(item.bytes("Payload"), StandardCharsets.UTF_8));
                }
            }
        }
    }

    /** Ends the process if it still runs. Does not wait. */
    void destroy() {
        Process shell = freezer;
        if (shell != null) {
            shell.descendants().forEach(ProcessHandle::destroy);
            shell.destroy();
        }
        if (process != null) {
            process.destroyForcibly();
        }
    }

    /** Waits until the process is gone. */
    void awaitEnd() throws InterruptedException {
        if (process != null) {
            process.waitFor(5, TimeUnit.SECONDS);
        }
    }

    private void hangUp() {
        view.vanish(name);
        if (connection != null) {
            connection.close();
        }
    }

    private void listen(RpcClient client) throws IOException, RpcException {
        // Subscribe first. A change between the two calls is then reported twice instead of being missed.
        client.stream(EVENTS);
        Map<String, String> believed = new TreeMap<>();
        try (RpcClient second = connect()) {
            for (RpcMember member : second.members("", "", Map.of())) {
                believed.put(member.name(), member.suspect() ? "suspect" : member.status());
            }
        }
        connection = client;
        view.appear(name, believed);
        DaemonThreads.start("demo-" + name, () -> hear(client));
    }

    private void hear(RpcClient client) {
        try {
            while (true) {
                hear(client, client.next());
            }
        } catch (IOException | RpcException e) {
            // The agent is gone. Either the story intends that, or it will notice.
        }
    }

    private void hear(RpcClient client, RpcMap event) throws IOException, RpcException {
        long now = System.nanoTime();
        switch (event.text("Event")) {
            case "user" -> view.tell(new DemoView.Heard(name, event.text("Name"), now));
            case "query" -> client.respond(event.number("ID"), uptime().getBytes(StandardCharsets.UTF_8));
            default -> {
                String status = STATUS.getOrDefault(event.text("Event"), "");
                for (RpcMap member : event.maps("Members")) {
                    String about = RpcMember.read(member).name();
                    view.tell(new DemoView.Sighting(name, about, status, event.text("By"), now));
                }
            }
        }
    }

    private String uptime() {
        return String.format(Locale.ROOT, "up for %.1f s", (System.nanoTime() - started) / 1e9);
    }

    /** Returns the last line of the agent's log that says what went wrong. */
    private String complaint() throws IOException {
        String complaint = "see " + log;
        for (String line : Files.readAllLines(log)) {
            if (line.startsWith("==>") || line.toLowerCase(Locale.ROOT).contains("error")) {
                complaint = line.replace("==> ", "");
            }
        }
        return complaint;
    }
}
