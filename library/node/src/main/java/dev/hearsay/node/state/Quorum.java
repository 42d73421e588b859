package dev.hearsay.node.state;

import java.util.Set;

/** A rule that says which members have to confirm. It is consulted at each step, because members come and go. */
interface Quorum {
    /**
     * What a quorum needs at one moment.
     *
     * @param members whose confirmations count, in the order in which they are asked
     * @param needed how many of them have to confirm
     * @param width how many are asked at first
     */
    record Demand(Set<String> members, int needed, int width) {}

    Demand demand(Roster roster, Tally tally);

    /** Returns how a reply counts. By default, the copy of a leaving member is good enough. */
    default Standing judge(ConfirmReply reply, Roster roster) {
        return reply.standing() == Standing.LEAVING ? Standing.CONFIRMED : reply.standing();
    }

    /** Returns whether a member must name the members that it knows, if they differ from those known here. */
    default boolean comparesRosters() {
        return false;
    }

    /** Returns what is needed, for an error message. */
    String describe(Demand demand);

    /** Any so many other members, whose copies outlive the writer. */
    record Copies(int count) implements Quorum {
        @Override
        public Demand demand(Roster roster, Tally tally) {
            return new Demand(roster.others, count, count);
        }

        @Override
        public Standing judge(ConfirmReply reply, Roster roster) {
            return reply.standing();
        }

        @Override
        public String describe(Demand demand) {
            int live = demand.members().size();
            return "it needs " + count + (count == 1 ? " other member" : " other members") + ", and " + live
                    + (live == 1 ? " is live" : " are live");
        }
    }

    /**
     * All other live members. A new member may be ready before the writer has heard of it. But the member from which it has
     * fetched the state knows it, so the write waits until the writer knows all whom the others know.
     */
    record All() implements Quorum {
        @Override
        public Demand demand(Roster roster, Tally tally) {
            return new Demand(roster.others, roster.others.size(), roster.others.size());
        }

        @Override
        public Standing judge(ConfirmReply reply, Roster roster) {
            return roster.accountsFor(reply.members()) ? Quorum.super.judge(reply, roster) : Standing.KNOWS_OTHERS;
        }

        @Override
        public boolean comparesRosters() {
            return true;
        }

        @Override
        public String describe(Demand demand) {
            return "it needs all live members";
        }
    }
}
