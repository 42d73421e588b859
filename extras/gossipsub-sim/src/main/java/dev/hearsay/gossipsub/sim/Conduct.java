package dev.hearsay.gossipsub.sim;

/** How a simulated peer behaves. Every peer runs the real router; misconduct changes what goes in and out of it. */
public enum Conduct {
    /** Follows the protocol. */
    HONEST,
    /** Publishes messages that every validator rejects. */
    FORGER,
    /** Announces messages, and never sends one. */
    WITHHOLDER,
    /** Occupies places in meshes, and neither forwards nor announces anything. */
    SYBIL
}
