package dev.hearsay.node.service;

import dev.hearsay.core.Event;
import dev.hearsay.core.Reach;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.PublishedView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.pcollections.TreePSet;

/**
 * Finds the failures that may be this node's own. A node that is cut off sees all others fail, although their services
 * run and may be reachable. Such a node doubts the failures that it sees, and those just before. It doubts them for a
 * little longer afterwards, because the members return one by one. On the loop.
 */
final class Isolation {
    /** Protocol periods before and after. Membership needs eight to notice that it is alone. */
    private static final int MARGIN_PERIODS = 10;

    /**
     * What the node cannot tell. Immutable.
     *
     * @param members the failed members that may be running
     * @param cutOff whether no other member answers at present
     * @param fromSeveral whether the node has lost more than one member at once, so that the fault is probably its own
     */
    record Doubt(String self, TreePSet<String> members, boolean cutOff, boolean fromSeveral) {}

    private final NodeLoop loop;
    private final String self;
    private final long marginNanos;
    private final Consumer<Doubt> onChange;

    /** When members have failed, the oldest first. */
    private final Map<String, Long> recentFailures = new LinkedHashMap<>();

    private Doubt doubt;
    private boolean alone;
    private Runnable cancelEnd = () -> {};

    Isolation(NodeLoop loop, String self, long periodNanos, Consumer<Doubt> onChange) {
        this.loop = loop;
        this.self = self;
        this.marginNanos = MARGIN_PERIODS * periodNanos;
        this.onChange = onChange;
        this.doubt = none(self);
    }

    static Doubt none(String self) {
        return new Doubt(self, TreePSet.empty(), false, false);
    }

    void onEvents(List<Event> events) {
        long now = loop.nanoTime();
        for (Event event : events) {
            if (event instanceof Event.ReachChanged changed) {
                alone = changed.reach() == Reach.ALONE;
            } else if (event instanceof Event.MemberFailed failed) {
                recentFailures.put(failed.member().name(), now);
            } else if (event instanceof Event.MemberJoined joined) {
                recentFailures.remove(joined.member().name());
            } else if (event instanceof Event.MemberLeft) {
                // A farewell shows that this node was not cut off until now.
                recentFailures.clear();
            }
        }
        recentFailures.values().removeIf(at -> now - at > marginNanos);
        if (doubt.cutOff() || !recentFailures.isEmpty()) {
            review(loop.snapshot());
        }
    }

    private void review(PublishedView view) {
        List<Member> live = view.members().subList(0, view.live());
        // In a cluster of three, members fail before membership notices that it is alone.
        if (alone || live.stream().allMatch(this::isSelfOrSuspect)) {
            cancelEnd.run();
            TreePSet<String> members = doubt.members().plusAll(recentFailures.keySet());
            Stream<String> lost = Stream.concat(members.stream(), live.stream().map(Member::name))
                    .filter(name -> !name.equals(self));
            set(new Doubt(self, members, true, lost.distinct().limit(2).count() == 2));
        } else if (doubt.cutOff()) {
            set(new Doubt(self, doubt.members(), false, doubt.fromSeveral()));
            cancelEnd = loop.schedule(() -> set(none(self)), marginNanos);
        }
    }

    private boolean isSelfOrSuspect(Member member) {
        return member.state() == MemberState.SUSPECT || member.name().equals(self);
    }

    private void set(Doubt next) {
        if (!next.equals(doubt)) {
            doubt = next;
            onChange.accept(next);
        }
    }
}
