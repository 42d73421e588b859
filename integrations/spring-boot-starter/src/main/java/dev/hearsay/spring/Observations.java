package dev.hearsay.spring;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.RefusedException;
import io.micrometer.observation.Observation;
import io.micrometer.observation.transport.SenderContext;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Observes work that ends after its method has returned. */
final class Observations {
    private Observations() {}

    /** Starts the work in the observation's scope, and stops the observation when the work's stage completes. Returns that stage. */
    static <S extends CompletionStage<?>, E extends Throwable> S observe(
            Observation observation, Observation.CheckedCallable<S, E> work) throws E {
        S stage;
        Observation.Scope scope = observation.start().openScope();
        try (scope) {
            stage = requireNonNull(work.call());
        } catch (Throwable failure) {
            stop(observation, failure);
            throw failure;
        }
        var _ = stage.whenComplete((value, failure) -> stop(observation, failure));
        return stage;
    }

    private static void stop(Observation observation, @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
        // Only a sender is refused. In a handler, the same exception has escaped from another request.
        if (cause instanceof RefusedException refused && observation.getContext() instanceof SenderContext) {
            observation.highCardinalityKeyValue("refusal", refused.code());
        } else if (cause instanceof Refusal refusal) {
            observation.highCardinalityKeyValue("refusal", refusal.code());
        } else if (cause != null) {
            observation.error(cause);
        }
        observation.stop();
    }
}
