package dev.hearsay.node.service;

import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** One registered check: its timers, and the status that its results add up to. On the loop, except for {@link #latest}. */
final class RunningCheck {
    private final Check check;
    private final NodeLoop loop;
    private final CheckRunner runner;
    private final Registry owner;

    private volatile CheckState latest;
    private CheckState announced;
    private boolean hasResult;

    /** Results in a row that contradict the status. */
    private int streak;

    private boolean stopped;
    private Runnable cancelNext = () -> {};
    private Runnable cancelDeregistration = () -> {};

    RunningCheck(String serviceId, Check check, NodeLoop loop, CheckRunner runner, Registry owner) {
        this.check = check;
        this.loop = loop;
        this.runner = runner;
        this.owner = owner;
        announced = state(check, serviceId, check.policy().initialStatus(), ttl() ? "no report yet" : "no result yet");
        latest = announced;
    }

    Check check() {
        return check;
    }

    CheckState latest() {
        return latest;
    }

    /** The state as of the last change of status. Outputs often contain a time, and would otherwise be gossiped at each run. */
    CheckState announced() {
        return announced;
    }

    /** Takes over the status of the check that this one replaces. A TTL check does not run, so it trusts only reports. */
    void inherit(RunningCheck former) {
        if (former.hasResult && (!ttl() || former.ttl())) {
            hasResult = true;
            announced = state(check, latest.serviceId(), former.announced.status(), former.announced.output());
            latest = announced;
        }
    }

    void start() {
        watchCritical();
        if (ttl()) {
            awaitReport();
        } else {
            cancelNext = loop.schedule(this::run, 0);
        }
    }

    void stop() {
        stopped = true;
        cancelNext.run();
        cancelDeregistration.run();
    }

    void report(HealthStatus status, String output) {
        if (!ttl()) {
            throw new IllegalArgumentException("check '" + check.id() + "' has the type "
                    + check.target().type() + ": only a TTL check takes reports");
        }
        cancelNext.run();
        awaitReport();
        set(status, output);
    }

    private boolean ttl() {
        return check.target() instanceof CheckTarget.Ttl;
    }

    private void awaitReport() {
        cancelNext = loop.schedule(
                () -> set(HealthStatus.CRITICAL, "TTL expired"),
                check.interval().toNanos());
    }

    private void run() {
        CompletableFuture<CheckRunner.Result> running;
        try {
            running = runner.run(check.target(), check.timeout());
        } catch (RuntimeException e) {
            onResult(failed(e));
            return;
        }
        cancelNext = () -> running.cancel(true);
        var _ = running.exceptionally(RunningCheck::failed).thenAccept(result -> loop.execute(() -> onResult(result)));
    }

    private static CheckRunner.Result failed(Throwable failure) {
        return new CheckRunner.Result(HealthStatus.CRITICAL, "the check could not run: " + failure);
    }

    private void onResult(CheckRunner.Result result) {
        if (stopped) {
            return;
        }
        cancelNext = loop.schedule(this::run, check.interval().toNanos());
        if (!result.started()) {
            loop.conditions()
                    .observe(
                            ConditionKind.EXEC_FAILING,
                            "cannot start the program of check '" + check.id() + "': " + result.output(),
                            "check the program's path and permissions, and the limits on processes and memory. After an update of Java, restart this process");
        }
        boolean failure = result.status() == HealthStatus.CRITICAL;
        // A check turns critical, or stops being so, only after enough results in a row. Its first result counts at
        // once.
        boolean contradicts = hasResult && failure != (latest.status() == HealthStatus.CRITICAL);
        streak = contradicts ? streak + 1 : 0;
        int needed = failure
                ? check.policy().failuresBeforeCritical()
                : check.policy().successBeforePassing();
        if (!contradicts || streak >= needed) {
            streak = 0;
            set(result.status(), result.output());
        }
    }

    private void set(HealthStatus status, String output) {
        boolean changed = status != latest.status();
        latest = state(check, latest.serviceId(), status, output);
        if (changed) {
            watchCritical();
        }
        // The first result says why a check that starts as critical stays so.
        if (changed || !hasResult) {
            hasResult = true;
            announced = latest;
            owner.statusChanged(announced);
        }
    }

    private void watchCritical() {
        cancelDeregistration.run();
        Duration limit = check.policy().deregisterAfter();
        if (latest.status() == HealthStatus.CRITICAL && !limit.isZero()) {
            cancelDeregistration = loop.schedule(() -> owner.criticalTooLong(latest), limit.toNanos());
        }
    }

    static CheckState state(Check check, String serviceId, HealthStatus status, String output) {
        return new CheckState(
                check.id(), check.name(), serviceId, check.target().type(), status, check.notes(), output);
    }
}
