package dev.hearsay.core.detector;

import dev.hearsay.core.coordinate.Coordinates;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Sampling;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the helpers that ping a silent member. It draws twice as many as needed, and takes those with the shortest
 * path by their coordinates, as they answer soonest. The first helper stays random, because members that are close
 * together tend to fail together.
 */
final class HelperSelection {
    private static final int DRAWN_PER_HELPER = 2;

    private final NodeContext node;
    private final Coordinates coordinates;

    HelperSelection(NodeContext node, Coordinates coordinates) {
        this.node = node;
        this.coordinates = coordinates;
    }

    /** Returns up to {@code indirectProbes} members, without this node and the target. */
    List<Member> choose(Member target) {
        int count = node.config().indirectProbes();
        List<Member> drawn = Sampling.pickLive(
                node.table(),
                count * DRAWN_PER_HELPER,
                node.random(),
                m -> m.state() == MemberState.ALIVE
                        && !node.isSelf(m)
                        && !m.name().equals(target.name()));
        if (drawn.size() <= count || coordinates.of(target.name()) == null) {
            return drawn.subList(0, Math.min(count, drawn.size()));
        }
        List<Member> chosen = new ArrayList<>(drawn.subList(0, 1));
        drawn.subList(1, drawn.size()).stream()
                .sorted(Comparator.comparingLong(m -> detour(m, target)))
                .limit(count - 1L)
                .forEach(chosen::add);
        return chosen;
    }

    /** Returns the round trip by way of a helper. Helpers without a coordinate sort last. */
    private long detour(Member over, Member target) {
        long nanos = coordinates.detourNanos(over.name(), target.name());
        return nanos < 0 ? Long.MAX_VALUE : nanos;
    }
}
