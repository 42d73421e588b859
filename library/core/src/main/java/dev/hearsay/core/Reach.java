package dev.hearsay.core;

/** Whether other members reach a member at its announced address and answer it, as far as the member can tell. */
public enum Reach {
    /** Their pings arrive, or there are no other members. */
    REACHED,
    /**
     * Some pings arrive, yet others keep suspecting the member, and it refutes each time. Either packets get lost or only
     * some members reach it; the member cannot tell which.
     */
    SUSPECTED,
    /** They open streams to it, but their packets do not arrive: something on the way drops UDP. */
    NO_PACKETS,
    /**
     * They answer the member, but nothing that they initiate arrives. The announced address is wrong, or something on the
     * path blocks both packets and streams.
     */
    UNREACHED,
    /** Nobody answers or contacts the member: it is cut off, or the others have failed. Its view of them is stale. */
    ALONE
}
