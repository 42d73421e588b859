package dev.hearsay.node.lease;

import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.internal.CooldownStore;
import dev.hearsay.api.lease.Cooldowns;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.EnumCounters;
import dev.hearsay.node.runtime.LogLimit;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a job once per period in the whole cluster. A lease prevents overlap, and a cooldown prevents repetition.
 *
 * <p>A member bids for the lease only while its own copy of the cooldown has expired, so nothing is sent between runs. That
 * copy may be stale, so the holder asks the voters, and records the next cooldown with them before the job starts. From then
 * on no other member will do this period's run, which is why resigning does not interrupt it.
 * A claim and the live members can take the place of the lease and the voters. A member that
 * {@linkplain NodeJobOffers stands back} starts no run, but finishes one.
 *
 * <p>These steps take three round trips. A period therefore begins where the previous cooldown has ended, or the delays would
 * add up. Only a run that is much later begins a new schedule, so that the next run does not follow on its heels. On the loop.
 */
final class PeriodicJob extends Contender {
    private static final Logger log = LoggerFactory.getLogger(PeriodicJob.class);

    /** How soon a deleted cooldown or a corrected clock is noticed, and a failed attempt is repeated. */
    private static final long CHECK_MILLIS = 1_000;

    /** A run keeps the schedule if it is less late than this, and than half a period. A guess: five slow round trips. */
    private static final long MAX_LATE_MILLIS = 5_000;

    private final Duration period;
    private final EnumCounters<JobRun.Outcome> outcomes;
    private final CooldownStore cooldowns;
    private final EntryId cooldown;
    private final LogLimit warnings = new LogLimit();

    /** When a run last returned at this member, by the wall clock; 0 if none has. */
    private volatile long succeededMillis;

    PeriodicJob(
            FeatureContext context,
            LeaseDriver driver,
            LockCall call,
            JobRun.Body job,
            Duration period,
            EnumCounters<JobRun.Outcome> outcomes) {
        super(context, driver, "every", call, job);
        String group = context.setup().voters().group();
        CooldownStore store = context.feature(CooldownStore.class);
        this.period = period;
        this.outcomes = outcomes;
        this.cooldowns = call.isLease() ? store : store.withoutVoters();
        this.cooldown =
                EntryId.first(StateKind.MAP, Cooldowns.MAP + (group.isEmpty() ? "" : "." + group), Bytes.of(name));
    }

    @Override
    void compete() {
        if (resigned || context.loop().stopped()) {
            return;
        }
        offer.open(() -> {});
        long millisLeft = cooldownMillis();
        if (running == null && (millisLeft > 0 || offer.standsBack())) {
            release();
        } else if (context.lifecycle().phase() == Phase.READY) {
            bid();
        }
        // A member that has bid late must look again before the next run is due.
        long pause = Math.min(millisLeft > 0 ? millisLeft : period.toMillis() / 2, CHECK_MILLIS);
        context.loop().schedule(this::compete, pause * Time.MILLISECOND);
    }

    /** Returns how long the cooldown lasts, as far as this member knows. */
    private long cooldownMillis() {
        Entry entry = context.entries().get(cooldown);
        long now = context.poolMillis();
        if (entry == null || !entry.holds(now)) {
            return 0;
        }
        return entry.expires() == 0 ? Long.MAX_VALUE : entry.expires() - now;
    }

    @Override
    public void onGranted(Handle handle) {
        JobRun run = new JobRun(context, handle);
        running = run;
        await(cooldowns.isActive(name), active -> {
            if (active || resigned || offer.standsBack() || !run.holdsGrant()) {
                release();
            } else {
                await(cooldowns.start(name, this::restOfPeriod), recorded -> start(run));
            }
        });
    }

    /** Returns how long a cooldown must last that starts at this moment. */
    private Duration restOfPeriod() {
        Entry previous = context.entries().get(cooldown);
        if (previous == null || previous.expires() == 0) {
            return period;
        }
        long lateMillis = context.poolMillis() - previous.expires();
        boolean onSchedule = lateMillis >= 0 && lateMillis < Math.min(MAX_LATE_MILLIS, period.toMillis() / 2);
        return onSchedule ? period.minusMillis(lateMillis) : period;
    }

    private void start(JobRun run) {
        run.onOutcome(outcome -> {
            outcomes.add(outcome, 1);
            if (outcome == JobRun.Outcome.FINISHED) {
                succeededMillis = context.loop().wallMillis();
            } else {
                reportIncomplete();
            }
            if (outcome == JobRun.Outcome.INTERRUPTED) {
                reportInterruption(run);
            }
        });
        run.start(job, this::release);
    }

    @Override
    void addFigures(Map<String, Object> figures) {
        figures.merge(
                "hearsay.job_last_success_ms." + name,
                succeededMillis,
                (one, other) -> Math.max((long) one, (long) other));
    }

    /** Any thread. */
    private void reportIncomplete() {
        context.loop()
                .conditions()
                .observeQuietly(
                        ConditionKind.JOB_INCOMPLETE,
                        "a run of the job '" + name
                                + "' has thrown or was interrupted, and no member repeats the run until the next period",
                        "find the cause in the log. To run the job again at once, delete its name from the map "
                                + cooldown.collection());
    }

    /** Any thread. */
    private void reportInterruption(JobRun run) {
        boolean stopping =
                context.callbacks().work().isClosed() || context.loop().stopped();
        if (stopping) {
            run.markAbandoned();
        }
        log.warn(
                "member '{}' interrupts the job '{}', which no member repeats until the next period. {}",
                context.name(),
                name,
                stopping
                        ? "The member is shutting down: shorten the job, or raise the shutdown timeout"
                        : run.describeLoss());
    }

    private <T> void await(CompletableFuture<T> step, Consumer<T> next) {
        context.whenDone(step, (value, failure) -> {
            if (failure == null) {
                next.accept(value);
            } else {
                giveUp(Promises.cause(failure));
            }
        });
    }

    @Override
    public void onFailed(RuntimeException failure) {
        context.loop().command(() -> giveUp(failure));
    }

    private void giveUp(Throwable cause) {
        if (!context.loop().stopped() && warnings.pass(context.loop().nanoTime())) {
            log.warn("cannot start the job '{}': {}{}", name, cause.getMessage(), warnings.takeHeldBack());
        }
        release();
    }
}
