package dev.hearsay.core.membership;

/** Why a member begins a push/pull. The order is part of the wire format. */
public enum Call {
    /** It lists or remembers the address, or was pinged from there. Also any reply. */
    ROUTINE,
    /** The address is a seed's. */
    SEED,
    /** An operator or the application has called {@code join}. */
    OPERATOR,
    /**
     * The address is one of several seeds, and one of them may have been reused. So a new member first looks for a
     * cluster that knows its seeds. A {@link #SEED} call follows a refusal.
     */
    CHOICE
}
