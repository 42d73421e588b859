package dev.hearsay.bench.sharding;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.bench.NetworkNamespace;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs each {@link EntityTrial} for entities and for one other system, in a network with loopback only, and prints their ratios. */
public final class EntityBench {
    private static final List<String> PARTS = List.of("timed", "heap");
    private static final List<String> PEERS = List.of("pekko", "hazelcast");

    /** Nothing is timed here, so a load does not wait, and the optimizing compiler shortens the run. */
    private static final List<String> HEAP_OPTIONS = List.of(
            "-Xms2g",
            "-Xmx2g",
            "-Xmn256m",
            "-XX:TieredStopAtLevel=4",
            "-Dload.millis=0",
            "-Dentities=" + EntityTrial.IDLE_CARTS);

    private EntityBench() {}

    /** Takes a part and the other system, in any order. The default is both parts, beside Pekko. */
    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> parts = Stream.of(args).filter(PARTS::contains).toList();
        List<String> peers = Stream.of(args).filter(PEERS::contains).toList();
        if (parts.size() + peers.size() < args.length || peers.size() > 1) {
            System.err.println(
                    "the arguments are " + List.of(args) + ": must be among " + PARTS + ", and one of " + PEERS);
            System.exit(2);
        }
        String peer = peers.isEmpty() ? PEERS.get(0) : peers.get(0);
        System.out.println("| | Hearsay | " + peer + " | ratio |\n|---|--:|--:|--:|");
        for (String part : parts.isEmpty() ? PARTS : parts) {
            Map<String, Double> ours = run("entities", part);
            // Hazelcast keeps serialized values, which are not comparable with objects.
            Map<String, Double> theirs = part.equals("heap") && peer.equals("hazelcast") ? Map.of() : run(peer, part);
            ours.forEach((name, value) -> System.out.println(row(name, value, theirs.get(name))));
        }
    }

    private static Map<String, Double> run(String system, String part) throws IOException, InterruptedException {
        List<String> command = NetworkNamespace.command();
        command.addAll(ShardingBench.java(EntityTrial.class, system));
        command.add(part);
        if (part.equals("heap")) {
            command.addAll(command.indexOf("-cp"), HEAP_OPTIONS);
        }
        Process trial = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Map<String, Double> figures = new LinkedHashMap<>();
        trial.inputReader(UTF_8)
                .lines()
                .map(line -> line.split("\t", 2))
                .forEach(cells -> figures.put(cells[0], Double.valueOf(cells[1])));
        if (trial.waitFor() != 0) {
            throw new IOException("the part '" + part + "' has failed for " + system + ", after " + figures);
        }
        return figures;
    }

    private static String row(String name, double ours, @Nullable Double theirs) {
        String other = theirs == null ? "" : String.format(Locale.ROOT, "%,.0f", theirs);
        String ratio = theirs == null || theirs == 0 ? "" : String.format(Locale.ROOT, "%.2f", ours / theirs);
        return String.format(Locale.ROOT, "| %s | %,.0f | %s | %s |", name, ours, other, ratio);
    }
}
