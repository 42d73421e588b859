package dev.hearsay.experiment.workload;

import java.time.Duration;

/** Starts cooldowns around each fault. Once a start has completed, no process may be told that there is none. */
final class CooldownChecks {
    /** Longer than any clock is wrong. */
    private static final Duration LIFETIME = Duration.ofDays(36_500);

    private final Stage stage;
    private final LeasesWorkload.Settings settings;
    private int jobs;

    /** When a voter has last started without what its predecessor had. */
    private Duration forgottenAt = Duration.ZERO;

    CooldownChecks(Stage stage, LeasesWorkload.Settings settings) {
        this.stage = stage;
        this.settings = settings;
        if (settings.cooldowns()) {
            Conditions.aroundFaults(stage, () -> stage.atAnyActive(this::start));
        }
    }

    void started(Instance process) {
        if (process.machine() < settings.voters(stage.machines()) && !process.keptStore()) {
            forgottenAt = stage.now();
        }
    }

    private void start(Instance process) {
        if (!isStray(process)) {
            String job = "job" + jobs++;
            Duration began = stage.now();
            Runnable askAll = () ->
                    stage.active().stream().filter(other -> !isStray(other)).forEach(other -> ask(other, job, began));
            var _ = process.cluster().cooldowns().start(job, LIFETIME).thenRun(() -> {
                stage.after(Duration.ZERO, askAll);
                stage.after(Duration.ofMillis(stage.dice().spread(10, 10_000)), askAll);
            });
        }
    }

    private void ask(Instance process, String job, Duration began) {
        // On the stage, because a future would swallow the violation.
        var _ = process.cluster()
                .cooldowns()
                .isActive(job)
                .thenAccept(active -> stage.after(Duration.ZERO, () -> {
                    if (stage.owes(Promise.COOLDOWN_HOLDS, Excuse.FORGOTTEN.when(forgottenAt.compareTo(began) >= 0))
                            && !active) {
                        throw stage.violation(process, "it does not see the cooldown of " + job);
                    }
                }));
    }

    private boolean isStray(Instance process) {
        return settings.isStray(process.machine(), stage.machines());
    }
}
