package dev.hearsay.core.state;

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
import java.util.List;

/** Everything about shared state that leaves this node goes through here: it is counted, and paid for out of the node's budget. */
final class Sending {
    /** Bytes of a hash in a message. */
    static final int HASH = Long.BYTES;

    /** Marks the numbers of streams that this node opens for shared state. */
    private static final long STREAMS = 1L << 35;

    /** Bytes of lists and numbers in a message, at most: their lengths, and hops. */
    private static final int AROUND = 16;

    private final Config config;
    private final Sizes sizes;
    private final Counters counters;
    private final TokenBucket budget;
    private long lastStream;

    Sending(NodeContext node, long bytesPerSecond) {
        this.config = node.config();
        this.sizes = node.sizes();
        this.counters = node.counters();
        this.budget = new TokenBucket(bytesPerSecond);
    }

    /** What may be sent. */
    TokenBucket budget() {
        return budget;
    }

    /** Packets to be filled. */
    PacketFiller filler() {
        return new PacketFiller(room(), room(config.packetBytes()));
    }

    /** Bytes of entries and hashes to which a packet of several is filled. */
    int room() {
        return room(config.filledBytes());
    }

    private int room(int packetBytes) {
        return packetBytes - sizes.packetOverhead() - sizes.of(new Message.State(StateFrame.News.NOTHING)) - AROUND;
    }

    /** Bytes of an entry in a message. */
    int bytes(Entry entry) {
        return sizes.entry(entry) + 1;
    }

    /** One packet. Returns its bytes. */
    int packet(Address to, StateFrame frame, Outbox out) {
        Message.State message = new Message.State(frame);
        int bytes = sizes.packet(message);
        pay(bytes);
        out.send(to, message);
        return bytes;
    }

    /** The same packet to several members, as one message: a driver encodes it once. */
    void packet(List<Member> to, StateFrame frame, Outbox out) {
        Message.State message = new Message.State(frame);
        pay((long) sizes.packet(message) * to.size());
        for (Member member : to) {
            out.send(member.address(), message);
        }
    }

    /** A request over a stream. Returns the stream's number. */
    long request(Address to, StateFrame frame, Outbox out) {
        long stream = STREAMS | ++lastStream;
        StreamMessage.StateExchange request = new StreamMessage.StateExchange(frame);
        payStream((int) sizes.of(request));
        out.open(stream, to, request);
        return stream;
    }

    /** The answer to a request. */
    void reply(long stream, StateFrame frame, Outbox out) {
        reply(stream, frame, 0, out);
    }

    /** An answer of which so many bytes are news. Those cost as much as in packets, so the rate also slows a writer of large values. */
    void reply(long stream, StateFrame frame, int newsBytes, Outbox out) {
        StreamMessage.StateExchange reply = new StreamMessage.StateExchange(frame);
        int bytes = (int) sizes.of(reply);
        int news = Math.min(bytes, newsBytes);
        pay(news);
        payStream(bytes - news);
        out.reply(stream, reply);
    }

    boolean owns(long stream) {
        return (stream & STREAMS) != 0;
    }

    /** TCP paces a stream. A debt for it would hold back this node's news long after a newcomer has fetched the state. */
    private void payStream(int bytes) {
        budget.drain(bytes);
        counters.add(Counter.STATE_BYTES_SENT, bytes);
    }

    private void pay(long bytes) {
        budget.spend((int) bytes);
        counters.add(Counter.STATE_BYTES_SENT, (int) bytes);
    }
}
