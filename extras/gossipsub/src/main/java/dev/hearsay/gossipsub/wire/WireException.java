package dev.hearsay.gossipsub.wire;

import java.io.IOException;

/** The other side broke a protocol or a limit. The message says how, for the user. */
public class WireException extends IOException {
    private static final long serialVersionUID = 1;

    public WireException(String message) {
        super(message);
    }

    /** A stranger can cause these at will, so they must be cheap. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
