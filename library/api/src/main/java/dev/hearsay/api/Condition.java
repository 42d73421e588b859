package dev.hearsay.api;

import dev.hearsay.api.internal.JsonFields;
import java.util.Map;

/**
 * Something that is wrong with a member. Immutable.
 *
 * @param name identifies the kind, such as {@code cut_off} or {@code store_damaged}. Later releases may add names
 * @param detail what is wrong, for people. It may quote other members, so escape it in a page
 * @param remedy what to do about it, for people
 */
public record Condition(String name, String detail, String remedy) {
    /** Returns the same as a map that every JSON library can write. Immutable. */
    public Map<String, Object> toMap() {
        return new JsonFields()
                .with("name", name)
                .with("detail", detail)
                .with("remedy", remedy)
                .map();
    }
}
