package dev.hearsay.gossipsub;

import org.jspecify.annotations.Nullable;

/** A start, connection, publish or request failed. The message is one line that names the cause. */
public class PeerException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates a failure with a one-line message. */
    public PeerException(String message) {
        super(message);
    }

    /** Creates a failure with a one-line message and its cause. */
    public PeerException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
