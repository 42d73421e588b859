package dev.hearsay.bench.sharding;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A member in a process of its own. It shuts down gracefully at a byte of input, and halts when its parent ends. */
record CartMember(int port, Process process) {
    private static final String READY = "ready";

    /** Takes the system, the port and the seeds. */
    public static void main(String[] args) throws IOException, InterruptedException, ReflectiveOperationException {
        var parent = ShardingBench.separateOutput();
        Runnable shutdown = ShardingBench.carts(args[0])
                .serve(Integer.parseInt(args[1]), List.of(args).subList(2, args.length));
        parent.println(READY);
        if (System.in.read() >= 0) {
            shutdown.run();
        }
        Runtime.getRuntime().halt(0);
    }

    static CartMember start(String system, int port, List<String> seeds) throws IOException {
        List<String> command = ShardingBench.java(CartMember.class, system);
        command.add(String.valueOf(port));
        command.addAll(seeds);
        return new CartMember(
                port,
                new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start());
    }

    void awaitReady() throws IOException {
        if (process.inputReader(UTF_8).lines().noneMatch(READY::equals)) {
            throw new IOException("the member on port " + port + " has ended before it was ready");
        }
    }

    void shutDown() throws IOException, InterruptedException {
        process.getOutputStream().write(1);
        process.getOutputStream().flush();
        if (!process.waitFor(1, TimeUnit.MINUTES)) {
            throw new IOException("the member on port " + port + " has not shut down within a minute");
        }
    }
}
