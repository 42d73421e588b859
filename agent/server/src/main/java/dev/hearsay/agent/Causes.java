package dev.hearsay.agent;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Finds the failure that a client should hear of. */
public final class Causes {
    private Causes() {}

    /** Returns a failure without the exceptions that futures put around it. */
    public static Throwable unwrap(Throwable failure) {
        boolean wrapped = failure instanceof ExecutionException || failure instanceof CompletionException;
        Throwable cause = failure.getCause();
        return wrapped && cause != null ? unwrap(cause) : failure;
    }
}
