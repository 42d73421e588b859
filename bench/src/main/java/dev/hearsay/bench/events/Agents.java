package dev.hearsay.bench.events;

import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.RpcMap;
import dev.hearsay.bench.LoopbackAgent;
import dev.hearsay.core.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Agents, each a process of its own on a loopback address: ours or Serf's. Events go in and come out over their RPC. */
final class Agents implements Members {
    private final boolean serf;
    private final String network;
    private final int size;
    private final Consumer<Bytes> arrivals;
    private final List<Process> processes = new CopyOnWriteArrayList<>();
    private final List<RpcClient> firing = new ArrayList<>();

    /** On the addresses {@code network.1} and so on. */
    Agents(boolean serf, String network, int size, Consumer<Bytes> arrivals) {
        this.serf = serf;
        this.network = network;
        this.size = size;
        this.arrivals = arrivals;
    }

    @Override
    public String kind() {
        return (serf ? "serf" : "hearsay") + ", a process each";
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public void start() throws Exception {
        // Also when the measurement is interrupted.
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        for (int i = 1; i <= size; i++) {
            String host = network + "." + i;
            String seed = i == 1 ? "" : network + ".1";
            processes.add(LoopbackAgent.start(LoopbackAgent.command(serf, "n" + i, host, seed)));
            firing.add(LoopbackAgent.patiently(() -> LoopbackAgent.connect(host)));
            RpcClient stream = LoopbackAgent.connect(host);
            stream.stream("user:" + EVENT);
            Thread thread = new Thread(() -> hear(stream), "hearing");
            thread.setDaemon(true);
            thread.start();
        }
        for (RpcClient client : firing) {
            LoopbackAgent.patiently(() -> {
                int seen = client.members("", "alive", Map.of()).size();
                if (seen < size) {
                    throw new IOException("an agent sees " + seen + " of " + size);
                }
                return seen;
            });
        }
    }

    private void hear(RpcClient stream) {
        try {
            while (true) {
                RpcMap event = stream.next();
                arrivals.accept(Bytes.adopt(event.bytes("Payload")));
            }
        } catch (IOException | RpcException e) {
            // The agent is gone: the measurement is over.
        }
    }

    @Override
    public void fire(int member, long number) throws IOException, RpcException {
        firing.get(member).event(EVENT, Arrivals.payload(number), false);
    }

    @Override
    public Map<String, Long> sums() {
        return Map.of();
    }

    @Override
    public void close() {
        for (Process process : processes) {
            process.destroyForcibly().onExit().join();
        }
    }
}
