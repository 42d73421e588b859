package dev.hearsay.bench.gossipsub;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.bench.NetworkNamespace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/**
 * Measures the CPU time that a message costs its sender and its receiver, two processes on loopback, for Hearsay and
 * for js-libp2p. The time is the whole process's, with compiler and collector. Both use TCP, Noise, yamux and scoring.
 * Messages go in batches, each of which must arrive before the next, so none is dropped.
 */
public final class CpuTrial {
    private static final String JS = "bench/target/node";
    private static final String ROW = "  %-16s %18s %18s %18s%n";

    /** Each round runs every load. The last shows the steady state. */
    private static final int ROUNDS = 5;

    /** The goals apply to the round after one of warm-up, although the JVM is still compiling then. */
    private static final int JUDGED_ROUND = 1;

    private static final List<String> SYSTEMS = List.of("hearsay", "js-libp2p");
    private static final List<Load> LOADS = List.of(
            new Load("256 B signed", "signed", 256, 500),
            new Load("256 B unsigned", "unsigned", 256, 500),
            new Load("128 KiB signed", "signed", 128 << 10, 16),
            new Load("128 KiB unsigned", "unsigned", 128 << 10, 16));

    private record Load(String name, String kind, int bytes, int batch) {}

    /** Microseconds of CPU for each message. */
    private record Cost(double sender, double receiver) {
        double total() {
            return sender + receiver;
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%.1f + %.1f", sender, receiver);
        }
    }

    private CpuTrial() {}

    /** Installs js-libp2p, and runs {@link #main} in a network namespace with loopback only. */
    static void runIsolated(List<String> args) throws IOException, InterruptedException {
        if (!args.isEmpty()
                && !(args.get(0).matches("[1-9][0-9]?") && SYSTEMS.containsAll(args.subList(1, args.size())))) {
            System.err.println(
                    "usage: bench/run gossipsub cpu [CPU-SECONDS for each row, 1 to 99] [hearsay|js-libp2p]");
            System.exit(2);
        }
        List<String> isolated = NetworkNamespace.command();
        isolated.addAll(java(CpuTrial.class));
        isolated.addAll(args);
        for (List<String> command : List.of(List.of("tests/libp2p/src/test/bin/install-js", JS), isolated)) {
            if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
                throw new IOException("the trial failed. It needs node, npm, ip and the right to run 'unshare -rn'");
            }
        }
    }

    /** Takes the CPU-seconds for each row of a round, and systems. */
    public static void main(String[] args) throws IOException {
        int seconds = args.length > 0 ? Integer.parseInt(args[0]) : 2;
        List<String> systems = args.length > 1 ? List.of(args).subList(1, args.length) : SYSTEMS;
        System.out.println(
                "CPU time a message, in microseconds: sender + receiver. The goals apply to the short warm-up");
        List<List<List<Cost>>> costs = new ArrayList<>();
        for (String system : systems) {
            List<List<Cost>> rounds = rounds(system, seconds);
            costs.add(rounds);
            print((round, load) -> rounds.get(round).get(load).toString());
        }
        if (systems.equals(SYSTEMS)) {
            System.out.println("hearsay, relative to js-libp2p");
            print((round, load) -> String.format(
                    Locale.ROOT,
                    "%.2f",
                    costs.get(0).get(round).get(load).total()
                            / costs.get(1).get(round).get(load).total()));
        }
    }

    /** Prints a table, whose cells follow from the indexes of round and load. */
    private static void print(BiFunction<Integer, Integer, String> cell) {
        System.out.printf(ROW, "", "no warm-up", "short warm-up", "steady state");
        for (int i = 0; i < LOADS.size(); i++) {
            System.out.printf(
                    ROW, LOADS.get(i).name, cell.apply(0, i), cell.apply(JUDGED_ROUND, i), cell.apply(ROUNDS - 1, i));
        }
    }

    private static List<List<Cost>> rounds(String system, int seconds) throws IOException {
        List<String> command = system.equals("hearsay") ? java(CpuPeer.class) : List.of("node", JS + "/bench.mjs");
        try (Side sender = new Side(command);
                Side receiver = new Side(command)) {
            System.out.println(system + " on " + sender.ask("runtime"));
            sender.ask("dial " + receiver.ask("addresses"));
            List<List<Cost>> rounds = new ArrayList<>();
            while (rounds.size() < ROUNDS) {
                rounds.add(round(sender, receiver, seconds));
            }
            return rounds;
        }
    }

    private static List<Cost> round(Side sender, Side receiver, int seconds) throws IOException {
        List<Cost> costs = new ArrayList<>();
        for (Load load : LOADS) {
            costs.add(measure(sender, receiver, load, seconds));
        }
        return costs;
    }

    private static Cost measure(Side sender, Side receiver, Load load, int seconds) throws IOException {
        long senderStart = sender.cpuNanos();
        long receiverStart = receiver.cpuNanos();
        long messages = 0;
        while (sender.cpuNanos() - senderStart + receiver.cpuNanos() - receiverStart < seconds * 1e9) {
            sender.ask("send " + load.kind + " " + load.bytes + " " + load.batch);
            receiver.ask("await " + load.batch);
            messages += load.batch;
        }
        return new Cost(
                (sender.cpuNanos() - senderStart) / 1e3 / messages,
                (receiver.cpuNanos() - receiverStart) / 1e3 / messages);
    }

    private static List<String> java(Class<?> main) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return List.of(
                java,
                "-Xms512m",
                "-Xmx1g",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName());
    }

    /** A process that answers each line with one. {@link CpuPeer} describes the commands. */
    private static final class Side implements AutoCloseable {
        private final Process process;

        Side(List<String> command) throws IOException {
            process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        }

        String ask(String command) throws IOException {
            process.outputWriter(UTF_8).append(command).append('\n').flush();
            for (String line; (line = process.inputReader(UTF_8).readLine()) != null; ) {
                if (line.startsWith("= ")) {
                    return line.substring(2);
                }
                System.err.println(line);
            }
            throw new IOException("a peer ended during: " + command);
        }

        long cpuNanos() {
            return process.info().totalCpuDuration().orElseThrow().toNanos();
        }

        @Override
        public void close() {
            process.destroy();
        }
    }
}
