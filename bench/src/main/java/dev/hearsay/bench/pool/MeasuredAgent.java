package dev.hearsay.bench.pool;

import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcMember;
import dev.hearsay.bench.LoopbackAgent;
import dev.hearsay.bench.Machine;
import dev.hearsay.core.Address;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** An agent as {@code ./hearsay} starts it, with default settings, measured from outside. */
final class MeasuredAgent implements AutoCloseable {
    static final String NAME = "measured";

    private static final int LISTINGS = 5;

    /** The serial collector leaves dead objects in place, except at every fourth full collection. A histogram counts them. */
    private static final int HISTOGRAMS = 4;

    private final String host;
    private final Process process;

    MeasuredAgent(Address address) throws IOException {
        host = address.host();
        process = LoopbackAgent.start(List.of(
                "./hearsay",
                "agent",
                "-node=" + NAME,
                "-bind=" + address,
                rpcFlag(),
                "-http-addr=" + httpAddress(),
                "-stop-with-parent"));
    }

    long pid() {
        return process.pid();
    }

    String httpAddress() {
        return host + ":7380";
    }

    void join(Address seed) throws Exception {
        try (RpcClient client = LoopbackAgent.connect(host)) {
            client.join(List.of(seed.toString()), false);
        }
    }

    /** The other members that it lists as alive. Waits for the agent to start. */
    Set<String> others() throws Exception {
        try (RpcClient client = LoopbackAgent.patiently(() -> LoopbackAgent.connect(host))) {
            return client.members("", "alive", Map.of()).stream()
                    .map(RpcMember::name)
                    .filter(name -> !name.equals(NAME))
                    .collect(Collectors.toSet());
        }
    }

    /** Bytes of its live objects. Causes full collections. */
    long heapBytes() throws IOException, InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < HISTOGRAMS; i++) {
            String histogram =
                    run(jcmd, Long.toString(pid()), "GC.class_histogram").strip();
            least = Math.min(least, Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1)));
        }
        return least;
    }

    /** The median time of {@code ./hearsay members} as a whole process. */
    double listingSeconds() throws IOException, InterruptedException {
        double[] seconds = new double[LISTINGS];
        for (int i = 0; i < LISTINGS; i++) {
            long began = System.nanoTime();
            run("./hearsay", "members", rpcFlag());
            seconds[i] = Machine.seconds(began);
        }
        Arrays.sort(seconds);
        return seconds[LISTINGS / 2];
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    private String rpcFlag() {
        return "-rpc-addr=" + host + ":7373";
    }

    private static String run(String... command) throws IOException, InterruptedException {
        Process tool = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (tool.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " failed: " + output);
        }
        return output;
    }
}
