package dev.hearsay.api;

import dev.hearsay.core.state.StateKind;

/** The types of shared state. */
public enum StateType {
    /** What a member states about itself. The collection has the member's name. */
    FACT("fact", StateKind.FACT),
    /** A map: the last writer wins. */
    MAP("map", StateKind.MAP),
    /** A set: adding wins. */
    SET("set", StateKind.SET),
    /** A counter. */
    COUNTER("counter", StateKind.COUNTER),
    /** A register, which may have several values. */
    REGISTER("register", StateKind.REGISTER);

    private final String text;
    private final int kind;

    StateType(String text, int kind) {
        this.text = text;
        this.kind = kind;
    }

    /** Returns the lower-case word for the type. */
    public String text() {
        return text;
    }

    /** Returns the number of the type on the wire. */
    public int kind() {
        return kind;
    }
}
