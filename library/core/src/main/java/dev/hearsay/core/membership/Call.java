package dev.hearsay.core.membership;

/** Why a member begins a push/pull. The order is part of the wire format. */
public enum Call {
    /** It lists or remembers the address, or was pinged from there. Also any reply. */
    ROUTINE,
    /** The address is a seed's. */
    SEED,
    /** An operator or the application has called {@code join}. */
    OPERATOR
}
