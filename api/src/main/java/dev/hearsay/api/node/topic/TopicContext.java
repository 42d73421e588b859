package dev.hearsay.api.node.topic;

import dev.hearsay.api.node.NodeLoop;

/** What the parts of one node's topics share. */
record TopicContext(NodeLoop loop, Directory directory, FrameScheduler scheduler, TopicCounters counters) {
    long now() {
        return loop.nanoTime();
    }
}
