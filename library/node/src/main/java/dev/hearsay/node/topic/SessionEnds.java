package dev.hearsay.node.topic;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Write;
import dev.hearsay.node.feature.ReservedMaps;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells subscribers of messages that have gone with their publisher. On the loop.
 *
 * <p>Only the holders of a session's messages know that the session exists, and all holders may stop while a subscriber
 * is away. So a stopping publisher writes each {@link SessionEnd} to shared state, whose handoff keeps the record or
 * reports a loss. A subscriber turns the messages that nobody offers into a gap.
 */
final class SessionEnds {
    private static final Logger log = LoggerFactory.getLogger(SessionEnds.class);

    /** As long as the default lease of an absent member's subscriptions. */
    private static final long LIFETIME_MILLIS = Duration.ofHours(1).toMillis();

    /** How long the holders have to notice a subscriber's return, and to offer the messages. A guess. */
    private static final long OFFER_NANOS = 4_000_000_000L;

    private static final long RETRY_NANOS = 1_000_000_000;

    private final NodeLoop loop;
    private final Topics topics;
    private final int maxValueBytes;
    private Outcome outcome = Outcome.NOT_NEEDED;

    private enum Outcome {
        NOT_NEEDED,
        WRITTEN,
        REFUSED
    }

    SessionEnds(NodeLoop loop, Topics topics, int maxValueBytes) {
        this.loop = loop;
        this.topics = topics;
        this.maxValueBytes = maxValueBytes;
    }

    /** Ends this member's sessions, and records those that a subscriber may lack. */
    void write() {
        List<byte[]> values = SessionEnd.encode(topics.endSessions(), maxValueBytes);
        if (values.isEmpty()) {
            return;
        }
        loop.turn((node, now, out) -> {
            try {
                for (int i = 0; i < values.size(); i++) {
                    Bytes key = Bytes.of(Long.toHexString(node.state().replica()) + "/" + i);
                    Write put =
                            new Write.MapPut(ReservedMaps.TOPIC_ENDS, key, Bytes.adopt(values.get(i)), LIFETIME_MILLIS);
                    node.state().write(put, now, out);
                }
                outcome = Outcome.WRITTEN;
            } catch (IllegalArgumentException | IllegalStateException refused) {
                outcome = Outcome.REFUSED;
                log.warn(
                        "cannot record the last messages of this member's topics, so a subscriber may miss them without a gap: {}",
                        refused.getMessage());
            }
        });
    }

    /** Returns whether a needed record has reached no other member. */
    boolean isLost(boolean writesConfirmed) {
        return outcome == Outcome.REFUSED || (outcome == Outcome.WRITTEN && !writesConfirmed);
    }

    /** Takes a record that has just arrived. */
    void onRecord(Bytes value) {
        afterOffers(loop, new ArrayList<>(SessionEnd.decode(value.toArray())), topics::settle);
    }

    /** Gives the holders time to offer their messages, and then tries to settle each session until that succeeds. */
    static <T> void afterOffers(NodeLoop loop, List<T> sessions, Predicate<T> settle) {
        settleAfter(OFFER_NANOS, loop, sessions, settle);
    }

    private static <T> void settleAfter(long nanos, NodeLoop loop, List<T> sessions, Predicate<T> settle) {
        Runnable attempt = () -> {
            sessions.removeIf(settle);
            if (!sessions.isEmpty()) {
                settleAfter(RETRY_NANOS, loop, sessions, settle);
            }
        };
        loop.schedule(attempt, nanos);
    }
}
