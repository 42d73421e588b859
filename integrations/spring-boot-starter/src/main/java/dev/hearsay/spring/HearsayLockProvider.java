package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Condition;
import dev.hearsay.api.Conditions;
import dev.hearsay.api.lease.Cooldowns;
import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.Leases;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * ShedLock's locks as leases or claims. {@code lockAtLeastFor} is a {@linkplain Cooldowns cooldown}, which starts before
 * the task and so outlives a crash. {@code lockAtMostFor} exists to free the lock of a dead process, which a lease does by
 * itself. So by default it only causes a warning.
 */
final class HearsayLockProvider implements ExtensibleLockProvider {
    private static final Logger log = LoggerFactory.getLogger(HearsayLockProvider.class);

    /** How long an attempt blocks the scheduler's thread while the node knows that a majority is missing. */
    private static final long BRIEF_MILLIS = 100;

    /** The longest wait for one step. A claim ends sooner, and the failure detector gives up a silent member. */
    private static final long STEP_MILLIS = 35_000;

    private final Leases leases;
    private final Leases.WithTerm withTerm;
    private final Cooldowns cooldowns;
    private final Conditions conditions;
    private final LockNames names;
    private final ScheduledLocks scheduled;
    private final JobShutdown shutdown;
    private final boolean claims;
    private final boolean enforcesAtMost;
    private final boolean sharesState;

    HearsayLockProvider(
            Cluster cluster,
            HearsayProperties properties,
            LockNames names,
            ScheduledLocks scheduled,
            JobShutdown shutdown) {
        this.leases = cluster.leases();
        this.withTerm = leases.withTerm(properties.maxLeaseTerm());
        this.cooldowns = cluster.cooldowns();
        this.conditions = cluster.conditions();
        this.names = names;
        this.scheduled = scheduled;
        this.shutdown = shutdown;
        this.claims = properties.shedlock() == HearsayProperties.Locks.CLAIMS;
        this.enforcesAtMost = properties.jobs().enforceLockAtMostFor();
        this.sharesState = cluster.state().config().enabled();
        if (!claims && leases.voters().isEmpty()) {
            throw new InvalidPropertyException(
                    "hearsay.shedlock", "leases need hearsay.voters. Name three members there, or use claims");
        }
    }

    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Lock lock = null;
        try {
            lock = shutdown.admit(configuration.getName(), ended) ? take(configuration, ended) : null;
            return Optional.ofNullable(lock);
        } finally {
            if (lock == null) {
                ended.complete(null);
            }
        }
    }

    private @Nullable Lock take(LockConfiguration configuration, CompletableFuture<Void> ended) {
        String task = configuration.getName();
        Grant grant = null;
        Lock lock = null;
        try {
            ScheduledLocks.Run run = scheduled.runOf(configuration);
            if (run != null && await(run.isLeftToAnother(), "ask a ready instance")) {
                log.debug("The task '{}' is left to a ready instance", task);
                return null;
            }
            grant = request(names.of(task));
            if (grant != null) {
                lock = begin(configuration, grant, ended);
            }
            if (run != null) {
                run.onTaken(ended);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (lock == null && grant != null) {
                grant.release();
            }
        }
        return lock;
    }

    /** Returns null if another holds the lease or claim. */
    private @Nullable Grant request(String name) throws InterruptedException {
        // The colon keeps a name that ends in a slash from covering others.
        CompletableFuture<? extends Optional<? extends Grant>> request =
                claims ? leases.tryClaim(name.endsWith("/") ? name + ":" : name) : withTerm.tryHold(name);
        Grant grant = null;
        try {
            grant = await(request, "get the lock").orElse(null);
            return grant;
        } finally {
            if (grant == null && !request.cancel(false)) {
                var _ = request.thenAccept(late -> late.ifPresent(Grant::release));
            }
        }
    }

    /** Waits for a step, and throws {@link LockException} if it fails or a majority is missing. */
    private <T> T await(CompletableFuture<T> step, String what) throws InterruptedException {
        // A wait on the step itself would cancel it at the first timeout.
        CompletableFuture<T> copy = step.copy();
        for (long waited = 0; waited < STEP_MILLIS; waited += BRIEF_MILLIS) {
            try {
                return (step.isDone() ? step : copy).get(BRIEF_MILLIS, TimeUnit.MILLISECONDS);
            } catch (ExecutionException e) {
                throw new LockException("Cannot " + what + ": " + e.getCause(), e);
            } catch (TimeoutException e) {
                for (Condition condition : conditions.current()) {
                    if (!claims && condition.name().equals("no_majority")) {
                        throw new LockException("Cannot " + what + ": " + condition.detail(), e);
                    }
                }
            }
        }
        throw new LockException("Cannot " + what + " within " + STEP_MILLIS / 1000 + " s");
    }

    private @Nullable Lock begin(LockConfiguration configuration, Grant grant, CompletableFuture<Void> ended)
            throws InterruptedException {
        if ((hasCooldown(configuration) && sharesState && isCoolingDown(configuration.getName())) || !grant.isHeld()) {
            return null;
        }
        if (hasCooldown(configuration)) {
            startCooldown(configuration);
        }
        return new Lock(configuration, grant, ended).watch();
    }

    private boolean isCoolingDown(String task) throws InterruptedException {
        CompletableFuture<Boolean> own = cooldowns.isActive(names.of(task));
        Optional<CompletableFuture<Boolean>> former = names.formerCooldown(task).map(cooldowns::isActive);
        String what = "find out when the task last ran";
        return await(own, what) || (former.isPresent() && await(former.get(), what));
    }

    private static boolean hasCooldown(LockConfiguration configuration) {
        return !configuration.getLockAtLeastFor().isZero();
    }

    private void startCooldown(LockConfiguration configuration) throws InterruptedException {
        if (!sharesState) {
            log.warn(
                    "lockAtLeastFor of '{}' may end with this process: shared state is switched off",
                    configuration.getName());
            return;
        }
        CompletableFuture<Void> written =
                cooldowns.start(names.of(configuration.getName()), until(configuration.getLockAtLeastUntil()));
        try {
            await(written, "record lockAtLeastFor");
        } finally {
            written.cancel(false);
        }
    }

    private static Duration until(Instant time) {
        return Duration.between(ClockProvider.now(), time);
    }

    private final class Lock extends AbstractSimpleLock {
        private final Grant grant;
        private final CompletableFuture<Void> ended;

        /** True if {@code lockAtMostFor} has passed, false if an unlock or an extension came first. */
        private final CompletableFuture<Boolean> overdue = new CompletableFuture<>();

        Lock(LockConfiguration configuration, Grant grant, CompletableFuture<Void> ended) {
            super(configuration);
            this.grant = grant;
            this.ended = ended;
        }

        Lock watch() {
            long nanos = TimeUnit.NANOSECONDS.convert(until(lockConfiguration.getLockAtMostUntil()));
            var _ = overdue.completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS).thenAccept(passed -> {
                if (passed) {
                    onOverdue();
                }
            });
            return this;
        }

        private void onOverdue() {
            if (enforcesAtMost) {
                grant.release();
            }
            log.warn(
                    "The task '{}' has passed its lockAtMostFor of {}. {}",
                    lockConfiguration.getName(),
                    lockConfiguration.getLockAtMostFor(),
                    enforcesAtMost
                            ? "It has lost the lock, and another instance may start it"
                            : "It keeps the lock, because hearsay.jobs.enforce-lock-at-most-for is false");
        }

        @Override
        protected void doUnlock() {
            overdue.complete(false);
            boolean lost = !grant.isHeld() && !(enforcesAtMost && overdue.getNow(false));
            // The lease stays too, because the cooldown takes a moment to spread.
            Duration rest = until(lockConfiguration.getLockAtLeastUntil());
            if (rest.isNegative() || rest.isZero()) {
                grant.release();
            } else {
                CompletableFuture.delayedExecutor(rest.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(grant::release);
            }
            ended.complete(null);
            if (lost) {
                throw new LockException("The lock '" + lockConfiguration.getName()
                        + "' ended before its task did. Another instance may have run the task meanwhile");
            }
        }

        private boolean isValid() {
            return grant.isHeld() && !(enforcesAtMost && overdue.getNow(false));
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration longer) {
            // The timer may be late.
            if (until(lockConfiguration.getLockAtMostUntil()).isNegative()) {
                overdue.complete(true);
            }
            // If this throws, the old lock and its timer stay.
            if (isValid() && (hasCooldown(longer) || hasCooldown(lockConfiguration))) {
                try {
                    startCooldown(longer);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new LockException("Interrupted while extending the lock", e);
                }
            }
            overdue.complete(false);
            if (!isValid()) {
                // ShedLock allows no unlock after this.
                ended.complete(null);
                return Optional.empty();
            }
            return Optional.of(new Lock(longer, grant, ended).watch());
        }
    }
}
