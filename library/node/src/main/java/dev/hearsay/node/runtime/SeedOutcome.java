package dev.hearsay.node.runtime;

import dev.hearsay.api.JoinResult;
import java.util.List;

/**
 * What one address of a seed has answered.
 *
 * @param tried false if a live member has the address, so that it needed no attempt
 */
public record SeedOutcome(JoinResult.Seed result, Kind kind, boolean tried) {
    /** Decisions depend on the kind, never on an error's text. */
    public enum Kind {
        /** It is this node. */
        SELF(""),
        /** It is a member. */
        JOINED(""),
        /** It is a member that has said that it is not ready. */
        STARTING(""),
        /** Nothing shows that a member is there. A proxy without a backend also closes connections without an answer. */
        ABSENT(""),
        /** It accepts connections but does not answer, as a paused or overloaded member does. */
        STALLED(""),
        REFUSED_KEY("key"),
        REFUSED_CERTIFICATE("certificate"),
        REFUSED_TRANSPORT("transport"),
        /** It has sent a refusal, such as for another datacenter. */
        REFUSED_POLICY("settings");

        private final String subject;

        Kind(String subject) {
            this.subject = subject;
        }

        /** Returns whether a pool is there that does not admit this node. */
        public boolean refused() {
            return !subject.isEmpty();
        }

        /** Returns whether no member has answered there. */
        public boolean unanswered() {
            return this == ABSENT || this == STALLED;
        }

        /** Returns what was refused, as a noun; empty if nothing was. */
        public String subject() {
            return subject;
        }
    }

    /** Returns the outcome of a seed, or a source, that has no address. */
    public static SeedOutcome unresolved(String seed, String error) {
        return new SeedOutcome(new JoinResult.Seed(seed, "", false, 0, error), Kind.ABSENT, true);
    }

    /** Returns the attempts among the outcomes, as the application sees them. */
    public static JoinResult toResult(List<SeedOutcome> outcomes) {
        return new JoinResult(outcomes.stream()
                .filter(SeedOutcome::tried)
                .map(SeedOutcome::result)
                .toList());
    }

    /** Returns a copy of another kind. */
    public SeedOutcome withKind(Kind other) {
        return new SeedOutcome(result, other, tried);
    }
}
