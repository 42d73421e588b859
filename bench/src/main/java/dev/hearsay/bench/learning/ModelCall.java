package dev.hearsay.bench.learning;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.tools.attach.VirtualMachine;
import dev.hearsay.bench.LoopbackAgent;
import dev.hearsay.learning.Tensors;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** What one {@code POST /v1/models/NAME/average} costs, from the first byte sent to the last received, among agents on loopback. */
public final class ModelCall {
    private static final int HTTP_PORT = 7474;

    /** The peers post again after so many calls, because an unchanged model is merged only three times. */
    private static final int CALLS_PER_POST = 3;

    private final List<Process> agents = new ArrayList<>();
    private final int peers;

    private ModelCall(int peers) {
        this.peers = peers;
    }

    /** Takes the number of peers, 1 by default, and then the models' sizes in bytes. */
    public static void main(String[] args) throws Exception {
        ModelCall bench = new ModelCall(args.length > 0 ? Integer.parseInt(args[0]) : 1);
        List<String> sizes = args.length > 1 ? List.of(args).subList(1, args.length) : List.of("200000", "100000000");
        try {
            bench.start();
            System.out.printf("%10s %5s %10s %12s %10s%n", "bytes", "peers", "median ms", "agent CPU ms", "heap/model");
            for (String size : sizes) {
                bench.measure(Integer.parseInt(size));
            }
        } finally {
            bench.agents.forEach(Process::destroyForcibly);
        }
    }

    private static String host(int agent) {
        return "127.0.83." + (agent + 1);
    }

    private void start() throws Exception {
        for (int agent = 0; agent <= peers; agent++) {
            List<String> command = LoopbackAgent.command(false, "n" + agent, host(agent), agent == 0 ? "" : host(0));
            command.replaceAll(word -> word.equals("-Xmx64m") ? "-Xmx1g" : word);
            command.set(command.indexOf("-http-addr=off"), "-http-addr=" + host(agent) + ":" + HTTP_PORT);
            agents.add(LoopbackAgent.start(command));
            URI ready = URI.create("http://" + host(agent) + ":" + HTTP_PORT + "/readyz");
            LoopbackAgent.patiently(
                    () -> ready.toURL().openConnection(Proxy.NO_PROXY).getContent());
        }
    }

    private void measure(int bytes) throws Exception {
        float[] values = new float[bytes / Float.BYTES];
        Random random = new Random(1);
        for (int i = 0; i < values.length; i++) {
            values[i] = random.nextFloat();
        }
        Tensors model = Tensors.builder().put("w", values, values.length).build();
        double[] millis = new double[bytes > 10_000_000 ? 3 : 90];
        Duration cpu = Duration.ZERO;
        // The first half warms up.
        for (int call = -millis.length; call < millis.length; call++) {
            if (call % CALLS_PER_POST == 0) {
                postAtPeers(model);
            }
            Duration cpuBefore = cpuTime();
            long start = System.nanoTime();
            int merged = average(0, model);
            if (call >= 0) {
                millis[call] = (System.nanoTime() - start) / 1e6;
                cpu = cpu.plus(cpuTime().minus(cpuBefore));
                if (merged != Math.min(3, peers)) {
                    throw new IllegalStateException("the call merged " + merged + " peers");
                }
            }
        }
        Arrays.sort(millis);
        postAtPeers(model);
        String heap = bytes > 10_000_000 ? String.format(Locale.ROOT, "%.2f", (double) peakHeap(model) / bytes) : "-";
        System.out.printf(
                Locale.ROOT,
                "%10d %5d %10.1f %12.1f %10s%n",
                bytes,
                peers,
                millis[millis.length / 2],
                (double) cpu.toMillis() / millis.length,
                heap);
    }

    private void postAtPeers(Tensors model) throws IOException, InterruptedException {
        for (int peer = 1; peer <= peers; peer++) {
            average(peer, model);
        }
        // Time for their announcements.
        TimeUnit.MILLISECONDS.sleep(100);
    }

    /** Returns the most that the agent's heap holds after a collection, while a call runs. That includes all else in it. */
    @SuppressWarnings("BanJNDI") // The address is that of our own child process.
    private long peakHeap(Tensors model) throws Exception {
        VirtualMachine agent =
                VirtualMachine.attach(String.valueOf(agents.get(0).pid()));
        try (JMXConnector jmx = JMXConnectorFactory.connect(new JMXServiceURL(agent.startLocalManagementAgent()))) {
            MemoryMXBean memory =
                    ManagementFactory.getPlatformMXBean(jmx.getMBeanServerConnection(), MemoryMXBean.class);
            FutureTask<Integer> call = new FutureTask<>(() -> average(0, model));
            new Thread(call).start();
            long peak = 0;
            while (!call.isDone()) {
                memory.gc();
                peak = Math.max(peak, memory.getHeapMemoryUsage().getUsed());
                TimeUnit.MILLISECONDS.sleep(50);
            }
            call.get();
            return peak;
        } finally {
            agent.detach();
        }
    }

    private Duration cpuTime() {
        return agents.get(0).info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Returns the number of peers that were merged. */
    private static int average(int agent, Tensors model) throws IOException {
        URI uri = URI.create(
                "http://" + host(agent) + ":" + HTTP_PORT + "/v1/models/m" + model.size() + "/average?samples=1");
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        http.setDoOutput(true);
        http.setFixedLengthStreamingMode(model.size());
        try (OutputStream out = http.getOutputStream()) {
            model.writeTo(out);
        }
        if (http.getResponseCode() != 200) {
            throw new IOException(new String(http.getErrorStream().readAllBytes(), UTF_8));
        }
        try (InputStream in = http.getInputStream()) {
            byte[] buffer = new byte[1 << 17];
            while (in.read(buffer) >= 0) {
                // Only the time counts.
            }
        }
        String peers = http.getHeaderField("Hearsay-Peers");
        return peers.isEmpty() ? 0 : peers.split(",", -1).length;
    }
}
