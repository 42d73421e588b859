package dev.hearsay.node.topic;

import dev.hearsay.node.runtime.EnumCounters;
import dev.hearsay.node.runtime.NodeLoop;

/** What the parts of one node's topics share. */
record TopicContext(
        NodeLoop loop,
        Directory directory,
        Publishers publishers,
        FrameScheduler scheduler,
        PublishLimit publishLimit,
        EnumCounters<TopicCount> counters,
        Retention retention) {
    long now() {
        return loop.nanoTime();
    }
}
