package dev.hearsay.core.dissemination;

import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Sizes;
import dev.hearsay.core.Timer;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.NodeContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Mails this node's events and queries, at the {@link MailPace} or when a packet is full. Gossip alone misses a member for
 * about one event in a few hundred, and at a high rate the event is forgotten before a push/pull can bring it.
 */
public final class MailBatch {
    /**
     * Beyond this much mail, to all members together, gossip alone carries the messages. Probes must still find room on
     * the link. A guess.
     */
    public static final int BYTES_PER_SECOND = 8 << 20;

    /** For {@link BusyMembers}, mail gathers for a gossip interval divided by this. A guess. */
    private static final int WAITS_PER_INTERVAL = 8;

    private final NodeContext node;
    private final Gossip gossip;
    private final BusyMembers busy;
    private final TokenBucket budget = new TokenBucket(BYTES_PER_SECOND);
    private final MailPace pace = new MailPace();
    private final List<Message> waiting = new ArrayList<>();
    private int bytes;

    /** The number of the current timer. Timers with other numbers are stale. */
    private int number;

    /** Makes an empty batch. */
    public MailBatch(NodeContext node, Gossip gossip, BusyMembers busy) {
        this.node = node;
        this.gossip = gossip;
        this.busy = busy;
    }

    /**
     * Mails the message now or soon, unless the node is set to gossip on its tick only.
     *
     * @return false if it is beyond the budget, and left to gossip
     */
    public boolean add(Message message, long now, Outbox out) {
        busy.onItem(now);
        if (node.config().forwardDelayNanos() == 0) {
            return true;
        }
        if (!budget.open(now)) {
            return false;
        }
        Sizes sizes = node.sizes();
        int cost = sizes.of(message) + sizes.perPart();
        if (bytes + cost > gossip.room() || waiting.size() == Dissemination.MAX_PARTS) {
            send(now, out);
        }
        budget.spend((cost + (waiting.isEmpty() ? sizes.packetOverhead() : 0)) * gossip.ownReceivers());
        waiting.add(message);
        bytes += cost;
        long wait = Math.max(pace.until(now), gatherNanos(now));
        if (wait == 0) {
            send(now, out);
        } else if (waiting.size() == 1) {
            out.schedule(wait, new Timer.Mail(++number));
        }
        return true;
    }

    /** Mail to more members gathers longer, so that each gets as many packets as from mail to {@value Gossip#MAIL} random ones. */
    private long gatherNanos(long now) {
        long usual = node.config().gossipIntervalNanos() / WAITS_PER_INTERVAL;
        return busy.gatherNanos(usual * Math.max(Gossip.MAIL, gossip.ownReceivers()) / Gossip.MAIL, now);
    }

    /** Sends the batch when its oldest message has waited long enough. */
    public void onTimer(Timer.Mail timer, long now, Outbox out) {
        if (timer.number() == number) {
            send(now, out);
        }
    }

    private void send(long now, Outbox out) {
        if (waiting.isEmpty()) {
            return;
        }
        int receivers = gossip.ownReceivers();
        gossip.mailOwn(Gossip.packet(waiting), member -> !spares(member, receivers, now), out);
        pace.onSent(receivers, 0, now);
        waiting.clear();
        bytes = 0;
    }

    /**
     * Gathering does not help against many senders with one event each. So a busy member gets only the share of such packets
     * that mail to {@value Gossip#MAIL} members would bring it, and the rest by gossip.
     */
    private boolean spares(Member member, int receivers, long now) {
        return busy.isBusy(member, now) && node.random().below(receivers) >= Gossip.MAIL * waiting.size();
    }
}
