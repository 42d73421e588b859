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

    private static final List<String> ROWS = List.of("large", "faults", "small");
    private static final List<String> SYSTEMS = List.of("hearsay", "redis", "nats");

    private TopicBench() {}

    /** Takes the number of large messages, rows and systems. */
    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(args));
        String messages = args.length > 0 && args[0].matches("[1-9][0-9]{0,3}") ? words.remove(0) : "21";
        if (!words.stream().allMatch(word -> ROWS.contains(word) || SYSTEMS.contains(word))) {
            System.err.println(
                    "usage: bench/run topics [MESSAGES, 1 to 9999] [large|faults|small]... [hearsay|redis|nats]...");
            System.exit(2);
        }
        for (String row : chosen(ROWS, words)) {
            boolean small = row.equals("small");
            boolean faults = row.equals("faults");
            System.out.println(
                    small
                            ? "64 bytes to 20 subscribers, with at most 16,000 messages in flight. Each gets every message."
                            : "1 MB to 20 subscribers. Delay: until the last has it. Bytes: on the wire, divided by 20 MB a message.");
            for (String system : chosen(SYSTEMS, words)) {
                run(
                        faults,
                        small
                                ? List.of(RateTrial.class.getName(), system)
                                : List.of(TopicTrial.class.getName(), system, messages, Boolean.toString(faults)));
            }
        }
    }

    /** Returns those that the words name, or all if they name none. */
    private static List<String> chosen(List<String> all, List<String> words) {
        List<String> named = words.stream().filter(all::contains).toList();
        return named.isEmpty() ? all : named;
    }

    private static void run(boolean loss, List<String> trial) throws IOException, InterruptedException {
        List<String> command = NetworkNamespace.command("ip link set lo mtu 1500", loss ? LOSS : "");
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(
                "-Xms2g",
                "-Xmx2g",
                "-Xmn1g",
                "-XX:+AlwaysPreTouch",
                "-XX:+UseParallelGC",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(trial);
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException(
                    "the trial failed. It needs ip, iptables, redis-server, nats-server and the right to run 'unshare -rn'");
        }
    }
}
