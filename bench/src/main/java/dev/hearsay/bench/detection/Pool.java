package dev.hearsay.bench.detection;

import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.bench.LoopbackAgent;
import dev.hearsay.bench.Machine;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The members who watch, and the processes they live in. Two kinds of event streams tell what they list: ours print it, and
 * Serf's agents have a monitor in their RPC. Nobody polls.
 */
abstract class Pool implements AutoCloseable {
    final Views views = new Views();
    final Set<String> watchers = new LinkedHashSet<>();
    final String network;
    private final List<Process> processes = new CopyOnWriteArrayList<>();

    Pool(String network) {
        this.network = network;
    }

    /** Starts so many members, named n1 and so on, and joins them. */
    abstract void start(int members) throws Exception;

    /** Starts so many, and waits until each lists all others. */
    final void startComplete(int members, int boundSeconds) throws Exception {
        start(members);
        for (String member : watchers) {
            views.await(others(member), member, true, boundSeconds);
        }
    }

    /** All watchers but that one. */
    final Set<String> others(String member) {
        Set<String> others = new HashSet<>(watchers);
        others.remove(member);
        return others;
    }

    /** Sends one word from the first member to all; {@link Views#await} tells when a watcher has heard it, as if it were alive. */
    abstract void say(String word) throws Exception;

    /** Starts one more, in a process of its own, that joins the others. */
    abstract Process victim(String name, int host) throws IOException;

    final Process run(List<String> command, ProcessBuilder.Redirect output) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .redirectOutput(output)
                .start();
        processes.add(process);
        return process;
    }

    final void read(Runnable reading) {
        Thread thread = new Thread(reading, "watching");
        thread.setDaemon(true);
        thread.start();
    }

    /** SIGKILL for all. */
    @Override
    public void close() {
        for (Process process : processes) {
            process.destroyForcibly().onExit().join();
        }
    }

    /** Processor time of all watchers so far, in nanoseconds. */
    final long cpuNanos() throws IOException {
        long sum = 0;
        for (Process process : processes) {
            sum += process.isAlive() ? Machine.cpuNanos(process.pid()) : 0;
        }
        return sum;
    }

    /** Serf's agents, one process each. */
    static final class Serf extends Pool {
        private @Nullable RpcClient speaker;

        Serf(String network) {
            super(network);
        }

        @Override
        void start(int members) throws Exception {
            for (int i = 1; i <= members; i++) {
                String name = "n" + i;
                watchers.add(name);
                victim(name, i);
                RpcClient monitor = monitor(network + "." + i);
                read(() -> log(name, monitor));
            }
        }

        private void log(String watcher, RpcClient monitor) {
            try {
                while (true) {
                    String line = monitor.next().text("Log");
                    for (String event : List.of("EventMemberJoin: ", "EventMemberFailed: ", "user-event: ")) {
                        int at = line.indexOf(event);
                        if (at >= 0) {
                            String subject = line.substring(at + event.length()).split(" ")[0];
                            views.saw(watcher, subject, !event.contains("Failed"));
                        }
                    }
                }
            } catch (IOException | RpcException e) {
                // The agent is gone: the measurement is over.
            }
        }

        private static RpcClient monitor(String host) throws Exception {
            return LoopbackAgent.patiently(() -> {
                RpcClient client = LoopbackAgent.connect(host);
                client.monitor("info");
                return client;
            });
        }

        @Override
        void say(String word) throws Exception {
            if (speaker == null) {
                speaker = LoopbackAgent.connect(network + ".1");
            }
            speaker.event(word, new byte[0], false);
        }

        @Override
        Process victim(String name, int host) throws IOException {
            String seed = name.equals("n1") ? "" : network + ".1";
            return run(LoopbackAgent.command(true, name, network + "." + host, seed), ProcessBuilder.Redirect.DISCARD);
        }
    }
}
