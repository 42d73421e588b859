package dev.hearsay.examples.learning;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.examples.learning.Results.Way;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Runs agents and {@code train.py} as processes on this machine. What they log goes to a folder. */
final class PyTorchRun implements AutoCloseable {
    private static final int GOSSIP_PORT = 7201;
    private static final int RPC_PORT = 7381;
    private static final int HTTP_PORT = 7481;

    /** Of the fastest member. Longer than a step really takes, so that the speeds are as planned. */
    private static final double STEP_SECONDS = 0.3;

    private final Path root;
    private final Path logs;
    private final List<String> trainer;
    private final int epochs;
    private final PrintStream out;
    private final List<Process> agents = new ArrayList<>();
    private final List<Process> started = new CopyOnWriteArrayList<>();

    /**
     * Starts nothing yet.
     *
     * @param root the checkout
     * @param trainer the command that starts a trainer, without the options that differ between them
     */
    PyTorchRun(Path root, List<String> trainer, int epochs, PrintStream out) throws IOException {
        this.root = root;
        this.logs = Files.createDirectories(root.resolve("examples/learning/target/logs"));
        this.trainer = trainer;
        this.epochs = epochs;
        this.out = out;
    }

    /** Returns why this Python cannot run the trainer; empty if it can. */
    static String whatIsMissing(String python) throws InterruptedException {
        try {
            Process process = new ProcessBuilder(python, "-c", "import numpy, torch, safetensors.torch")
                    .redirectErrorStream(true)
                    .start();
            String lastLine = process.inputReader(UTF_8).lines().reduce("it fails", (earlier, later) -> later);
            return process.waitFor() == 0 ? "" : lastLine;
        } catch (IOException noPython) {
            return "there is no such program";
        }
    }

    void startAgents() throws IOException, InterruptedException {
        for (int member = 0; member < Learning.MEMBERS; member++) {
            List<String> command = new ArrayList<>(List.of(
                    root.resolve("hearsay").toString(),
                    "agent",
                    "-node=n" + member,
                    "-bind=" + address(GOSSIP_PORT, member),
                    "-rpc-addr=" + address(RPC_PORT, member),
                    "-http-addr=" + address(HTTP_PORT, member),
                    "-stop-with-parent"));
            if (member > 0) {
                command.add("-retry-join=" + address(GOSSIP_PORT, 0));
            }
            agents.add(start(new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log("agent", member).toFile())));
            awaitReady(member);
        }
        out.println("Dashboard: http://" + address(HTTP_PORT, 0) + "/ui/#/models");
        out.println("Command:   ./hearsay models -rpc-addr=" + address(RPC_PORT, 0) + " fashion");
    }

    /** Trains through the agents, and kills two trainers with their agents. */
    void gossip(Results results) throws IOException, InterruptedException {
        train(Way.GOSSIP, Learning.MEMBERS, member -> "--agent=" + address(HTTP_PORT, member), results);
    }

    /** Trains with torch.distributed, and kills two trainers. */
    void allReduce(Results results) throws IOException, InterruptedException {
        Path rendezvous = logs.resolve("rendezvous");
        Files.deleteIfExists(rendezvous);
        train(Way.ALL_REDUCE, Learning.MEMBERS, member -> "--all-reduce=" + rendezvous.toUri(), results);
    }

    void baselines(Results results) throws IOException, InterruptedException {
        train(Way.ALONE, 1, member -> "--members=" + Learning.MEMBERS, results);
        train(Way.SERVER, 1, member -> "--server", results);
    }

    private void train(Way way, int count, IntFunction<String> option, Results results)
            throws IOException, InterruptedException {
        List<Callable<Boolean>> followers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int member = i;
            List<String> command = new ArrayList<>(trainer);
            command.addAll(List.of(
                    "--member=" + member,
                    "--step-seconds=" + STEP_SECONDS * Learning.SPEEDS.slowness(member, Learning.MEMBERS),
                    option.apply(member)));
            Process process = start(new ProcessBuilder(command)
                    .redirectError(log(way.label, member).toFile()));
            followers.add(() -> follow(process, way, member, results.of(way)));
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<Boolean>> outcomes = threads.invokeAll(followers);
            for (int member = 0; member < count; member++) {
                if (!outcomes.get(member).get()) {
                    String message = "trainer n" + member + " failed: see " + log(way.label, member);
                    if (way != Way.ALL_REDUCE) {
                        throw new IOException(message);
                    }
                    out.println("  " + message);
                }
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } finally {
            threads.shutdown();
        }
    }

    /** Reports a trainer's epochs, kills it if that is its fate, and returns whether it ended as planned. */
    private boolean follow(Process process, Way way, int member, Progress progress)
            throws IOException, InterruptedException {
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                // Gloo prints notes of its own.
                if (!line.matches("[0-9]+ [0-9.]+")) {
                    continue;
                }
                String[] words = line.split(" ", -1);
                int epoch = Integer.parseInt(words[0]);
                progress.onEpoch(member, epoch, Double.parseDouble(words[1]));
                if (member >= Learning.SURVIVORS && epoch == epochs / 2) {
                    process.destroyForcibly();
                    if (way == Way.GOSSIP) {
                        agents.get(member).destroyForcibly();
                    }
                    out.println("  kill -9 n" + member);
                    return true;
                }
            }
        }
        return process.waitFor() == 0;
    }

    private void awaitReady(int member) throws IOException, InterruptedException {
        URI probe = URI.create("http://" + address(HTTP_PORT, member) + "/readyz");
        // No time limit: the first start builds the agent.
        while (!agents.get(member).waitFor(100, TimeUnit.MILLISECONDS)) {
            try {
                if (((HttpURLConnection) probe.toURL().openConnection(Proxy.NO_PROXY)).getResponseCode() == 200) {
                    return;
                }
            } catch (IOException notYet) {
                // It does not listen yet.
            }
        }
        throw new IOException("agent n" + member + " does not start:\n" + Files.readString(log("agent", member)));
    }

    private Process start(ProcessBuilder command) throws IOException {
        Process process = command.start();
        started.add(process);
        return process;
    }

    private Path log(String kind, int member) {
        return logs.resolve(kind + "-n" + member + ".log");
    }

    private static String address(int firstPort, int member) {
        return "127.0.0.1:" + (firstPort + member);
    }

    @Override
    public void close() {
        started.forEach(Process::destroyForcibly);
    }
}
