package dev.hearsay.wire;

/**
 * The bytes are not a message that this version understands. The exception is checked, because it comes from the
 * network and is never a bug here. It has no stack trace, because anybody can cause one with each packet.
 */
public final class WireException extends Exception {
    private static final long serialVersionUID = 1L;

    private final DropReason reason;

    /**
     * Makes an exception.
     *
     * @param reason what to count
     * @param detail one line for a person: what is wrong, and where
     */
    public WireException(DropReason reason, String detail) {
        super(detail, null, false, false);
        this.reason = reason;
    }

    /** Returns the reason under which the drop is counted. */
    public DropReason reason() {
        return reason;
    }
}
