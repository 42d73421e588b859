package dev.hearsay.net;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Delegate;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.NodeDelegate;
import dev.hearsay.node.runtime.LogLimit;
import dev.hearsay.node.serf.SerfDelegate;
import dev.hearsay.wire.Limits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks an application on bare memberlist for its state. That happens in the middle of a turn, so a failure only leaves
 * this push/pull without state, and does not stop the node.
 */
final class ApplicationState implements NodeDelegate {
    private static final Logger log = LoggerFactory.getLogger(ApplicationState.class);

    private final Delegate application;
    private final LogLimit lines = new LogLimit();

    ApplicationState(Delegate application) {
        this.application = application;
    }

    /** Returns the layer above memberlist: the application's delegate if there is one, otherwise Serf. */
    static NodeDelegate above(NodeSettings settings) {
        Delegate application = settings.delegate;
        return application == null
                ? new SerfDelegate(settings.serf, settings.state)
                : new ApplicationState(application);
    }

    @Override
    public boolean serf() {
        return false;
    }

    @Override
    public Bytes localState(boolean join) {
        try {
            byte[] state = requireNonNull(application.localState(join), "it has returned null");
            if (state.length <= Limits.USER_STATE_BYTES) {
                return Bytes.of(state);
            }
            warn(state.length + " bytes are too many: must be at most " + Limits.USER_STATE_BYTES, null);
        } catch (RuntimeException | Error e) {
            warn(String.valueOf(e.getMessage()), e);
        }
        return Bytes.EMPTY;
    }

    /** Warns at most once a minute, because every push/pull asks again. */
    private void warn(String reason, @Nullable Throwable failure) {
        if (lines.pass(System.nanoTime())) {
            log.warn(
                    "the delegate's localState failed, and a push/pull goes without it: {}{}",
                    reason,
                    lines.takeHeldBack(),
                    failure);
        }
    }
}
