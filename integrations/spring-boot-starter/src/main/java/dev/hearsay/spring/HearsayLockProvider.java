package dev.hearsay.spring;

import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.Leases;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * ShedLock's locks as leases or claims. It ignores {@code lockAtMostFor}, which exists to free the lock of a dead process:
 * here a lock lasts as long as its task runs, and ends soon after its process does.
 */
final class HearsayLockProvider implements ExtensibleLockProvider {
    private static final Logger log = LoggerFactory.getLogger(HearsayLockProvider.class);

    /** Keeps ShedLock's names apart from the application's. */
    private static final String PREFIX = "shedlock:";

    private final Function<String, CompletableFuture<? extends Optional<? extends Grant>>> take;

    HearsayLockProvider(Leases leases, HearsayProperties.Locks kind) {
        if (kind == HearsayProperties.Locks.LEASES && leases.voters().isEmpty()) {
            throw new InvalidPropertyException(
                    "hearsay.shedlock", "leases need hearsay.voters. Name three members there, or use claims");
        }
        // The colon keeps a name that ends in a slash from covering others.
        this.take = kind == HearsayProperties.Locks.LEASES
                ? leases::tryHold
                : name -> leases.tryClaim(name.endsWith("/") ? name + ":" : name);
    }

    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        CompletableFuture<? extends Optional<? extends Grant>> request = take.apply(PREFIX + configuration.getName());
        try {
            return request.get().map(grant -> new Lock(configuration, grant));
        } catch (ExecutionException e) {
            throw new LockException("The task is skipped: " + e.getCause(), e);
        } catch (InterruptedException e) {
            if (!request.cancel(false)) {
                var unused = request.thenAccept(grant -> grant.ifPresent(Grant::close));
            }
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static final class Lock extends AbstractSimpleLock {
        private final Grant grant;

        Lock(LockConfiguration configuration, Grant grant) {
            super(configuration);
            this.grant = grant;
        }

        @Override
        protected void doUnlock() {
            if (!grant.isHeld()) {
                log.warn(
                        "The lock '{}' ended before its task did. Another instance may have run the task meanwhile",
                        lockConfiguration.getName());
            }
            Duration rest = Duration.between(ClockProvider.now(), lockConfiguration.getLockAtLeastUntil());
            if (rest.isNegative() || rest.isZero()) {
                grant.close();
            } else {
                CompletableFuture.delayedExecutor(rest.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(grant::close);
            }
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration longer) {
            return grant.isHeld() ? Optional.of(new Lock(longer, grant)) : Optional.empty();
        }
    }
}
