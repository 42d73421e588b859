package dev.hearsay.core.state.spread;

import dev.hearsay.core.Address;
import dev.hearsay.core.Prng;
import dev.hearsay.core.dissemination.TokenBucket;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.Membership;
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
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Picks among the members that take part in shared state, and keeps a byte budget for the answers to each. */
public final class Partners {
    /** Full budgets are forgotten once there are more budgets than this and than members. */
    private static final int MIN_BUDGETS = 64;

    private final String self;
    private final SummedTable table;
    private final Peers peers;
    private final @Nullable Membership membership;
    private final Prng random;
    private final long bytesPerSecond;
    private final NodeContext node;
    private @Nullable PacketSources sources;

    /** By name, for members that were recently sent something. */
    private final Map<String, TokenBucket> budgets = new LinkedHashMap<>();

    /** The other members in the order of {@link #successors}, cached for one {@link #version}. */
    private List<Member> circle = List.of();

    private long circleVersion;

    public Partners(NodeContext node, @Nullable Membership membership, long bytesPerSecond) {
        this.membership = membership;
        this.self = node.name();
        this.table = node.table();
        this.peers = node.peers();
        this.random = node.random();
        this.bytesPerSecond = bytesPerSecond;
        this.node = node;
    }

    public PacketSources sources() {
        if (sources == null) {
            sources = new PacketSources(node);
        }
        return sources;
    }

    /** Returns up to {@code count} random live partners, without those that have announced a restart. */
    public List<Member> pick(int count) {
        return Sampling.pickLive(table, count, random, this::stays);
    }

    /** Returns one partner as {@link #pick} does, but none with these names; null if there is no other. */
    public @Nullable Member pickExcept(Set<String> names) {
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

    /** Like {@link #pickExcept}, but falls back to a member that is listed as failed only because it has been flapping. */
    public @Nullable Member pickSuccessor(Set<String> except) {
        Member successor = pickExcept(except);
        for (int i = table.live(); successor == null && i < table.size(); i++) {
            Member member = table.at(i);
            if (member.claimed().live() && stays(member) && !except.contains(member.name())) {
                successor = member;
            }
        }
        return successor;
    }

    /** Returns the member of that name if it is live and stays, and otherwise null. */
    public @Nullable Member staying(String name) {
        Member member = table.find(name);
        return member != null && member.claimed().live() && stays(member) ? member : null;
    }

    /** Returns the partners that stay and are not suspected, each with the number of its process. */
    public Map<String, Integer> responsive() {
        Map<String, Integer> processes = new LinkedHashMap<>();
        for (Member member : listed()) {
            if (member.claimed() == MemberState.ALIVE && stays(member)) {
                processes.put(member.name(), process(member));
            }
        }
        return processes;
    }

    /** Returns whether the member is live or merely damped. */
    public boolean isRunning(String name) {
        Member known = table.find(name);
        return known != null && known.claimed().live() && takesPart(known);
    }

    /** Returns the first {@code count} of the {@link #successors()}. */
    public List<Member> successors(int count) {
        List<Member> all = successors();
        return all.subList(0, Math.min(count, all.size()));
    }

    /** Returns the partners in the circle of names, from this node on. It sorts them after each change of the member list. */
    List<Member> successors() {
        if (circleVersion != version()) {
            circleVersion = version();
            circle = circle();
        }
        return circle;
    }

    /** Returns all partners in the member list, including those that have failed or left. */
    public List<Member> listed() {
        List<Member> all = new ArrayList<>();
        for (int i = 0; i < table.size(); i++) {
            if (takesPart(table.at(i))) {
                all.add(table.at(i));
            }
        }
        return all;
    }

    /** Returns the number of a member's process; 0 if it announces none. */
    public int process(Member member) {
        return peers.process(member.meta());
    }

    /** Returns a number that changes with the member list. */
    public long version() {
        return table.sum() + table.live();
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

    /**
     * Returns the names of up to {@code count} live members that take part, which may include this node. They are chosen
     * by a hash of the name, so all nodes with the same member list get the same sample.
     */
    public List<String> commonSample(int count) {
        TreeMap<Long, String> least = new TreeMap<>();
        least.put(SummedTable.identity(self, 0), self);
        for (int i = 0; i < table.live(); i++) {
            Member member = table.at(i);
            long hash = SummedTable.identity(member.name(), 0);
            if ((least.size() < count || hash < least.lastKey()) && takesPart(member)) {
                least.put(hash, member.name());
            }
            if (least.size() > count) {
                least.pollLastEntry();
            }
        }
        return List.copyOf(least.values());
    }

    private boolean stays(Member member) {
        return takesPart(member) && peers.restartNanos(member.meta()) == 0;
    }

    /** Counts the live partners, but stops at {@code most}. */
    public int count(int most) {
        int count = 0;
        for (int i = 0; i < table.live() && count < most; i++) {
            count += takesPart(table.at(i)) ? 1 : 0;
        }
        return count;
    }

    /** Returns whether a partner is listed as failed since that time or later. */
    public boolean anyFailedSince(long time) {
        for (int i = table.live(); i < table.size(); i++) {
            Member member = table.at(i);
            if (member.state() == MemberState.DEAD && member.since() - time >= 0 && stays(member)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether no other member is listed, not even one that has failed or left. */
    public boolean listsOnlySelf() {
        return table.size() <= 1;
    }

    /** Returns whether this node sends packets over UDP. Otherwise each receiver takes a connection. */
    boolean hasDatagrams() {
        Member me = table.find(self);
        return me != null && peers.can(me, Ability.DATAGRAMS);
    }

    /** Returns the number of live members, whether they take part or not. */
    public int live() {
        return table.live();
    }

    /** Returns the member of that name; null unless it is live and takes part. */
    public @Nullable Member live(String name) {
        Member known = table.find(name);
        return known != null && known.state().live() && takesPart(known) ? known : null;
    }

    /**
     * Returns the partner at that address, or null. A member that sends something is alive, so one that is listed as
     * failed counts too. Otherwise two members that disagree about that would never get in sync.
     */
    public @Nullable Member at(Address address) {
        Member known = table.find(address);
        return known != null && known.claimed() != MemberState.LEFT && takesPart(known) ? known : null;
    }

    /** Returns the process that waits at another address for this member's name, if it takes part; otherwise the member. */
    public Member latestProcess(Member member, long now) {
        Member successor = membership == null ? null : membership.successor(member, now);
        return successor != null && takesPart(successor) ? successor : member;
    }

    /** Returns the budget for answers to that member. */
    public TokenBucket budget(Member member, long now) {
        if (budgets.size() > Math.max(MIN_BUDGETS, table.size())) {
            budgets.values().removeIf(budget -> budget.full(now));
        }
        return budgets.computeIfAbsent(member.name(), name -> new TokenBucket(bytesPerSecond));
    }

    private boolean takesPart(Member member) {
        return !member.name().equals(self) && peers.can(member, Ability.STATE);
    }
}
