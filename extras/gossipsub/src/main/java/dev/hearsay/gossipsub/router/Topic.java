package dev.hearsay.gossipsub.router;

import dev.hearsay.gossipsub.MessageId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A topic that the router has joined, publishes to from outside, or serves as a seed. */
final class Topic {
    final String name;
    final List<Link> subscribers = new ArrayList<>();
    final List<Link> mesh = new ArrayList<>();

    /** The subscribers that are direct peers. */
    final List<Link> direct = new ArrayList<>();

    /** The subscribers that get our messages while we have not joined. */
    final List<Link> fanout = new ArrayList<>();

    /** Computes the id of a message. Null while the topic is not joined. */
    @Nullable Function<Rpc.Message, @Nullable MessageId> ids;

    /** Whether ids consist of author and sequence number, so that neighbors may spell them in any {@link IdFormat}. */
    boolean translated;

    /** The format that the user says neighbors have. If null, their software decides. */
    @Nullable IdFormat assumedFormat;

    TopicScoring scoring;

    /** Whether we have recently published without having joined. */
    boolean publishing;

    long publishedAt;

    Topic(String name, TopicScoring scoring) {
        this.name = name;
        this.scoring = scoring;
    }

    boolean isJoined() {
        return ids != null;
    }

    /** Returns our id for one that a neighbor has sent. */
    MessageId localId(MessageId theirs) {
        return translated ? IdFormat.normalize(theirs) : theirs;
    }

    /** Returns how a neighbor spells the topic's ids, or null until it has identified itself. */
    @Nullable IdFormat formatOf(Neighbor peer) {
        if (!translated) {
            return IdFormat.GO;
        }
        Link link = peer.links.get(name);
        if (link != null && link.shownFormat != null) {
            return link.shownFormat;
        }
        return assumedFormat != null ? assumedFormat : peer.likelyFormat;
    }

    /** Returns one of our ids as a neighbor spells it, or null if that is unknown. */
    @Nullable MessageId idFor(Neighbor peer, MessageId ours) {
        IdFormat format = formatOf(peer);
        return format == null ? null : format.spell(ours);
    }
}
