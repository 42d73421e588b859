package dev.hearsay.agent.tasks;

import static dev.hearsay.agent.lean.GoJson.object;

import dev.hearsay.agent.lean.JsonValues;
import java.util.Comparator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event in a task's history. It is stored like an {@link Item}, with three more fields, and never changes.
 *
 * @param number one more than the highest that its author knew for this task, so the order needs no clock
 * @param at in milliseconds since 1970 on the author's clock
 * @param where for a claim, the holder's worktree; may be empty
 * @param text the reason, the priority, or the result from before a task was reopened; may be empty
 */
public record Step(Kind kind, int number, String by, long at, String where, String text) {
    static final Comparator<Step> ORDER = Comparator.comparingInt(Step::number)
            .thenComparing(Step::kind)
            .thenComparing(Step::by)
            .thenComparingLong(Step::at);

    /** What happened. Of concurrent steps with one number, the kind that stands later here counts as the later. */
    public enum Kind {
        PRIORITY,
        DONE,
        REOPENED,
        CLAIMED,
        GIVEN_BACK,
        TAKEN_BACK,
        FAILED,
        CANCELLED;

        /** Returns whether it ends the claims that began before it. */
        boolean endsClaims() {
            return this == TAKEN_BACK || this == FAILED || this == CANCELLED;
        }

        /** Returns whether it only records who had the task. */
        boolean isHandoff() {
            return this == CLAIMED || this == GIVEN_BACK || this == TAKEN_BACK;
        }
    }

    byte[] encode() {
        return JsonValues.write(object(
                "v", 1, "by", by, "at", at, "text", text, "kind", Texts.word(kind), "number", number, "where", where));
    }

    /** Returns the step in these bytes, or null if this release cannot read them. */
    static @Nullable Step decode(byte[] bytes) {
        Map<?, ?> json = Item.fields(bytes);
        Item item = Item.from(json);
        if (item != null && json.get("number") instanceof Integer number && json.get("where") instanceof String where) {
            for (Kind kind : Kind.values()) {
                if (Texts.word(kind).equals(json.get("kind"))) {
                    return new Step(kind, number, item.by(), item.at(), where.intern(), item.text());
                }
            }
        }
        return null;
    }
}
