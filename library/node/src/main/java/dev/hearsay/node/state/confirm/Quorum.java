package dev.hearsay.node.state.confirm;

import dev.hearsay.node.presence.SilentMembers;
import java.util.Set;

/** A rule that says which members have to confirm. It is consulted at each step, because members come and go. */
public interface Quorum {
    /**
     * What a quorum needs at one moment.
     *
     * @param members whose confirmations count, in the order in which they are asked
     * @param needed how many of them have to confirm
     * @param width how many are asked at first
     */
    public record Demand(Set<String> members, int needed, int width) {}

    Demand demand(Confirmers confirmers, Tally tally);

    /** Returns how a reply counts. By default, the copy of a leaving member is good enough. */
    default Standing judge(ConfirmReply reply, Confirmers confirmers) {
        return reply.standing() == Standing.LEAVING ? Standing.CONFIRMED : reply.standing();
    }

    /** Returns whether a member must name the members that it knows, if they differ from those known here. */
    default boolean comparesConfirmers() {
        return false;
    }

    /** Returns whether a round waits until its deadline for a member to return, if it has none to ask. */
    default boolean awaitsMembers() {
        return false;
    }

    /** Returns what is needed, for an error message. */
    String describe(Demand demand);

    /**
     * The default of writes: one other member, unless none can be expected to take the write. If all others are leaving or
     * refuse, the write has as many copies as it can get.
     */
    record SecondCopy() implements Quorum {
        @Override
        public Demand demand(Confirmers confirmers, Tally tally) {
            Set<String> others = confirmers.othersInRegionFirst();
            boolean needed = others.isEmpty() ? confirmers.mayBeCutOff() : !tally.allRefuse(others);
            return new Demand(others, needed ? 1 : 0, 1);
        }

        @Override
        public Standing judge(ConfirmReply reply, Confirmers confirmers) {
            return reply.standing();
        }

        @Override
        public boolean awaitsMembers() {
            return true;
        }

        @Override
        public String describe(Demand demand) {
            return demand.members().isEmpty()
                    ? "it needs a copy at another member, and no other member is responding: "
                            + SilentMembers.ifStopped("force-leave it")
                    : "it needs a copy at another member";
        }
    }

    /**
     * The other members that have to confirm a write.
     *
     * @param copies how many at least. A leaving member does not count, because its copy may not outlive the writer
     * @param all whether all live members have to confirm as well. A new member may be ready before the writer has heard of
     *     it. But the member from which it has fetched the state knows it, so the write waits until the writer knows all
     *     whom the others know
     */
    record Others(int copies, boolean all) implements Quorum {
        public Others {
            if (copies < 0) {
                throw new IllegalArgumentException("members is " + copies + ": must be 0 or more");
            }
        }

        @Override
        public Demand demand(Confirmers confirmers, Tally tally) {
            Set<String> others = confirmers.others();
            if (others.isEmpty() && copies == 0) {
                return new SecondCopy().demand(confirmers, tally);
            }
            int forCopies = copies + tally.confirmedLeavers(others);
            int forReaders = all ? others.size() : 0;
            int needed = Math.max(forCopies, forReaders);
            return new Demand(others, needed, needed);
        }

        @Override
        public boolean awaitsMembers() {
            return copies == 0;
        }

        @Override
        public Standing judge(ConfirmReply reply, Confirmers confirmers) {
            if (!all) {
                return reply.standing();
            }
            return confirmers.accountsFor(reply.members())
                    ? Quorum.super.judge(reply, confirmers)
                    : Standing.KNOWS_OTHERS;
        }

        @Override
        public boolean comparesConfirmers() {
            return all;
        }

        @Override
        public String describe(Demand demand) {
            int live = demand.members().size();
            if (all && demand.needed() <= live) {
                return "it needs all live members";
            }
            if (copies == 0) {
                return new SecondCopy().describe(demand);
            }
            int leaving = demand.needed() - copies;
            return "it needs " + copies + (copies == 1 ? " other member" : " other members") + ", and " + live
                    + (live == 1 ? " is live" : " are live")
                    + (leaving == 0 ? "" : " (" + leaving + " leaving)");
        }
    }
}
