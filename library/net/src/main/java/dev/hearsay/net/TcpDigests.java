package dev.hearsay.net;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.node.runtime.Traffic;
import dev.hearsay.wire.StreamDecoder;
import dev.hearsay.wire.WireException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares member lists on a connection for packets, so that an idle member makes no handshakes. A digest may be
 * repeated, so whatever goes wrong here is left to an ordinary stream, which also reports the cause. On the loop.
 */
final class TcpDigests {
    /** The stream on which the node gets these digests. It answers each in the same turn. */
    static final long STREAM = Long.MAX_VALUE;

    private final ChannelContext node;
    private final TcpPackets packets;

    /** The node's streams that await a reply here, each for at most a protocol period. */
    private final Set<Long> waiting = new HashSet<>();

    private Bytes reply = Bytes.EMPTY;

    TcpDigests(ChannelContext node, TcpPackets packets) {
        this.node = node;
        this.packets = packets;
    }

    /** Sends a digest. Runs {@code overStream} if no connection can take it, or no digest comes back in time. */
    void ask(long stream, Address to, StreamMessage.Digest digest, Runnable overStream) {
        TcpPackets.Sender connection = packets.peers.find(to);
        if (connection == null || !packets.peers.isConfirmed(to, System.nanoTime()) || connection.awaitsDigest()) {
            overStream.run();
            return;
        }
        NodeDriver driver = node.driver();
        Runnable giveUp = () -> {
            if (waiting.remove(stream) && !driver.stopped()) {
                overStream.run();
            }
        };
        waiting.add(stream);
        Runnable cancel =
                driver.schedule(giveUp, node.resources().settings().config.protocolPeriodNanos());
        connection.sendDigest(counted(node.streams().request(digest)), bytes -> {
            cancel.run();
            StreamMessage.Digest theirs = decode(node.streams().replyDecoder(), bytes);
            if (theirs == null) {
                giveUp.run();
            } else if (waiting.remove(stream)) {
                driver.onStreamReply(stream, NodeDriver.NO_JOIN, theirs);
            }
        });
    }

    /** Returns the node's reply to a digest; empty if the bytes are no digest. */
    Bytes answer(Bytes request) {
        reply = Bytes.EMPTY;
        StreamMessage.Digest digest = decode(node.streams().requestDecoder(), request);
        if (digest != null) {
            node.driver().turn((core, now, out) -> core.onStreamRequest(STREAM, digest, now, out));
        }
        return reply;
    }

    /** Takes the node's reply on {@link #STREAM}. */
    void reply(StreamMessage message) {
        reply = counted(node.streams().reply(message));
    }

    private Bytes counted(byte[] message) {
        node.traffic().add(Traffic.Kind.STREAM_BYTES_OUT, message.length);
        return Bytes.adopt(message);
    }

    private StreamMessage.@Nullable Digest decode(StreamDecoder decoder, Bytes bytes) {
        node.traffic().add(Traffic.Kind.STREAM_BYTES_IN, bytes.length());
        decoder.feed(bytes.toArray(), 0, bytes.length());
        try {
            return decoder.next() instanceof StreamMessage.Digest digest ? digest : null;
        } catch (WireException countedByDecoder) {
            return null;
        }
    }
}
