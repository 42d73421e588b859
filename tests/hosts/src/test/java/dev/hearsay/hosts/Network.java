package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Hosts of a test, each a network namespace, and the switches that join them. Nothing of it is in the machine's own network,
 * and it ends with the test. Where namespaces cannot be made, the test says so and is skipped.
 *
 * <pre>{@code
 * try (Network network = Network.create()) {
 *     Host a = network.host("a").plug("eth0", "lan", "10.1.0.1/24");
 *     Host b = network.host("b").plug("eth0", "lan", "10.1.0.2/24");
 *     AgentOnHost first = a.agent();
 *     AgentOnHost second = b.agent("-join=10.1.0.1");
 *     first.awaitStatus("b", "alive");
 * }
 * }</pre>
 */
final class Network implements AutoCloseable {
    /**
     * Bounds every wait. What a first attempt misses is repeated after about a minute: discovery, asking the seeds, and Serf's
     * acceptance of a new address. Two such rounds fit.
     */
    static final Duration BOUND = Duration.ofMinutes(3);

    /** The gossip key of all members in the tests' networks. */
    static final String KEY = "AAECAwQFBgcICQoLDA0ODw==";

    private static final AtomicInteger MADE = new AtomicInteger();

    /** Begins the names of all its namespaces, which all of the machine share. */
    private final String prefix = "hearsay-" + ProcessHandle.current().pid() + "-" + MADE.incrementAndGet() + "-";

    private final String switches = prefix + "switches";
    private final List<String> lans = new ArrayList<>();
    private final List<Host> hosts = new ArrayList<>();
    private int cables;

    private Network() {}

    /** A network without hosts. */
    static Network create() throws IOException, InterruptedException {
        Network network = new Network();
        try {
            Commands.run("ip", "netns", "add", network.switches);
        } catch (IOException e) {
            System.err.println("""

                    ****************************************************************************
                    *  SKIPPED: the tests on several hosts, because this machine makes no      *
                    *  network namespaces (needs root and 'ip'; Debian: iproute2).             *
                    *  What they prove is NOT proven by this build.                            *
                    ****************************************************************************
                    """);
            abort("no network namespaces: " + e.getMessage());
        }
        return network;
    }

    /** One more host, with nothing but a loopback interface; the name is its host name, too. */
    Host host(String name) throws IOException, InterruptedException {
        Host host = new Host(this, prefix + name, name);
        hosts.add(host);
        return host;
    }

    /** Puts an interface of the host on a switch, which is made with its first cable. */
    void plug(Host host, String device, String lan) throws IOException, InterruptedException {
        if (!lans.contains(lan)) {
            lans.add(lan);
            inSwitches("link", "add", lan, "type", "bridge");
            inSwitches("link", "set", lan, "up");
        }
        String port = "port" + cables++;
        inSwitches("link", "add", port, "type", "veth", "peer", "name", device, "netns", host.namespace());
        inSwitches("link", "set", port, "master", lan, "up");
        host.onPort(device, port);
    }

    /** Pulls a cable, or puts it in again: the interface stays, without a carrier. */
    void cable(String port, boolean in) throws IOException, InterruptedException {
        inSwitches("link", "set", port, in ? "up" : "down");
    }

    private void inSwitches(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("ip", "-n", switches));
        command.addAll(List.of(arguments));
        Commands.run(command);
    }

    @Override
    public void close() throws IOException {
        for (Host host : hosts) {
            host.close();
        }
        Commands.runToEnd("ip", "netns", "del", switches);
        for (Host host : hosts) {
            Path files = Path.of("/etc/netns", host.namespace());
            for (String each : List.of("resolv.conf", "hosts")) {
                Files.deleteIfExists(files.resolve(each));
            }
            Files.deleteIfExists(files);
        }
    }
}
