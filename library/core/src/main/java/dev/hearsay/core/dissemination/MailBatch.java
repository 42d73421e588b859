package dev.hearsay.core.dissemination;

import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Sizes;
import dev.hearsay.core.Timer;
import dev.hearsay.core.membership.NodeContext;
import java.util.ArrayList;
import java.util.List;

/**
 * The direct mail of a busy node. Events and queries that {@link Forwarding} cannot mail one by one share a packet, which leaves when
 * it is full or after a short wait. Gossip alone misses a member for about one event in a few hundred, and at a high rate the event is
 * forgotten before a push/pull can bring it.
 */
public final class MailBatch {
    /**
     * Beyond this much mail, to all members together, gossip alone carries the messages. Probes must still find room on
     * the link. A guess.
     */
    static final int BYTES_PER_SECOND = 4 << 20;

    /** Mail waits for at most a gossip interval divided by this. A guess. */
    private static final int WAITS_PER_INTERVAL = 8;

    private final NodeContext node;
    private final Gossip gossip;
    private final TokenBucket budget = new TokenBucket(BYTES_PER_SECOND);
    private final List<Message> waiting = new ArrayList<>();
    private int bytes;

    /** The number of the current timer. Timers with other numbers are stale. */
    private int number;

    /** Makes an empty batch. */
    public MailBatch(NodeContext node, Gossip gossip) {
        this.node = node;
        this.gossip = gossip;
    }

    /** Mails the message soon, unless the node is set to gossip on its tick only. */
    public void add(Message message, long now, Outbox out) {
        if (node.config().forwardDelayNanos() == 0) {
            return;
        }
        Sizes sizes = node.sizes();
        int cost = sizes.of(message) + sizes.perPart();
        if (bytes + cost > gossip.room() || waiting.size() == Dissemination.MAX_PARTS) {
            send(now, out);
        }
        if (waiting.isEmpty()) {
            out.schedule(node.config().gossipIntervalNanos() / WAITS_PER_INTERVAL, new Timer.Mail(++number));
        }
        waiting.add(message);
        bytes += cost;
    }

    /** Sends the batch when its oldest message has waited long enough. */
    public void onTimer(Timer.Mail timer, long now, Outbox out) {
        if (timer.number() == number) {
            send(now, out);
        }
    }

    private void send(long now, Outbox out) {
        if (!waiting.isEmpty() && budget.open(now)) {
            Message packet = Gossip.packet(waiting);
            budget.spend(gossip.bytes(packet) * gossip.mail(packet, out));
        }
        waiting.clear();
        bytes = 0;
    }
}
