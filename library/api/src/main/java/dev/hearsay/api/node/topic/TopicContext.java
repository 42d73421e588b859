package dev.hearsay.api.node.topic;

import dev.hearsay.api.node.NodeLoop;
import dev.hearsay.api.node.message.Counters;

/** What the parts of one node's topics share. */
record TopicContext(
        NodeLoop loop,
        Directory directory,
        FrameScheduler scheduler,
        Counters<TopicCount> counters,
        Retention retention) {
    long now() {
        return loop.nanoTime();
    }
}
