package dev.hearsay.api;

import dev.hearsay.api.internal.JsonFields;
import java.util.Map;

/**
 * The answers of the members to a change of keys, or to the question which keys they have.
 *
 * @param members how many live members were asked
 * @param answered how many of them answered in time
 * @param errors how many answered with an error
 * @param messages the texts of the answers by member, errors first of all; ordered by name, immutable
 * @param keys how many members have each key, by its Base64; empty unless keys were listed; immutable
 * @param primaryKeys how many members encrypt with each key, likewise
 */
public record KeyResult(
        int members,
        int answered,
        int errors,
        Map<String, String> messages,
        Map<String, Integer> keys,
        Map<String, Integer> primaryKeys) {
    /** Returns whether all members answered without an error. */
    public boolean successful() {
        return answered == members && errors == 0;
    }

    /** Returns what went wrong, in Serf's words; empty if nothing did. */
    public String error() {
        if (errors > 0) {
            return errors + "/" + members + " nodes reported failure";
        }
        return answered == members ? "" : answered + "/" + members + " nodes reported success";
    }

    /**
     * Returns the same as a map that every JSON library can write: {@code members, answered, errors, successful, messages}. It leaves the
     * keys out, because they are secret. Immutable.
     */
    public Map<String, Object> toMap() {
        return new JsonFields()
                .with("members", members)
                .with("answered", answered)
                .with("errors", errors)
                .with("successful", successful())
                .with("messages", messages)
                .map();
    }
}
