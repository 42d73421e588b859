package dev.hearsay.agent.service;

/** The agent is too busy for a change of services, or is shutting down. Nothing has changed, and the client may try again. */
public final class ServicesUnavailable extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    ServicesUnavailable(String message) {
        super(message);
    }
}
