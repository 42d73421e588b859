package dev.hearsay.node.partition;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.message.UnsupportedMemberException;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.link.LinkCount;
import dev.hearsay.node.runtime.HeapBudget;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A handoff's requests: their names, limits and turns. Runs on the loop. */
final class Routes {
    static final String INVENTORY = "hearsay.partitions.inventory/";
    static final String TAKE = "hearsay.partitions.take/";

    /** A state may take any time. A link that hears nothing fails its requests by itself. */
    private static final Duration UNLIMITED = Duration.ofDays(1);

    /** An inventory and its answer may each wait behind states, also at a relay. A guess. */
    private static final Duration INVENTORY_TIMEOUT = Duration.ofMinutes(1);

    /** How often a repeated reply looks for its turn. A guess. */
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** It gets one look for so many bytes, and then goes anyway: the application may keep the links busy. A guess. */
    private static final int BYTES_PER_LOOK = 1000;

    private Routes() {}

    /** Returns whether a request failed because the member runs no such handoff. */
    static boolean absent(Throwable failure) {
        Throwable cause = Promises.cause(failure);
        return cause instanceof NoHandlerException || cause instanceof UnsupportedMemberException;
    }

    static MessageConfig limits(FeatureContext context) {
        return HeapBudget.forTransfers(
                context.setup().messages(), context.loop().maxHeapBytes());
    }

    static RequestType<byte[], byte[]> timed(RequestType<byte[], byte[]> type, String name) {
        return type.withTimeout(name.startsWith(TAKE) ? UNLIMITED : INVENTORY_TIMEOUT);
    }

    /**
     * Sends a reply again, once nothing waits for this node's links. Several large states at once can
     * fill a slow uplink for so long that each of their links looks dead, and they would fail together each time.
     */
    static void sendInTurn(FeatureContext context, int bytes, Runnable send) {
        if (bytes < BYTES_PER_LOOK || context.links().counters.get(LinkCount.LINK_BYTES_QUEUED) < Frame.PIECE_BYTES) {
            send.run();
        } else {
            context.loop().schedule(() -> sendInTurn(context, bytes - BYTES_PER_LOOK, send), TURN_NANOS);
        }
    }
}
