package dev.hearsay.api;

import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A failure that Hearsay itself reports, through a future or by throwing. It answers the two questions of a retry policy,
 * so that no caller has to read a message.
 *
 * <pre>{@code
 * static boolean shouldRetry(Throwable thrown, boolean idempotent) {
 *     return HearsayFailure.of(thrown)
 *             .filter(HearsayFailure::retryMayHelp)
 *             .filter(failure -> idempotent || !failure.mayHaveTakenEffect())
 *             .isPresent();
 * }
 * }</pre>
 *
 * <p>Where a method is said to fail with one of the JDK's exceptions, such as {@link IllegalStateException}, the failure
 * is a subclass that implements this interface.
 *
 * <p>These exceptions do not implement it:
 *
 * <ul>
 *   <li>The application's own, which reach the caller unwrapped. If a codec throws while it encodes, nothing has been
 *       sent or written. If it throws while it decodes a reply, the handler has run.
 *   <li>Those for a mistake in the calling code, which are thrown at the call and change nothing: a null or malformed
 *       argument, a wrong setting, a builder that is used twice, an unsupported operation.
 *   <li>The {@link java.util.concurrent.CancellationException} of a future that the application has cancelled, and the
 *       {@link java.util.concurrent.TimeoutException} of its own {@code get} or {@code orTimeout}. The call may have
 *       taken effect.
 * </ul>
 */
public interface HearsayFailure {
    /**
     * Returns false if the call has changed nothing and never will: no handler runs for it, and nothing is written or
     * delivered. If it returns true, repeat the call only if doing it twice does no harm.
     */
    boolean mayHaveTakenEffect();

    /**
     * Returns whether the same call on the same member can succeed later, because the cause can pass: a timeout, an
     * unreachable member, a full queue. Wait before each retry, and limit their number. It is false for a closed or
     * leaving member, a payload above a limit, and a handler that has thrown.
     */
    boolean retryMayHelp();

    /** Returns the cause and the remedy, for people. The text may change in any release. */
    @Nullable String getMessage();

    /**
     * Returns the exception as a failure of Hearsay, or empty if it is none. Looks through the {@link CompletionException}
     * and {@link ExecutionException} that futures add, but not into other exceptions.
     */
    static Optional<HearsayFailure> of(@Nullable Throwable thrown) {
        while (thrown instanceof CompletionException || thrown instanceof ExecutionException) {
            thrown = thrown.getCause();
        }
        return thrown instanceof HearsayFailure failure ? Optional.of(failure) : Optional.empty();
    }
}
