package dev.hearsay.bench.detection;

import dev.hearsay.bench.Machine;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the members of one system for {@link Peers}. It reads a {@link Step} from each line of its standard input, prints a line
 * for each figure measured, and then an empty line. Nineteen members watch. Each victim is a new process.
 */
public final class Trial {
    static final int WATCHERS = 19;
    private static final int FIRST_VICTIM = 20;
    private static final int BOUND_SECONDS = 180;
    private static final int IDLE_SECONDS = 10;
    private static final int SETTLE_SECONDS = 3;

    private final Pool pool;
    private int victims = FIRST_VICTIM;
    private int words;
    private @Nullable Process victim;

    /** {@code KILL} and {@code STOP} hit the member that the last {@code JOIN} started. */
    enum Step {
        START,
        IDLE,
        NEWS,
        JOIN,
        KILL,
        STOP
    }

    private Trial(Pool pool) {
        this.pool = pool;
    }

    /** The argument names the system. */
    public static void main(String[] args) throws Exception {
        BufferedReader steps = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (Pool pool = PeerSystem.of(args[0]).pool()) {
            // Members that are stopped would outlive Ctrl-C.
            Runtime.getRuntime().addShutdownHook(new Thread(pool::close));
            Trial trial = new Trial(pool);
            for (String step = steps.readLine(); step != null; step = steps.readLine()) {
                trial.take(Step.valueOf(step));
                System.out.println();
            }
        }
    }

    private void take(Step step) throws Exception {
        switch (step) {
            case START -> pool.startComplete(WATCHERS, BOUND_SECONDS);
            case IDLE -> idle();
            case NEWS -> news();
            case JOIN -> join();
            case KILL -> silence(Figure.KILLED, "KILL");
            case STOP -> silence(Figure.STOPPED, "STOP");
        }
    }

    private void idle() throws Exception {
        long cpu = pool.cpuNanos();
        long bytes = Machine.loopbackBytes();
        long start = System.nanoTime();
        TimeUnit.SECONDS.sleep(IDLE_SECONDS);
        double took = Machine.seconds(start);
        print(Figure.CPU, (pool.cpuNanos() - cpu) / 1e6 / took / WATCHERS);
        print(Figure.BYTES, (Machine.loopbackBytes() - bytes) / took / WATCHERS);
    }

    private void news() throws Exception {
        String word = "news" + ++words;
        long begun = System.nanoTime();
        pool.say(word);
        print(Figure.NEWS, (pool.views.await(pool.others("n1"), word, true, BOUND_SECONDS) - begun) / 1e6);
    }

    private void join() throws Exception {
        victims++;
        victim = pool.victim("n" + victims, victims);
        pool.views.await(pool.watchers, "n" + victims, true, BOUND_SECONDS);
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
    }

    private void silence(Figure figure, String signal) throws Exception {
        Process process = Objects.requireNonNull(victim, "nobody has joined");
        long begun = System.nanoTime();
        Machine.signal(signal, process);
        print(figure, (pool.views.await(pool.watchers, "n" + victims, false, BOUND_SECONDS) - begun) / 1e9);
        process.destroyForcibly().waitFor();
    }

    private static void print(Figure figure, double value) {
        System.out.println(figure + " " + value);
    }
}
