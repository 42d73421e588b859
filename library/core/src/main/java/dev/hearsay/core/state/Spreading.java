package dev.hearsay.core.state;

import dev.hearsay.core.Address;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Timer;
import dev.hearsay.core.dissemination.Gossip;
import dev.hearsay.core.dissemination.TokenBucket;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.HotQueue.HotEntry;
import dev.hearsay.core.state.StateConfig.Mode;
import java.util.List;

/**
 * Tells random members of entries that are new: with the entry itself while it is young, with its hash later (push, then pull: the payload goes
 * about once to each member; Mercier, Hayez, Matos 2017). Whoever is told of a hash that it has not got, asks for the entry.
 *
 * <p>Nothing is sent while there is no news. A round comes a moment after the first news, and further rounds after longer pauses;
 * while news keeps coming, there is a round in each pause, with all that has come.
 */
final class Spreading {
    /** Packets to each member in a round. What does not fit has to wait for the next. */
    static final int MOST_PACKETS = 16;

    /** The share of the members that may have an entry when it is no longer pushed: above, most copies are not needed. */
    private static final double YOUNG_SHARE = 0.1;

    /** A pool is busy while so many entries come in the time for which one is told of. */
    private static final int BUSY_ENTRIES = 64;

    /** More would spend the writer's budget on copies that others can pass on. */
    private static final int MAIL_PACKETS = 4;

    /**
     * Packets of a backlog that are mailed in one round, while half of the budget is saved up; the rest waits. Without mail all would have to ask
     * for each entry, just when they are behind.
     */
    private static final int BACKLOG_MAIL_PACKETS = 12;

    private final StateConfig config;
    private final StateTable table;
    private final Partners partners;
    private final Sending sending;
    private final RequestedEntries requested;
    private final Counters counters;
    private final long replica;
    private final long firstDelay;
    private final HotQueue hot = new HotQueue();

    /** Entries that have come by mail since the last round. One announcement is all that they need, so they stay out of the queue. */
    private final Hashes receipts = new Hashes();

    /** The least stamp among them. */
    private long leastReceipt;

    private final RecentMail recentMail = new RecentMail();

    /** The timer that counts; those with other numbers are stale. */
    private int number;

    private boolean waiting;
    private boolean hadRound;
    private long lastRound;

    /** About how many entries have come within the last {@link StateConfig#rounds} rounds. */
    private int recent;

    /** @param firstDelay how long to gather before the first round, in nanoseconds */
    Spreading(StateContext context, Partners partners, Sending sending, RequestedEntries requested, long firstDelay) {
        this.config = context.config();
        this.replica = context.replica();
        this.table = context.table();
        this.counters = context.counters();
        this.partners = partners;
        this.sending = sending;
        this.requested = requested;
        this.firstDelay = firstDelay;
    }

    /**
     * Refuses to write more while what was written waits.
     *
     * @throws StateOverrun if there are too many bytes of it
     */
    void admit(long now) {
        long backlog = hot.backlog();
        if (backlog > config.maxBacklogBytes()) {
            counters.count(Counter.STATE_OVERRUNS);
            long millis = Math.max(1, sending.budget().untilOpen(now) / 1_000_000);
            throw new StateOverrun(
                    backlog + " bytes of shared state wait to be sent: must be at most " + config.maxBacklogBytes()
                            + " (maxBacklogBytes) before more is written; try again in " + millis + " ms",
                    millis);
        }
    }

    /** Bytes of this node's own entries that have not been told of yet. */
    long backlog() {
        return hot.backlog();
    }

    /** How many entries are told of. */
    int size() {
        return hot.size() + receipts.size();
    }

    /** How many entries have come or gone by mail so far. */
    long mailed() {
        return recentMail.count();
    }

    /** Whether this version is being told of: an exchange need not care for it. */
    boolean tells(Entry entry) {
        return hot.holds(entry);
    }

    /** An entry is new here: it is told on, unless it is old. */
    void spread(Entry entry, int hops, long now, Outbox out) {
        if (hops == StateFrame.Pushed.OLD || !spreads()) {
            return;
        }
        recent = size() == 0 && now - lastRound > config.roundNanos() ? 1 : recent + 1;
        if (hops == StateFrame.Pushed.MAILED && mails() && receipts.size() < HotQueue.MOST) {
            leastReceipt = receipts.isEmpty() ? entry.stamp() : Math.min(leastReceipt, entry.stamp());
            receipts.append(entry.hash());
            recentMail.add(entry.hash());
        } else if (hot.add(new HotEntry(entry, hops, hops == 0 && entry.writer() == replica))) {
            counters.count(Counter.STATE_HOT_DROPPED);
        }
        schedule(now, firstDelay, out);
    }

    /** Somebody asks for entries, or an exchange has found them missing there: they get them as far as the byte budgets allow. */
    void sendTo(Member to, List<Entry> entries, long now, Outbox out) {
        TokenBucket theirs = partners.budget(to, now);
        PacketFiller filler = sending.filler();
        for (Entry entry : entries) {
            int hops = hot.hops(entry);
            filler.push(
                    entry,
                    Math.min(StateFrame.Pushed.OLD - 1, (hops < 0 ? switchHops() : hops) + 1),
                    sending.bytes(entry));
        }
        for (PacketFiller.Packet packet : filler.packets()) {
            if (!theirs.open(now) || !sending.budget().open(now)) {
                counters.count(Counter.STATE_WITHHELD);
                return;
            }
            theirs.spend(sending.packet(to.address(), packet.news(), out));
        }
    }

    /** What somebody wants to be asked for is awaited. */
    void await(long now, Outbox out) {
        if (requested.size() > 0) {
            schedule(now, config.roundNanos(), out);
        }
    }

    /** One round, and the timer for the next, if there is anything left to tell. */
    void onRound(Timer.StateRound timer, long now, Outbox out) {
        if (!waiting || timer.number() != number) {
            return;
        }
        waiting = false;
        requested.askAgain(now, out);
        if (size() > 0) {
            if (!receipts.isEmpty()) {
                dropReplaced();
                announceReceipts(now, out);
            }
            round(now, out);
        }
        if (hot.size() > 0 || requested.size() > 0) {
            schedule(now, Math.max(config.roundNanos(), sending.budget().untilOpen(now)), out);
        }
    }

    private void round(long now, Outbox out) {
        hadRound = true;
        lastRound = now;
        List<Member> members = partners.pick(config.fanout());
        if (members.isEmpty()) {
            // Alone: whoever comes finds everything in an exchange.
            hot.removeIf(each -> true);
            return;
        }
        List<HotEntry> news = hot.inTurn();
        boolean mailed = recent >= BUSY_ENTRIES && mails() && mail(news, now, out);
        PacketFiller filler = sending.filler();
        int young = switchHops();
        for (HotEntry each : news) {
            if (mailed && (each.mailed || awaitsMail(each))) {
                continue;
            }
            if (pushes(each, young)) {
                filler.push(each.entry, each.hops + 1, each.bytes(sending), each);
            } else {
                filler.announce(each.entry, each.bytes(sending), each);
            }
            if (filler.packets().size() > MOST_PACKETS) {
                break;
            }
        }
        send(filler, members, now, out);
        hot.removeIf(each -> each.rounds() >= config.rounds());
        // A backlog that began to go by mail keeps the pool busy.
        if (!mailed || hot.backlog() == 0) {
            recent -= recent / config.rounds();
        }
    }

    /** Mail may have replaced what waits here. One look before the round costs less than a search for each entry that comes. */
    private void dropReplaced() {
        hot.removeIf(each -> !table.keptSince(each.entry.stamp()) && !table.contains(each.entry.hash()));
        if (!table.keptSince(leastReceipt)) {
            receipts.retain(table::contains);
        }
    }

    /** One round to random members would miss one in seventy. With successors, each member has its own few informants. */
    private void announceReceipts(long now, Outbox out) {
        PacketFiller filler = sending.filler();
        filler.announceAll(receipts);
        receipts.reset();
        send(filler, partners.successors(config.fanout()), now, out);
    }

    private boolean mails() {
        return config.mode() == Mode.PUSH_THEN_PULL && config.switchHops() < 0 && partners.live() <= Gossip.MAIL;
    }

    /**
     * Sends this node's new writes to all members (direct mail: Demers et al. 1987). In a small, busy pool that is cheaper than having each
     * member ask for each. The mail of the next rounds announces them, which repairs a loss. The receivers announce them once, to their
     * successors, for members that this node does not reach.
     *
     * @return false if there are none, or more than the budget can spare
     */
    private boolean mail(List<HotEntry> news, long now, Outbox out) {
        PacketFiller filler = sending.filler();
        boolean saved = sending.budget().halfFull(now);
        for (HotEntry each : news) {
            if (awaitsMail(each)) {
                filler.push(each.entry, StateFrame.Pushed.MAILED, each.bytes(sending), each);
            }
            if (saved && filler.packets().size() > BACKLOG_MAIL_PACKETS) {
                break;
            }
            if (!saved && filler.packets().size() > MAIL_PACKETS) {
                return false;
            }
        }
        if (filler.packets().isEmpty()) {
            return false;
        }
        for (HotEntry each : news) {
            if (each.mailed && each.rounds() > 0) {
                filler.announce(each.entry, each.bytes(sending), each);
            }
        }
        send(filler, partners.pick(Gossip.MAIL), now, out);
        for (PacketFiller.Packet packet : filler.packets()) {
            for (HotEntry each : packet.told()) {
                // Not those that the budget has held back.
                if (!each.mailed && each.rounds() > 0) {
                    each.mailed = true;
                    recentMail.add(each.entry.hash());
                }
            }
        }
        return true;
    }

    /** A large entry would only be announced, and all would fetch it from here. */
    private boolean awaitsMail(HotEntry each) {
        return each.own && each.rounds() == 0 && each.bytes(sending) <= sending.room();
    }

    private void send(PacketFiller filler, List<Member> members, long now, Outbox out) {
        int packets = 0;
        for (PacketFiller.Packet packet : filler.packets()) {
            if (packets++ == MOST_PACKETS || !sending.budget().open(now)) {
                counters.count(Counter.STATE_WITHHELD);
                return;
            }
            sending.packet(members, packet.news(), out);
            for (HotEntry told : packet.told()) {
                hot.told(told);
            }
        }
    }

    /** Somebody has entries, by their hashes: those that are new here are asked for. */
    void onAnnounced(Address from, Hashes hashes, boolean large, long now, Outbox out) {
        Hashes missing = new Hashes();
        for (int i = 0; i < hashes.size(); i++) {
            long hash = hashes.at(i);
            if (!recentMail.contains(hash) && !table.contains(hash) && requested.add(hash, from, large, now)) {
                missing.append(hash);
            }
        }
        requested.ask(from, missing, large, out);
        await(now, out);
    }

    private boolean spreads() {
        return config.mode() == Mode.PUSH || config.mode() == Mode.PUSH_THEN_PULL;
    }

    private boolean pushes(HotEntry each, int young) {
        return config.mode() == Mode.PUSH || (each.rounds() == 0 && each.hops < young);
    }

    /** After how many hops an entry is only announced: when about a tenth of the members have it. */
    private int switchHops() {
        return config.switchHops() >= 0 ? config.switchHops() : switchHops(partners.live(), config.fanout());
    }

    /** The greatest h of which fan-out^h is at most a tenth of the members; at least 1. */
    static int switchHops(int members, int fanout) {
        int hops = 0;
        double reached = 1;
        while (reached * fanout <= members * YOUNG_SHARE && hops < StateFrame.Pushed.OLD / 2) {
            reached *= Math.max(2, fanout);
            hops++;
        }
        return Math.max(1, hops);
    }

    /** At once after a quiet time; otherwise not before a pause after the last round. */
    private void schedule(long now, long delay, Outbox out) {
        if (waiting) {
            return;
        }
        waiting = true;
        long paced = hadRound ? lastRound + config.roundNanos() - now : 0;
        out.schedule(Math.max(delay, paced), new Timer.StateRound(++number));
    }
}
