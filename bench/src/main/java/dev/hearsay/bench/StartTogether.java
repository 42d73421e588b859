package dev.hearsay.bench;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.api.Cluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts 20 members at once, and measures from the first process's launch until all list all. */
public final class StartTogether {
    private static final int MEMBERS = 20;

    private StartTogether() {}

    /** Takes the number of runs. */
    public static void main(String[] args) throws Exception {
        for (int run = args.length > 0 ? Integer.parseInt(args[0]) : 5; run > 0; run--) {
            System.out.println("Hearsay " + hearsay() + "; Serf " + serf());
        }
    }

    private static String host(int member) {
        return "127.0.66." + (member + 1);
    }

    private static String since(long start) {
        return (System.nanoTime() - start) / 1_000_000 + " ms";
    }

    private static String hearsay() throws IOException {
        long start = System.nanoTime();
        Process process = new ProcessBuilder(LoopbackAgent.java(OneJvm.class.getName()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            String steps = process.inputReader()
                    .lines()
                    .filter(line -> line.startsWith("the first runs"))
                    .findFirst()
                    .orElseThrow();
            return since(start) + " (" + steps + ")";
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    private static String serf() throws Exception {
        long start = System.nanoTime();
        List<Process> processes = new ArrayList<>();
        try {
            processes.add(LoopbackAgent.start(LoopbackAgent.command(true, "n0", host(0), "")));
            awaitMembers(host(0), 1);
            for (int i = 1; i < MEMBERS; i++) {
                processes.add(LoopbackAgent.start(LoopbackAgent.command(true, "n" + i, host(i), host(0))));
            }
            for (int i = 0; i < MEMBERS; i++) {
                awaitMembers(host(i), MEMBERS);
            }
            return since(start);
        } finally {
            processes.forEach(process -> process.destroyForcibly().onExit().join());
        }
    }

    private static void awaitMembers(String host, int count) throws Exception {
        LoopbackAgent.patiently(() -> {
            try (RpcClient client = LoopbackAgent.connect(host)) {
                int listed = client.members("", "alive", Map.of()).size();
                if (listed < count) {
                    throw new IOException(host + " lists " + listed + " of " + count);
                }
                return listed;
            }
        });
    }

    /** Hearsay's members. */
    public static final class OneJvm {
        private OneJvm() {}

        /** Prints a line when all list all. */
        public static void main(String[] args) throws InterruptedException {
            long start = System.nanoTime();
            List<Cluster> all = new ArrayList<>(List.of(start(0)));
            String first = since(start);
            for (int i = 1; i < MEMBERS; i++) {
                all.add(start(i));
                var unused = all.get(i).join(host(0));
            }
            String last = since(start);
            while (all.stream().anyMatch(member -> member.members().size() < MEMBERS)) {
                Thread.sleep(5);
            }
            System.out.println("the first runs after " + first + ", the last after " + last);
        }

        private static Cluster start(int member) {
            return Hearsay.builder()
                    .name("n" + member)
                    .bind(host(member), LoopbackAgent.PORT)
                    .start();
        }
    }
}
