package dev.hearsay.core.state;

import dev.hearsay.core.Address;
import dev.hearsay.core.Prng;
import dev.hearsay.core.dissemination.TokenBucket;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Peers;
import dev.hearsay.core.membership.Peers.Ability;
import dev.hearsay.core.membership.Sampling;
import dev.hearsay.core.membership.SummedTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The members that take part in shared state, and how much each may be sent when it asks. */
final class Partners {
    /** Least budgets kept before those that are full are forgotten. */
    private static final int FEW = 64;

    private final String self;
    private final SummedTable table;
    private final Peers peers;
    private final Prng random;
    private final long bytesPerSecond;

    /** Of members that were sent something a moment ago. Looked up only. */
    private final Map<String, TokenBucket> budgets = new LinkedHashMap<>();

    /** The others in the order of {@link #successors}, while the table has that sum and so many live members. */
    private List<Member> circle = List.of();

    private long circleSum;
    private int circleLive;

    Partners(NodeContext node, long bytesPerSecond) {
        this.self = node.name();
        this.table = node.table();
        this.peers = node.peers();
        this.random = node.random();
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Up to so many live ones at random; nobody who has said that it stops. */
    List<Member> pick(int count) {
        return Sampling.pickLive(table, count, random, this::stays);
    }

    /** Returns one of those at random, but none with these names; null if there is no other. */
    @Nullable Member pickExcept(Set<String> names) {
        int live = table.live();
        int first = live == 0 ? 0 : random.below(live);
        for (int i = 0; i < live; i++) {
            Member member = table.at((first + i) % live);
            if (stays(member) && !names.contains(member.name())) {
                return member;
            }
        }
        return null;
    }

    /** Up to so many of those, who follow this node in the circle of names. It looks at all, so it is for small pools. */
    List<Member> successors(int count) {
        if (circleSum != table.sum() || circleLive != table.live()) {
            circleLive = table.live();
            circleSum = table.sum();
            circle = circle();
        }
        return circle.subList(0, Math.min(count, circle.size()));
    }

    private List<Member> circle() {
        List<Member> all = new ArrayList<>();
        for (int i = 0; i < table.live(); i++) {
            if (stays(table.at(i))) {
                all.add(table.at(i));
            }
        }
        all.sort(Comparator.comparing((Member member) -> member.name().compareTo(self) < 0)
                .thenComparing(Member::name));
        return all;
    }

    private boolean stays(Member member) {
        return takesPart(member) && peers.restartNanos(member.meta()) == 0;
    }

    /** How many live ones there are, of which no more than so many are counted. */
    int count(int most) {
        int count = 0;
        for (int i = 0; i < table.live() && count < most; i++) {
            count += takesPart(table.at(i)) ? 1 : 0;
        }
        return count;
    }

    /** How many members are live, of whatever kind. */
    int live() {
        return table.live();
    }

    /** Returns the member of that name; null unless it is live and takes part. */
    @Nullable Member live(String name) {
        Member known = table.find(name);
        return known != null && known.state().live() && takesPart(known) ? known : null;
    }

    /**
     * The member at that address; null if there is none. Whoever sends something lives, whatever this node takes it for: else two that disagree
     * about that would never be in step.
     */
    @Nullable Member at(Address address) {
        Member known = table.find(address);
        return known != null && known.claimed() != MemberState.LEFT && takesPart(known) ? known : null;
    }

    /** What that member may be sent. */
    TokenBucket budget(Member member, long now) {
        if (budgets.size() > Math.max(FEW, table.size())) {
            budgets.values().removeIf(budget -> budget.full(now));
        }
        return budgets.computeIfAbsent(member.name(), name -> new TokenBucket(bytesPerSecond));
    }

    private boolean takesPart(Member member) {
        return !member.name().equals(self) && peers.can(member, Ability.STATE);
    }
}
