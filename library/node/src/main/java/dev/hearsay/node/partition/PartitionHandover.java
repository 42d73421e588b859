package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.core.Prng;
import dev.hearsay.node.partition.HandoverOutbox.Discard;
import dev.hearsay.node.partition.HandoverOutbox.Question;
import dev.hearsay.node.partition.HandoverOutbox.Question.Purpose;
import dev.hearsay.node.partition.HandoverOutbox.Timer;
import dev.hearsay.node.partition.Inventory.Holder;
import dev.hearsay.node.partition.Inventory.Item;
import dev.hearsay.node.partition.Slot.State;
import dev.hearsay.node.partition.Transfers.Transfer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The state machine that makes a node hold exactly the partitions that it owns. {@link Slot} lists the states of a
 * partition, and {@link HandoverPeers} those of a peer. The driver calls {@link #beforeInput} and {@link #afterInput} around
 * each other input.
 *
 * <pre>
 *   owner                       holder
 *    |&lt;------ inventory (offer) -|
 *    |--- take -----------------&gt;|   onRelease. Only the first take of an offer is granted
 *    |&lt;------------------ state -|
 *   onAcquire
 *    |&lt;------ inventory (offer) -|   repeated until the owner's copy replaces its own, which it then drops
 * </pre>
 *
 * For a partition that nobody offers, the owner sends an inventory to each peer: a survey. A peer answers "reserved" if it
 * is the owner, too, or is taking the partition. Otherwise it shows its copy, if any, and says when it last gave one away.
 *
 * <p>A change of the map cancels a survey. Of two owners that know each other, the later one is therefore refused, or finds
 * the partition held. Whole maps need not agree, so one dispute does not stop other partitions from moving.
 *
 * <p>Some members cannot be asked: a silent one, or those that a starting node has not met. A partition still moves then
 * if a peer is found working on it, because nobody else can be. {@link UnseenHolders} and {@link Outages} cover the
 * members that miss each other because one joins while the other is unresponsive.
 *
 * <p>A holder that may not have been the only one releases the partition and acquires it again: when it meets a rival copy,
 * and when it returns from an outage beyond the failover delay, because its successor may be gone by then.
 */
final class PartitionHandover {
    /** The pause after a setback doubles from the first time to the last. Guesses, like the other times. */
    private static final long FIRST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long LAST_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How often silent and unconfirmed peers are tried. An idle handover only looks at its clock, at {@link #PATIENCE_NANOS}. */
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** How many unseen holders are tried at each check. One that answers introduces the others. */
    private static final int MAX_CONTACTS = 4;

    /** How long an obstacle lasts before it is reported. An application may need this from its join to its {@code build()}. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** Once others have worked without a frozen member's states for this long, theirs count. */
    private static final long OUTDATED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How long a state that was sent at the end of a leave waits for its receipt: a round trip across an ocean. */
    private static final long RECEIPT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The node's monotonic clock, and the pool's time of day. */
    record Time(long nanos, long poolMillis) {}

    /**
     * RUNNING becomes LEAVING with {@link #leave}. Both become STOPPED when nothing is left to give, when the time is up,
     * or when the node stops or announces a restart.
     */
    private enum Phase {
        RUNNING,
        LEAVING,
        STOPPED
    }

    private final String self;
    private final int salt;
    private final HandoverSettings settings;
    private final HandoverOutbox out;
    private final HandoverPeers peers;
    private final Questions questions = new Questions();
    private final Transfers transfers;
    private final Moves moves = new Moves();
    private final Disputes disputes;

    /** The partitions that this node owns or has a copy of. */
    private final Map<Integer, Slot> slots = new TreeMap<>();

    /** The acquired partitions whose {@code onAcquire} has yet to end. */
    private final Set<Integer> loading = new TreeSet<>();

    /** Once a leave has timed out: when each state that was sent counts as lost, unless its owner shows it. */
    private final Map<Integer, Long> receiptsDue = new TreeMap<>();

    private final Map<Timer.Kind, Long> timers = new EnumMap<>(Timer.Kind.class);
    private PartitionMap map;
    private Phase phase = Phase.RUNNING;
    private Arrival.Stage arrival = Arrival.Stage.HELD;
    private @Nullable Survey survey;
    private @Nullable Discard stoppedFor;
    private boolean awaitsReceipts;

    /** Whether the failover delay has passed while this node was out of touch with at least half of the members. */
    private boolean cutOff;

    /** Once stopped: whom a member must ask that has missed the leave. */
    private List<Holder> successors = List.of();

    private Time now;
    private long progressedAt;
    private int comparisons;
    private long retryNanos = FIRST_RETRY_NANOS;

    PartitionHandover(
            String self,
            HandoverSettings settings,
            MessageConfig limits,
            PartitionMap map,
            Time now,
            HandoverOutbox out) {
        this.self = self;
        this.salt = 1 + Math.floorMod(Prng.mix(self.hashCode()), 1000);
        this.settings = settings;
        this.map = map;
        this.now = now;
        this.out = out;
        this.disputes = new Disputes(now.nanos);
        this.peers = new HandoverPeers(self, settings, map, now.nanos);
        this.transfers = new Transfers(limits);
    }

    /** Sets the time. A timer is always running, so one that is long overdue shows that the process was frozen. */
    void beforeInput(Time time) {
        now = time;
        long frozenFor = now.nanos - timers.getOrDefault(Timer.Kind.CHECK, now.nanos);
        if (frozenFor > settings.failoverDelay().toNanos() + OUTDATED_NANOS) {
            timers.remove(Timer.Kind.CHECK);
            slots.values().forEach(slot -> slot.outdate(now.nanos));
            restart();
        }
    }

    /** Takes the steps that the input has made possible. */
    void afterInput() {
        if (survey != null && survey.advance(peers, questions, now.nanos)) {
            conclude(survey);
        }
        if (phase == Phase.LEAVING && (slots.isEmpty() || lacksHeir())) {
            stop(Discard.NO_HEIR);
        }

        questions.begin(question -> out.ask(
                question, new Inventory(map, self, question.items()).withHolders(peers.unresponsive(now.nanos))));
        transfers.begin(
                member -> loading.size() > settings.loadConcurrency() && peers.inMap(member),
                now.nanos,
                transfer -> out.take(
                        transfer,
                        new Inventory(map, self, List.of(transfer.wanted())).withAllowance(transfer.allowance())));
        if (phase == Phase.STOPPED && slots.isEmpty()) {
            out.ended();
        }
    }

    private boolean lacksHeir() {
        return map.members().isEmpty() && arrival != Arrival.Stage.SEEKING_HEIR && !peers.mayGetHeir(now.nanos);
    }

    /** The failover delay limits the wait for a holder, but only the leave's own time limits the wait for a successor. */
    private List<String> awaitedPeers() {
        return phase == Phase.LEAVING && map.members().isEmpty()
                ? peers.mayBeHung()
                : peers.in(HandoverPeers.State.SILENT);
    }

    /**
     * The members have changed, and perhaps the map.
     *
     * @param retagged whether this member has changed its tags since its start
     */
    void follow(PartitionMap next, List<ClusterMember> members, Arrival.Stage stage, boolean retagged) {
        if (phase == Phase.STOPPED) {
            return;
        }
        List<String> silent = peers.in(HandoverPeers.State.SILENT);
        boolean changed = stage != arrival || next.version() != map.version() || timers.isEmpty();
        peers.follow(next, members, now.nanos);
        moves.follow(self, map, next, now.nanos);
        boolean entersEmptyMap = peers.inMap(self)
                && (map.members().isEmpty()
                        || (stage != arrival && map.members().equals(List.of(self))));
        if ((settings.amongService() && stage != arrival) || (retagged && entersEmptyMap)) {
            // The map may lack a holder. The catalog and new tags lag, and a member that has deregistered may still
            // work.
            members.forEach(member -> peers.add(member.name()));
        }
        boolean returns = cutOff && !map.members().containsAll(next.members());
        map = next;
        arrival = stage;
        if (returns) {
            cutOff = false;
            reacquire();
        }
        List<String> stillSilent = peers.in(HandoverPeers.State.SILENT);
        stillSilent.stream().filter(member -> !silent.contains(member)).forEach(out::checkGone);
        if (changed || !stillSilent.equals(silent)) {
            restart();
        }
        reportAbsentOwners();
    }

    // ---- timers

    private void wake(Timer.Kind kind, long at) {
        Long due = timers.get(kind);
        if ((phase != Phase.STOPPED || kind == Timer.Kind.RECEIPT) && (due == null || at - due < 0)) {
            timers.put(kind, at);
            out.schedule(new Timer(kind, at));
        }
    }

    void onTimer(Timer timer) {
        if (timers.remove(timer.kind(), timer.at())) {
            switch (timer.kind()) {
                case RETRY -> {
                    retryNanos = Math.min(2 * retryNanos, LAST_RETRY_NANOS);
                    attempt();
                }
                case CHECK -> check();
                case LEAVE -> stop(Discard.LEAVE_TIMEOUT);
                case RECEIPT -> askForReceipts();
            }
        }
    }

    private void check() {
        for (String member : peers.inSince(
                HandoverPeers.State.SILENT, now.nanos - settings.failoverDelay().toNanos())) {
            cutOff |= peers.in(HandoverPeers.State.SILENT).size()
                    > peers.running().size();
            out.failedOver(member);
            peers.endSilence(member, HandoverPeers.State.EXPIRED);
            restart();
        }
        // A paused process may be killed later, so its machine is asked again.
        List<String> silent = awaitedPeers();
        silent.forEach(out::checkGone);
        boolean awaitsMember = !silent.isEmpty()
                || !peers.unseenHolders(now.nanos).isEmpty()
                || peers.mayHaveMissedSuccessor(now.nanos);
        if (awaitsMember) {
            recheckVerdicts();
            peers.unseenAddresses(now.nanos).stream().limit(MAX_CONTACTS).forEach(out::contact);
        }
        boolean greeted = greet();
        reportAbsentOwners();
        if (!transfers.sources().isEmpty()) {
            report("states from " + transfers.sources() + " are still on their way, or in onRelease");
        }
        wake(Timer.Kind.CHECK, peers.nextExpiry(now.nanos + (greeted || awaitsMember ? CHECK_NANOS : PATIENCE_NANOS)));
    }

    /**
     * Compares member lists with each running member in turn. Behind a cut link, only a third member can tell the accused of
     * a verdict, or this node of the refutation. Gossip may have missed either, and the periodic push/pull can come after
     * the failover.
     */
    private void recheckVerdicts() {
        List<String> relays = peers.possibleRelays();
        if (!relays.isEmpty()) {
            out.compareMembers(relays.get(Math.floorMod(salt + comparisons++, relays.size())));
        }
    }

    /**
     * Asks the peers that are not known to run the handover, and those that have just shown another map: a survey that
     * waits for a paused member would not ask them again. Returns whether there are any.
     */
    private boolean greet() {
        List<String> unknown = peers.running().stream()
                .filter(member -> !peers.is(member, HandoverPeers.State.PRESENT) || disputes.isNew(member, now.nanos))
                .toList();
        unknown.forEach(member -> questions.add(Purpose.GREETING, member, List.of()));
        return !unknown.isEmpty();
    }

    private void reportAbsentOwners() {
        out.absentOwners(
                peers.inSince(HandoverPeers.State.ABSENT, now.nanos - PATIENCE_NANOS).stream()
                        .filter(peers::inMap)
                        .toList(),
                map);
    }

    void onGone(String member) {
        if (phase != Phase.STOPPED && awaitedPeers().contains(member)) {
            peers.onGone(member, now.nanos);
            restart();
        }
    }

    /** This process has just resumed after a pause. */
    void onPause(long nanos) {
        peers.onPause(nanos, now.nanos);
        if (nanos - Outages.SHORTEST_NANOS >= settings.failoverDelay().toNanos() && peers.hasPeers()) {
            reacquire();
        }
    }

    /** Releases the partitions that stay here. The survey that follows acquires them again. */
    private void reacquire() {
        slots.values().stream().filter(slot -> wants(slot.partition)).forEach(slot -> slot.release(out));
    }

    // ---- attempts

    private boolean owns(int partition) {
        return map.owns(self, partition);
    }

    private boolean wants(int partition) {
        return phase == Phase.RUNNING && owns(partition);
    }

    private void cancel() {
        survey = null;
        questions.cancel();
        transfers.cancel();
        timers.remove(Timer.Kind.RETRY);
        for (Slot slot : slots.values()) {
            if (phase != Phase.STOPPED && slot.source().filter(peers::isRunning).isPresent()) {
                continue;
            }
            slot.cancel();
            if (!wants(slot.partition)) {
                slot.transfers.clear();
            }
        }
        slots.values().removeIf(slot -> !slot.hasCopy() && slot.transfers.isEmpty());
    }

    /** Begins anew, because answers from before this moment may be wrong. */
    private void restart() {
        cancel();
        progressedAt = now.nanos;
        retryNanos = FIRST_RETRY_NANOS;
        wake(Timer.Kind.CHECK, peers.nextExpiry(now.nanos + CHECK_NANOS));
        attempt();
    }

    private void retry(String obstacle) {
        report(obstacle);
        wake(Timer.Kind.RETRY, now.nanos + retryNanos);
    }

    private void report(String obstacle) {
        if (now.nanos - progressedAt > PATIENCE_NANOS) {
            out.stalled(obstacle);
        }
    }

    /** Asks for the partitions that this node lacks, and offers those that it should not have. */
    private void attempt() {
        if (phase == Phase.RUNNING && arrival != Arrival.Stage.HELD) {
            List<Slot> wanted = new ArrayList<>();
            for (int partition : map.ownedBy(self)) {
                Slot slot = slots.computeIfAbsent(partition, Slot::new);
                long wait = slot.is(State.NONE) ? moves.waitNanos(partition, peers, now.nanos) : 0;
                if (wait > 0) {
                    wake(Timer.Kind.RETRY, now.nanos + wait);
                } else if (slot.is(State.NONE) || slot.is(State.RELEASED)) {
                    wanted.add(slot);
                }
            }
            if (!wanted.isEmpty() && survey == null) {
                survey = new Survey(wanted, now.nanos);
            } else if (!wanted.isEmpty()) {
                wake(Timer.Kind.RETRY, now.nanos + retryNanos);
            }
        }
        if (map.members().isEmpty() && !slots.isEmpty()) {
            // The states wait for the next member that takes part.
            slots.values().forEach(slot -> slot.release(out));
            greet();
            return;
        }
        offer(slots.values());
    }

    private void offer(Collection<Slot> copies) {
        Map<String, List<Item>> offers = new TreeMap<>();
        for (Slot slot : copies) {
            if (!owns(slot.partition) && !slot.is(State.TAKING)) {
                offers.computeIfAbsent(map.ownersOf(slot.partition).get(0), owner -> new ArrayList<>())
                        .add(show(slot));
            }
        }
        offers.forEach((owner, items) -> questions.add(Purpose.OFFER, owner, items));
    }

    private Item show(Slot slot) {
        return slot.item().withLoading(loading.contains(slot.partition));
    }

    void onAnswer(Question question, Inventory theirs) {
        String member = question.member();
        peers.onAnswer(member);
        peers.retractReports(member);
        onReport(member, theirs);
        Optional<String> unknown =
                theirs.peers().stream().filter(peers::awaitsNewsOf).findFirst();
        compareMaps(member, theirs);
        if (theirs.keyspace() != Inventory.keyspace(map)) {
            onUnanswered(question, member + " has another count or keyHash: all members must have the same settings");
        } else if (unknown.isPresent() && question.purpose() == Purpose.SURVEY) {
            onUnanswered(question, member + " sees " + unknown.get() + " running, and this member does not");
        } else {
            theirs.peers().forEach(peers::add);
            theirs.silent().forEach(peers::add);
            answered(question, theirs);
        }
    }

    private void onReport(String member, Inventory theirs) {
        peers.onReport(member, theirs, now.nanos);
        if (!peers.unseenHolders(now.nanos).isEmpty()) {
            wake(Timer.Kind.CHECK, now.nanos + CHECK_NANOS);
        }
    }

    private void compareMaps(String member, Inventory theirs) {
        boolean disagrees =
                theirs.version() != map.version() || theirs.peers().stream().anyMatch(peers::awaitsNewsOf);
        if (disputes.onInventory(member, disagrees, now.nanos)) {
            out.compareMembers(member);
        }
    }

    void onNoHandler(Question question) {
        peers.onNoHandler(question.member(), now.nanos);
        answered(question, new Inventory(map, question.member(), List.of()));
    }

    private void answered(Question question, Inventory theirs) {
        boolean current = questions.end(question);
        if (current && question.purpose() == Purpose.SURVEY) {
            requireNonNull(survey).outOfReach.addAll(peers.outOfReach(theirs));
            survey.onAnswer(question.member(), theirs, now.nanos);
        } else if (current && question.purpose() == Purpose.OFFER) {
            dropReplaced(theirs);
            List<Slot> remaining = question.items().stream()
                    .map(item -> slots.get(item.partition()))
                    .filter(Objects::nonNull)
                    .toList();
            if (remaining.stream().anyMatch(slot -> slot.is(State.DRAINING))) {
                retry("this member's onRelease has not returned, or waits for another callback");
            } else if (!remaining.isEmpty()) {
                retry(
                        question.member()
                                + " has not acquired its partitions: it is still loading others, has no onAcquire, or cannot reach all members");
            }
        }
    }

    void onUnanswered(Question question, String why) {
        boolean current = questions.end(question);
        if (current && question.purpose() == Purpose.SURVEY) {
            requireNonNull(survey).onUnanswered(why);
        } else if (current && question.purpose() == Purpose.OFFER) {
            retry(why);
        }
    }

    private void dropReplaced(Inventory owners) {
        for (Item theirs : owners.items()) {
            Slot slot = slots.get(theirs.partition());
            if (slot == null || owns(slot.partition) || !theirs.active() || !theirs.reserved()) {
                continue;
            }
            Item ours = slot.item();
            if (theirs.history().replaces(ours.history())) {
                releaseOrDrop(slot, ours.given() ? null : Discard.CONFLICT);
            }
        }
    }

    private void releaseOrDrop(Slot slot, @Nullable Discard why) {
        slot.release(out);
        if (slot.is(State.RELEASED)) {
            slot.drop(why, out);
            slots.remove(slot.partition);
            progressedAt = now.nanos;
        }
    }

    private void conclude(Survey over) {
        survey = null;
        boolean knowsAll = arrival == Arrival.Stage.ARRIVED
                && peers.in(HandoverPeers.State.SILENT).isEmpty();
        over.outOfReach.addAll(peers.unseenHolders(now.nanos));
        if (peers.mayHaveMissedSuccessor(now.nanos)) {
            over.outOfReach.add("members that joined during this member's outage");
        }
        Map<String, List<Item>> yields = new TreeMap<>();
        for (Slot slot : over.slots.values()) {
            String obstacle = slot.answers.stream()
                    .filter(copy -> copy.item().reserved())
                    .map(copy -> otherMap(copy.member()))
                    .findFirst()
                    .orElse(over.failure);
            if (obstacle == null && over.overtaken && !slot.foundHolder()) {
                obstacle = "partitions keep moving between other members";
            }
            if (obstacle == null && (slot.foundHolder() || (knowsAll && over.outOfReach.isEmpty()))) {
                slot.take().forEach(transfers::add);
                slot.yields()
                        .forEach(copy -> yields.computeIfAbsent(copy.member(), member -> new ArrayList<>())
                                .add(copy.item()));
                acquireIfComplete(slot);
            } else {
                slot.cancel();
                // An arrival and the end of a silence restart the handover by themselves.
                if (obstacle != null || knowsAll) {
                    retry(
                            obstacle != null
                                    ? obstacle
                                    : over.outOfReach + " may still hold partitions, and cannot be asked");
                }
            }
        }
        yields.forEach((member, items) -> questions.add(Purpose.YIELD, member, items));
    }

    private static String otherMap(String member) {
        return member + " has another map: all members must have the same settings and see the same members";
    }

    private void acquireIfComplete(Slot slot) {
        if (slot.acquireIfComplete(now, salt, out)) {
            loading.add(slot.partition);
        }
    }

    void onLoadEnded(int partition) {
        loading.remove(partition);
    }

    void onTooLarge(Transfer transfer, int size) {
        transfers.onTooLarge(transfer, size);
    }

    void onTaken(Transfer transfer, byte[] state, int expectedBytes) {
        transfers.onArrived(transfer, state, expectedBytes, now.nanos);
        progressedAt = now.nanos;
        end(transfer).ifPresent(slot -> {
            if (wants(slot.partition)) {
                acquireIfComplete(slot);
            } else {
                slot.keep(state);
                restart();
            }
        });
    }

    /** @param failure null if the member has refused */
    void onNotTaken(Transfer transfer, @Nullable String failure) {
        end(transfer).ifPresent(slot -> {
            if (failure == null) {
                slot.transfers.remove(transfer);
            }
            if (!wants(slot.partition)) {
                restart();
            } else if (slot.is(State.TAKING)) {
                slot.cancel();
                retry(failure == null ? otherMap(transfer.copy.member()) : failure);
            }
        });
    }

    /** Returns the slot that still wants the transfer. */
    private Optional<Slot> end(Transfer transfer) {
        transfers.onEnd(transfer);
        return Optional.ofNullable(slots.get(transfer.copy.item().partition()))
                .filter(slot -> slot.transfers.contains(transfer));
    }

    void onReleased(int partition, byte[] state) {
        Slot slot = requireNonNull(slots.get(partition));
        loading.remove(partition);
        slot.onReleased(state, out);
        if (phase == Phase.STOPPED) {
            giveUp(slot);
        } else if (owns(partition)) {
            progressedAt = now.nanos;
            wake(Timer.Kind.RETRY, now.nanos + FIRST_RETRY_NANOS);
        }
    }

    // ---- what other members ask

    Inventory onInventory(String from, Inventory asked) {
        long unmoved = moves.unmovedNanos(asked.items(), now.nanos);
        if (phase == Phase.STOPPED && slots.isEmpty()) {
            return new Inventory(
                    asked.keyspace(),
                    asked.version(),
                    List.of(),
                    List.of(),
                    self,
                    List.of(),
                    true,
                    unmoved,
                    0,
                    successors.stream()
                            .filter(holder -> holder.until() - now.nanos > 0)
                            .toList());
        }
        if (asked.keyspace() != Inventory.keyspace(map) || peers.awaitsNewsOf(from)) {
            // This node could not tell later askers about an unknown one, so that one has to wait.
            return new Inventory(
                    map,
                    self,
                    asked.items().stream()
                            .map(item -> Item.none(item.partition()).reserve())
                            .toList());
        }
        List<String> silent = peers.in(HandoverPeers.State.SILENT);
        peers.onAsked(from, now.nanos);
        onReport(from, asked);
        compareMaps(from, asked);
        reportAbsentOwners();
        if (phase != Phase.STOPPED && !peers.in(HandoverPeers.State.SILENT).equals(silent)) {
            restart();
        }
        List<Item> items = new ArrayList<>();
        for (Item theirs : asked.items()) {
            int partition = theirs.partition();
            Slot slot = slots.get(partition);
            if (slot != null && peers.isRunning(from)) {
                if (wants(partition)) {
                    slot.notice(theirs.history());
                }
                if (wants(partition) && arrival != Arrival.Stage.HELD && theirs.isSoleCopy() && slot.accepts(theirs)) {
                    accept(slot, new Slot.Copy(from, theirs));
                } else {
                    compare(slot, theirs);
                }
                if (theirs.given() && !peers.inMap(from)) {
                    // A leaving member keeps its outdated copy until the owner has the latest one.
                    slot.transfers.forEach(transfers::hurry);
                }
            }
            Item ours = slot == null ? Item.none(partition) : show(slot);
            if (owns(partition) || (slot != null && slot.is(State.TAKING))) {
                items.add(ours.reserve());
            } else if (slot != null) {
                items.add(ours);
            }
        }
        List<String> others = peers.running().stream()
                .filter(peer -> asked.version() != map.version() || !peers.inMap(peer))
                .toList();
        return new Inventory(
                asked.keyspace(),
                map.version(),
                items,
                others,
                self,
                silent,
                true,
                unmoved,
                0,
                peers.unresponsive(now.nanos));
    }

    private void accept(Slot slot, Slot.Copy offer) {
        if (survey != null && survey.slots.remove(slot.partition, slot) && survey.slots.isEmpty()) {
            survey = null;
            questions.cancel(Purpose.SURVEY);
        }
        transfers.add(slot.accept(offer));
    }

    private void compare(Slot slot, Item theirs) {
        if (!owns(slot.partition)) {
            if (theirs.active() && theirs.lineage().beats(slot.item().lineage())) {
                slot.release(out);
            }
        } else if (slot.is(State.ACTIVE)) {
            slot.meet(theirs, out);
        } else if (theirs.history().exists() && !slot.is(State.TAKING)) {
            // The last survey may have missed this copy.
            wake(Timer.Kind.RETRY, now.nanos + retryNanos);
        }
    }

    /** Returns false to refuse a take. Otherwise {@link HandoverOutbox#give} answers it. */
    boolean onTake(long request, String from, Inventory wanted) {
        Slot slot =
                wanted.keyspace() == Inventory.keyspace(map) && wanted.items().size() == 1
                        ? slots.get(wanted.items().get(0).partition())
                        : null;
        if (slot == null || owns(slot.partition)) {
            return false;
        }
        boolean first = !slot.item().given();
        boolean granted = slot.give(request, from, wanted.items().get(0), out);
        if (granted && first) {
            moves.onGiven(slot.partition, now.nanos);
        }
        return granted;
    }

    PartitionMap map() {
        return map;
    }

    List<String> silentPeers() {
        return phase == Phase.STOPPED ? List.of() : peers.in(HandoverPeers.State.SILENT);
    }

    long unmovedNanos(Item item) {
        return moves.unmovedNanos(List.of(item), now.nanos);
    }

    boolean holds(int partition) {
        return slots.containsKey(partition) && slots.get(partition).is(State.ACTIVE);
    }

    /** A request waits for a partition. Its transfer goes ahead, unless a member that stays can serve it meanwhile. */
    void hurry(int partition) {
        Slot slot = slots.get(partition);
        if (slot != null) {
            slot.transfers.stream()
                    .filter(transfer -> !transfer.served || !peers.inMap(transfer.copy.member()))
                    .forEach(transfers::hurry);
        }
    }

    /** Returns a better member to ask for a partition that this node does not hold. */
    Optional<String> likelyHolder(int partition) {
        Slot slot = slots.get(partition);
        return slot != null && owns(partition)
                ? slot.answers.stream()
                        .filter(copy -> copy.item().history().exists())
                        .max(Comparator.comparing(copy -> copy.item().active()))
                        .map(Slot.Copy::member)
                : map.ownersOf(partition).stream().findFirst();
    }

    // ---- the end

    /** Returns whether it has begun to leave, or has stopped. */
    boolean ending() {
        return phase != Phase.RUNNING;
    }

    /** Acquires nothing more, and stops when others have this node's partitions or when the time is up. */
    void leave(long nanos) {
        if (phase == Phase.RUNNING) {
            phase = Phase.LEAVING;
            restart();
        }
        wake(Timer.Kind.LEAVE, now.nanos + nanos);
    }

    /** Returns how many partitions of a stopped handover still wait for {@code onRelease} or a receipt. */
    int unsettled() {
        return phase == Phase.STOPPED ? slots.size() : 0;
    }

    /** Ends all work at once. The states wait until they are taken. */
    void releaseAll() {
        slots.values().forEach(slot -> slot.release(out));
    }

    /** Releases everything, and hands nothing over. The reason is null if a successor has the states. */
    void stop(@Nullable Discard why) {
        if (phase != Phase.STOPPED) {
            phase = Phase.STOPPED;
            stoppedFor = why;
            successors = peers.successors(now.nanos);
            cancel();
            timers.clear();
        }
        awaitsReceipts = why == Discard.LEAVE_TIMEOUT && !map.members().isEmpty();
        List.copyOf(slots.values()).forEach(this::giveUp);
    }

    /** Discards a copy, unless it may just have arrived. Owners confirm only when asked, and releases outlast the leave. */
    private void giveUp(Slot slot) {
        if (awaitsReceipts
                && slot.hasSentState()
                && receiptsDue.computeIfAbsent(slot.partition, any -> now.nanos + RECEIPT_NANOS) - now.nanos > 0) {
            wake(Timer.Kind.RECEIPT, now.nanos + FIRST_RETRY_NANOS);
        } else {
            releaseOrDrop(slot, stoppedFor);
        }
    }

    private void askForReceipts() {
        List.copyOf(slots.values()).forEach(this::giveUp);
        offer(slots.values().stream().filter(Slot::hasSentState).toList());
    }

    /** Takes over the states of an earlier handover on this node, and stops that. Returns false if they do not fit. */
    boolean succeed(PartitionHandover earlier) {
        boolean fits = Inventory.keyspace(earlier.map) == Inventory.keyspace(map);
        earlier.leave(0);
        earlier.releaseAll();
        if (fits) {
            earlier.slots.values().forEach(Slot::cancel);
            earlier.slots.forEach((partition, slot) -> slots.put(partition, slot.inherit()));
            moves.inherit(earlier.moves);
        }
        earlier.stop(fits ? null : Discard.STOPPED);
        return fits;
    }
}
