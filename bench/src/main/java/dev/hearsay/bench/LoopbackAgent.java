package dev.hearsay.bench;

import dev.hearsay.agent.Main;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Agents as processes, ours and Serf's, started and asked alike: each on a loopback address of its own, with the usual ports. */
public final class LoopbackAgent {
    public static final int PORT = 7946;

    private static final int RPC_PORT = 7373;
    private static final int START_SECONDS = 120;

    private LoopbackAgent() {}

    /**
     * How one is started.
     *
     * @param seed the address of another, through which it joins; empty for the first
     */
    public static List<String> command(boolean serf, String name, String host, String seed) {
        List<String> command = new ArrayList<>(serf ? List.of("serf") : java(Main.class.getName()));
        command.addAll(
                List.of("agent", "-node=" + name, "-bind=" + host + ":" + PORT, "-rpc-addr=" + host + ":" + RPC_PORT));
        if (!serf) {
            command.addAll(List.of("-stop-with-parent", "-http-addr=off"));
        }
        if (!seed.isEmpty()) {
            command.add("-join=" + seed + ":" + PORT);
        }
        return command;
    }

    /** A program of this class path in a JVM as small as a member needs. */
    public static List<String> java(String mainClass, String... arguments) {
        return java(64, mainClass, arguments);
    }

    /** A program of this class path in a JVM with that much heap. */
    public static List<String> java(int heapMegabytes, String mainClass, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx" + heapMegabytes + "m",
                "-cp",
                System.getProperty("java.class.path"),
                mainClass));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Starts a process that nobody reads. */
    public static Process start(List<String> command) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** A connection to the RPC of the agent there. */
    public static RpcClient connect(String host) throws IOException, RpcException {
        return RpcClient.connect(new InetSocketAddress(InetAddress.getByName(host), RPC_PORT), "");
    }

    /** Tries until it works, as an agent needs time to start; the last failure if it never does. */
    public static <T> T patiently(Callable<T> action) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (true) {
            try {
                return action.call();
            } catch (IOException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }
}
