package dev.hearsay.api;

import dev.hearsay.api.internal.JsonFields;
import dev.hearsay.core.Bytes;
import java.util.Map;

/**
 * An event that a member has sent to all (Serf's user event). Each member hears it once. Events arrive in no fixed
 * order; their Lamport times tell which came first, as far as that can be known.
 *
 * @param name what has happened, such as {@code deploy}
 * @param payload the details; may be empty
 * @param time its Lamport time. An event has a later time than those that its sender had heard before
 * @param coalesce whether only the last of several events with this name in quick succession matters to the sender
 */
public record UserEvent(String name, Bytes payload, long time, boolean coalesce) {
    /**
     * Returns the same as texts, numbers, booleans, lists and maps, which every JSON library can write:
     * {@code name, payload_base64, time, coalesce}, and {@code payload} if that is UTF-8. Immutable.
     */
    public Map<String, Object> toMap() {
        return new JsonFields()
                .with("name", name)
                .with("payload", payload)
                .with("time", time)
                .with("coalesce", coalesce)
                .map();
    }
}
