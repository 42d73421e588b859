package dev.hearsay.node.topic;

import dev.hearsay.node.callback.PromiseGroup;
import java.util.ArrayList;
import java.util.List;

/** Messages of this node that become one {@link Batch}, and their futures. */
final class Publication {
    private final String topic;
    private final PromiseGroup futures;
    private final List<byte[]> payloads = new ArrayList<>();
    private long weight;

    Publication(String topic, PromiseGroup futures) {
        this.topic = topic;
        this.futures = futures;
    }

    String topic() {
        return topic;
    }

    PromiseGroup futures() {
        return futures;
    }

    boolean hasRoomFor(byte[] payload) {
        return weight + Batch.weight(payload) <= Batch.MAX_WEIGHT;
    }

    /** The first message needs no room. */
    void add(byte[] payload) {
        payloads.add(payload);
        weight += Batch.weight(payload);
    }

    Batch batch() {
        return Batch.of(payloads);
    }
}
