package dev.hearsay.bench.topic;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a {@link TopicTrial} for each system, without and with faults, each in its own network namespace. */
public final class TopicBench {
    private static final String NETWORK = "PATH=$PATH:/usr/sbin; ip link set lo mtu 1500 up";

    /** Without segmentation offload, packets are counted and lost one by one, as on Ethernet. */
    private static final String LOSS =
            " gso_max_segs 1 && iptables -A INPUT -m statistic --mode random --probability 0.05 -j DROP";

    private static final List<String> SYSTEMS = List.of("hearsay", "redis");

    private TopicBench() {}

    /** Takes the number of messages, and a system. */
    public static void main(String[] args) throws IOException, InterruptedException {
        String messages = args.length > 0 ? args[0] : "21";
        List<String> systems = args.length > 1 ? List.of(args).subList(1, args.length) : SYSTEMS;
        if (!messages.matches("[1-9][0-9]{0,3}") || !SYSTEMS.containsAll(systems)) {
            System.err.println("usage: bench/run topics [MESSAGES, 1 to 9999] [hearsay|redis]");
            System.exit(2);
        }
        System.out.println(
                "1 MB to 20 subscribers. Delay: until the last has it. Bytes: on the wire, divided by 20 MB a message.");
        for (boolean faults : new boolean[] {false, true}) {
            for (String system : systems) {
                List<String> command = new ArrayList<>(List.of(
                        "unshare", "-rn", "sh", "-c", NETWORK + (faults ? LOSS : "") + " && exec \"$@\"", "sh"));
                command.add(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString());
                command.addAll(List.of(
                        "-Xms2g",
                        "-Xmx2g",
                        "-Xmn1g",
                        "-XX:+AlwaysPreTouch",
                        "-XX:+UseParallelGC",
                        "-cp",
                        System.getProperty("java.class.path")));
                command.addAll(List.of(TopicTrial.class.getName(), system, messages, Boolean.toString(faults)));
                if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
                    throw new IOException(
                            "the trial failed. It needs ip, iptables, redis-server and the right to run 'unshare -rn'");
                }
            }
        }
    }
}
