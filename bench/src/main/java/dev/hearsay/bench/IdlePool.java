package dev.hearsay.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** The process of a pool that {@link Idle} measures. It answers each line of input with the bytes sent so far, by kind. */
public final class IdlePool {
    /** Begins a line with a kind and its bytes, separated by tabs. */
    static final String SENT = "sent\t";

    /** The line that ends an answer. */
    static final String END = "end";

    private static final int GIVE_UP_SECONDS = 300;
    private static final int UDP_AND_IP_HEADERS = 28;

    private IdlePool() {}

    /** Runs so many members until the input ends. */
    public static void main(String[] args) throws IOException, InterruptedException {
        try (Loopback pool = new Loopback(Integer.parseInt(args[0]))) {
            if (Double.isNaN(pool.converge(GIVE_UP_SECONDS))) {
                throw new IllegalStateException("the members have not found each other");
            }
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            while (in.readLine() != null) {
                answer(pool.sums(), Machine.loopbackBytes());
            }
        }
    }

    private static void answer(Map<String, Long> sums, long all) {
        long packets = sums.getOrDefault("bytes_out", 0L);
        long state = sums.getOrDefault("state_bytes_sent", 0L);
        long headers = UDP_AND_IP_HEADERS * sums.getOrDefault("packets_out", 0L);
        long streams = sums.getOrDefault("stream_bytes_out", 0L);
        Map.of(
                        "all",
                        all,
                        "pings, acks and news",
                        packets - state,
                        "shared state",
                        state,
                        "headers of packets",
                        headers,
                        "push/pull",
                        streams,
                        "overhead of TCP",
                        all - packets - headers - streams)
                .forEach((kind, bytes) -> System.out.println(SENT + kind + "\t" + bytes));
        System.out.println(END);
    }
}
