package dev.hearsay.bench.state;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.Main;
import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.bench.LoopbackAgent;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Times {@code GET /v1/state}, which the dashboard polls, while a member fills an agent with each kind of entries. */
public final class StateOverview {
    private static final String HOST = "127.0.73.1";
    private static final int BATCH = 500;
    private static final int ROUNDS = 1000;

    private StateOverview() {}

    public static void main(String[] arguments) throws Exception {
        Process agent = LoopbackAgent.start(LoopbackAgent.java(
                1024,
                Main.class.getName(),
                "agent",
                "-stop-with-parent",
                "-node=agent",
                "-bind=" + HOST,
                "-rpc-addr=" + HOST + ":7373",
                "-http-addr=" + HOST + ":7474"));
        try {
            LoopbackAgent.patiently(StateOverview::read);
            try (Cluster writer = Hearsay.builder()
                    .name("writer")
                    .bind("127.0.73.2", 0)
                    .seeds(HOST + ":" + LoopbackAgent.PORT)
                    .bootstrap(Bootstrap.NEVER)
                    .open()) {
                measure(writer.state());
            }
        } finally {
            agent.destroyForcibly();
        }
    }

    private static void measure(State state) throws IOException {
        byte[] value = new byte[50];
        time("nothing, to warm up");
        fill("1,000 keys", 1000, i -> state.map("few", Codec.BYTES).put("k" + i, value));
        fill("100,000 more keys", 100_000, i -> state.map("many", Codec.BYTES).put("k" + i, value));
        fill(
                "50,000 keys that expire",
                50_000,
                i -> state.map("timed", Codec.BYTES).put("k" + i, value, Duration.ofHours(1)));
        fill("50,000 elements", 50_000, i -> state.set("set", Codec.TEXT).add("e" + i));
        fill("10,000 counters", 10_000, i -> state.counter("c" + i).add(1));
        fill("10,000 per-member values", 10_000, i -> state.fact("f" + i, value));
    }

    private static void fill(String what, int count, IntFunction<CompletableFuture<?>> write) throws IOException {
        for (int from = 0; from < count; from += BATCH) {
            CompletableFuture.allOf(
                            IntStream.range(from, from + BATCH).mapToObj(write).toArray(CompletableFuture[]::new))
                    .join();
        }
        time(what);
    }

    private static void time(String what) throws IOException {
        long[] nanos = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long began = System.nanoTime();
            read();
            nanos[round] = System.nanoTime() - began;
        }
        Arrays.sort(nanos);
        System.out.printf("after %s: median %.2f ms%n", what, nanos[ROUNDS / 2] / 1e6);
    }

    private static byte[] read() throws IOException {
        try (InputStream answer =
                URI.create("http://" + HOST + ":7474/v1/state").toURL().openStream()) {
            return answer.readAllBytes();
        }
    }
}
