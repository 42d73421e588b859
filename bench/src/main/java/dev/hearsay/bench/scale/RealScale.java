package dev.hearsay.bench.scale;

import static java.util.Objects.requireNonNull;

import dev.hearsay.bench.LoopbackAgent;
import dev.hearsay.bench.NetworkNamespace;
import dev.hearsay.bench.detection.Spread;
import dev.hearsay.bench.scale.Experiment.Part;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs the {@link Experiment} on each testbed in turn, in a network namespace, and prints their figures side by side. */
public final class RealScale {
    private static final List<String> TESTBEDS = List.of("real", "simulated", "serf");

    /** The first argument of the process in the namespace. */
    private static final String ISOLATED = "isolated";

    /** What the simulator needs for 1,000 members. */
    private static final int HEAP_MB = 3072;

    private RealScale() {}

    /** Takes the number of members, the part of the experiment and the testbeds, or {@code check}, which exits with 1 if a figure exceeds its bound. */
    public static void main(String[] args) throws Exception {
        List<String> words = new ArrayList<>(List.of(args));
        if (!words.remove(ISOLATED)) {
            words.add(0, ISOLATED);
            List<String> command = NetworkNamespace.command();
            command.addAll(LoopbackAgent.java(HEAP_MB, RealScale.class.getName(), words.toArray(String[]::new)));
            Process isolated = new ProcessBuilder(command).inheritIO().start();
            Runtime.getRuntime().addShutdownHook(new Thread(isolated::destroy));
            System.exit(isolated.waitFor());
        }
        // Stopped victims and Serf's agents would outlive this process.
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
        Files.createDirectories(ProcessTestbed.LOG.getParent());
        Files.deleteIfExists(ProcessTestbed.LOG);
        if (words.equals(List.of("check"))) {
            System.exit(check() ? 0 : 1);
        }
        Part part = words.remove("start") ? Part.START : words.remove("update") ? Part.UPDATE : Part.ALL;
        int size = !words.isEmpty() && words.get(0).matches("[1-9][0-9]{1,3}")
                ? Integer.parseInt(words.remove(0))
                : Figure.BOUNDED_MEMBERS;
        if (!TESTBEDS.containsAll(words)) {
            System.err.println(
                    "usage: bench/run real-scale [MEMBERS, 10 to 9999] [start|update] [real|simulated|serf]... | check");
            System.exit(2);
        }
        Map<String, Map<Figure, List<Double>>> columns = new LinkedHashMap<>();
        for (String name : words.isEmpty() ? List.of("real", "simulated") : words) {
            columns.put(name, measure(name, testbed(name, size), size, part));
        }
        print(size, columns);
    }

    private static Testbed testbed(String name, int size) throws Exception {
        return switch (name) {
            case "real" -> RealMembers.toMeasure(size);
            case "simulated" -> new SimulatedMembers(size);
            default -> new SerfAgents(size);
        };
    }

    private static Map<Figure, List<Double>> measure(String name, Testbed testbed, int size, Part part)
            throws Exception {
        System.out.println(name + ", " + size + " members");
        try (testbed) {
            RunningMembers.clear();
            return Experiment.run(testbed, size, part);
        }
    }

    private static boolean check() throws Exception {
        int size = Figure.BOUNDED_MEMBERS;
        List<String> excesses =
                new ArrayList<>(excesses("simulated", new SimulatedMembers(size), Figure.SIMULATED_BOUNDS));
        excesses.addAll(excesses("real", RealMembers.toCheck(size), Figure.REAL_BOUNDS));
        System.out.println(excesses.isEmpty() ? "All counts are within their bounds." : String.join("\n", excesses));
        return excesses.isEmpty();
    }

    private static List<String> excesses(String name, Testbed testbed, List<Figure> bounded) throws Exception {
        Map<Figure, List<Double>> figures = measure(name, testbed, Figure.BOUNDED_MEMBERS, Part.ALL);
        List<String> excesses = new ArrayList<>();
        for (Figure figure : bounded) {
            double value = Collections.max(requireNonNull(figures.get(figure), figure.title));
            if (value > figure.bound) {
                excesses.add(name + ", " + figure.title + ": " + Spread.number(value) + " exceeds " + figure.bound);
            }
        }
        return excesses;
    }

    private static void print(int size, Map<String, Map<Figure, List<Double>>> columns) {
        System.out.println("\n| " + size + " members | " + String.join(" | ", columns.keySet()) + " |");
        System.out.println("|---|" + "--:|".repeat(columns.size()));
        for (Figure figure : Figure.values()) {
            List<String> cells = columns.values().stream()
                    .map(column -> cell(column.getOrDefault(figure, List.of())))
                    .toList();
            System.out.println("| " + figure.title + " | " + String.join(" | ", cells) + " |");
        }
    }

    private static String cell(List<Double> values) {
        return switch (values.size()) {
            case 0 -> "";
            case 1 -> values.get(0) == 0 ? "0" : Spread.number(values.get(0));
            default -> Spread.of(values).toString();
        };
    }
}
