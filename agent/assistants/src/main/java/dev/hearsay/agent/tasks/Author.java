package dev.hearsay.agent.tasks;

import java.time.Clock;
import java.util.List;
import java.util.random.RandomGenerator;

/** Signs what this member writes. Confined to the board's thread. */
final class Author {
    final String name;
    final Workspace workspace;

    private final Clock clock;
    private final RandomGenerator random;
    private long lastStamp;

    Author(String name, Workspace workspace, Clock clock, RandomGenerator random) {
        this.name = name;
        this.workspace = workspace;
        this.clock = clock;
        this.random = random;
    }

    Item item(String text) {
        return new Item(name, stamp(), text, List.of(), 0, "");
    }

    /** Makes the step that follows a history. */
    Step step(History history, Step.Kind kind, String text) {
        return new Step(kind, history.nextNumber(), name, stamp(), "", text);
    }

    String randomLetters(int length) {
        return Texts.random(random, length);
    }

    long now() {
        return clock.millis();
    }

    /** Returns the time, but never the same twice, so that what one member writes keeps its order. */
    long stamp() {
        lastStamp = Math.max(lastStamp + 1, now());
        return lastStamp;
    }
}
