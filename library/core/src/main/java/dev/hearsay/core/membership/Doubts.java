package dev.hearsay.core.membership;

import dev.hearsay.core.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What this node holds against other members: one record for each, until the member refutes or is given up. */
final class Doubts {
    /** How long a verdict waits for this node's own probe. Repeats within that time cause no further probe. */
    private static final long VERDICT_WAIT_NANOS = 10_000_000_000L;

    private static final class Doubt {
        @Nullable Suspicion suspicion;

        /** Another member's verdict, which waits for this node's own probe. */
        Message.@Nullable Dead verdict;

        long verdictAt;

        /** Whether the member has been {@linkplain Suspicions#challenge challenged}, and has not answered since. */
        boolean challenged;
    }

    /** By name, with the suspects in the order of their suspicions. The member table bounds it. */
    private final Map<String, Doubt> doubts = new LinkedHashMap<>();

    private int suspects;

    /** Returns the number of suspicions. */
    int suspects() {
        return suspects;
    }

    /** Returns a copy of all suspicions, the oldest first. */
    List<Suspicion> suspicions() {
        List<Suspicion> all = new ArrayList<>(suspects);
        for (Doubt doubt : doubts.values()) {
            if (doubt.suspicion != null) {
                all.add(doubt.suspicion);
            }
        }
        return all;
    }

    @Nullable Suspicion suspicion(String member) {
        Doubt doubt = doubts.get(member);
        return doubt == null ? null : doubt.suspicion;
    }

    /** Adds a suspicion, or replaces that of an earlier incarnation. */
    void suspect(Suspicion suspicion) {
        Doubt doubt = open(suspicion.member());
        if (doubt.suspicion == null) {
            suspects++;
            doubts.remove(suspicion.member());
            doubts.put(suspicion.member(), doubt);
        }
        doubt.suspicion = suspicion;
    }

    /** Returns the verdict on that incarnation that waits for this node's probe; null if there is none. */
    Message.@Nullable Dead waitingVerdict(String member, long incarnation, long now) {
        Doubt doubt = doubts.get(member);
        return doubt != null
                        && doubt.verdict != null
                        && doubt.verdict.incarnation() == incarnation
                        && now - doubt.verdictAt < VERDICT_WAIT_NANOS
                ? doubt.verdict
                : null;
    }

    void holdVerdict(Message.Dead verdict, long now) {
        Doubt doubt = open(verdict.node());
        doubt.verdict = verdict;
        doubt.verdictAt = now;
    }

    void dropVerdict(String member) {
        Doubt doubt = doubts.get(member);
        if (doubt != null) {
            doubt.verdict = null;
        }
    }

    boolean isChallenged(String member) {
        Doubt doubt = doubts.get(member);
        return doubt != null && doubt.challenged;
    }

    void challenge(String member) {
        open(member).challenged = true;
    }

    void endChallenge(String member) {
        Doubt doubt = doubts.get(member);
        if (doubt != null) {
            doubt.challenged = false;
        }
    }

    void forget(String member) {
        Doubt doubt = doubts.remove(member);
        if (doubt != null && doubt.suspicion != null) {
            suspects--;
        }
    }

    private Doubt open(String member) {
        return doubts.computeIfAbsent(member, name -> new Doubt());
    }
}
