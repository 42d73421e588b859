package dev.hearsay.gossipsub;

/** What a validator decides about a message. */
public enum Verdict {
    /** The message is delivered and forwarded. */
    ACCEPT,

    /** The message is dropped without a penalty. Use this where honest peers can disagree, as about a spent coin. */
    IGNORE,

    /** The message is dropped, and whoever forwarded it loses score. Use this for what no honest peer would accept. */
    REJECT
}
