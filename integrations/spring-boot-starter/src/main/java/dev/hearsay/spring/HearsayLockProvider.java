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
import java.util.concurrent.CompletionException;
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

    /** Long enough for the failure detector to give up a silent member. */
    private static final long STATE_SECONDS = 30;

    private final Leases leases;
    private final Leases.WithTerm withTerm;
    private final Cooldowns cooldowns;
    private final Conditions conditions;
    private final LockNames names;
    private final JobShutdown shutdown;
    private final boolean claims;
    private final boolean enforcesAtMost;

    HearsayLockProvider(Cluster cluster, HearsayProperties properties, LockNames names, JobShutdown shutdown) {
        this.leases = Leases.of(cluster);
        this.withTerm = leases.withTerm(properties.maxLeaseTerm());
        this.cooldowns = Cooldowns.of(cluster);
        this.conditions = Conditions.of(cluster);
        this.names = names;
        this.shutdown = shutdown;
        this.claims = properties.shedlock() == HearsayProperties.Locks.CLAIMS;
        this.enforcesAtMost = properties.jobs().enforceLockAtMostFor();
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
        String name = names.use(configuration.getName());
        // The colon keeps a name that ends in a slash from covering others.
        CompletableFuture<? extends Optional<? extends Grant>> request =
                claims ? leases.tryClaim(name.endsWith("/") ? name + ":" : name) : withTerm.tryHold(name);
        Lock lock = null;
        try {
            Grant grant = await(request).orElse(null);
            lock = grant == null ? null : begin(configuration, name, grant, ended);
        } catch (ExecutionException e) {
            throw new LockException("The task is skipped: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new LockException("The task is skipped: the other members have not said when it last ran", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (lock == null && !request.cancel(false)) {
                var unused = request.thenAccept(grant -> grant.ifPresent(Grant::close));
            }
        }
        return lock;
    }

    private <T> T await(CompletableFuture<T> request) throws ExecutionException, InterruptedException {
        while (true) {
            try {
                return request.get(BRIEF_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                for (Condition condition : conditions.current()) {
                    if (!claims && condition.name().equals("no_majority")) {
                        throw new LockException("The task is skipped: " + condition.detail(), e);
                    }
                }
            }
        }
    }

    private @Nullable Lock begin(
            LockConfiguration configuration, String name, Grant grant, CompletableFuture<Void> ended)
            throws ExecutionException, InterruptedException, TimeoutException {
        if (hasCooldown(configuration) && cooldowns.isActive(name).get(STATE_SECONDS, TimeUnit.SECONDS)) {
            return null;
        }
        if (!grant.isHeld()) {
            return null;
        }
        if (hasCooldown(configuration)) {
            startCooldown(name, configuration);
        }
        return new Lock(configuration, name, grant, ended).watch();
    }

    private static boolean hasCooldown(LockConfiguration configuration) {
        return !configuration.getLockAtLeastFor().isZero();
    }

    private void startCooldown(String name, LockConfiguration configuration) {
        try {
            cooldowns
                    .start(name, until(configuration.getLockAtLeastUntil()))
                    .orTimeout(STATE_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException | IllegalArgumentException e) {
            log.warn("lockAtLeastFor of '{}' may end with this process: {}", configuration.getName(), e.getMessage());
        }
    }

    private static Duration until(Instant time) {
        return Duration.between(ClockProvider.now(), time);
    }

    private final class Lock extends AbstractSimpleLock {
        private final String name;
        private final Grant grant;
        private final CompletableFuture<Void> ended;

        /** True if {@code lockAtMostFor} has passed, false if an unlock or an extension came first. */
        private final CompletableFuture<Boolean> overdue = new CompletableFuture<>();

        Lock(LockConfiguration configuration, String name, Grant grant, CompletableFuture<Void> ended) {
            super(configuration);
            this.name = name;
            this.grant = grant;
            this.ended = ended;
        }

        Lock watch() {
            long nanos = TimeUnit.NANOSECONDS.convert(until(lockConfiguration.getLockAtMostUntil()));
            var unused = overdue.completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS)
                    .thenAccept(passed -> {
                        if (passed) {
                            onOverdue();
                        }
                    });
            return this;
        }

        private void onOverdue() {
            if (enforcesAtMost) {
                grant.close();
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
            if (!grant.isHeld()) {
                log.warn(
                        "The lock '{}' ended before its task did. Another instance may have run the task meanwhile",
                        lockConfiguration.getName());
            }
            // The lease stays too: the cooldown takes a moment to spread, and release 0.3 does not read it.
            Duration rest = until(lockConfiguration.getLockAtLeastUntil());
            if (rest.isNegative() || rest.isZero()) {
                grant.close();
            } else {
                CompletableFuture.delayedExecutor(rest.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(grant::close);
            }
            ended.complete(null);
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration longer) {
            // The timer may be late.
            overdue.complete(until(lockConfiguration.getLockAtMostUntil()).isNegative());
            boolean expired = overdue.join() && enforcesAtMost;
            if (expired || !grant.isHeld()) {
                // ShedLock allows no unlock after this.
                ended.complete(null);
                return Optional.empty();
            }
            if (hasCooldown(longer) || hasCooldown(lockConfiguration)) {
                startCooldown(name, longer);
            }
            return Optional.of(new Lock(longer, name, grant, ended).watch());
        }
    }
}
