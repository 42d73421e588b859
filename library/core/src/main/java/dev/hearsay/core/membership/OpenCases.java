package dev.hearsay.core.membership;

import dev.hearsay.core.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What this node holds against other members, in one record for each. The record goes when the member refutes, is listed as
 * dead or left, or is forgotten. Its parts are independent:
 *
 * <pre>
 *   part           begins with                                  also ends
 *   suspicion      an accusation
 *   held verdict   a verdict on a member that may be alive      when a probe fails, or after 10 s
 *   challenge      a sign that the member has failed            when the member answers
 *   silences       an own accusation that is not trusted        when the member answers
 * </pre>
 */
final class OpenCases {
    private static final long HOLD_NANOS = 10_000_000_000L;

    private static final class Case {
        @Nullable Suspicion suspicion;

        Message.@Nullable Dead verdict;
        long verdictAt;
        boolean challenged;
        int silences;
        long answersAtSilence;

        boolean holdsVerdict(long incarnation, long now) {
            return verdict != null && verdict.incarnation() == incarnation && now - verdictAt < HOLD_NANOS;
        }
    }

    /** By name, with the suspects in the order of their suspicions. The member table bounds it. */
    private final Map<String, Case> cases = new LinkedHashMap<>();

    private int suspects;
    private long answers;

    // ---- suspicions

    int suspects() {
        return suspects;
    }

    /** Returns a copy of all suspicions, the oldest first. */
    List<Suspicion> suspicions() {
        List<Suspicion> all = new ArrayList<>(suspects);
        for (Case open : cases.values()) {
            if (open.suspicion != null) {
                all.add(open.suspicion);
            }
        }
        return all;
    }

    @Nullable Suspicion suspicion(String member) {
        Case open = cases.get(member);
        return open == null ? null : open.suspicion;
    }

    /** Returns whether the member is a suspect that {@link Suspicion#wasRefused}. */
    boolean wasRefused(String member) {
        Suspicion suspicion = suspicion(member);
        return suspicion != null && suspicion.wasRefused();
    }

    /** Adds a suspicion, or replaces that of an earlier incarnation. */
    void suspect(Suspicion suspicion) {
        Case open = caseOf(suspicion.member());
        if (open.suspicion == null) {
            suspects++;
            // Moves the record to the end.
            cases.remove(suspicion.member());
            cases.put(suspicion.member(), open);
        }
        open.suspicion = suspicion;
    }

    // ---- held verdicts

    /** Returns the held verdict on the member's listed incarnation; null if there is none. */
    Message.@Nullable Dead heldVerdict(Member member, long now) {
        Case open = cases.get(member.name());
        return open != null && open.holdsVerdict(member.incarnation(), now) ? open.verdict : null;
    }

    /** Holds a verdict. Returns false, and changes nothing, if one on the same incarnation is held already. */
    boolean holdVerdict(Message.Dead verdict, long now) {
        Case open = caseOf(verdict.node());
        if (open.holdsVerdict(verdict.incarnation(), now)) {
            return false;
        }
        open.verdict = verdict;
        open.verdictAt = now;
        return true;
    }

    void dropHeldVerdict(String member) {
        Case open = cases.get(member);
        if (open != null) {
            open.verdict = null;
        }
    }

    // ---- challenges

    boolean isChallenged(String member) {
        Case open = cases.get(member);
        return open != null && open.challenged;
    }

    void challenge(String member) {
        caseOf(member).challenged = true;
    }

    /**
     * Counts a silence of the member, and returns how many have followed each other. Returns 0 without counting if nobody has
     * answered since the last one, because this node may be deaf.
     */
    int countSilence(String member) {
        Case open = caseOf(member);
        boolean heardOthers = open.answersAtSilence != answers;
        open.answersAtSilence = answers;
        return heardOthers ? ++open.silences : 0;
    }

    void onAnswer(String member) {
        answers++;
        Case open = cases.get(member);
        if (open != null) {
            open.challenged = false;
            open.silences = 0;
        }
    }

    // ---- the whole record

    void forget(String member) {
        Case open = cases.remove(member);
        if (open != null && open.suspicion != null) {
            suspects--;
        }
    }

    private Case caseOf(String member) {
        return cases.computeIfAbsent(member, name -> new Case());
    }
}
