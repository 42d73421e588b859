package dev.hearsay.learning;

/** How far a member is in a run. */
public enum Stage {
    /** It trains, or its call of {@link SharedModel#finish} has failed. */
    TRAINING,
    /** It has called {@link SharedModel#finish}, and waits for the others. */
    WAITING,
    /** It offers the final model. */
    FINISHED
}
