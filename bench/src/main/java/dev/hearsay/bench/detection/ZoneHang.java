package dev.hearsay.bench.detection;

import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.bench.LoopbackAgent;
import dev.hearsay.bench.Machine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Stops five of seven agents with {@code SIGSTOP}, and measures until both survivors list all five as failed. */
public final class ZoneHang {
    private static final int MEMBERS = 7;
    private static final int SURVIVORS = 2;

    /** Long enough for each agent to probe each other. */
    private static final int SETTLE_SECONDS = 15;

    /** Whose agents run. In a mixed cluster every second agent is Serf's, one survivor included. */
    private enum Agents {
        HEARSAY,
        SERF,
        MIXED
    }

    private ZoneHang() {}

    /** Arguments: one run for each {@code hearsay}, {@code serf} or {@code mixed} (the first two). */
    public static void main(String[] args) throws Exception {
        for (String name : args.length > 0 ? List.of(args) : List.of("hearsay", "serf")) {
            double seconds = measure(Agents.valueOf(name.toUpperCase(Locale.ROOT)));
            System.out.printf(Locale.ROOT, "%-8s %5.1f s%n", name, seconds);
        }
    }

    private static double measure(Agents agents) throws Exception {
        List<Process> processes = new ArrayList<>();
        try {
            for (int i = 0; i < MEMBERS; i++) {
                boolean serf = agents == Agents.SERF || (agents == Agents.MIXED && i % 2 == 1);
                processes.add(
                        LoopbackAgent.start(LoopbackAgent.command(serf, "n" + i, host(i), i == 0 ? "" : host(0))));
                await(i, "alive", i + 1);
            }
            TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
            long began = System.nanoTime();
            suspend(processes.subList(SURVIVORS, MEMBERS));
            for (int i = 0; i < SURVIVORS; i++) {
                await(i, "failed", MEMBERS - SURVIVORS);
            }
            return Machine.seconds(began);
        } finally {
            processes.forEach(process -> process.destroyForcibly().onExit().join());
        }
    }

    private static void suspend(List<Process> victims) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("kill", "-STOP"));
        victims.forEach(victim -> command.add(Long.toString(victim.pid())));
        if (LoopbackAgent.start(command).waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " failed");
        }
    }

    private static void await(int agent, String status, int expected) throws Exception {
        LoopbackAgent.patiently(() -> {
            try (RpcClient client = LoopbackAgent.connect(host(agent))) {
                int listed = client.members("", status, Map.of()).size();
                if (listed != expected) {
                    throw new IOException("n" + agent + " lists " + listed + " as " + status + ", not " + expected);
                }
                return listed;
            }
        });
    }

    private static String host(int agent) {
        return "127.93.63." + (agent + 1);
    }
}
