package dev.hearsay.net;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Delegate;
import dev.hearsay.node.runtime.LogLimit;
import dev.hearsay.node.serf.SerfDelegate;
import dev.hearsay.wire.Limits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the application for its state. It does so on the node's loop, in the middle of a turn: whatever goes wrong there
 * costs this exchange its state, and the node nothing.
 */
final class ApplicationState implements Delegate {
    private static final Logger log = LoggerFactory.getLogger(ApplicationState.class);

    private final dev.hearsay.api.Delegate application;
    private final LogLimit lines = new LogLimit();

    ApplicationState(dev.hearsay.api.Delegate application) {
        this.application = application;
    }

    /** The layer above a node: the application, if it is given as one, else Serf. */
    static Delegate above(NodeSettings settings) {
        dev.hearsay.api.Delegate application = settings.delegate;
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

    /** Once a minute at most: every exchange asks again. */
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
