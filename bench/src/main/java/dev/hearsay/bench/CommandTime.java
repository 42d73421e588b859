package dev.hearsay.bench;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** How long {@code members} takes as a whole process, ours and Serf's, against the same agent. */
public final class CommandTime {
    private static final String HOST = "127.0.77.1";

    private CommandTime() {}

    /** Arguments: the number of runs, then the programs to compare. */
    public static void main(String[] args) throws Exception {
        int runs = args.length > 0 ? Integer.parseInt(args[0]) : 21;
        List<String> programs = args.length > 1 ? List.of(args).subList(1, args.length) : List.of("./hearsay", "serf");
        Process agent = LoopbackAgent.start(LoopbackAgent.command(false, "asked", HOST, ""));
        try {
            LoopbackAgent.patiently(() -> LoopbackAgent.connect(HOST)).close();
            for (String program : programs) {
                measure(program, runs);
            }
        } finally {
            agent.destroyForcibly().waitFor();
        }
    }

    private static void measure(String program, int runs) throws IOException, InterruptedException {
        // The first run may have to make the class-data archive.
        members(program);
        double[] seconds = new double[runs];
        for (int i = 0; i < runs; i++) {
            long start = System.nanoTime();
            members(program);
            seconds[i] = Machine.seconds(start);
        }
        Arrays.sort(seconds);
        new Report("command")
                .line("program", program, "")
                .line("fastest", seconds[0], "s")
                .line("median", seconds[runs / 2], "s")
                .line("slowest", seconds[runs - 1], "s")
                .print();
    }

    private static void members(String program) throws IOException, InterruptedException {
        int code = LoopbackAgent.start(List.of(program, "members", "-rpc-addr=" + HOST + ":7373"))
                .waitFor();
        if (code != 0) {
            throw new IOException(program + " members ended with " + code);
        }
    }
}
