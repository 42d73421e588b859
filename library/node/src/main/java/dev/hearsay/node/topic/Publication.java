package dev.hearsay.node.topic;

import java.util.ArrayList;
import java.util.List;

/** Messages of this node that become one {@link Batch}, and who waits for each. */
final class Publication {
    private final List<byte[]> payloads = new ArrayList<>();
    private final List<Topics.Outcome> outcomes = new ArrayList<>();
    private long weight;

    boolean hasRoomFor(byte[] payload) {
        return weight + Batch.weight(payload) <= Batch.MAX_WEIGHT;
    }

    /** The first message needs no room. */
    void add(byte[] payload, Topics.Outcome outcome) {
        payloads.add(payload);
        outcomes.add(outcome);
        weight += Batch.weight(payload);
    }

    Batch batch() {
        return Batch.of(payloads);
    }

    List<Topics.Outcome> outcomes() {
        return outcomes;
    }
}
