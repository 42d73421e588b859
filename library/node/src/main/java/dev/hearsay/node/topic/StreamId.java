package dev.hearsay.node.topic;

import java.util.Comparator;

/** Names the numbered messages of one publishing process on one topic. A publisher's sessions sort by their start. */
record StreamId(String topic, String publisher, long session) implements Comparable<StreamId> {
    private static final Comparator<StreamId> ORDER = Comparator.comparing(StreamId::topic)
            .thenComparing(StreamId::publisher)
            .thenComparingLong(StreamId::session);

    StreamId withSession(long other) {
        return new StreamId(topic, publisher, other);
    }

    @Override
    public int compareTo(StreamId other) {
        return ORDER.compare(this, other);
    }
}
