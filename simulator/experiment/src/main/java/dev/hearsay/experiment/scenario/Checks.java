package dev.hearsay.experiment.scenario;

import dev.hearsay.experiment.scenario.Fault.When;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds contradictions between the parts of a scenario before it runs. */
record Checks(Scenario scenario, Problems problems) {
    void run() {
        beginnings();
        scenario.expectations().forEach(this::possible);
        scenario.deployment().ifPresentOrElse(this::deployment, this::upAndDown);
    }

    private void deployment(Deployment deployment) {
        for (Fault fault : scenario.faults()) {
            if (fault.action() instanceof Fault.Restore restore) {
                if (restore.copiedAt().compareTo(fault.when().at()) >= 0) {
                    problems.add(fault.line(), "faults", fault.text() + ": 'copied-at' must be before 'at'");
                }
                if (deployment.stores().equals(MemberSelector.NOBODY)) {
                    problems.add(fault.line(), "faults", fault.text() + ": no machine has a store: see cluster.stores");
                }
            }
            if (!deployment.workloads().isEmpty()
                    && !fault.action().heals()
                    && !fault.when().ends()) {
                problems.add(
                        fault.line(),
                        "faults",
                        fault.text() + ": needs 'for', because workloads are judged after the faults");
            }
        }
        Duration busy = deployment
                .workUntil()
                .filter(until -> until.compareTo(scenario.lastFault()) > 0)
                .orElse(scenario.lastFault());
        if (!deployment.workloads().isEmpty() && busy.compareTo(scenario.duration()) >= 0) {
            problems.add(
                    0,
                    "duration",
                    "must be longer than " + FaultReader.show(busy)
                            + ", because workloads are judged after all faults and work");
        }
    }

    private void beginnings() {
        long sum = scenario.faults().stream()
                .mapToLong(fault -> fault.when().times())
                .sum();
        if (sum > FaultReader.MAX_BEGINNINGS) {
            problems.add(0, "faults", "begin " + sum + " times in all: must be at most " + FaultReader.MAX_BEGINNINGS);
        }
    }

    /** Checks that an expectation can be measured, and is not ruled out by the faults. */
    private void possible(Expectation expectation) {
        String metric = expectation.metric();
        String key = "expect." + metric;
        if (metric.startsWith("detection-") && !kills()) {
            problems.add(expectation.line(), key, "no fault ends a process, so there is nothing to detect");
        } else if (metric.startsWith("event-") || metric.equals("events-delivered")) {
            if (scenario.workload().events().isEmpty()) {
                problems.add(expectation.line(), key, "there are no events: see workload.events");
            }
        } else if (metric.startsWith("state-merge") || metric.equals("state-diverged")) {
            if (!scenario.state().enabled() || scenario.faults().isEmpty()) {
                problems.add(expectation.line(), key, "needs a fault, and a workload that uses shared state");
            }
        } else if (metric.startsWith("state-") && scenario.workload().state().isEmpty()) {
            problems.add(expectation.line(), key, "nobody writes: see workload.state");
        }
        if (metric.equals("agreement")) {
            agreement(expectation, key);
        }
    }

    private boolean kills() {
        return scenario.faults().stream().anyMatch(fault -> fault.action().kills());
    }

    private void agreement(Expectation expectation, String key) {
        Fault endless = scenario.endlessFault().orElse(null);
        if (endless != null) {
            problems.add(
                    expectation.line(),
                    key,
                    "cannot come: '" + endless.text() + "' in line " + endless.line()
                            + " never ends. Give it 'for', or do not expect agreement");
            return;
        }
        Duration left = scenario.duration().minus(scenario.lastFault());
        if (left.isNegative() || left.isZero()) {
            problems.add(
                    expectation.line(),
                    key,
                    "cannot come: the last fault ends at " + FaultReader.show(scenario.lastFault())
                            + ", and the scenario at " + FaultReader.show(scenario.duration()));
        } else if (expectation.bound() == Expectation.Bound.AT_MOST && expectation.value() * 1e9 > left.toNanos()) {
            problems.add(
                    expectation.line(),
                    key,
                    "cannot be seen: only " + FaultReader.show(left) + " are left after the last fault");
        }
    }

    // ---- who is up and who is down, as far as the file alone says it

    /** A moment at which a named member goes down or comes up. */
    private record Turn(Duration at, int line, int member, boolean up, String text) {}

    /** Checks that no named member is stopped while it is down, or started while it is up. */
    private void upAndDown() {
        List<Turn> turns = new ArrayList<>();
        for (Fault fault : scenario.faults()) {
            boolean byTurns = fault.action() instanceof Fault.Churn || fault.action() instanceof Fault.RollingRestart;
            if (byTurns || !turns(fault, turns)) {
                return;
            }
        }
        turns.sort(Comparator.comparing(Turn::at));
        Map<Integer, Turn> down = new TreeMap<>();
        for (Turn turn : turns) {
            Turn before = down.get(turn.member);
            if (turn.up && before == null) {
                problems.add(
                        turn.line,
                        "faults",
                        turn.text + ": n" + turn.member + " is not down at " + FaultReader.show(turn.at));
                return;
            } else if (!turn.up && before != null) {
                problems.add(
                        turn.line,
                        "faults",
                        turn.text + ": n" + turn.member + " is down already at " + FaultReader.show(turn.at)
                                + ", since line " + before.line);
                return;
            }
            if (turn.up) {
                down.remove(turn.member);
            } else {
                down.put(turn.member, turn);
            }
        }
    }

    /** Adds the turns of a fault; false if the seed decides whom it concerns. */
    private boolean turns(Fault fault, List<Turn> turns) {
        MemberSelector who;
        boolean up = false;
        switch (fault.action()) {
            case Fault.Crash crash -> who = crash.who();
            case Fault.PowerOff off -> who = off.who();
            case Fault.Leave leave -> who = leave.who();
            case Fault.Restart restart -> {
                who = restart.who();
                up = true;
            }
            default -> {
                return true;
            }
        }
        if (who.isRandom()) {
            return false;
        }
        When when = fault.when();
        for (Duration at : when.beginnings()) {
            boolean begins = up;
            who.choose(scenario.members(), new java.util.BitSet(), new dev.hearsay.core.Prng(0)).stream()
                    .forEach(member -> {
                        turns.add(new Turn(at, fault.line(), member, begins, fault.text()));
                        if (when.ends()) {
                            turns.add(new Turn(at.plus(when.lasting()), fault.line(), member, !begins, fault.text()));
                        }
                    });
        }
        return true;
    }
}
