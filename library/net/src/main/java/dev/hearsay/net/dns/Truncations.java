package dev.hearsay.net.dns;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Notices the truncated answers of one look-up. Netty repeats such a question over TCP, but silently returns the truncated
 * answer if that fails. Thread-safe.
 */
final class Truncations extends ChannelInboundHandlerAdapter {
    /** The header of a message, in RFC 1035, section 4.1.1. */
    private static final int HEADER_BYTES = 12;

    private static final int FLAGS_AT = 2;
    private static final int TRUNCATED = 0x02;
    private static final int ANSWER_COUNT_AT = 6;

    /** The most records in a truncated answer. Only the channel's thread writes it. */
    private volatile int mostRecords;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof DatagramPacket packet && packet.content().readableBytes() >= HEADER_BYTES) {
            ByteBuf header = packet.content().slice();
            if ((header.getByte(FLAGS_AT) & TRUNCATED) != 0) {
                mostRecords = Math.max(mostRecords, header.getUnsignedShort(ANSWER_COUNT_AT));
            }
        }
        context.fireChannelRead(message);
    }

    /** Returns whether the addresses of either IP version may have come from a truncated answer. */
    boolean mayHaveCut(List<InetAddress> found) {
        return found.stream().collect(Collectors.groupingBy(InetAddress::getClass)).values().stream()
                .anyMatch(version -> version.size() <= mostRecords);
    }
}
