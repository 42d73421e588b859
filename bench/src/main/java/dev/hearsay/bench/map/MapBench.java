package dev.hearsay.bench.map;

import dev.hearsay.bench.NetworkNamespace;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs each measurement of {@code bench/run map} in a JVM of its own, whose only network is loopback. */
public final class MapBench {
    private static final List<String> PARTS = List.of("reads", "heap", "writes", "growth", "confirm", "kills", "adds");
    private static final List<String> SYSTEMS = List.of("Hearsay", "Hazelcast", "Pekko");

    /** Keys, and the bytes of a value. Most come to 24 MB. */
    private static final int[][] LOADS = {{200_000, 20}, {80_000, 300}, {20_000, 2_000}, {1_500, 16_000}, {375, 64_000}
    };

    /** Hazelcast and Pekko ask for these packages. */
    private static final List<String> OPENED = List.of(
            "java.base/jdk.internal.misc",
            "java.base/jdk.internal.ref",
            "java.base/java.lang",
            "java.base/sun.nio.ch",
            "java.management/sun.management",
            "jdk.management/com.sun.management.internal");

    private MapBench() {}

    /** Takes the names of parts and systems; all by default. */
    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> parts = named(PARTS, args);
        List<String> systems = named(SYSTEMS, args);
        for (String arg : args) {
            if (Stream.concat(parts.stream(), systems.stream()).noneMatch(arg::equalsIgnoreCase)) {
                System.err.println("'" + arg + "' is unknown: must be among " + PARTS + " or " + SYSTEMS);
                System.exit(2);
            }
        }
        for (String part : parts) {
            switch (part) {
                case "reads" -> reads(String.join(",", systems), "100000");
                case "heap" -> trials("heap", systems, 100_000, 100);
                case "writes" -> {
                    for (int[] load : LOADS) {
                        trials("put", systems, load[0], load[1]);
                        trials("putAll", systems, load[0], load[1]);
                    }
                }
                case "confirm" -> confirmedWrites(systems);
                case "kills", "adds" -> java("-Xms512m", "-Xmx512m", CopyTrial.class.getName(), part);
                default -> growth();
            }
        }
    }

    private static List<String> named(List<String> known, String[] args) {
        List<String> named = known.stream()
                .filter(name -> Stream.of(args).anyMatch(name::equalsIgnoreCase))
                .toList();
        return named.isEmpty() ? known : named;
    }

    private static void growth() throws IOException, InterruptedException {
        reads("Hearsay", "10000,100000,1000000");
        for (String kind : List.of("put", "putAll", "restart")) {
            for (int keys = 10_000; keys <= 1_000_000; keys *= 10) {
                trials(kind, List.of("Hearsay"), keys, 100);
            }
        }
    }

    private static void confirmedWrites(List<String> systems) throws IOException, InterruptedException {
        for (String system : systems) {
            if (!system.equals("Pekko")) {
                java("-Xms512m", "-Xmx512m", ConfirmTrial.class.getName(), "copy", system);
            }
        }
        if (systems.contains("Hearsay")) {
            for (String members : List.of("10", "100")) {
                java("-Xms2g", "-Xmx2g", ConfirmTrial.class.getName(), "all", members);
            }
        }
    }

    private static void reads(String systems, String keys) throws IOException, InterruptedException {
        java(
                "org.openjdk.jmh.Main",
                ReadBenchmark.class.getName(),
                "-foe",
                "true",
                "-p",
                "system=" + systems + ",ConcurrentHashMap",
                "-p",
                "keys=" + keys);
    }

    private static void trials(String kind, List<String> systems, int keys, int bytes)
            throws IOException, InterruptedException {
        for (String system : systems) {
            java(MapTrial.class.getName(), kind, system, String.valueOf(keys), String.valueOf(bytes));
        }
    }

    /** Runs a class with this JVM's options and class path. */
    private static void java(String... arguments) throws IOException, InterruptedException {
        List<String> command = NetworkNamespace.command();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xms4g", "-Xmx4g", "-XX:+AlwaysPreTouch"));
        OPENED.forEach(name -> command.add("--add-opens=" + name + "=ALL-UNNAMED"));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(arguments));
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException("a measurement has failed: " + String.join(" ", arguments));
        }
    }
}
