package dev.hearsay.core.membership;

import dev.hearsay.core.Config;
import dev.hearsay.core.Outbox;
import java.util.List;

/**
 * What Hearsay adds to memberlist's suspicions: members that hear an accusation probe the suspect themselves, so that
 * confirmations and refutations come sooner. The default methods are memberlist's protocol, which
 * {@link Config#secondOpinions()} chooses with 0.
 */
interface SecondOpinions {
    static SecondOpinions of(NodeContext node, Doubts doubts, Suspicions.Prober prober) {
        return node.config().secondOpinions() > 0 ? new Given(node, doubts, prober) : new SecondOpinions() {};
    }

    /** Returns the shortest timeout of a new suspicion, for which this node's probe has already waited that long. */
    default long shortestTimeout(long min, long waited) {
        return min;
    }

    /** Decides whether this node probes the member that another one accuses. */
    default void onAccusation(Suspicion suspicion, long now, Outbox out) {}

    /** Looks for members that have failed together with a new suspect. */
    default void lookForOthers(long now, Outbox out) {}

    /** Returns the suspicions that nobody else could confirm. */
    default List<Suspicion> unanimous() {
        return List.of();
    }

    /** Returns what a member's state in another member's list counts as. */
    default MemberState countAs(MemberState listed) {
        return MemberState.SUSPECT;
    }

    /** Sets the timer for {@link #remind}. The deadline is that far away, and more than one protocol period. */
    default void planReminder(Suspicion suspicion, long delay, Outbox out) {}

    /** Tells a suspect once more that it is accused, within the last period before its deadline. */
    default void remind(Member member, Suspicion suspicion, long now, Outbox out) {}

    /** The protocol with second opinions. */
    record Given(NodeContext node, Doubts doubts, Suspicions.Prober prober) implements SecondOpinions {
        /** The probes are spread over this time, so that they do not all arrive at the same moment. */
        private static final long SPREAD_NANOS = 10_000_000;

        /**
         * The timeout grows with the cluster so that gossip can reach the suspect. Second opinions tell it directly, so
         * that growth may overlap the probe. The timeout of a small cluster always remains, and a node in poor health
         * deducts nothing.
         */
        @Override
        public long shortestTimeout(long min, long waited) {
            if (node.health().score() > 0) {
                return min;
            }
            long period = node.config().protocolPeriodNanos();
            return Math.max(
                    Suspicion.minTimeout(node.config().suspicionMult(), 1, period), min - Math.min(waited, period));
        }

        /** About {@link Config#secondOpinions()} of all members probe at once, but none in poor health. */
        @Override
        public void onAccusation(Suspicion suspicion, long now, Outbox out) {
            int others = Math.max(1, node.table().live() - 2);
            if (node.health().score() == 0
                    && node.random().below(others) < node.config().secondOpinions()
                    && !node.health().away(now, now, out)) {
                suspicion.probeIn(node.random().delayBelow(SPREAD_NANOS), now, out);
            }
        }

        @Override
        public void lookForOthers(long now, Outbox out) {
            prober.onNewSuspect(now, out);
        }

        /** All unsuspected members accuse. That takes at least two, because a single one may be cut off. */
        @Override
        public List<Suspicion> unanimous() {
            int survivors = node.table().live() - doubts.suspects();
            if (survivors < 2 || survivors > node.config().confirmations()) {
                return List.of();
            }
            List<Suspicion> unanimous = doubts.suspicions();
            unanimous.removeIf(suspicion -> aliveAccusers(suspicion) < survivors);
            return unanimous;
        }

        private int aliveAccusers(Suspicion suspicion) {
            int alive = 0;
            for (String name : suspicion.accusers()) {
                Member accuser = node.table().find(name);
                alive += accuser != null && accuser.claimed() == MemberState.ALIVE ? 1 : 0;
            }
            return alive;
        }

        @Override
        public MemberState countAs(MemberState listed) {
            return listed;
        }

        @Override
        public void planReminder(Suspicion suspicion, long delay, Outbox out) {
            long period = node.config().protocolPeriodNanos();
            out.schedule(delay - period + node.random().delayBelow(period / 2), suspicion.timer());
        }

        /**
         * An accuser probes the member anyway. Gossip misses each member with a probability of e^-m, at m sends a member
         * (Demers et al. 1987, section 1.4). So among many suspicions, some node misses a refutation that all others
         * have heard.
         */
        @Override
        public void remind(Member member, Suspicion suspicion, long now, Outbox out) {
            if (!suspicion.accusedBy(node.name()) && suspicion.reminderDue()) {
                prober.remind(member, now, out);
            }
        }
    }
}
