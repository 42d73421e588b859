package dev.hearsay.core.state;

/** The kinds of entries this version understands: numbers on the wire. Entries of other kinds are kept and passed on, but not read. */
public final class StateKind {
    /** A correction that release 0.3 has stored. It sorts first, so a full fetch brings it before the entry that it is about. */
    public static final int CORRECTION = 0;

    /** A fact that a member publishes about itself. It has one writer, and the newest version counts. */
    public static final int FACT = 1;

    /** A key of a map: the newest version counts, whoever wrote it (last writer wins). */
    public static final int MAP = 2;

    /**
     * The owner's addition of an element to a set. The element stays while any of its entries is not deleted (add
     * wins).
     */
    public static final int SET = 3;

    /** The owner's increments and decrements of a counter (PN counter). */
    public static final int COUNTER = 4;

    /** A value that the owner gave a register. Concurrent values stay side by side (multi-value register). */
    public static final int REGISTER = 5;

    /**
     * Begins the key of a fact that is a subscription. Such facts are many and short-lived, so they have their own quota, and
     * their tombstones lapse early. Every member must apply that rule, whichever capabilities it runs.
     */
    public static final String SUBSCRIPTION_PREFIX = "hearsay.topic/";

    /** How many of a member's facts may be subscriptions. */
    public static final int MAX_SUBSCRIPTION_FACTS = 1 << 14;

    private StateKind() {}

    /** Returns whether entries of that kind outlive their writer. A member states its facts again instead. */
    public static boolean isData(int kind) {
        return kind >= MAP && kind <= REGISTER;
    }

    /** Returns the name of a kind, for messages. */
    public static String text(int kind) {
        return switch (kind) {
            case CORRECTION -> "correction";
            case FACT -> "fact";
            case MAP -> "map";
            case SET -> "set";
            case COUNTER -> "counter";
            case REGISTER -> "register";
            default -> "kind " + kind;
        };
    }
}
