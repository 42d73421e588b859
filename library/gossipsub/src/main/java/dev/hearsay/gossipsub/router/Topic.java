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
}
