package dev.hearsay.experiment.fuzz;

import dev.hearsay.core.Prng;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.scenario.ScenarioFile;
import dev.hearsay.experiment.workload.Coverage;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs random scenarios until one fails, or until there have been enough. Which scenarios there are follows from the seed, and which
 * of them is told first does not depend on the number of threads.
 */
public final class Fuzzer {
    private static final long LOOK_MILLIS = 200;

    private final Runners runners;
    private final Plan plan;
    private final Consumer<Finding> found;

    private final Object lock = new Object();
    private final Map<String, Finding> findings = new LinkedHashMap<>();

    /** The places of the scenarios that are running. */
    private final NavigableSet<Long> running = new TreeSet<>();

    /** Failures by place, until all earlier scenarios have ended: one of those may fail in the same way. */
    private final NavigableMap<Long, List<Finding>> waiting = new TreeMap<>();

    private final long begun = System.nanoTime();
    private final Coverage coverage = new Coverage();
    private final long first;
    private long next;
    private long runs;
    private double seconds;
    private long inputs;
    private boolean broken;

    /**
     * What to do.
     *
     * @param seed decides all scenarios
     * @param runs most scenarios, above 0
     * @param time after this, no further scenario begins; zero for as long as it takes
     * @param members most in a scenario, {@value RandomScenario#FEWEST} to {@value RandomScenario#MOST}
     * @param threads that run scenarios at the same time, above 0
     * @param keepGoing whether to go on after the first finding, and tell one for each kind of failure
     * @param workloads that the scenarios run: some of {@link RandomScenario#workloads()}, at least one
     */
    public record Plan(
            long seed, long runs, Duration time, int members, int threads, boolean keepGoing, List<String> workloads) {
        /** Checks the ranges. */
        public Plan {
            if (workloads.isEmpty() || !RandomScenario.workloads().containsAll(workloads)) {
                throw new IllegalArgumentException(
                        "workloads " + workloads + ": must be some of " + RandomScenario.workloads());
            }
            if (runs < 1 || threads < 1) {
                throw new IllegalArgumentException("runs " + runs + " and threads " + threads + " must be above 0");
            }
            if (members < RandomScenario.FEWEST || members > RandomScenario.MOST) {
                throw new IllegalArgumentException(
                        "members " + members + ": must be " + RandomScenario.FEWEST + " to " + RandomScenario.MOST);
            }
        }
    }

    /**
     * What runs at each place. Both together count as one run.
     *
     * @param unrestricted runs a scenario with any faults; null for none
     * @param survivable performs a survivable run; null for none
     */
    public record Runners(
            @Nullable Runner unrestricted, @Nullable SurvivableRunner survivable) {}

    /**
     * How far it is.
     *
     * @param runs that are over
     * @param virtualSeconds that passed in them
     * @param inputs that their members took
     * @param seconds since the beginning
     * @param findings so far, of different kinds
     */
    public record State(long runs, double virtualSeconds, long inputs, double seconds, int findings) {}

    /**
     * What came of it.
     *
     * @param state in the end
     * @param findings the first of each kind, in the order of their numbers
     */
    public record Result(State state, List<Finding> findings) {}

    /**
     * Creates a fuzzer, which tells each finding of the result as soon as all earlier scenarios have ended.
     *
     * @param first the place of the first run, from 0
     * @param found is called in order, one call at a time, in the fuzzer's threads; the others wait for it. An {@link
     *     UncheckedIOException} from it ends {@link #run}
     */
    public Fuzzer(Runners runners, Plan plan, long first, Consumer<Finding> found) {
        this.found = found;
        this.runners = runners;
        this.first = first;
        this.next = first;
        this.plan = plan;
    }

    /** The number of the scenario at that place, from 0, among those of a seed. */
    public static long number(long seed, long place) {
        return Prng.mix(seed ^ Prng.mix(place + 1));
    }

    /**
     * Runs them all.
     *
     * @param progress hears some times a second how far it is, in the calling thread
     * @throws InterruptedException if the calling thread is interrupted; the runs that have begun end by themselves
     */
    public Result run(Consumer<State> progress) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(plan.threads(), task -> {
            Thread thread = new Thread(task, "fuzz");
            thread.setDaemon(true);
            return thread;
        });
        try {
            List<Future<?>> workers = new ArrayList<>();
            for (int i = 0; i < plan.threads(); i++) {
                workers.add(threads.submit(this::work));
            }
            for (Future<?> worker : workers) {
                await(worker, progress);
            }
        } finally {
            threads.shutdownNow();
        }
        progress.accept(state());
        return new Result(state(), told());
    }

    /** Returns what all scenarios have checked. Call it after {@link #run}. */
    public Coverage coverage() {
        return coverage;
    }

    private void await(Future<?> worker, Consumer<State> progress) throws InterruptedException {
        while (true) {
            try {
                worker.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                progress.accept(state());
            } catch (ExecutionException e) {
                if (e.getCause() instanceof UncheckedIOException unsaved) {
                    throw unsaved;
                }
                throw new IllegalStateException("a run ended in an error that is none of the scenario's", e.getCause());
            }
        }
    }

    private State state() {
        synchronized (lock) {
            return new State(runs, seconds, inputs, (System.nanoTime() - begun) / 1e9, findings.size());
        }
    }

    private List<Finding> told() {
        synchronized (lock) {
            return List.copyOf(findings.values());
        }
    }

    private void work() {
        boolean done = false;
        try {
            for (long place = take(); place >= 0; place = take()) {
                end(place, runAt(place));
            }
            done = true;
        } finally {
            synchronized (lock) {
                broken |= !done;
            }
        }
    }

    /** The next scenario to run; -1 if there is none. */
    private long take() {
        synchronized (lock) {
            boolean late = !plan.time().isZero()
                    && System.nanoTime() - begun > plan.time().toNanos();
            boolean enough = !plan.keepGoing() && !(findings.isEmpty() && waiting.isEmpty());
            if (broken || late || enough || next - first >= plan.runs()) {
                return -1;
            }
            running.add(next);
            return next++;
        }
    }

    private List<Finding> runAt(long place) {
        List<Finding> failed = new ArrayList<>();
        Runner unrestricted = runners.unrestricted();
        if (unrestricted != null) {
            String text = RandomScenario.text(number(plan.seed(), place), plan.members(), plan.workloads());
            Scenario scenario = ScenarioFile.read("scenario " + place, text);
            Coverage checks = new Coverage();
            Outcome outcome = unrestricted.run(scenario, scenario.seed(), checks);
            count(outcome, checks);
            outcome.failure().ifPresent(failure -> failed.add(new Finding(place, text, scenario.seed(), failure)));
        }
        SurvivableRunner survivable = runners.survivable();
        if (survivable != null) {
            Outcome outcome = survivable.run(plan.seed(), place);
            count(outcome, new Coverage());
            outcome.failure().ifPresent(failure -> failed.add(new Finding(place, "", plan.seed(), failure)));
        }
        return failed;
    }

    private void count(Outcome outcome, Coverage checks) {
        synchronized (lock) {
            coverage.add(checks);
            seconds += outcome.seconds();
            inputs += outcome.inputs();
        }
    }

    private void end(long place, List<Finding> failed) {
        synchronized (lock) {
            runs++;
            running.remove(place);
            if (!failed.isEmpty()) {
                waiting.put(place, failed);
            }
            while (!waiting.isEmpty() && running.lower(waiting.firstKey()) == null) {
                waiting.pollFirstEntry().getValue().forEach(this::tell);
            }
        }
    }

    private void tell(Finding finding) {
        if ((plan.keepGoing() || findings.isEmpty())
                && findings.putIfAbsent(finding.failure().kind(), finding) == null) {
            found.accept(finding);
        }
    }
}
