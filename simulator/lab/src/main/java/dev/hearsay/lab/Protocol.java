package dev.hearsay.lab;

import java.util.ArrayList;
import java.util.List;

/** The protocols that the lab can run. */
enum Protocol {
    PUSH("push"),
    PULL("pull"),
    PUSH_PULL("push-pull"),
    PUSH_THEN_PULL("push-then-pull"),
    SWIM("swim"),
    BROADCAST("broadcast");

    /** Its name in links and settings. */
    final String text;

    Protocol(String text) {
        this.text = text;
    }

    /** Returns whether a rumor spreads by gossip. */
    boolean gossips() {
        return this != SWIM && this != BROADCAST;
    }

    /** Returns whether informed nodes push the rumor in rounds. */
    boolean pushes() {
        return this == PUSH || this == PUSH_THEN_PULL;
    }

    /** Returns all names, in order. */
    static List<String> texts() {
        List<String> texts = new ArrayList<>();
        for (Protocol each : values()) {
            texts.add(each.text);
        }
        return texts;
    }

    /**
     * Returns the protocol of this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    static Protocol of(String text) {
        for (Protocol each : values()) {
            if (each.text.equals(text)) {
                return each;
            }
        }
        throw new IllegalArgumentException("protocol '" + LabJson.shortened(text) + "': must be one of " + texts());
    }
}
