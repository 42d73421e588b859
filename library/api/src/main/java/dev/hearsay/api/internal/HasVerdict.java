package dev.hearsay.api.internal;

import dev.hearsay.api.HearsayFailure;

/** A failure whose answers the throwing code chooses. */
public interface HasVerdict extends HearsayFailure {
    /** Returns both answers. */
    Verdict verdict();

    @Override
    default boolean mayHaveTakenEffect() {
        return verdict().mayHaveTakenEffect;
    }

    @Override
    default boolean retryMayHelp() {
        return verdict().retryMayHelp;
    }
}
