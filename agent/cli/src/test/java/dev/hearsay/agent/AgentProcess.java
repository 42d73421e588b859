package dev.hearsay.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.cli.Cli;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.RpcMember;
import dev.hearsay.net.Await;
import dev.hearsay.net.Ports;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** An agent in a process of its own, Hearsay's or Serf's, on a loopback address or on ports of its own. Ends with the test. */
public final class AgentProcess implements AutoCloseable {
    private static final AtomicBoolean MISSED = new AtomicBoolean();

    private static final Duration START = Duration.ofSeconds(60);

    /** Both kinds print this once all listeners are bound and {@code -join} is done. RPC answers earlier. */
    private static final String STARTED = "Log data will now stream in";

    private final String host;
    private final int rpcPort;
    private final String token;
    private final Path log;
    private final Process process;

    private AgentProcess(String host, int rpcPort, String token, List<String> command) throws IOException {
        this.host = host;
        this.rpcPort = rpcPort;
        this.token = token;
        this.log = Files.createTempFile("agent-", ".log");
        this.process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** The commands of our own jar, in a JVM of the same kind. */
    public static List<String> hearsay(String... args) {
        List<String> command = ChildJvm.command();
        command.add(Main.class.getName());
        command.addAll(List.of(args));
        return command;
    }

    /** Starts ours, without HTTP unless the flags say where, and waits until it answers. */
    public static AgentProcess startHearsay(String name, String host, String... more) throws IOException {
        List<String> command = hearsay("agent", "-stop-with-parent", "-http-addr=off");
        return start(command, name, host, "", more);
    }

    /** Starts ours on 127.0.0.1, which every system has, without HTTP. */
    static AgentProcess startHearsayOnFreePorts(String name) throws IOException {
        List<String> command = hearsay("agent", "-stop-with-parent", "-http-addr=off");
        return start(command, name, "127.0.0.1", Ports.free(), Ports.free(), "");
    }

    /** Starts ours with only the flags of Serf's first steps. */
    static AgentProcess startHearsayAsItIs(String name, String host) throws IOException {
        return start(hearsay("agent", "-stop-with-parent"), name, host, "");
    }

    /** Starts ours through another program, which gets it as its arguments. */
    public static AgentProcess startHearsayUnder(List<String> program, String name, String host, String... more)
            throws IOException {
        List<String> command = new ArrayList<>(program);
        command.addAll(hearsay("agent", "-stop-with-parent", "-http-addr=off"));
        return start(command, name, host, "", more);
    }

    /** Starts ours with a token that commands must present. */
    public static AgentProcess startHearsayGuarded(String name, String host, String token, String... more)
            throws IOException {
        List<String> command = hearsay("agent", "-stop-with-parent", "-http-addr=off", "-rpc-auth=" + token);
        return start(command, name, host, token, more);
    }

    /** Starts ours, whose flags must make this token valid. */
    public static AgentProcess startHearsayWithToken(String name, String host, String token, String... more)
            throws IOException {
        return start(hearsay("agent", "-stop-with-parent"), name, host, token, more);
    }

    /** Starts Serf's, and waits until it answers. It compresses what it sends. */
    public static AgentProcess startSerf(String name, String host, String... more) throws IOException {
        return start(new ArrayList<>(List.of("serf", "agent")), name, host, "", more);
    }

    /** Starts Serf's with a token that commands must present; a file has to say so, there is no flag. */
    public static AgentProcess startSerfGuarded(String name, String host, String token, Path config, String... more)
            throws IOException {
        Files.writeString(config, "{\"rpc_auth\": \"" + token + "\"}");
        List<String> command = new ArrayList<>(List.of("serf", "agent", "-config-file=" + config));
        return start(command, name, host, token, more);
    }

    /** Whether the real one is installed; if not, the error stream says once that tests are skipped. */
    static boolean serfInstalledOrMissed() {
        boolean installed = serfInstalled();
        if (!installed && MISSED.compareAndSet(false, true)) {
            System.err.println("""

                    ****************************************************************************
                    *  SKIPPED: the tests against the real Serf, because 'serf' is not on the  *
                    *  PATH. What they prove is NOT proven by this build.                      *
                    *  Debian, Ubuntu: apt-get install serf                                    *
                    ****************************************************************************
                    """);
        }
        return installed;
    }

    /** Whether the real one is installed. */
    public static boolean serfInstalled() {
        for (String dir : System.getenv("PATH").split(File.pathSeparator, -1)) {
            if (Files.isExecutable(Path.of(dir, "serf"))) {
                return true;
            }
        }
        return false;
    }

    private static AgentProcess start(List<String> command, String name, String host, String token, String... more)
            throws IOException {
        return start(command, name, host, 7946, 7373, token, more);
    }

    private static AgentProcess start(
            List<String> command, String name, String host, int port, int rpcPort, String token, String... more)
            throws IOException {
        command.addAll(List.of("-node=" + name, "-bind=" + host + ":" + port, "-rpc-addr=" + host + ":" + rpcPort));
        command.addAll(List.of("-log-level=debug"));
        command.addAll(List.of(more));
        AgentProcess agent = new AgentProcess(host, rpcPort, token, command);
        try {
            Await.until(
                    name + " has started",
                    START,
                    () -> agent.log().contains(STARTED) && !agent.members().isEmpty());
        } catch (AssertionError e) {
            String said = Files.readString(agent.log);
            agent.close();
            throw new AssertionError(name + " said:\n" + said, e);
        }
        return agent;
    }

    /** The same as a flag takes it. */
    public String rpc() {
        return host + ":" + rpcPort;
    }

    /** Runs a command against it. Returns the output, the error stream behind "stderr: ", and an exit code other than 0. */
    String type(String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        List<String> all = new ArrayList<>(List.of(words));
        all.add(1, "-rpc-addr=" + rpc());
        int code = new Cli(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8))
                .run(all.toArray(String[]::new));
        return out.toString(UTF_8)
                + (err.size() == 0 ? "" : "stderr: " + err.toString(UTF_8))
                + (code == 0 ? "" : "[exit " + code + "]");
    }

    /** Returns the body of the answer to a GET at one of its ports, whatever the status. */
    String get(int port, String path) throws IOException {
        HttpURLConnection call = (HttpURLConnection)
                URI.create("http://" + host + ":" + port + path).toURL().openConnection();
        try (InputStream body = call.getResponseCode() < 400 ? call.getInputStream() : call.getErrorStream()) {
            return body == null ? "" : new String(body.readAllBytes(), UTF_8);
        }
    }

    /** Waits until it has printed the text. */
    void awaitLog(String text) {
        Await.until("its log has " + text, START, () -> log().contains(text));
    }

    /** Whom it knows. */
    public List<RpcMember> members() throws IOException, RpcException {
        try (RpcClient client = connect()) {
            return client.members("", "", Map.of());
        }
    }

    /** A figure of its {@code info}; empty if it has none of that name. */
    public String figure(String section, String name) throws IOException, RpcException {
        try (RpcClient client = connect()) {
            return client.stats().map(section).text(name);
        }
    }

    private RpcClient connect() throws IOException, RpcException {
        return RpcClient.connect(rpcAddress(), token);
    }

    /** Where it listens for commands. */
    public InetSocketAddress rpcAddress() throws IOException {
        return new InetSocketAddress(InetAddress.getAllByName(host)[0], rpcPort);
    }

    /** What it believes of the member, as "alive {role=web}"; "unknown" if it does not know it. */
    public String view(String name) throws IOException, RpcException {
        return members().stream()
                .filter(m -> m.name().equals(name))
                .map(m -> m.status() + " " + m.tags())
                .findFirst()
                .orElse("unknown");
    }

    /** The process that was started. */
    public ProcessHandle handle() {
        return process.toHandle();
    }

    /** SIGKILL. */
    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** SIGSTOP: it is there and answers nobody. */
    public void pause() throws IOException, InterruptedException {
        signal("STOP");
    }

    /** SIGCONT. */
    public void resume() throws IOException, InterruptedException {
        signal("CONT");
    }

    /** Sends it that signal, as {@code HUP}. */
    public void signal(String name) throws IOException, InterruptedException {
        // The shell's own kill: not every machine has the program.
        int code = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                .inheritIO()
                .start()
                .waitFor();
        if (code != 0) {
            throw new IOException("kill -" + name + " exits with " + code);
        }
    }

    /** Has it leave through its RPC; returns when it says that it has left. */
    public void leave() throws IOException, RpcException {
        try (RpcClient client = connect()) {
            client.leave();
        }
    }

    /** Waits for its end and returns the exit code. */
    public int exitCode() throws InterruptedException {
        return process.waitFor(30, TimeUnit.SECONDS) ? process.exitValue() : -1;
    }

    /** What it has printed. */
    public String log() throws IOException {
        return Files.readString(log);
    }

    @Override
    public void close() {
        process.destroyForcibly();
        try {
            process.waitFor();
            Files.deleteIfExists(log);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("cleaning up after " + process, e);
        }
    }
}
