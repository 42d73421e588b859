package dev.hearsay.bench.detection;

import dev.hearsay.bench.LoopbackAgent;
import dev.hearsay.bench.NetworkNamespace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** A {@link Trial} in a network namespace of its own, and what it has measured. Ports and byte counters are its alone. */
final class IsolatedTrial {

    final PeerSystem system;
    final String version;
    private final Process process;
    private final Map<Figure, List<Double>> measured = new EnumMap<>(Figure.class);
    private boolean failed;

    private IsolatedTrial(PeerSystem system, String version, Process process) {
        this.system = system;
        this.version = version;
        this.process = process;
    }

    static IsolatedTrial start(PeerSystem system) throws IOException {
        return new IsolatedTrial(
                system, system.version(), isolate(LoopbackAgent.java(Trial.class.getName(), system.argument())));
    }

    /** Starts a program in a network namespace of its own. */
    static Process isolate(List<String> program) throws IOException {
        List<String> command =
                NetworkNamespace.command("ip link set lo multicast on", "ip route add 224.0.0.0/4 dev lo");
        command.addAll(program);
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Waits until the step is done. A trial that fails skips all further steps, so that the others can finish. */
    void take(Trial.Step step) {
        if (failed) {
            return;
        }
        try {
            process.outputWriter(StandardCharsets.UTF_8).append(step + "\n").flush();
            for (String line = readLine(process); !line.isEmpty(); line = readLine(process)) {
                String[] words = line.split(" ");
                add(Figure.valueOf(words[0]), Double.parseDouble(words[1]));
            }
        } catch (IOException | IllegalArgumentException e) {
            failed = true;
            System.err.println(system.title + " failed at " + step + ": " + e.getMessage());
        }
    }

    static String readLine(Process process) throws IOException {
        String line = process.inputReader(StandardCharsets.UTF_8).readLine();
        if (line == null) {
            throw new IOException("its process has ended");
        }
        return line;
    }

    private void add(Figure figure, double value) {
        measured.computeIfAbsent(figure, any -> new ArrayList<>()).add(value);
        System.out.println(String.format(Locale.ROOT, "%-17s %-32s %10.3f", system.title, figure.title, value));
    }

    List<Double> values(Figure figure) {
        return measured.getOrDefault(figure, List.of());
    }

    boolean failed() {
        return failed;
    }

    /** The processes of its members. */
    Stream<ProcessHandle> members() {
        return process.descendants();
    }

    /** Ends the trial and its members. */
    void stop() {
        process.destroy();
        process.onExit().join();
    }
}
