package dev.hearsay.agent.tasks;

import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.lean.JsonValues;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a member wrote: a task, a result, a note or a message.
 *
 * <p>Items are stored, and exchanged between releases, as {@code {"v":1,"by":"shop-k3f9","at":1700000000000,"text":"..."}}.
 * A later release may add fields, which readers ignore. It raises {@code v} only if readers must skip the item.
 *
 * @param by the author's member name
 * @param at when it was written, in milliseconds since 1970 on the author's clock
 * @param after for a task, the tasks that must be done first; for a message to all, who gets it also after a restart
 * @param agreed for a result, how many members agreed to the author's claim
 * @param to for a message, its recipient; empty for all
 */
public record Item(String by, long at, String text, List<String> after, int agreed, String to) {
    private static final int VERSION = 1;

    Item withAfter(List<String> ids) {
        return new Item(by, at, text, ids, agreed, to);
    }

    byte[] encode() {
        return JsonValues.write(GoJson.object(
                "v", VERSION,
                "by", by,
                "at", at,
                "text", text,
                "after", after.isEmpty() ? null : after,
                "agreed", agreed == 0 ? null : agreed,
                "to", to.isEmpty() ? null : to));
    }

    /** Returns the item in these bytes, or null if this release cannot read them. */
    static @Nullable Item decode(byte[] bytes) {
        return from(fields(bytes));
    }

    /** Returns the fields of a stored value; none if it is no JSON object. */
    static Map<?, ?> fields(byte[] bytes) {
        try {
            return JsonValues.fields(JsonValues.read(bytes));
        } catch (IllegalArgumentException e) {
            return Map.of();
        }
    }

    static @Nullable Item from(Map<?, ?> json) {
        if (json.get("v") instanceof Integer version
                && version == VERSION
                && json.get("by") instanceof String by
                && json.get("at") instanceof Number at
                && json.get("text") instanceof String text) {
            return new Item(
                    by.intern(),
                    at.longValue(),
                    text,
                    json.get("after") instanceof List<?> ids
                            ? ids.stream().map(String::valueOf).toList()
                            : List.of(),
                    json.get("agreed") instanceof Integer agreed ? agreed : 0,
                    json.get("to") instanceof String to ? to : "");
        }
        return null;
    }
}
