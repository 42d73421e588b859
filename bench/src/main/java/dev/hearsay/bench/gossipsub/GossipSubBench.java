package dev.hearsay.bench.gossipsub;

import java.io.IOException;
import java.util.List;

/** The entry point of {@code bench/run gossipsub}. */
public final class GossipSubBench {
    private GossipSubBench() {}

    /** Takes the name of a part, and that part's arguments. Without any it runs all parts. */
    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> arguments = List.of(args);
        if (arguments.isEmpty() || arguments.get(0).equals("cpu")) {
            CpuTrial.runIsolated(arguments.stream().skip(1).toList());
        }
        if (arguments.isEmpty() || !arguments.get(0).equals("cpu")) {
            SimulatedRows.run(arguments);
        }
    }
}
