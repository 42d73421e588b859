package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Dials {@link Target}s, and notes the outcome in them. Belongs to the loop. */
final class Dialer {
    private static final Logger LOG = LoggerFactory.getLogger(Dialer.class);

    /** A connection that ends sooner counts as a failure, so that a peer that hangs up at once is not redialed at once. */
    private static final long STEADY_NANOS = TimeUnit.MINUTES.toNanos(1);

    long dials;
    long dialsFailed;

    private final Context context;

    Dialer(Context context) {
        this.context = context;
    }

    boolean isDue(Target target) {
        PeerId id = target.id;
        return target.isDue(context.host.now())
                && !isConnected(target)
                && (id == null || !(context.self.equals(id) || context.bans.contains(id)));
    }

    boolean isConnected(Target target) {
        return target.id != null && context.neighbors.containsKey(target.id);
    }

    /**
     * Dials a target.
     *
     * @param given names its kind for the log, and is empty for a learned one
     * @param then gets the neighbor, or null after a failure
     */
    void dial(Target target, String given, Consumer<@Nullable Neighbor> then) {
        Multiaddr address = target.address();
        target.dialing = true;
        dials++;
        context.host.dial(
                address,
                Reply.of(
                        id -> {
                            target.dialing = false;
                            target.id = id;
                            target.proven = true;
                            target.failure = "";
                            then.accept(context.neighbors.get(id));
                        },
                        cause -> {
                            target.dialing = false;
                            if (context.closed.get()) {
                                return;
                            }
                            dialsFailed++;
                            if (!given.isEmpty() && !cause.equals(target.failure)) {
                                LOG.warn("Cannot reach the {} {}, and will try again: {}", given, address, cause);
                            }
                            target.failed(context.host.now(), cause, context.random);
                            then.accept(null);
                        }));
    }

    /** Starts a target's backoff, if it is the neighbor that has gone. */
    void disconnected(Target target, Neighbor gone, String cause) {
        if (gone.id.equals(target.id)) {
            long now = context.host.now();
            target.failures = now - gone.since >= STEADY_NANOS ? 0 : target.failures;
            target.backOff(now, cause, context.random);
        }
    }

    /** Appends why a target is not connected, if that is known. */
    void diagnose(Target target, StringBuilder text) {
        if (!target.failure.isEmpty() && !isConnected(target)) {
            text.append("; ").append(target.address()).append(": ").append(target.failure);
        }
    }
}
