package dev.hearsay.core.state.spread;

import dev.hearsay.core.Address;
import dev.hearsay.core.Config;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Sizes;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.dissemination.TokenBucket;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.SummedTable;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.merge.RegisterHeads;
import dev.hearsay.core.state.table.StateTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends all of this node's messages about shared state, counts their bytes and charges them to the node's budget. */
public final class Sending {
    /** Bytes of a hash in a message. */
    static final int HASH = Long.BYTES;

    /** Marks the numbers of streams that this node opens for shared state. */
    private static final long STREAMS = 1L << 35;

    /** The most bytes that a message spends on the lengths of its lists and on hops. */
    private static final int FRAMING_BYTES = 16;

    /** The budget if the rate is not capped. Packets have no answer that could pace them. */
    private static final int GOSSIP_BYTES_PER_SECOND = 8 << 20;

    private final Config config;
    private final Sizes sizes;
    private final Counters counters;
    private final TokenBucket budget;
    private final boolean capped;
    private final RegisterHeads heads;
    private final SummedTable members;
    private @Nullable Carrier carrier;
    private long lastStream;

    public Sending(NodeContext node, long bytesPerSecond, StateTable table) {
        this.heads = new RegisterHeads(table);
        this.config = node.config();
        this.members = node.table();
        this.sizes = node.sizes();
        this.counters = node.counters();
        this.capped = bytesPerSecond < StateConfig.UNCAPPED;
        this.budget = new TokenBucket(capped ? bytesPerSecond : GOSSIP_BYTES_PER_SECOND);
    }

    public void carryWith(Carrier value) {
        carrier = value;
    }

    TokenBucket budget() {
        return budget;
    }

    boolean isCapped() {
        return capped;
    }

    /** Returns whether the rate lets a batch of that size go without a debt, which would hold back gossip. */
    boolean affords(long batchBytes, long now) {
        return !capped || budget.covers(batchBytes, now);
    }

    /** Returns how long the rate holds back a withheld write's copy, in nanoseconds. A debt would hold back gossip instead. */
    public long untilAffordsCopy(long bytes, long now) {
        return capped ? budget.untilCovers(bytes, now) : 0;
    }

    /** Counts the copy of withheld writes, which the node sends by itself. */
    public void payCopy(int bytes) {
        if (capped) {
            budget.spend(bytes);
        }
        counters.add(Counter.STATE_BYTES_SENT, bytes);
    }

    RegisterHeads heads() {
        return heads;
    }

    PacketFiller filler() {
        return new PacketFiller(room(), room(config.packetBytes()));
    }

    /** Returns how many bytes of entries and hashes go into a packet that holds several. */
    public int room() {
        return room(config.filledBytes());
    }

    private int room(int packetBytes) {
        return packetBytes
                - sizes.packetOverhead()
                - sizes.of(new Message.State(StateFrame.News.NOTHING))
                - FRAMING_BYTES;
    }

    /** Returns an entry's size in a message. */
    public int bytes(Entry entry) {
        return sizes.entry(entry) + 1;
    }

    /** Returns the size of several entries in a message. */
    int bytes(List<Entry> entries) {
        int bytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            bytes += bytes(entries.get(i));
        }
        return bytes;
    }

    /** Sends one packet, and returns its size. */
    public int packet(Address to, StateFrame frame, Outbox out) {
        Message.State message = new Message.State(frame);
        int bytes = sizes.packet(message);
        pay(bytes);
        out.send(to, message);
        return bytes;
    }

    /** Sends the same packet to several members as one message, so that the driver encodes it once. */
    public void packet(List<Member> to, StateFrame frame, Outbox out) {
        Message.State message = new Message.State(frame);
        pay((long) sizes.packet(message) * to.size());
        for (Member member : to) {
            out.send(member.address(), message);
        }
    }

    /** Sends a request through the {@link Carrier} or over a new stream, and returns its number. A relayed batch is charged only if the rate is capped. */
    public long request(Address to, StateFrame frame, Outbox out) {
        long stream = STREAMS | ++lastStream;
        StreamMessage.StateExchange request = new StreamMessage.StateExchange(withHeads(frame));
        int bytes = (int) sizes.of(request);
        if (!(frame instanceof StateFrame.Relayed)) {
            payStream(bytes);
        } else if (capped) {
            pay(bytes);
        } else {
            counters.add(Counter.STATE_BYTES_SENT, bytes);
        }
        Member member = carrier == null ? null : members.find(to);
        if (carrier == null || member == null || !member.claimed().live() || !carrier.carry(stream, member, request)) {
            out.open(stream, to, request);
        }
        return stream;
    }

    /**
     * Returns a reply that holds {@code newsBytes} of news. Those are charged as in packets, so the rate also
     * slows a writer of large values.
     */
    public StreamMessage.StateExchange reply(StateFrame frame, int newsBytes) {
        StreamMessage.StateExchange reply = new StreamMessage.StateExchange(withHeads(frame));
        int bytes = (int) sizes.of(reply);
        int news = Math.min(bytes, newsBytes);
        pay(news);
        payStream(bytes - news);
        return reply;
    }

    private StateFrame withHeads(StateFrame frame) {
        return switch (frame) {
            case StateFrame.Chunk chunk ->
                new StateFrame.Chunk(
                        heads.complete(chunk.entries()), chunk.more(), chunk.total(), chunk.settled(), chunk.packed());
            case StateFrame.Offer offer -> new StateFrame.Offer(heads.complete(offer.entries()), offer.packed());
            case StateFrame.Relayed batch -> new StateFrame.Relayed(heads.complete(batch.entries()), batch.route());
            default -> frame;
        };
    }

    public boolean owns(long stream) {
        return (stream & STREAMS) != 0;
    }

    /**
     * Charges a stream's bytes without going into debt. TCP paces the stream, and a debt would hold back this node's
     * news long after a newcomer has fetched the state.
     */
    private void payStream(int bytes) {
        budget.drain(bytes);
        counters.add(Counter.STATE_BYTES_SENT, bytes);
    }

    private void pay(long bytes) {
        budget.spend((int) bytes);
        counters.add(Counter.STATE_BYTES_SENT, (int) bytes);
    }
}
