package dev.hearsay.experiment.run;

import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.Message;
import dev.hearsay.core.Prng;
import dev.hearsay.experiment.scenario.Expectation;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.scenario.Workload.Load;
import dev.hearsay.experiment.workload.Coverage;
import dev.hearsay.experiment.workload.Excuse;
import dev.hearsay.experiment.workload.Promise;
import dev.hearsay.sim.Agreement;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One run of a scenario. All invariants are checked after every input; the first violation, or an unexpected exception,
 * ends the run and is part of its result. Runs share nothing, so any number may run in different threads.
 */
public final class ScenarioRun implements Simulation.Listener {
    private static final long SECOND = 1_000_000_000L;

    /** How often it is asked whether all agree, after the last fault. */
    private static final long LOOK_NANOS = SECOND / 10;

    /** Scenarios that run the library may last for days. They are sampled about this often at most. */
    private static final long MAX_SAMPLES = 1_000;

    /** How many frames of a stack trace are shown. The rest is always the same. */
    private static final int MAX_FRAMES = 12;

    private final Scenario scenario;
    private final long seed;
    private final Progress progress;
    private final ScenarioCluster cluster;
    private final EventSpread events;
    private final StateSpread state;
    private final StateMerge merge;
    private final Sampler sampler;
    private final long sampleNanos;
    private final Coverage coverage;
    private long falseFailures;
    private long falseFailuresOfWell;
    private final ExcusedFailures excused = new ExcusedFailures();
    private long suspicions;
    private long falseSuspicions;
    private Optional<Double> agreement = Optional.empty();

    private ScenarioRun(Scenario scenario, long seed, Progress progress, Coverage coverage) {
        this.coverage = coverage;
        this.scenario = scenario;
        this.seed = seed;
        this.progress = progress;
        cluster = new ScenarioCluster(scenario, seed);
        long seconds = scenario.deployment().isPresent()
                ? Math.max(1, scenario.duration().toSeconds() / MAX_SAMPLES)
                : 1;
        sampleNanos = seconds * SECOND;
        int members = scenario.members().count();
        events = new EventSpread(members, cluster.truth, new PushTheory(scenario)::informed);
        Optional<Load> writes = scenario.workload().state();
        state = new StateSpread(
                members,
                writes.map(Load::keys).orElse(1),
                writes.map(Load::bytes).orElse(4),
                cluster.truth);
        merge = new StateMerge(cluster, seconds * LOOK_NANOS);
        sampler = new Sampler(cluster.sim, seconds);
        cluster.sim.listen(this);
    }

    /** Runs it to its end. */
    public static RunResult run(Scenario scenario, long seed, Progress progress) {
        return run(scenario, seed, progress, new Coverage());
    }

    /** Runs it to its end, and adds its checks to the coverage. */
    public static RunResult run(Scenario scenario, long seed, Progress progress, Coverage coverage) {
        ScenarioRun run = new ScenarioRun(scenario, seed, progress, coverage);
        return run.play(scenario.duration());
    }

    /**
     * Runs it up to a moment, and shows what happens.
     *
     * @param lines gets a line for each input of the members asked for, and for each thing that the scenario does
     * @return the result at that moment; its hash is that of {@link #run} if it went to the end
     */
    public static RunResult replay(Scenario scenario, long seed, TraceOptions options, Consumer<String> lines) {
        ScenarioRun run = new ScenarioRun(scenario, seed, Progress.SILENT, new Coverage());
        run.cluster.processes.at(options.from().toNanos(), () -> {
            List<SimNode> shown = options.members().isEmpty()
                    ? run.cluster.sim.nodes()
                    : options.members().stream().map(run.cluster::node).toList();
            run.cluster.sim.showTrace(shown, lines);
        });
        Duration until = options.until().compareTo(scenario.duration()) < 0 ? options.until() : scenario.duration();
        return run.play(until);
    }

    private RunResult play(Duration length) {

        Optional<String> violation = Optional.empty();
        try {
            begin();
            cluster.processes.runUntil(length.toNanos());
        } catch (InvariantViolation e) {
            violation =
                    Optional.of(e.getMessage() + (e.getCause() == null ? "" : "\ncaused by " + trace(e.getCause())));
        } catch (RuntimeException | StackOverflowError e) {
            violation = Optional.of(unexpected(e));
        }
        return result(violation);
    }

    /** Describes an unexpected exception and its origin. */
    private String unexpected(Throwable thrown) {
        return "unexpected " + trace(thrown) + "\n  at " + cluster.now() / 1e9 + " s of virtual time, seed " + seed;
    }

    private static String trace(Throwable thrown) {
        StringBuilder text = new StringBuilder(thrown.toString());
        StackTraceElement[] frames = thrown.getStackTrace();
        for (int i = 0; i < Math.min(MAX_FRAMES, frames.length); i++) {
            text.append("\n    at ").append(frames[i]);
        }
        return text.toString();
    }

    private void begin() {
        cluster.processes.begin(coverage);
        sample(sampleNanos);
        new FaultInjector(cluster, seed).schedule();
        new LoadGenerator(cluster, events, state, seed).schedule();
        lookForAgreement(scenario.lastFault().toNanos() + LOOK_NANOS);
        if (scenario.state().enabled() && !scenario.faults().isEmpty()) {
            merge.schedule();
        }
    }

    private void sample(long at) {
        cluster.processes.at(at, () -> {
            sampler.look();
            countVerdictCheck(at);
            cluster.detections.look(cluster.now());
            events.look(cluster.now());
            state.look(cluster.now());
            progress.at(
                    at / 1e9,
                    scenario.duration().toNanos() / 1e9,
                    cluster.sim.totals().inputs());
            sample(at + sampleNanos);
        });
    }

    /** The invariants judge each verdict. One random pair of running members shows how often they would object. */
    private void countVerdictCheck(long at) {
        int members = scenario.members().count();
        SimNode observer = cluster.node(Math.floorMod(Prng.mix(at), members));
        SimNode subject = cluster.node(Math.floorMod(Prng.mix(~at), members));
        if (observer != subject
                && observer.isUp()
                && subject.isUp()
                && cluster.hasHadFault()
                && at <= scenario.lastFault().plusSeconds(30).toNanos()) {
            coverage.count(
                    Promise.NO_FALSE_VERDICT, Excuse.RECENT_FAULT.when(!cluster.sim.forbidsVerdict(observer, subject)));
        }
    }

    /** Polls from the end of the last fault until all agree for the first time. */
    private void lookForAgreement(long at) {
        cluster.processes.at(at, () -> {
            if (Agreement.holds(cluster.sim)) {
                agreement = Optional.of((cluster.now() - scenario.lastFault().toNanos()) / 1e9);
            } else {
                lookForAgreement(at + sampleNanos / SECOND * LOOK_NANOS);
            }
        });
    }

    // ---- what happens

    @Override
    public void onEvent(SimNode node, Event event) {
        long now = cluster.now();
        if (event instanceof Event.UserEvent news) {
            events.heard(node.index(), news, now);
        } else if (event instanceof Event.StateChanged change) {
            state.changed(node.index(), change, now);
        } else {
            cluster.story.on(node.name(), event, now);
            onMembership(node, event, now);
        }
    }

    private void onMembership(SimNode node, Event event, long now) {
        switch (event) {
            case Event.MemberFailed failed -> {
                int subject = index(failed.member().name());
                cluster.detections.failed(node.index(), subject, now);
                if (cluster.truth.well(subject, now)) {
                    falseFailures++;
                    falseFailuresOfWell += cluster.truth.well(node.index(), now) ? 1 : 0;
                } else if (cluster.truth.isUp(subject)) {
                    excused.add(subject, cluster.truth.excuse(subject));
                }
            }
            case Event.MemberSuspected suspected -> {
                suspicions++;
                if (suspected.accuser().equals(node.name())
                        && cluster.truth.well(index(suspected.member().name()), now)) {
                    falseSuspicions++;
                }
            }
            case Event.LeaveCompleted _ -> cluster.truth.down(node.index());
            default -> {}
        }
    }

    private static int index(String name) {
        return Integer.parseInt(name.substring(1));
    }

    @Override
    public void onSent(SimNode from, Address to, Message message) {
        events.sent(message);
    }

    // ---- what came of it

    private RunResult result(Optional<String> violation) {
        double seconds = cluster.now() / 1e9;
        events.end(cluster.now());
        state.end(cluster.now());
        Measurements measured = new Measurements();
        sampler.report(measured, seconds);
        measured.put("false-failures", (double) falseFailures);
        measured.put("false-failures-well", (double) falseFailuresOfWell);
        measured.put(Omissions.FAILURES, (double) excused.times());
        measured.put("live-failures", (double) (falseFailures + excused.times()));
        measured.put("suspicions", (double) suspicions);
        measured.put("false-suspicions", (double) falseSuspicions);
        cluster.detections.report(measured, cluster.now());
        if (scenario.workload().events().isPresent()) {
            events.report(measured);
        }
        if (scenario.workload().state().isPresent()) {
            state.report(measured);
            measured.put("state-versions", (double) merge.versions());
        }
        merge.report(measured);
        cluster.processes.report(measured);
        reportAgreement(measured);
        return new RunResult(
                scenario.name(),
                scenario.text(),
                seed,
                String.format("%016x", cluster.sim.traceHash()),
                scenario.members().count(),
                seconds,
                measured.metrics(),
                measured.samples(),
                sampler.series(),
                measured.curves(),
                cluster.faults(),
                cluster.story.lines(),
                "n" + scenario.members().watch(),
                verdicts(measured),
                violation);
    }

    private void reportAgreement(Measurements measured) {
        double sinceFaults = (cluster.now() - scenario.lastFault().toNanos()) / 1e9;
        if (agreement.isPresent() && Agreement.holds(cluster.sim)) {
            measured.finished("agreement", agreement.get());
        } else if (sinceFaults > 0) {
            String why = agreement
                    .map(after -> "as all agreed after " + Metric.Unit.SECONDS.show(after) + ", but not in the end")
                    .orElse("as there was none to the end");
            measured.unfinished("agreement", sinceFaults, why + dissent());
        }
    }

    private List<Verdict> verdicts(Measurements measured) {
        return scenario.expectations().stream()
                .map(expected -> verdict(expected, measured))
                .toList();
    }

    /** An expectation is met only if it holds however the unfinished measurements end. */
    private Verdict verdict(Expectation expected, Measurements measured) {
        Double seen = measured.metrics().get(expected.metric());
        if (seen == null) {
            return new Verdict(expected.toString(), expected.line(), false, "nothing was measured");
        }
        String text = Metric.named(expected.metric()).unit().show(seen)
                + (expected.metric().equals("false-failures") ? excused.text() : "");
        Measurements.Open open = measured.open(expected.metric());
        return new Verdict(
                expected.toString(),
                expected.line(),
                expected.metBy(seen) && (open == null || expected.metBy(open.atMost())),
                open == null ? text : "at least " + text + ", " + open.why());
    }

    /** Describes a member whose count of live members is wrong. */
    private String dissent() {
        List<SimNode> running = cluster.running().toList();
        return running.stream()
                .filter(node -> node.members().live() != running.size())
                .findFirst()
                .map(node -> ": " + node.name() + " sees " + node.members().live() + " of " + running.size())
                .orElse("");
    }
}
