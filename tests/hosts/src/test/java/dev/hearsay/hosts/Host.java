package dev.hearsay.hosts;

import dev.hearsay.agent.AgentProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A host of a {@link Network}, with interfaces, a host name and name servers of its own. The file system is the machine's. */
final class Host implements AutoCloseable {
    private final Network network;
    private final String namespace;
    private final String name;
    /** The port of the switch that each interface is at. */
    private final Map<String, String> ports = new LinkedHashMap<>();

    private final List<ProcessOnHost> processes = new ArrayList<>();

    Host(Network network, String namespace, String name) throws IOException, InterruptedException {
        this.network = network;
        this.namespace = namespace;
        this.name = name;
        Commands.run("ip", "netns", "add", namespace);
        run("ip", "link", "set", "lo", "up");
        // No wait for whether somebody else has an IPv6 address: a test knows.
        run("sysctl", "-qw", "net.ipv6.conf.default.accept_dad=0");
        // Names are unknown unless the test says otherwise: nothing asks the machine's name servers.
        file("resolv.conf", "nameserver 127.0.0.1\n");
        file("hosts", "127.0.0.1 localhost\n::1 localhost\n");
    }

    String namespace() {
        return namespace;
    }

    /** The host name. */
    String name() {
        return name;
    }

    /**
     * Adds an interface that a cable joins to a switch.
     *
     * @param lan the switch; those on the same one hear each other
     * @param addresses as {@code 10.1.0.1/24}; none for one that gets them later
     */
    Host plug(String device, String lan, String... addresses) throws IOException, InterruptedException {
        network.plug(this, device, lan);
        run("ip", "link", "set", device, "up");
        for (String address : addresses) {
            run("ip", "address", "add", address, "dev", device);
        }
        return this;
    }

    void onPort(String device, String port) {
        ports.put(device, port);
    }

    /** Adds a bridge with nothing on it, as Docker's. */
    Host bridge(String device, String address) throws IOException, InterruptedException {
        run("ip", "link", "add", device, "type", "bridge");
        run("ip", "link", "set", device, "up");
        run("ip", "address", "add", address, "dev", device);
        return this;
    }

    /** Sends what has no other route there. */
    Host gateway(String address) throws IOException, InterruptedException {
        run("ip", "route", "replace", "default", "via", address);
        return this;
    }

    /** Replaces an address by another of its network, with no moment in which the interface has neither. */
    void renumber(String device, String from, String to) throws IOException, InterruptedException {
        run("sysctl", "-qw", "net.ipv4.conf." + device + ".promote_secondaries=1");
        run("ip", "address", "add", to, "dev", device);
        run("ip", "address", "del", from, "dev", device);
    }

    /** Pulls the cable of an interface. */
    void unplug(String device) throws IOException, InterruptedException {
        network.cable(port(device), false);
    }

    /** Puts it in again. */
    void replug(String device) throws IOException, InterruptedException {
        network.cable(port(device), true);
    }

    private String port(String device) {
        String port = ports.get(device);
        if (port == null) {
            throw new IllegalArgumentException(name + " has no cable at " + device);
        }
        return port;
    }

    /** What programs that start from now on find as that file of {@code /etc}: {@code resolv.conf} or {@code hosts}. */
    Host file(String file, String content) throws IOException {
        Path folder = Files.createDirectories(Path.of("/etc/netns", namespace));
        Files.writeString(folder.resolve(file), content);
        return this;
    }

    /** Runs a program there to its end; returns what it printed, throws if it fails. */
    String run(String... command) throws IOException, InterruptedException {
        return Commands.run(inside(List.of(command)));
    }

    /** Starts a program there that ends with the test at the latest. */
    ProcessOnHost start(List<String> command) throws IOException {
        ProcessOnHost process = new ProcessOnHost(inside(command));
        processes.add(process);
        return process;
    }

    /** Starts the main method of a class of the tests there, in a JVM of its own. */
    ProcessOnHost start(Class<?> main, String... arguments) throws IOException {
        return start(java(main, arguments));
    }

    /** The command that runs such a class. */
    static List<String> java(Class<?> main, String... arguments) {
        List<String> command = AgentProcess.hearsay(arguments);
        int at = command.size() - arguments.length - 1;
        command.set(at, main.getName());
        return command;
    }

    /** Starts an agent with default settings, the key and those flags, and waits until it answers. Its name is the host's. */
    AgentOnHost agent(String... flags) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("agent", "-stop-with-parent", "-log-level=debug"));
        arguments.add("-encrypt=" + Network.KEY);
        arguments.addAll(List.of(flags));
        AgentOnHost agent = new AgentOnHost(this, start(AgentProcess.hearsay(arguments.toArray(new String[0]))));
        agent.awaitStart();
        return agent;
    }

    /** The command, in this host's network, under its name. */
    private List<String> inside(List<String> command) {
        List<String> all = new ArrayList<>(List.of("ip", "netns", "exec", namespace, "unshare", "--uts", "sh", "-c"));
        all.add("echo \"$0\" >/proc/sys/kernel/hostname && exec \"$@\"");
        all.add(name);
        all.addAll(command);
        return all;
    }

    @Override
    public void close() throws IOException {
        for (ProcessOnHost process : processes) {
            process.close();
        }
        Commands.runToEnd("ip", "netns", "del", namespace);
    }
}
