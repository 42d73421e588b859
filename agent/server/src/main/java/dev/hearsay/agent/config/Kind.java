package dev.hearsay.agent.config;

/** What a setting's value looks like. */
public enum Kind {
    /** A text. */
    TEXT("text"),
    /** A whole number. */
    NUMBER("number"),
    /** A duration in Go's notation, in a text. */
    TIME("time"),
    /** On or off; a flag may stand alone for on. */
    SWITCH("true or false"),
    /** Texts, for which a flag is repeated. The lists of several files and flags are concatenated. */
    LIST("list of texts"),
    /** Texts by name, {@code name=value} as a flag. A later one replaces an earlier one of the same name. */
    PAIRS("texts by name"),
    /** Services or checks in Consul's form. Those of several files add up. */
    DEFINITIONS("object or list of objects");

    private final String text;

    Kind(String text) {
        this.text = text;
    }

    /** Returns its name in the manual. */
    public String text() {
        return text;
    }
}
