package dev.hearsay.examples.learning;

/** What goes wrong in a {@link SimulatedRun}. */
public enum Fault {
    NONE,
    /** The last two members crash halfway. */
    TWO_KILLED,
    /** In each epoch a random third of the members is frozen, and does not train. A tenth of all pulls fails. */
    AWAY,
    /** The last member posts its weights times -5. */
    LIAR,
    /** It also reports a thousand times its samples. */
    BOASTING_LIAR,
    /** The network is split in halves for the middle half of the run. */
    SPLIT
}
