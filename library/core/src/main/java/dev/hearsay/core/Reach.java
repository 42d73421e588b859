package dev.hearsay.core;

/** How a node stands with the others, as far as it can tell itself: whether they reach it at the address that it announces, and answer it. */
public enum Reach {
    /** Their pings arrive, or there is nobody who should send any. */
    REACHED,
    /**
     * Some pings arrive, and yet others suspect it again and again, and it refutes that each time. Packets get lost, or only some of the
     * others reach it: from here both look the same.
     */
    SUSPECTED,
    /** They open streams to it, but their packets do not arrive: something on the way drops UDP. */
    NO_PACKETS,
    /**
     * They answer it, but nothing arrives that they send of their own accord: nobody has the announced address, or something on the
     * way lets neither packets nor streams in.
     */
    UNREACHED,
    /** Nobody answers it, nor asks it anything: it is cut off from the others, or outlives them. What it believes of them is old. */
    ALONE
}
