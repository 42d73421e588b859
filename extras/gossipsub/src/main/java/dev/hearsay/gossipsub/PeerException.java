package dev.hearsay.gossipsub;

import dev.hearsay.api.HearsayFailure;
import org.jspecify.annotations.Nullable;

/** A start, connection, publish or request failed. The message is one line that names the cause. */
public class PeerException extends RuntimeException implements HearsayFailure {
    private static final long serialVersionUID = 1;

    private final boolean mayHaveTakenEffect;
    private final boolean retryMayHelp;

    /** Creates a failure with a one-line message. The call may have taken effect, and may succeed later. */
    public PeerException(String message) {
        super(message);
        this.mayHaveTakenEffect = true;
        this.retryMayHelp = true;
    }

    /** Creates a failure with a one-line message and its cause. */
    public PeerException(String message, @Nullable Throwable cause) {
        this(message, cause, true, true);
    }

    /** Creates a failure with the answers of a {@link HearsayFailure}. */
    public PeerException(String message, @Nullable Throwable cause, boolean mayHaveTakenEffect, boolean retryMayHelp) {
        super(message, cause);
        this.mayHaveTakenEffect = mayHaveTakenEffect;
        this.retryMayHelp = retryMayHelp;
    }

    @Override
    public boolean mayHaveTakenEffect() {
        return mayHaveTakenEffect;
    }

    @Override
    public boolean retryMayHelp() {
        return retryMayHelp;
    }
}
