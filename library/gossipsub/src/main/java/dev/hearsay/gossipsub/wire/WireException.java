package dev.hearsay.gossipsub.wire;

import java.io.IOException;

/** The other side broke a protocol or a limit. The message says how, for the user. */
public final class WireException extends IOException {
    private static final long serialVersionUID = 1;

    public WireException(String message) {
        super(message);
    }
}
