package dev.hearsay.net;

import java.util.concurrent.LinkedBlockingDeque;

/**
 * The steps of TLS handshakes that wait for their thread, the newest first. Under overload some handshakes then finish,
 * and the others time out before they have cost much. In the order of arrival, each would time out half done.
 */
final class HandshakeQueue extends LinkedBlockingDeque<Runnable> {
    private static final long serialVersionUID = 1;

    /** Above this, the oldest step is dropped and its handshake times out. A guess. */
    private static final int MAX_STEPS = 1024;

    @Override
    public boolean offer(Runnable step) {
        if (size() >= MAX_STEPS) {
            pollLast();
        }
        return offerFirst(step);
    }
}
