package dev.hearsay.bench.detection;

import dev.hearsay.bench.Machine;
import dev.hearsay.bench.detection.Trial.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Compares twenty members of each system: idle cost, the time a message takes to all, and the time until all know that a member
 * is dead or hangs.
 *
 * <p>All systems run at once, each in its own network namespace. Idle cost is counted per process and per namespace. While a
 * message is timed, the other systems are suspended. The waits for timeouts, which take seconds, overlap. Quick detections come
 * last and in turns, when the systems without one have ended and no other victim is starting.
 */
public final class Peers {
    /** Each victim needs an address of one /24 network. */
    private static final int MAX_RUNS = 40;

    /** Until young members have ended what they do only at first. */
    static final int YOUNG_SECONDS = 40;

    /** For suspended members to catch up. */
    private static final int RESUME_MILLIS = 600;

    private final List<IsolatedTrial> trials = new ArrayList<>();
    private final int runs;

    private Peers(int runs) {
        this.runs = runs;
    }

    /** Arguments: the number of runs (5), a file for the picture (- for none), and systems (all). Exits with 1 if one fails. */
    public static void main(String[] args) throws Exception {
        int runs = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        if (runs < 1 || runs > MAX_RUNS) {
            throw new IllegalArgumentException("runs must be 1 to " + MAX_RUNS + ", not " + runs);
        }
        List<PeerSystem> systems = args.length > 2
                ? Arrays.stream(args).skip(2).map(PeerSystem::of).toList()
                : List.of(PeerSystem.values());
        Peers peers = new Peers(runs);
        peers.measure(systems);
        System.out.println(PeersTable.text(peers.trials));
        if (args.length > 1 && !args[1].equals("-")) {
            Files.writeString(Path.of(args[1]), PeersChart.svg(peers.trials));
        }
        System.exit(peers.trials.stream().anyMatch(IsolatedTrial::failed) ? 1 : 0);
    }

    private void measure(List<PeerSystem> systems) throws IOException, InterruptedException {
        try {
            for (PeerSystem system : systems) {
                IsolatedTrial trial = IsolatedTrial.start(system);
                trials.add(trial);
                trial.take(Step.START);
            }
            TimeUnit.SECONDS.sleep(YOUNG_SECONDS);
            together(trial -> repeat(runs, trial, Step.IDLE));
            for (int run = 0; run < runs; run++) {
                for (IsolatedTrial trial : trials) {
                    timeMessage(trial, trials);
                }
            }
            together(this::timeTimeouts);
            timeQuickKills();
        } finally {
            trials.forEach(IsolatedTrial::stop);
        }
    }

    /** The others stand still for one message only, far less than any failure detector's timeout. */
    static void timeMessage(IsolatedTrial trial, List<IsolatedTrial> trials) throws IOException, InterruptedException {
        List<ProcessHandle> others = trials.stream()
                .filter(other -> !other.equals(trial))
                .flatMap(IsolatedTrial::members)
                .toList();
        Machine.signal("STOP", others);
        trial.take(Step.NEWS);
        Machine.signal("CONT", others);
        TimeUnit.MILLISECONDS.sleep(RESUME_MILLIS);
    }

    private void timeQuickKills() {
        List<IsolatedTrial> quick = trials.stream()
                .filter(trial -> trial.system.watchesConnections())
                .toList();
        for (int run = 0; run < runs; run++) {
            quick.forEach(trial -> repeat(1, trial, Step.JOIN, Step.KILL));
        }
    }

    private void timeTimeouts(IsolatedTrial trial) {
        repeat(runs * trial.system.stopsPerRun(), trial, Step.JOIN, Step.STOP);
        if (!trial.system.watchesConnections()) {
            repeat(runs, trial, Step.JOIN, Step.KILL);
            trial.stop();
        }
    }

    private static void repeat(int times, IsolatedTrial trial, Step... steps) {
        for (int i = 0; i < times; i++) {
            Arrays.stream(steps).forEach(trial::take);
        }
    }

    private void together(Consumer<IsolatedTrial> action) {
        CompletableFuture.allOf(trials.stream()
                        .map(trial -> CompletableFuture.runAsync(
                                () -> action.accept(trial), task -> new Thread(task).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }
}
