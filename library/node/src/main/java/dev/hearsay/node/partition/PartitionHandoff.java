package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.core.Prng;
import dev.hearsay.node.partition.HandoffClock.Time;
import dev.hearsay.node.partition.HandoffOutbox.Discard;
import dev.hearsay.node.partition.HandoffOutbox.Question;
import dev.hearsay.node.partition.HandoffOutbox.Question.Purpose;
import dev.hearsay.node.partition.HandoffOutbox.Timer;
import dev.hearsay.node.partition.Inventory.Holder;
import dev.hearsay.node.partition.Inventory.Item;
import dev.hearsay.node.partition.Slot.State;
import dev.hearsay.node.partition.Transfers.Transfer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The state machine that makes a node hold exactly the partitions that it owns. {@link Slot} lists the states of a
 * partition, and {@link HandoffPeers} those of a peer. {@link Offers} is the holder's side of a move. The driver calls
 * {@link #beforeInput} and {@link #afterInput} around each other input.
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
 * if a peer is found working on it, because nobody else can be. Otherwise {@code onAcquire} waits, but the owner fetches a
 * leaving member's copy at once, and parks it. {@link UnseenHolders} and {@link Outages} cover the
 * members that miss each other because one joins while the other is unresponsive.
 *
 * <p>A holder that may not have been the only one releases the partition and acquires it again: when it meets a rival copy,
 * and when it returns from an outage beyond the failover delay, because its successor may be gone by then.
 */
final class PartitionHandoff {
    /** Once others have worked without a frozen member's states for this long, theirs count. */
    private static final long OUTDATED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * What the handoff works towards. Only a running one acquires partitions.
     *
     * <pre>
     *   from               to        when
     *   Running            Leaving   {@link #leave}
     *   Leaving            Stranded  the map is empty, the wait for a new owner is over, and the states may stay
     *   Leaving, Stranded  Stopped   nothing is left to give, or the wait is over and the states may not stay
     *   any                Stopped   {@link #stop}: the node stops or restarts, or another handoff takes this one's place
     * </pre>
     */
    private sealed interface Phase {}

    private record Running() implements Phase {}

    /** @param mayStay whether states without a new owner stay, because the node runs on and may still meet one */
    private record Leaving(boolean mayStay) implements Phase {}

    /** The leave has stopped waiting. Its states go to any member that enters the map. */
    private record Stranded(boolean mayStay, Discard why) implements Phase {}

    /** @param successors whom a member must ask that has missed the leave */
    private record Stopped(List<Holder> successors) implements Phase {}

    /**
     * Whether other members may have taken this node's partitions over. That can happen in any phase.
     *
     * <pre>
     *   IN_TOUCH  to CUT_OFF   the failover delay has passed while this node was out of touch with most of its peers
     *   CUT_OFF   to IN_TOUCH  a member answers again or has ended, or a long pause ends: see {@link #reacquire}
     * </pre>
     */
    private enum Contact {
        IN_TOUCH,
        CUT_OFF
    }

    private final String self;
    private final HandoffSettings settings;
    private final HandoffOutbox out;
    private final HandoffPeers peers;
    private final Questions questions = new Questions();
    private final Transfers transfers;
    private final Moves moves = new Moves();
    private final HandoffClock clock;
    private final PeerChecks checks;
    private final Offers offers;
    private final Slots slots;
    private PartitionMap map;
    private Phase phase = new Running();
    private Contact contact = Contact.IN_TOUCH;

    /** The driver's last word on what this node may acquire. Like the map, it is an input. */
    private Arrival.Stage arrival = Arrival.Stage.HELD;

    private @Nullable PartitionSurvey survey;

    PartitionHandoff(
            String self,
            HandoffSettings settings,
            MessageConfig limits,
            PartitionMap map,
            Time now,
            HandoffOutbox out) {
        this.self = self;
        int salt = 1 + Math.floorMod(Prng.mix(self.hashCode()), 1000);
        this.settings = settings;
        this.map = map;
        this.out = out;
        this.clock = new HandoffClock(now, out);
        this.peers = new HandoffPeers(self, settings, map, clock.nanos());
        this.transfers = new Transfers(limits);
        this.slots = new Slots(salt, out);
        this.checks = new PeerChecks(peers, questions, clock, out, salt);
        this.offers = new Offers(self, slots, moves, questions, clock, out);
    }

    /** Sets the time. A timer is always running, so one that is long overdue shows that the process was frozen. */
    void beforeInput(Time time) {
        clock.set(time);
        if (clock.overdueNanos(Timer.Kind.CHECK) > settings.failoverDelay().toNanos() + OUTDATED_NANOS) {
            clock.cancel(Timer.Kind.CHECK);
            slots.all().forEach(slot -> slot.outdate(clock.nanos()));
            restart();
        }
    }

    /** Takes the steps that the input has made possible. */
    void afterInput() {
        if (survey != null && survey.advance(peers, questions, clock.nanos())) {
            PartitionSurvey over = survey;
            survey = null;
            over.conclude(arrival == Arrival.Stage.ARRIVED, peers, questions, clock, slot -> {
                slot.transfers.forEach(transfers::add);
                slots.acquireIfComplete(slot, clock.time());
            });
        }
        if (isLeaving() && (slots.isEmpty() || lacksHeir())) {
            endWait(Discard.NO_HEIR, true);
        }

        questions.begin(question -> out.ask(
                question,
                new Inventory(map, self, question.items())
                        .withHolders(peers.unresponsive(clock.nanos()))
                        .withDigest(peers.digest())));
        transfers.begin(
                member -> slots.loads() > settings.loadConcurrency() && peers.inMap(member),
                clock.nanos(),
                transfer -> out.take(
                        transfer,
                        new Inventory(map, self, List.of(transfer.wanted())).withAllowance(transfer.allowance())));
        if (phase instanceof Stopped && slots.isEmpty()) {
            out.ended();
        } else if (isStranded() && slots.all().stream().allMatch(slot -> slot.is(State.RELEASED))) {
            out.stranded();
        }
    }

    private boolean lacksHeir() {
        return map.members().isEmpty() && arrival != Arrival.Stage.SEEKING_HEIR && !peers.mayGetHeir(clock.nanos());
    }

    /** The failover delay limits the wait for a holder, but only the leave's own time limits the wait for a successor. */
    private List<String> awaitedPeers() {
        return isLeaving() && map.members().isEmpty() ? peers.mayBeHung() : peers.silent();
    }

    /**
     * The members have changed, and perhaps the map.
     *
     * @param retagged whether this member has changed its tags since its start
     */
    void follow(PartitionMap next, List<ClusterMember> members, Arrival.Stage stage, boolean retagged) {
        if (phase instanceof Stopped) {
            return;
        }
        List<String> silent = peers.silent();
        boolean changed = stage != arrival || next.version() != map.version() || clock.isIdle();
        noteCutOff();
        // Any member shows the end of an isolation. The one that has held the partitions meanwhile may be gone.
        boolean returns = contact == Contact.CUT_OFF
                && (peers.lacksAnyOf(members) || !map.members().containsAll(next.members()));
        peers.follow(next, members, clock.nanos());
        moves.follow(self, map, next, clock.nanos());
        boolean entersEmptyMap = peers.inMap(self)
                && (map.members().isEmpty()
                        || (stage != arrival && map.members().equals(List.of(self))));
        if ((settings.amongService() && stage != arrival) || (retagged && entersEmptyMap)) {
            // The map may lack a holder. The catalog and new tags lag, and a member that has deregistered may still
            // work.
            members.forEach(member -> peers.add(member.name()));
        }
        map = next;
        arrival = stage;
        if (returns) {
            reacquire();
        }
        List<String> stillSilent = peers.silent();
        stillSilent.stream().filter(member -> !silent.contains(member)).forEach(out::dial);
        if (changed || returns || !stillSilent.equals(silent)) {
            restart();
        }
        checks.reportAbsentOwners(map);
    }

    // ---- timers

    void onTimer(Timer timer) {
        if (clock.expire(timer)) {
            switch (timer.kind()) {
                case RETRY -> attempt();
                case CHECK -> check();
                case LEAVE -> timeOut();
                case RECEIPT -> offers.askForReceipts(map);
            }
        }
    }

    private void check() {
        noteCutOff();
        for (String member : peers.inSince(
                HandoffPeers.State.SILENT,
                clock.nanos() - settings.failoverDelay().toNanos())) {
            out.failedOver(member);
            peers.endSilence(member, HandoffPeers.State.EXPIRED);
            restart();
        }
        if (contact == Contact.CUT_OFF) {
            // If those peers have ended meanwhile, only a refusal shows the end of the isolation.
            peers.in(HandoffPeers.State.EXPIRED).forEach(out::dial);
        }
        checks.check(awaitedPeers(), survey != null);
        checks.reportAbsentOwners(map);
        if (!transfers.sources().isEmpty()) {
            clock.report("states from " + transfers.sources() + " are still on their way, or in onRelease");
        }
    }

    void onGone(String member) {
        List<String> awaited = contact == Contact.CUT_OFF ? peers.mayBeHung() : awaitedPeers();
        if (!(phase instanceof Stopped) && awaited.contains(member)) {
            noteCutOff();
            peers.onGone(member, clock.nanos());
            if (contact == Contact.CUT_OFF) {
                reacquire();
            }
            restart();
        }
    }

    void onAlone(boolean alone) {
        noteCutOff();
        peers.onAlone(alone);
    }

    private void noteCutOff() {
        contact = peers.isCutOff(clock.nanos()) ? Contact.CUT_OFF : contact;
    }

    /** This process has just resumed after a pause. */
    void onPause(long nanos) {
        peers.onPause(nanos, clock.nanos());
        if (nanos - Outages.SHORTEST_NANOS >= settings.failoverDelay().toNanos() && peers.hasPeers()) {
            reacquire();
        }
    }

    /** Releases the partitions that stay here. The survey that follows acquires them again. */
    private void reacquire() {
        contact = Contact.IN_TOUCH;
        peers.onReacquired(clock.nanos());
        slots.all().stream().filter(slot -> wants(slot.partition)).forEach(slot -> slot.release(out));
    }

    // ---- attempts

    private boolean owns(int partition) {
        return map.owns(self, partition);
    }

    private boolean wants(int partition) {
        return phase instanceof Running && owns(partition);
    }

    private void cancel() {
        survey = null;
        questions.cancel();
        transfers.cancel();
        clock.cancel(Timer.Kind.RETRY);
        for (Slot slot : slots.all()) {
            if (!(phase instanceof Stopped)
                    && slot.source().filter(peers::isRunning).isPresent()) {
                continue;
            }
            slot.cancel();
            if (!wants(slot.partition)) {
                slot.transfers.clear();
            }
        }
        slots.all().removeIf(slot -> !slot.hasCopy() && slot.transfers.isEmpty());
    }

    /**
     * Begins a new attempt, because answers from before this moment may be wrong. That is so when the map, the arrival, the phase
     * or the silent peers have changed, when this node was frozen or cut off, and when a transfer ends that it no longer wants.
     */
    private void restart() {
        cancel();
        clock.onRestart();
        checks.checkSoon();
        attempt();
    }

    /** Asks for the partitions that this node lacks, and offers those that it should not have. */
    private void attempt() {
        if (phase instanceof Running && arrival != Arrival.Stage.HELD) {
            List<Slot> wanted = new ArrayList<>();
            for (int partition : map.ownedBy(self)) {
                Slot slot = slots.findOrAdd(partition);
                long wait = slot.is(State.NONE) ? moves.waitNanos(partition, peers, clock.nanos()) : 0;
                if (wait > 0) {
                    clock.wakeIn(Timer.Kind.RETRY, wait);
                } else if (slot.is(State.NONE) || slot.is(State.RELEASED)) {
                    wanted.add(slot);
                }
            }
            if (!wanted.isEmpty() && survey == null) {
                survey = new PartitionSurvey(wanted, clock.nanos());
            } else if (!wanted.isEmpty()) {
                clock.retry();
            }
        }
        if (map.members().isEmpty() && !slots.isEmpty()) {
            // The states wait for the next member that takes part.
            slots.releaseAll();
            checks.greet(true);
            return;
        }
        offers.offer(slots.all(), map);
    }

    void onAnswer(Question question, Inventory theirs) {
        String member = question.member();
        peers.onAnswer(member);
        peers.retractReports(member);
        checks.onInventory(member, theirs, map);
        Optional<String> unknown =
                theirs.peers().stream().filter(peers::awaitsNewsOf).findFirst();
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

    void onNoHandler(Question question) {
        peers.onNoHandler(question.member(), clock.nanos());
        answered(question, new Inventory(map, question.member(), List.of()));
    }

    private void answered(Question question, Inventory theirs) {
        boolean current = questions.end(question);
        if (current && question.purpose() == Purpose.SURVEY) {
            requireNonNull(survey).outOfReach.addAll(peers.outOfReach(theirs));
            survey.onAnswer(question.member(), theirs, clock.nanos());
        } else if (current && question.purpose() == Purpose.OFFER) {
            offers.onAnswer(question, theirs, map);
        }
    }

    void onUnanswered(Question question, String why) {
        boolean current = questions.end(question);
        if (current && question.purpose() == Purpose.SURVEY) {
            requireNonNull(survey).onUnanswered(why);
        } else if (current && question.purpose() == Purpose.OFFER) {
            clock.retry(why);
        }
    }

    void onLoadEnded(int partition) {
        slots.onLoadEnded(partition);
    }

    void onTooLarge(Transfer transfer, int size) {
        transfers.onTooLarge(transfer, size);
    }

    void onTaken(Transfer transfer, byte[] state) {
        transfers.onArrived(transfer, state, clock.nanos());
        clock.onProgress();
        end(transfer).ifPresent(slot -> {
            if (wants(slot.partition)) {
                slots.acquireIfComplete(slot, clock.time());
                if (slot.is(State.RELEASED)) {
                    // The wait may have ended while the parked copy was on its way.
                    clock.retry();
                }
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
                clock.retry(failure == null ? PartitionSurvey.otherMap(transfer.copy.member()) : failure);
            }
        });
    }

    /** Returns the slot that still wants the transfer. */
    private Optional<Slot> end(Transfer transfer) {
        transfers.onEnd(transfer);
        return slots.find(transfer.copy.item().partition()).filter(slot -> slot.transfers.contains(transfer));
    }

    void onReleased(int partition, byte[] state) {
        Slot slot = slots.find(partition).orElseThrow();
        slots.onLoadEnded(partition);
        slot.onReleased(state, out);
        if (phase instanceof Stopped) {
            offers.giveUp(slot);
        } else if (owns(partition)) {
            clock.onProgress();
            clock.wakeIn(Timer.Kind.RETRY, HandoffClock.FIRST_RETRY_NANOS);
        }
    }

    // ---- what other members ask

    Inventory onInventory(String from, Inventory asked) {
        long unmoved = moves.unmovedNanos(asked.items(), clock.nanos());
        if (phase instanceof Stopped stopped && slots.isEmpty()) {
            List<Holder> awaited = stopped.successors.stream()
                    .filter(holder -> holder.until() - clock.nanos() > 0)
                    .toList();
            return asked.emptyReply(self, unmoved, awaited);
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
        List<String> silent = peers.silent();
        peers.onAsked(from, clock.nanos());
        checks.onInventory(from, asked, map);
        checks.reportAbsentOwners(map);
        if (!(phase instanceof Stopped) && !peers.silent().equals(silent)) {
            restart();
        }
        List<Item> items = new ArrayList<>();
        for (Item theirs : asked.items()) {
            int partition = theirs.partition();
            Slot slot = slots.find(partition).orElse(null);
            if (slot != null && peers.isRunning(from)) {
                if (wants(partition)) {
                    slot.notice(theirs.history());
                }
                if (wants(partition) && arrival != Arrival.Stage.HELD && theirs.isSoleCopy() && slot.accepts(theirs)) {
                    accept(slot, new Slot.Copy(from, theirs));
                } else {
                    offers.compare(slot, theirs, map);
                }
                if (theirs.given() && !peers.inMap(from)) {
                    // A leaving member keeps its outdated copy until the owner has the latest one.
                    slot.transfers.forEach(transfers::hurry);
                }
            }
            Item ours = slots.show(partition);
            if (owns(partition) || (slot != null && slot.is(State.TAKING))) {
                items.add(ours.reserve());
            } else if (slot != null) {
                items.add(ours);
            }
        }
        return new Inventory(
                asked.keyspace(),
                map.version(),
                items,
                peers.missingFrom(asked),
                self,
                silent,
                unmoved,
                0,
                Inventory.WHOLE,
                peers.unresponsive(clock.nanos()),
                MemberDigest.NONE);
    }

    private void accept(Slot slot, Slot.Copy offer) {
        if (survey != null && survey.slots.remove(slot.partition, slot) && survey.slots.isEmpty()) {
            survey = null;
            questions.cancel(Purpose.SURVEY);
        }
        transfers.add(slot.accept(offer));
    }

    /** Returns false to refuse a take. Otherwise {@link HandoffOutbox#give} answers it. */
    boolean onTake(long request, String from, Inventory wanted) {
        Slot slot =
                wanted.keyspace() == Inventory.keyspace(map) && wanted.items().size() == 1
                        ? slots.find(wanted.items().get(0).partition()).orElse(null)
                        : null;
        if (slot == null || owns(slot.partition)) {
            return false;
        }
        boolean first = !slot.item().given();
        boolean granted = slot.give(request, from, wanted.items().get(0), out);
        if (granted && first) {
            moves.onGiven(slot.partition, clock.nanos());
        }
        return granted;
    }

    PartitionMap map() {
        return map;
    }

    boolean holds(int partition) {
        return slots.holds(partition);
    }

    /** A request waits for a partition. Its transfer goes ahead, unless a member that stays can serve it meanwhile. */
    void hurry(int partition) {
        slots.find(partition).stream()
                .flatMap(slot -> slot.transfers.stream())
                .filter(transfer -> !transfer.served || !peers.inMap(transfer.copy.member()))
                .forEach(transfers::hurry);
    }

    /** Returns a better member to ask for a partition that this node does not hold. */
    Optional<String> likelyHolder(int partition) {
        Slot slot = slots.find(partition).orElse(null);
        return slot != null && owns(partition)
                ? slot.likelyHolder()
                : map.ownersOf(partition).stream().findFirst();
    }

    // ---- the end

    /** Acquires nothing more, and stops when others have this node's partitions or at {@link #timeOut}. */
    void leave(boolean mayStay) {
        switch (phase) {
            case Running _ -> {
                phase = new Leaving(mayStay);
                restart();
            }
            case Leaving _ -> phase = new Leaving(mayStay);
            case Stranded stranded -> phase = new Stranded(mayStay, stranded.why);
            case Stopped _ -> {}
        }
    }

    void timeOutIn(long nanos) {
        clock.wakeIn(Timer.Kind.LEAVE, nanos);
    }

    /** Ends the leave's wait. A {@code leaveTimeout} of the application also rules out a later move. */
    void timeOut() {
        endWait(Discard.LEAVE_TIMEOUT, settings.explicitLeaveTimeout() == null);
    }

    private void endWait(Discard why, boolean mayMoveLater) {
        boolean ownerless = mayMoveLater && map.members().isEmpty() && !slots.isEmpty();
        switch (phase) {
            case Leaving(boolean mayStay) when mayStay && ownerless -> phase = new Stranded(true, why);
            case Stranded stranded when stranded.mayStay && ownerless -> {}
            case Running _, Leaving _, Stranded _, Stopped _ -> stop(why);
        }
    }

    private boolean isLeaving() {
        return phase instanceof Leaving || isStranded();
    }

    boolean isStranded() {
        return phase instanceof Stranded;
    }

    /** Discards the stranded states, unless a member has entered the map. */
    void discardWithoutHeir() {
        if (phase instanceof Stranded stranded && map.members().isEmpty()) {
            stop(stranded.why);
        }
    }

    /**
     * Returns how many states are stranded, or how many partitions of a stopped handoff still wait for
     * {@code onRelease} or a receipt.
     */
    int unsettled() {
        return switch (phase) {
            case Running _, Leaving _ -> 0;
            case Stranded _ ->
                (int) slots.all().stream().filter(Slot::mayHaveData).count();
            case Stopped _ -> slots.all().size();
        };
    }

    /** Ends all work at once. The states wait until they are taken. */
    void releaseAll() {
        slots.releaseAll();
    }

    /** Releases everything, and hands nothing over. The reason is null if a successor has the states. */
    void stop(@Nullable Discard why) {
        if (!(phase instanceof Stopped)) {
            phase = new Stopped(peers.successors(clock.nanos()));
            offers.onStopped(why);
            cancel();
            clock.stop();
        }
        offers.giveUpAll(why == Discard.LEAVE_TIMEOUT && !map.members().isEmpty());
    }

    /** Takes over the states of an earlier handoff on this node, and stops that. Returns false if they do not fit. */
    boolean succeed(PartitionHandoff earlier) {
        boolean fits = Inventory.keyspace(earlier.map) == Inventory.keyspace(map);
        earlier.leave(false);
        earlier.releaseAll();
        if (fits) {
            slots.inherit(earlier.slots);
            moves.inherit(earlier.moves);
        }
        earlier.stop(fits ? null : Discard.STOPPED);
        return fits;
    }
}
