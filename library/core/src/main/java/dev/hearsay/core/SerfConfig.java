package dev.hearsay.core;

/**
 * The settings of Serf's layer: limits and coordinates. Immutable; {@link #DEFAULTS} are Serf's.
 *
 * @param userEventBytes longest user event: its name and payload together, and again the encoded message; 1 to
 *     {@value #MAX_USER_EVENT_BYTES} bytes, default 512. Each member sends each event up to the transmit limit. An
 *     event that does not fit into a packet is refused, whatever this limit
 * @param queryBytes longest encoded query: 1 to {@value #MAX_USER_EVENT_BYTES} bytes, default 1,024
 * @param answerBytes longest encoded answer to a query: 1 to {@value #MAX_USER_EVENT_BYTES} bytes, default 1,024
 * @param coordinates whether this member takes part in network coordinates. If not, its acks are 130 bytes shorter, and
 *     nobody can estimate its round trips
 */
public record SerfConfig(int userEventBytes, int queryBytes, int answerBytes, boolean coordinates) {
    /** The hard limit of an event (Serf {@code UserEventSizeLimit}). */
    public static final int MAX_USER_EVENT_BYTES = 9 * 1024;

    /** Serf's defaults. */
    public static final SerfConfig DEFAULTS = new SerfConfig(512, 1024, 1024, true);

    /** Checks the limits. */
    public SerfConfig {
        check("userEventBytes", userEventBytes);
        check("queryBytes", queryBytes);
        check("answerBytes", answerBytes);
    }

    /** Returns a copy with that limit for user events. */
    public SerfConfig withUserEventBytes(int value) {
        return new SerfConfig(value, queryBytes, answerBytes, coordinates);
    }

    /** Returns a copy with that limit for queries. */
    public SerfConfig withQueryBytes(int value) {
        return new SerfConfig(userEventBytes, value, answerBytes, coordinates);
    }

    /** Returns a copy with that limit for answers. */
    public SerfConfig withAnswerBytes(int value) {
        return new SerfConfig(userEventBytes, queryBytes, value, coordinates);
    }

    /** Returns a copy with or without coordinates. */
    public SerfConfig withCoordinates(boolean value) {
        return new SerfConfig(userEventBytes, queryBytes, answerBytes, value);
    }

    private static void check(String name, int value) {
        if (value < 1 || value > MAX_USER_EVENT_BYTES) {
            throw new IllegalArgumentException(
                    name + " is " + value + ": must be 1 to " + MAX_USER_EVENT_BYTES + " bytes");
        }
    }
}
