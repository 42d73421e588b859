package dev.hearsay.bench.topic;

import dev.hearsay.bench.NetworkNamespace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs the trials of each row for each system, each in its own network namespace. */
public final class TopicBench {

    /** Without segmentation offload, packets are counted and lost one by one, as on Ethernet. */
    private static final String LOSS =
            "ip link set lo gso_max_segs 1; iptables -A INPUT -m statistic --mode random --probability 0.05 -j DROP";

    private static final String ETHERNET = "ip link set lo mtu 1500";
    private static final List<String> SHARED_JVM =
            List.of("-Xms2g", "-Xmx2g", "-Xmn1g", "-XX:+AlwaysPreTouch", "-XX:+UseParallelGC");
    private static final List<String> OWN_JVMS = List.of("-Xms512m", "-Xmx512m", "-XX:+UseG1GC");
    private static final List<String> ROWS = List.of("large", "faults", "small", "processes");
    private static final List<String> SYSTEMS = List.of("hearsay", "redis", "nats");

    /** How often the row {@code processes} is measured in the same JVMs. */
    private static final String ROUNDS = System.getProperty("rounds", "1");

    private TopicBench() {}

    /** Takes the number of large messages, rows and systems. */
    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(args));
        String messages = args.length > 0 && args[0].matches("[1-9][0-9]{0,3}") ? words.remove(0) : "21";
        if (!words.stream().allMatch(word -> ROWS.contains(word) || SYSTEMS.contains(word))) {
            System.err.println(
                    "usage: bench/run topics [MESSAGES, 1 to 9999] [large|faults|small|processes]... [hearsay|redis|nats]...");
            System.exit(2);
        }
        for (String row : chosen(ROWS, words)) {
            System.out.println(heading(row));
            for (String system : chosen(SYSTEMS, words)) {
                switch (row) {
                    case "processes" -> run(NetworkNamespace.command(), OWN_JVMS, ProcessTrial.class, system, ROUNDS);
                    case "small" -> run(NetworkNamespace.command(ETHERNET), SHARED_JVM, RateTrial.class, system);
                    case "faults" ->
                        run(
                                NetworkNamespace.command(ETHERNET, LOSS),
                                SHARED_JVM,
                                TopicTrial.class,
                                system,
                                messages,
                                "true");
                    default ->
                        run(
                                NetworkNamespace.command(ETHERNET),
                                SHARED_JVM,
                                TopicTrial.class,
                                system,
                                messages,
                                "false");
                }
            }
        }
    }

    private static String heading(String row) {
        return switch (row) {
            case "processes" ->
                "A publisher and two subscribers, each a process. Delay: of 100 bytes, about 900 times a second.";
            case "small" ->
                "64 bytes to 20 subscribers, with at most 16,000 messages in flight. Each gets every message.";
            default ->
                "1 MB to 20 subscribers. Delay: until the last has it. Bytes: on the wire, divided by 20 MB a message.";
        };
    }

    /** Returns those that the words name, or all if they name none. */
    private static List<String> chosen(List<String> all, List<String> words) {
        List<String> named = words.stream().filter(all::contains).toList();
        return named.isEmpty() ? all : named;
    }

    private static void run(List<String> namespace, List<String> options, Class<?> trial, String... args)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(namespace);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), trial.getName()));
        command.addAll(List.of(args));
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException(
                    "the trial failed. It needs ip, iptables, redis-server, nats-server and the right to run 'unshare -rn'");
        }
    }
}
