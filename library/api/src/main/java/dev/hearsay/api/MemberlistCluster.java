package dev.hearsay.api;

import dev.hearsay.core.Bytes;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A member in a cluster of programs on bare memberlist, without Serf. Members have metadata instead of tags, and can
 * send each other messages. The {@link Delegate} hears what arrives.
 */
public interface MemberlistCluster extends Cluster {

    /**
     * Spreads a message by gossip (memberlist {@code QueueBroadcast}): the member adds it to packets for randomly chosen
     * members until it has sent it often enough. It reaches nearly all if the receivers broadcast what is new to them.
     * It may get lost, and may arrive more than once. At most 4,096 messages wait, or twice the number of members if
     * that is more; then those sent most often make room.
     *
     * @param content must fit into a packet: {@link dev.hearsay.core.Config#packetBytes()} less the frames around it
     * @return completes when the member has accepted the message; fails with {@link IllegalArgumentException} if it is
     *     too long
     */
    CompletableFuture<Void> broadcast(byte[] content);

    /**
     * Spreads a message by gossip, in place of an earlier one with the same key that still spreads; see
     * {@link #broadcast(byte[])}.
     */
    CompletableFuture<Void> broadcast(String key, byte[] content);

    /**
     * Sends a message to one member in one packet, which may get lost (memberlist {@code SendBestEffort}).
     *
     * @return completes when the packet has been sent; fails with {@link IllegalArgumentException} if the message is
     *     too long or the member is unknown
     */
    CompletableFuture<Void> send(String member, byte[] content);

    /**
     * Sends a message of up to 20 MiB to one member over a stream (memberlist {@code SendReliable}).
     *
     * @return completes when the member's machine has received all bytes. Its program may still not have read them.
     *     Fails with {@link SendException} if sending fails, and with {@link IllegalArgumentException} if the message
     *     is too long or the member is unknown
     */
    CompletableFuture<Void> sendReliably(String member, byte[] content);

    /**
     * Replaces this member's metadata and tells the others (memberlist {@code UpdateNode}).
     *
     * @throws IllegalArgumentException above 512 bytes
     */
    CompletableFuture<Void> meta(Bytes meta);

    /**
     * Not supported: without Serf there are no tags.
     *
     * @throws UnsupportedOperationException always
     */
    @Override
    default CompletableFuture<Void> tags(Map<String, String> tags) {
        throw new UnsupportedOperationException("a cluster on bare memberlist has metadata, no tags");
    }

    /** A message could not be sent, or may not have reached its receiver. */
    final class SendException extends RuntimeException implements HearsayFailure {
        private static final long serialVersionUID = 1L;

        /** Makes an exception with a reason for people. */
        public SendException(String message) {
            super(message);
        }

        /** Returns true. */
        @Override
        public boolean mayHaveTakenEffect() {
            return true;
        }

        /** Returns true. */
        @Override
        public boolean retryMayHelp() {
            return true;
        }
    }
}
