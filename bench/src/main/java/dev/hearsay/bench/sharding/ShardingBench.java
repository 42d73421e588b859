package dev.hearsay.bench.sharding;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.bench.NetworkNamespace;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Runs a {@link CartTrial} for each system, in a network with loopback only, and prints one table. */
public final class ShardingBench {
    private static final List<String> SYSTEMS = List.of("hearsay", "hazelcast");
    private static final List<String> OURS = List.of("hearsay", "entities");

    /** Hazelcast asks for these, to reach its best performance. */
    private static final List<String> HAZELCAST_OPTIONS = List.of(
            "--add-modules=java.se",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-opens=java.management/sun.management=ALL-UNNAMED",
            "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");

    private ShardingBench() {}

    /** Takes the names of the systems; all by default. */
    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> systems = args.length == 0
                ? SYSTEMS
                : Stream.of(args).map(name -> name.toLowerCase(Locale.ROOT)).toList();
        if (!SYSTEMS.containsAll(systems)) {
            System.err.println("the systems are " + systems + ": must be among " + SYSTEMS);
            System.exit(2);
        }
        Map<String, String> rows = new LinkedHashMap<>();
        int status = 0;
        for (String system : systems) {
            List<String> command = NetworkNamespace.command();
            command.addAll(java(CartTrial.class, system));
            Process trial = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            trial.inputReader(UTF_8)
                    .lines()
                    .map(line -> line.split("\t", 2))
                    .forEach(cells -> rows.merge(cells[0], " | " + cells[1], String::concat));
            status |= trial.waitFor();
        }
        System.out.println(
                "| three processes, concurrency " + Carts.CONCURRENCY + " | " + String.join(" | ", systems) + " |");
        System.out.println("|---".repeat(1 + systems.size()) + "|");
        rows.forEach((name, cells) -> System.out.println("| " + name + cells + " |"));
        System.exit(status);
    }

    /** Five JVMs share the machine for a minute, so none runs the optimizing compiler. */
    static List<String> java(Class<?> main, String system) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dconcurrency=" + Carts.CONCURRENCY,
                "-cp",
                System.getProperty("java.class.path")
                        + (OURS.contains(system) ? "" : ":bench/peers/target/classes:bench/peers/target/lib/*"),
                main.getName(),
                system));
        if (system.equals("hazelcast")) {
            command.addAll(1, HAZELCAST_OPTIONS);
        } else if (system.equals("pekko")) {
            command.add(1, "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED");
        }
        return command;
    }

    static Carts carts(String system) throws ReflectiveOperationException {
        return switch (system) {
            case "hearsay" -> new HearsayCarts();
            case "entities" -> new HearsayEntityCarts();
            default ->
                Class.forName("dev.hearsay.peers." + (system.equals("pekko") ? "PekkoCarts" : "HazelcastCarts"))
                        .asSubclass(Carts.class)
                        .getConstructor()
                        .newInstance();
        };
    }

    /** Sends a child process's log to standard error, and returns the stream that its parent reads. */
    static PrintStream separateOutput() {
        PrintStream parent = System.out;
        System.setOut(System.err);
        return parent;
    }
}
