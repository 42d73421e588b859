package dev.hearsay.gossipsub;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why a neighbor has its score, and what was recently decided about it. An immutable snapshot.
 *
 * @param peer the neighbor
 * @param score the sum of the terms
 * @param standing what follows from the score
 * @param terms every term that is not zero
 * @param decisions the last 16 decisions at most, oldest first
 */
public record Explanation(PeerId peer, double score, Standing standing, List<Term> terms, List<Decision> decisions) {

    /** Copies the lists. */
    public Explanation {
        terms = List.copyOf(terms);
        decisions = List.copyOf(decisions);
    }

    /** How a neighbor is treated. From {@link #NO_MESH} on, each standing includes the restrictions before it. */
    public enum Standing {
        /** The peer is not connected, and no score is retained for it. */
        UNKNOWN("unknown"),
        /** The score is 0 or more, or the neighbor is a direct peer. */
        GOOD("in good standing"),
        /** The score is negative, so the neighbor is kept out of all meshes. */
        NO_MESH("kept out of the mesh"),
        /** No gossip is exchanged with the neighbor. */
        NO_GOSSIP("cut off from gossip"),
        /** The neighbor is not sent our own messages. */
        NO_PUBLISH("sent nothing"),
        /** The neighbor is ignored. */
        GRAYLISTED("graylisted");

        private final String text;

        Standing(String text) {
            this.text = text;
        }
    }

    /** The terms of GossipSub 1.1's score function. {@link Scoring} lists their weights. */
    public enum Kind {
        /** P1: the time that the neighbor has been in a topic's mesh. */
        TIME_IN_MESH("P1"),
        /** P2: messages that the neighbor delivered before any other. */
        FIRST_DELIVERIES("P2"),
        /** P3: the neighbor is in the mesh, and delivers too few messages. */
        MESH_DELIVERIES("P3"),
        /** P3b: the neighbor left the mesh while it delivered too few messages. */
        MESH_FAILURES("P3b"),
        /** P4: messages that were rejected or wrongly signed. */
        INVALID_MESSAGES("P4"),
        /** P5: reports by the application. */
        REPORTS("P5"),
        /** P6: too many neighbors share an IP address. */
        SHARED_ADDRESS("P6"),
        /** P7: grafts during a backoff, and messages that were announced but not sent. */
        BEHAVIOR("P7"),
        /** The correction that keeps the sum over all topics within its limit. */
        LIMIT("cap");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        /** Returns the specification's name for the term, such as {@code P4}. */
        public String label() {
            return label;
        }
    }

    /** What a peer can decide about a neighbor. */
    public enum Action {
        /** The neighbor entered a mesh. */
        GRAFTED("grafted"),
        /** The neighbor left a mesh. */
        PRUNED("pruned"),
        /** The neighbor asked to enter a mesh, and was refused. */
        REFUSED("refused"),
        /** The neighbor did something that counts against it. */
        PENALIZED("penalized"),
        /** The score fell below the graylist threshold. */
        GRAYLISTED("graylisted"),
        /** The score rose above the graylist threshold again. */
        RESTORED("restored");

        private final String text;

        Action(String text) {
            this.text = text;
        }
    }

    /**
     * One term of a score.
     *
     * @param kind which term
     * @param topic null if the term belongs to no topic
     * @param points its contribution to the score
     * @param detail what was counted, for people. Counts fade with time, and are rounded
     */
    public record Term(Kind kind, @Nullable String topic, double points, String detail) {
        @Override
        public String toString() {
            return kind.label + " " + tenths(points) + ": " + detail + on(topic);
        }
    }

    /**
     * One decision about a neighbor.
     *
     * @param ago how long before the snapshot it was made
     * @param action what was decided
     * @param topic null if the decision belongs to no topic
     * @param reason why, for people
     */
    public record Decision(
            Duration ago, Action action, @Nullable String topic, String reason) {
        @Override
        public String toString() {
            return tenths(ago.toMillis() / 1000.0) + " s ago " + action.text + on(topic) + ": " + reason;
        }
    }

    /** Returns the standing and its main cause, such as {@code graylisted: 4 invalid messages on "tx"}. */
    public String summary() {
        Term worst = null;
        for (Term term : terms) {
            if (term.kind != Kind.LIMIT && term.points < (worst == null ? 0 : worst.points)) {
                worst = term;
            }
        }
        return worst == null || standing == Standing.GOOD
                ? standing.text
                : standing.text + ": " + worst.detail + on(worst.topic);
    }

    /** Returns the summary and the score, and below them a line for each term and each decision. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(summary())
                .append(" (score ")
                .append(tenths(score))
                .append(')');
        terms.forEach(term -> text.append("\n  ").append(term));
        decisions.forEach(decision -> text.append("\n  ").append(decision));
        return text.toString();
    }

    private static String on(@Nullable String topic) {
        return topic == null ? "" : " on \"" + topic + "\"";
    }

    private static String tenths(double value) {
        long tenths = Math.round(Math.abs(value) * 10);
        return (value < 0 ? "-" : "") + tenths / 10 + "." + tenths % 10;
    }
}
