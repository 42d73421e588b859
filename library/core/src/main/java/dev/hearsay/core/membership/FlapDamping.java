package dev.hearsay.core.membership;

import dev.hearsay.core.Config;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Damps members that keep failing and coming back, after the route flap damping of RFC 2439. It also keeps the
 * {@link Reputation} of accusers.
 *
 * <pre>
 *   came back from the dead                                + {@value #RETURNED}
 *   refuted a suspicion that two or more shared            + {@value #REFUTED}
 *   refuted a lone accuser, soon after another one         + {@value #REFUTED_ONE}
 *   penalty                                                halves each flapHalfLife
 *   damped                                                 at a flap that leaves the penalty at flapThreshold or more
 *   shown again                                            flapMaxHold after its last flap, if it answers,
 *                                                          or once the penalty has faded to flapReuse
 * </pre>
 *
 * <p>Late in its hold a member is probed as often as any other, so one that goes on flapping stays out. The penalty
 * outlasts the hold: a member that relapses is damped at once.
 *
 * <p>A restart costs nothing, and ends the hold. A new process is recognized by its {@link ProcessId}, or,
 * if it announces none, by its join intent. Serf's agents show only the latter, as they continue
 * from the incarnation that the cluster remembers.
 *
 * <p>Flaps that only one accuser has caused do not count, so a bad accuser cannot get anybody damped. Nobody is damped
 * whose penalty is below {@value #AVERAGES} times the others' average: when many flap, the fault is the network's.
 * Being damped is a local view, which is not gossiped. So two nodes may disagree for a while on whether a member is
 * there, and a node that has just joined remembers no flaps. In return, nodes that damp and nodes that do not never
 * contradict each other.
 *
 * <p>Bounded: one entry a member, {@value #ACCUSERS} accusers in each.
 */
final class FlapDamping {
    /** The penalty for coming back without a restart: one flap, in thousandths. */
    static final int RETURNED = 1000;

    /** The penalty for refuting a suspicion that several members shared. A guess. */
    static final int REFUTED = 250;

    /** The penalty for refuting a lone accuser, if another member has accused it lately. A guess. */
    static final int REFUTED_ONE = 125;

    /** How many accusers of a member are remembered. */
    static final int ACCUSERS = 4;

    /** A member is damped only if its penalty is this many times the others' average. A guess. */
    static final int AVERAGES = 4;

    /** The highest penalty takes at least this many half-lives to fade to flapReuse. */
    private static final int MIN_HALVINGS = 5;

    /**
     * The ceiling of {@link #total}. No real sum comes near it, and a thousand times as much still fits into a long.
     */
    private static final long MAX_TOTAL = 1L << 50;

    private final Config config;
    private final long ceiling;
    private final Reputation reputation;
    private final Map<String, Flapper> flappers = new LinkedHashMap<>();
    private final Set<String> damped = new LinkedHashSet<>();

    /** The sum of all penalties, which decays as they do. It still includes those of forgotten members. */
    private final DecayingSum total;

    /** What is known against one member. */
    private final class Flapper {
        final DecayingSum penalty = new DecayingSum(config.flapHalfLifeNanos(), ceiling);
        /** Who accused it lately, and when. */
        final LinkedHashMap<String, Long> accusers = new LinkedHashMap<>();

        /** Who raised or shared the last suspicion, until it is refuted. */
        final List<String> suspicion = new ArrayList<>(ACCUSERS);

        /**
         * The penalty for its last flap, and the accuser that this proved wrong. Both are undone if it was a restart.
         */
        int lastPenalty;

        @Nullable String lastWrong;

        /** When it last came back from the dead, or was punished. */
        long lastFlap;

        /** Whether that flap has yet to be judged. The time cannot tell: after a pause, a backlog is read in one instant. */
        boolean unjudged;

        /** Whether its join intent has arrived ahead of the news that it is back. */
        boolean joined;

        /** Returns whether more than one member has accused it within a half-life. */
        boolean shared(long now) {
            accusers.values().removeIf(at -> now - at > config.flapHalfLifeNanos());
            return accusers.size() > 1;
        }

        void punish(int amount, long now) {
            penalty.add(amount, now);
            total.add(amount, now);
            lastPenalty = amount;
            flapped(now);
        }

        void flapped(long now) {
            lastFlap = now;
            unjudged = true;
        }

        /**
         * Returns whether this is the first news of a new process, which clears the last suspicion without a penalty.
         */
        boolean begins(boolean restarted) {
            boolean another = restarted || joined;
            joined = false;
            lastPenalty = 0;
            lastWrong = null;
            if (another) {
                suspicion.clear();
            }
            return another;
        }
    }

    FlapDamping(Config config) {
        this.config = config;
        this.ceiling = ceiling(config);
        this.reputation = new Reputation(config);
        this.total = new DecayingSum(config.flapHalfLifeNanos(), MAX_TOTAL);
    }

    /** Returns the highest penalty. It lasts for flapMaxHold, and is at least flapThreshold. */
    private static long ceiling(Config config) {
        long halvings = Math.min(30, config.flapMaxHoldNanos() / Math.max(1, config.flapHalfLifeNanos()));
        return Math.max(config.flapThreshold(), (long) config.flapReuse() << Math.max(MIN_HALVINGS, halvings));
    }

    private boolean off() {
        return config.flapThreshold() == 0;
    }

    /** Returns whether that member's record lets its accusations count. */
    boolean credible(String accuser, long now) {
        return off() || reputation.credible(accuser, now);
    }

    /** Records a credible accusation. */
    void accused(String member, String accuser, long now) {
        if (off()) {
            return;
        }
        Flapper flapper = flappers.computeIfAbsent(member, any -> new Flapper());
        flapper.accusers.remove(accuser);
        if (flapper.accusers.size() == ACCUSERS) {
            flapper.accusers.remove(flapper.accusers.keySet().iterator().next());
        }
        flapper.accusers.put(accuser, now);
        if (flapper.suspicion.size() < ACCUSERS && !flapper.suspicion.contains(accuser)) {
            flapper.suspicion.add(accuser);
        }
    }

    /** Credits the accusers of a member that was given up, if there were several. */
    void givenUp(String member, long now) {
        Flapper flapper = flappers.get(member);
        if (flapper != null && flapper.suspicion.size() > 1) {
            flapper.suspicion.forEach(accuser -> reputation.right(accuser, now));
        }
    }

    /** Records a refutation. A lone accuser counts as wrong; several count as a flap of the member. */
    void refuted(String member, boolean restarted, long now) {
        Flapper flapper = flappers.get(member);
        if (flapper == null || flapper.begins(restarted)) {
            return;
        }
        if (flapper.suspicion.size() > 1) {
            flapper.punish(REFUTED, now);
        } else if (flapper.shared(now)) {
            flapper.punish(REFUTED_ONE, now);
        }
        proveWrong(flapper, member, now);
    }

    private void proveWrong(Flapper flapper, String member, long now) {
        if (flapper.suspicion.size() == 1) {
            flapper.lastWrong = flapper.suspicion.get(0);
            reputation.wrong(flapper.lastWrong, member, now);
        }
        flapper.suspicion.clear();
    }

    /** Records that a member which had failed or left is back. */
    void returned(String member, boolean restarted, long now) {
        Flapper flapper = flappers.get(member);
        if (flapper == null || flapper.begins(restarted)) {
            return;
        }
        flapper.flapped(now);
        proveWrong(flapper, member, now);
        if (flapper.shared(now)) {
            flapper.punish(RETURNED, now);
        }
    }

    /**
     * Handles a join intent, which shows that the member's return is a restart. The intent usually follows the return,
     * but may precede it.
     */
    void joined(Member member) {
        Flapper flapper = flappers.get(member.name());
        if (flapper == null) {
            return;
        }
        if (member.claimed() != MemberState.ALIVE) {
            flapper.joined = true;
            return;
        }
        flapper.penalty.takeBack(flapper.lastPenalty);
        total.takeBack(flapper.lastPenalty);
        flapper.lastPenalty = 0;
        if (flapper.lastWrong != null) {
            reputation.notWrong(flapper.lastWrong, member.name());
            flapper.lastWrong = null;
        }
    }

    /** Decides whether a member that has announced a new incarnation is damped from here on. */
    boolean judge(Member known, boolean restarted, int live, long now) {
        Flapper flapper = flappers.get(known.name());
        if (flapper != null && flapper.unjudged) {
            flapper.unjudged = false;
            if (flapsTooOften(flapper, live, now)) {
                damped.add(known.name());
            }
        }
        if (restarted) {
            damped.remove(known.name());
        }
        return damped.contains(known.name());
    }

    /** Returns whether its penalty is above the threshold and far above the others' average. */
    private boolean flapsTooOften(Flapper flapper, int live, long now) {
        long own = flapper.penalty.value(now);
        long others = Math.max(0, total.value(now) - own);
        // This node and the member itself are not among the others.
        return own >= config.flapThreshold() && own * Math.max(1, live - 2) >= AVERAGES * others;
    }

    /** Returns the damped members. */
    List<Member> damped(MemberTable table) {
        if (damped.isEmpty()) {
            return List.of();
        }
        List<Member> members = new ArrayList<>(damped.size());
        for (String name : damped) {
            Member member = table.find(name);
            if (member != null) {
                members.add(member);
            }
        }
        return members;
    }

    /** Ends the hold of a damped member if it is due. Returns whether it has. */
    boolean release(Member member, long now) {
        Flapper flapper = flappers.get(member.name());
        boolean due = flapper == null
                || flapper.penalty.value(now) <= config.flapReuse()
                || (member.claimed() == MemberState.ALIVE && now - flapper.lastFlap >= config.flapMaxHoldNanos());
        return due && damped.remove(member.name());
    }

    /**
     * Returns whether a damped member is probed. Each accusation costs the cluster gossip, so the first third of a hold
     * has no probes.
     */
    boolean onProbation(Member member, long now) {
        Flapper flapper = flappers.get(member.name());
        return member.claimed().live() && (flapper == null || now - flapper.lastFlap >= config.flapMaxHoldNanos() / 3);
    }

    /** Forgets members whose penalties and accusations have faded. */
    void sweep(long now) {
        flappers.values()
                .removeIf(flapper -> !flapper.shared(now)
                        && flapper.accusers.isEmpty()
                        && flapper.suspicion.isEmpty()
                        && flapper.penalty.value(now) < REFUTED / 4);
        reputation.sweep(now);
    }

    /** Forgets a member. */
    void forgotten(String member) {
        flappers.remove(member);
        reputation.forgotten(member);
        damped.remove(member);
    }
}
