package dev.hearsay.examples.learning;

/** Hears a trainer's test accuracy, from 0 to 1, after each epoch. */
@FunctionalInterface
public interface Progress {
    /** Wants no reports, which saves their tests. */
    Progress NONE = (member, epoch, accuracy) -> {};

    void onEpoch(int member, int epoch, double accuracy);
}
