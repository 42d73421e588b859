package dev.hearsay.api.internal;

/** Lets an integration add to its member's conditions. A name that the member does not know throws. Thread-safe. */
public interface IntegrationConditions {
    /** Lists a condition or updates its text, and logs it once. */
    void raise(String name, String detail, String remedy);

    /** Returns the remedy of a condition that lasts until a silent member returns or has ended. */
    String remedyForSilence();

    /** Ends a condition, if the member has it. */
    void clear(String name);
}
