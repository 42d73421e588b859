package dev.hearsay.node.arrival;

import dev.hearsay.node.join.SeedOutcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that a starting member knows at one moment: the input of {@link Readiness}.
 *
 * @param ignoresRefusals whether most seeds have answered a member that has its cluster's state file
 * @param asking whether the answer of a seed, of DNS or of a flapping member is due, or the application holds the member
 * @param fromReady how far the fetch from a ready member has come
 * @param merge how far the fetches from all other starting members have come
 * @param unmerged the members whose state the merge still lacks
 * @param sinceAskingNanos the time since the member last waited for its own seeds
 */
record Evidence(
        BootstrapRule rule,
        List<SeedOutcome> seeds,
        boolean ignoresRefusals,
        boolean asking,
        List<Answer> members,
        Fetch fromReady,
        Fetch merge,
        List<String> unmerged,
        long sinceAskingNanos) {

    /**
     * A member's last answer.
     *
     * @param status null before the first answer
     * @param timedOut whether the last request has timed out, so that the member may be ready
     * @param leads whether this member leaves the bootstrap to it, because its answer is due or says that it only needs time
     */
    record Answer(String name, Status.@Nullable Kind status, boolean timedOut, boolean leads) {
        boolean isStarting() {
            return status != null && status != Status.Kind.READY && status != Status.Kind.UNKNOWN;
        }
    }

    /** The stages of a fetch, in order. */
    enum Fetch {
        NONE,
        RUNNING,
        /** A merge has made no progress for a long time. */
        STALLED,
        /** This member has refused entries, and has lower limits than the other. */
        NO_ROOM,
        DONE
    }

    /** Returns the members whose last answer was this. */
    List<String> names(Status.@Nullable Kind status) {
        return members.stream()
                .filter(member -> member.status() == status)
                .map(Answer::name)
                .toList();
    }

    boolean has(Status.@Nullable Kind status) {
        return members.stream().anyMatch(member -> member.status() == status);
    }
}
