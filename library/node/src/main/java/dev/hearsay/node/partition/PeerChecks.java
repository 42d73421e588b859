package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.node.partition.HandoffOutbox.Question.Purpose;
import dev.hearsay.node.partition.HandoffOutbox.Timer;
import dev.hearsay.node.partition.HandoffPeers.State;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Keeps {@link HandoffPeers} true: tries the peers that are silent, unconfirmed or unseen, or have another map. */
final class PeerChecks {
    /** How often such peers are tried. An idle handoff only looks at its clock, and less often. */
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** How many unseen holders are tried at each check. One that answers introduces the others. */
    private static final int MAX_CONTACTS = 4;

    private final HandoffPeers peers;
    private final Questions questions;
    private final HandoffClock clock;
    private final HandoffOutbox out;
    private final Disputes disputes;
    private int nextRelay;

    /** @param firstRelay differs between members, so that they do not all ask the same one */
    PeerChecks(HandoffPeers peers, Questions questions, HandoffClock clock, HandoffOutbox out, int firstRelay) {
        this.peers = peers;
        this.questions = questions;
        this.clock = clock;
        this.out = out;
        this.disputes = new Disputes(clock.nanos());
        this.nextRelay = firstRelay;
    }

    /** Tries the peers, and sets the timer for the next check. */
    void check(List<String> awaited, boolean surveying) {
        long now = clock.nanos();
        // A paused process may be killed later, so its machine is asked again.
        awaited.forEach(out::dial);
        boolean awaitsMember =
                !awaited.isEmpty() || !peers.unseenHolders(now).isEmpty() || peers.mayHaveMissedSuccessor(now);
        if (awaitsMember) {
            recheckVerdicts();
            peers.unseenAddresses(now).stream().limit(MAX_CONTACTS).forEach(out::contact);
        }
        boolean greeted = greet(surveying);
        checkWithin(greeted || awaitsMember ? CHECK_NANOS : HandoffClock.PATIENCE_NANOS);
    }

    void checkSoon() {
        checkWithin(CHECK_NANOS);
    }

    private void checkWithin(long nanos) {
        clock.wakeIn(Timer.Kind.CHECK, peers.nextExpiry(clock.nanos() + nanos) - clock.nanos());
    }

    /**
     * Compares member lists with each running member in turn. Behind a cut link, only a third member can tell the accused of
     * a verdict, or this node of the refutation. Gossip may have missed either, and the periodic push/pull can come after
     * the failover.
     */
    private void recheckVerdicts() {
        List<String> relays = peers.possibleRelays();
        if (!relays.isEmpty()) {
            out.compareMembers(relays.get(Math.floorMod(nextRelay++, relays.size())));
        }
    }

    /**
     * Asks the peers that are not known to run the handoff. Returns whether there are any.
     *
     * @param disputed whether to add those that have just shown another map, which a survey that waits for a paused member
     *     would not ask again. In a deploy that is nearly every peer, so a handoff that waits for nothing leaves them alone
     */
    boolean greet(boolean disputed) {
        List<String> unknown = peers.running().stream()
                .filter(member ->
                        !peers.is(member, State.PRESENT) || (disputed && disputes.isNew(member, clock.nanos())))
                .toList();
        unknown.forEach(member -> questions.add(Purpose.GREETING, member, List.of()));
        return !unknown.isEmpty();
    }

    /** Takes what a peer's question or answer shows of other members. */
    void onInventory(String member, Inventory theirs, PartitionMap map) {
        peers.onReport(member, theirs, clock.nanos());
        if (!peers.unseenHolders(clock.nanos()).isEmpty()) {
            checkSoon();
        }
        boolean disagrees =
                theirs.version() != map.version() || theirs.peers().stream().anyMatch(peers::awaitsNewsOf);
        if (disputes.onInventory(member, disagrees, clock.nanos())) {
            out.compareMembers(member);
        }
    }

    void reportAbsentOwners(PartitionMap map) {
        out.absentOwners(
                peers.inSince(State.ABSENT, clock.nanos() - HandoffClock.PATIENCE_NANOS).stream()
                        .filter(peers::inMap)
                        .toList(),
                map);
    }
}
