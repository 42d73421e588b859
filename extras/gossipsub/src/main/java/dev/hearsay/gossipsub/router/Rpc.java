package dev.hearsay.gossipsub.router;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One GossipSub frame. Nobody changes its lists after construction.
 *
 * @param subscriptions topics that the sender joins or leaves
 * @param messages full messages
 * @param ihave messages that the sender has recently accepted
 * @param iwant messages that the sender asks for
 * @param graft topics in whose mesh the sender has put the receiver
 * @param prune topics from whose mesh the sender has removed the receiver
 * @param idontwant messages that the sender has, and does not want a copy of
 */
public record Rpc(
        List<Subscription> subscriptions,
        List<Message> messages,
        List<IHave> ihave,
        List<MessageId> iwant,
        List<String> graft,
        List<Prune> prune,
        List<MessageId> idontwant) {

    /** Returns a frame with one message and nothing else. */
    public static Rpc of(Message message) {
        return new Rpc(List.of(), List.of(message), List.of(), List.of(), List.of(), List.of(), List.of());
    }

    /** Returns whether the frame changes subscriptions or meshes, so that its loss would not heal. */
    public boolean changesState() {
        return !subscriptions.isEmpty() || !graft.isEmpty() || !prune.isEmpty();
    }

    /** The sender joins a topic, or leaves it. */
    public record Subscription(String topic, boolean subscribe) {}

    /** The sender has these messages in its cache. */
    public record IHave(String topic, List<MessageId> ids) {}

    /** The sender has left the receiver's mesh, and suggests other peers. A backoff of 0 means that none was given. */
    public record Prune(String topic, List<PeerInfo> peers, long backoffSeconds) {}

    /** A suggested peer, with its signed record of addresses if the sender has one. */
    public record PeerInfo(PeerId id, @Nullable Bytes record) {}

    /** A published message. Null means that a field is absent, which a signature distinguishes from an empty one. */
    public record Message(
            String topic,
            @Nullable Bytes data,
            @Nullable Bytes from,
            @Nullable Bytes seqno,
            @Nullable Bytes signature,
            @Nullable Bytes key) {

        /** Returns the data, or no bytes if the field is absent. */
        public Bytes payload() {
            return data == null ? Bytes.EMPTY : data;
        }

        /** Returns the length of all fields together, without framing. */
        public int size() {
            return topic.length() + length(data) + length(from) + length(seqno) + length(signature) + length(key);
        }

        private static int length(@Nullable Bytes field) {
            return field == null ? 0 : field.length();
        }
    }
}
