package dev.hearsay.bench.detection;

import dev.hearsay.bench.LoopbackAgent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * How soon a killed process must be back so that nobody reports it failed. Nineteen members watch. Each victim is a new process,
 * and a {@link Successor} takes its name and address. All times count from {@code kill -9}.
 */
public final class Restarts {
    private static final String NETWORK = "127.93.73";
    private static final List<Integer> DELAYS = List.of(100, 300, 310, 320, 330, 1000);
    private static final int FIRST_VICTIM = 20;
    private static final int LAST_VICTIM = 254;
    private static final int BOUND_SECONDS = 60;
    private static final int SETTLE_SECONDS = 2;

    private final Pool pool;
    private int victims = FIRST_VICTIM;

    /**
     * One restart, in milliseconds.
     *
     * @param reports when members reported the failure, the first of them first
     */
    private record Outcome(double back, List<Double> reports) {}

    private Restarts(Pool pool) {
        this.pool = pool;
    }

    /** Arguments: runs for each delay (5), then the delays of the restart in milliseconds. */
    public static void main(String[] args) throws Exception {
        int runs = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        List<Integer> delays = args.length > 1
                ? Arrays.stream(args).skip(1).map(Integer::valueOf).toList()
                : DELAYS;
        if (runs < 1 || runs * delays.size() > LAST_VICTIM - FIRST_VICTIM) {
            throw new IllegalArgumentException("runs times delays must be 1 to " + (LAST_VICTIM - FIRST_VICTIM));
        }
        try (Pool pool = new OurPool(NETWORK)) {
            pool.startComplete(Trial.WATCHERS, BOUND_SECONDS);
            Restarts restarts = new Restarts(pool);
            for (int delay : delays) {
                List<Outcome> outcomes = new ArrayList<>();
                for (int run = 0; run < runs; run++) {
                    outcomes.add(restarts.restart(delay));
                }
                print(outcomes);
            }
        }
    }

    private Outcome restart(int delayMillis) throws IOException, InterruptedException {
        String name = "n" + ++victims;
        Process victim = pool.victim(name, victims);
        Process successor = pool.run(
                LoopbackAgent.java(Successor.class.getName(), name, NETWORK + "." + victims, NETWORK + ".1"),
                ProcessBuilder.Redirect.PIPE);
        pool.views.await(pool.watchers, name, true, BOUND_SECONDS);
        readLine(successor);
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);

        long killed = System.nanoTime();
        Pool.signal("KILL", victim);
        long start = killed + TimeUnit.MILLISECONDS.toNanos(delayMillis);
        successor.getOutputStream().write((start + "\n").getBytes(StandardCharsets.US_ASCII));
        successor.getOutputStream().flush();
        long back = Long.parseLong(readLine(successor));
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        List<Double> reports = pool.views.failures(name).stream()
                .map(at -> (at - killed) / 1e6)
                .toList();

        successor.destroyForcibly();
        pool.views.await(pool.watchers, name, false, BOUND_SECONDS);
        return new Outcome((back - killed) / 1e6, reports);
    }

    private static String readLine(Process successor) throws IOException {
        return Objects.requireNonNull(successor.inputReader().readLine(), "the successor has ended");
    }

    private static void print(List<Outcome> outcomes) {
        List<List<Double>> failed = outcomes.stream()
                .map(Outcome::reports)
                .filter(reports -> !reports.isEmpty())
                .toList();
        System.out.printf(
                Locale.ROOT,
                "back after %s ms: reported failed in %d of %d",
                Spread.of(outcomes.stream().map(Outcome::back).toList()),
                failed.size(),
                outcomes.size());
        if (!failed.isEmpty()) {
            System.out.printf(
                    ", first after %s ms, last after %s ms",
                    Spread.of(failed.stream().map(reports -> reports.get(0)).toList()),
                    Spread.of(failed.stream()
                            .map(reports -> reports.get(reports.size() - 1))
                            .toList()));
        }
        System.out.println();
    }
}
