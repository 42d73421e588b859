package dev.hearsay.sim;

import dev.hearsay.core.Config;
import dev.hearsay.core.Event;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Incarnation;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.sim.table.Names;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks what must hold after every event. It looks only at the node that acted, and only at the entries that it
 * changed, so each change costs constant time.
 *
 * <ol>
 *   <li>In each node's table, a member's incarnation never goes back.
 *   <li>Nobody but the member itself raises its incarnation.
 *   <li>Nobody declares a member dead that is up and reachable, with the exceptions below.
 *   <li>A node believes itself alive, or to have left because it was told to.
 *   <li>Replaying a node's member events gives its member list ({@link EventReplay}).
 *   <li>The counts of a table are the counts of its content.
 *   <li>No packet exceeds {@link Config#packetBytes()}, no table {@link Config#maxMembers()}.
 * </ol>
 *
 * <p>A member that was down, paused or cut off is excused until a {@linkplain #grace grace period} after the fault, so
 * that old suspicions can run out. So is a member that loses packets, is slow or has a clock that drifts by more than a
 * tenth, and its own verdicts are excused too. The same holds for a grace period after its uplink has dropped a packet,
 * or delayed one for half a probe timeout. A cut link excuses its ends only while too few others can probe across it.
 *
 * <p>Some false verdicts are allowed, but must be taken back within a grace period. That applies while the network
 * loses, corrupts or delays packets at random, and for a grace period after. It applies when a node reads what waited
 * during a pause or block, which may be news of a real death. And it applies to the former address of a member that was
 * restarted elsewhere. While more than a third of all packets are lost, there is no such deadline: every transmission
 * of a refutation may be lost, and push/pull times out. A damped member is shown again only after its hold.
 *
 * <p>With an {@link Adversary}, the first three invariants do not hold, and there are members that nobody started.
 */
public final class Invariants {
    private static final long NEVER = Long.MIN_VALUE;
    private static final long ALWAYS = Long.MAX_VALUE;
    /** A refutation among few members is sent seven times. At this loss, one in 2,000 never arrives. */
    private static final double HEAVY_LOSS = 1.0 / 3;

    /** Enough to see a delay that one packet in twenty has. Rarer ones excuse nothing. */
    private static final int LATENCY_SAMPLES = 64;

    private final Engine engine;
    private final boolean hostile;
    private final Names names;
    private final long[] excusedUntil;
    private final long[] distrustedUntil;
    private final long[] readsOldAt;
    private final long grace;
    private final Queue<Verdict> verdicts = new PriorityQueue<>(Comparator.comparingLong(Verdict::deadline));
    private final EventReplay replay = new EventReplay();
    private final Set<String> sharedNames = new LinkedHashSet<>();
    private int falseVerdicts;
    private long lossyUntil = NEVER;
    private long heavyLossUntil = NEVER;

    /** A false verdict, which must be taken back by the deadline. */
    private record Verdict(long deadline, SimNode observer, SimNode subject, Member verdict) {}

    Invariants(Engine engine, boolean hostile) {
        this.engine = engine;
        this.hostile = hostile;
        this.excusedUntil = new long[engine.nodes().size()];
        this.distrustedUntil = new long[excusedUntil.length];
        this.readsOldAt = new long[excusedUntil.length];
        Arrays.fill(excusedUntil, NEVER);
        Arrays.fill(distrustedUntil, NEVER);
        Arrays.fill(readsOldAt, NEVER);
        this.names = Names.of(engine.nodes());
        this.grace = grace(engine.config(), excusedUntil.length);
    }

    /**
     * Returns how long after a fault its victims may still be declared dead, in nanoseconds: the longest suspicion
     * there is, and half as long again for its news to spread.
     */
    static long grace(Config config, int nodes) {
        int digits = Integer.toString(nodes).length();
        long suspicion = config.protocolPeriodNanos() * config.suspicionMult() * config.suspicionMaxMult() * digits;
        return suspicion + suspicion / 2;
    }

    /** Notes that several machines have this name. The first three invariants do not apply to such a name. */
    void share(String name) {
        sharedNames.add(name);
    }

    /** Excuses whatever others believe of the node from here on. */
    void excuse(SimNode node) {
        excusedUntil[node.index()] = ALWAYS;
    }

    /** Excuses whatever the node believes of others from here on. */
    void distrust(SimNode node) {
        distrustedUntil[node.index()] = ALWAYS;
    }

    /** Trusts the node's verdicts again after a grace period. */
    void trust(SimNode node, long now) {
        distrustedUntil[node.index()] = now + grace;
    }

    /**
     * Notes that the node is reading inputs that have waited. It may hear of an old death before it hears of the
     * return.
     */
    void readsOld(SimNode node, long now) {
        readsOldAt[node.index()] = now;
    }

    /** Excuses the node and its verdicts until a grace period after its uplink is free. */
    void congested(SimNode node, long until) {
        int at = node.index();
        excusedUntil[at] = Math.max(excusedUntil[at], until + grace);
        distrustedUntil[at] = Math.max(distrustedUntil[at], until + grace);
    }

    /** Returns whether any network loses packets, or delays or corrupts them. An ack after the protocol period is as good as lost. */
    boolean lossy() {
        long longest = engine.config().protocolPeriodNanos() / 2;
        return engine.links().networks().stream()
                .anyMatch(network -> network.lossy()
                        || IntStream.range(0, LATENCY_SAMPLES)
                                .anyMatch(i -> network.latency().nanos(Prng.mix(i + 1L)) > longest));
    }

    /** Notes that the network has stopped losing packets. */
    void lossEnds(long now) {
        lossyUntil = now + grace;
        if (losesHeavily()) {
            heavyLossUntil = lossyUntil;
        }
    }

    private boolean losesHeavily() {
        return engine.links().networks().stream()
                .anyMatch(network -> network.loss() + network.corruption() > HEAVY_LOSS);
    }

    /** Ends the node's excuse after a grace period. */
    void endExcuse(SimNode node, long now) {
        int at = node.index();
        excusedUntil[at] = excusedUntil[at] == ALWAYS ? now + grace : Math.max(excusedUntil[at], now + grace);
    }

    /** Checks a member that a node is about to add to its table, or to change. */
    void changed(SimNode observer, @Nullable Member before, Member after) {
        replay.changed(after.name(), before, after);
        if (sharedNames.contains(after.name())) {
            if (after.name().equals(observer.name())) {
                ownEntry(observer, after);
            }
            return;
        }
        if (!hostile && before != null && Incarnation.newer(before.incarnation(), after.incarnation())) {
            throw violated(
                    observer, "the incarnation of " + after.name() + " went back: from " + before + " to " + after);
        }
        int index = names.number(after.name());
        SimNode subject = index < 0 ? null : engine.nodes().get(index);
        if (hostile && subject != observer) {
            return;
        }
        if (subject == null) {
            throw violated(observer, "there is no member of that name: " + after);
        }
        if (!subject.name().equals(after.name())) {
            // The machine's present process has another name.
            return;
        }
        if (subject == observer) {
            ownEntry(observer, after);
            return;
        }
        if (after.incarnation() > subject.lastIncarnation) {
            throw violated(
                    observer,
                    after.name() + " never had the incarnation of " + after + ", but at most "
                            + subject.lastIncarnation);
        }
        boolean declaredDead = after.state() == MemberState.DEAD
                && (before == null || before.state().live());
        if (declaredDead && isFalse(observer, subject)) {
            if (forbidsVerdict(observer, subject) && after.address().equals(subject.address())) {
                throw violated(observer, after.name() + " is up and reachable, but declared dead: " + after);
            }
            falseVerdicts++;
            long hold = after.damped() ? engine.config().flapMaxHoldNanos() : 0;
            verdicts.add(new Verdict(engine.now() + hold + grace, observer, subject, after));
        }
    }

    private boolean isFalse(SimNode observer, SimNode subject) {
        return subject.isUp()
                && engine.now() > excusedUntil[subject.index()]
                && engine.now() > distrustedUntil[observer.index()]
                && !engine.links().keysDiffer(observer.index(), subject.index())
                && !lacksHelpers(subject);
    }

    /** Returns whether a verdict would be false, and not even allowed for a while. */
    boolean forbidsVerdict(SimNode observer, SimNode subject) {
        return !hostile
                && isFalse(observer, subject)
                && engine.now() > lossyUntil
                && engine.now() != readsOldAt[observer.index()]
                && !lossy();
    }

    /** Notes that a node is about to forget a member. */
    void removed(String name, @Nullable Member before) {
        replay.changed(name, before, null);
    }

    /** Notes an event of the node that is acting. */
    void emitted(Event event) {
        replay.emitted(event);
    }

    /**
     * Returns whether a member is at one end of a cut link, and all helpers that the other end picks may be unable to
     * probe it. A helper may be unlisted until its own excuse ends, and a suspicion from that time runs as long again.
     */
    private boolean lacksHelpers(SimNode member) {
        List<Cut> cuts = engine.links().cuts();
        IntPredicate severed = node -> cuts.stream().anyMatch(cut -> cut.severs(node));
        if (!severed.test(member.index())) {
            return false;
        }
        int others = excusedUntil.length - 2;
        long able = IntStream.range(0, excusedUntil.length)
                .filter(node -> engine.now() - grace > excusedUntil[node] && !severed.test(node))
                .filter(node -> engine.nodes().get(node).isUp()
                        && !engine.nodes().get(node).isLeaving())
                .count();
        return others - able >= Math.min(others, engine.config().indirectProbes());
    }

    /** Returns how often an observer declared a member dead that was up and reachable. */
    int falseVerdicts() {
        return falseVerdicts;
    }

    private void checkTakenBack(Verdict verdict) {
        SimNode subject = verdict.subject;
        if (verdict.observer.isUp() && engine.now() <= excusedUntil[verdict.observer.index()]) {
            // An observer that is paused or blocked can take nothing back.
            verdicts.add(new Verdict(engine.now() + grace, verdict.observer, subject, verdict.verdict));
            return;
        }
        boolean excused = !subject.isUp()
                || engine.now() <= excusedUntil[subject.index()]
                || engine.now() <= distrustedUntil[verdict.observer.index()]
                || verdict.deadline <= heavyLossUntil
                || losesHeavily();
        if (!excused && verdict.observer.isUp() && !lacksHelpers(subject)) {
            Member now = verdict.observer.sees(subject.name());
            if (now != null && now.equals(verdict.verdict)) {
                throw violated(verdict.observer, "it has kept a false verdict for too long: " + now);
            }
        }
    }

    private void ownEntry(SimNode node, Member self) {
        node.hasHad(self.incarnation());
        boolean fits = self.state() == MemberState.ALIVE || (self.state() == MemberState.LEFT && node.isLeaving());
        if (!fits) {
            throw violated(node, "it believes itself to be " + self);
        }
    }

    /** Checks a node after it has acted. */
    void after(SimNode node) {
        String untold = replay.takeUntold();
        if (untold != null) {
            throw violated(node, "a member has changed without an event: " + untold);
        }
        Verdict oldest = verdicts.peek();
        if (oldest != null && engine.now() > oldest.deadline) {
            verdicts.remove();
            checkTakenBack(oldest);
        }
        SimProcess process = node.process();
        if (process == null) {
            return;
        }
        MemberTable table = process.core().members();
        if (table.size() > engine.config().maxMembers()) {
            throw violated(node, "it knows " + table.size() + " members: more than maxMembers");
        }
        if (table instanceof CheckedTable watched) {
            if (watched.live() != watched.countedLive() || watched.size() != watched.countedSize()) {
                throw violated(
                        node,
                        "its table counts " + watched.live() + " live of " + watched.size() + ", but holds "
                                + watched.countedLive() + " of " + watched.countedSize());
            }
        }
    }

    /** Checks the length of a packet. */
    void packet(SimNode node, int bytes) {
        if (bytes > engine.config().packetBytes()) {
            throw violated(node, "it sends " + bytes + " bytes in one packet");
        }
    }

    private InvariantViolation violated(SimNode node, String what) {
        return engine.violated(node, what);
    }
}
