package dev.hearsay.gossipsub.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.Verdict;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the outcome of one operation. It gets exactly one call, on the loop, and never inside the call that began the
 * operation. After {@link Host#close()} it may get none.
 *
 * @param <T> the type of the result
 */
public interface Reply<T> {
    /** Reports success. The value is null only where the type is {@code Void}. */
    void done(@Nullable T value);

    /** Reports failure, with a cause for people, such as "connection refused". */
    void failed(String cause);

    /** Reports a failure of which more is known than that the operation may have taken effect, and may succeed later. */
    default void failed(Verdict verdict, String cause) {
        failed(cause);
    }

    /** Returns a reply that calls one of two functions. It is not for {@code Void}. */
    static <T> Reply<T> of(Consumer<T> done, Consumer<String> failed) {
        return new Reply<>() {
            @Override
            public void done(@Nullable T value) {
                done.accept(requireNonNull(value));
            }

            @Override
            public void failed(String cause) {
                failed.accept(cause);
            }
        };
    }
}
