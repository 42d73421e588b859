package dev.hearsay.agent.tasks;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What members of release 0.3 need. They read no history, and take any result for success. So a failed or cancelled task
 * has no result, and is stored as coming after a task that does not exist. They show it as blocked by "(failed)" or
 * "(cancelled)", and give out neither it nor its dependants.
 */
final class Release03 {
    /** Their answers to whether a task is done. They take every other answer for a no. */
    static final String DONE = "yes";

    static final String NOT_DONE = "no";

    private Release03() {}

    /** Returns a task as it is stored, given the step that has stopped it. */
    static Item mark(Item task, @Nullable Step stop) {
        return stop == null
                ? task
                : task.withAfter(Stream.concat(Stream.of("(" + Texts.word(stop.kind()) + ")"), task.after().stream())
                        .toList());
    }

    /** Undoes {@link #mark}. */
    static Item unmark(Item stored) {
        List<String> after = stored.after();
        return !after.isEmpty() && after.get(0).startsWith("(")
                ? stored.withAfter(after.subList(1, after.size()))
                : stored;
    }

    static Refusal keepsItsClaim(Task task) {
        return new Refusal(Refusal.quote(task.holder()) + " holds " + task.id()
                + " and runs Hearsay 0.3, which cannot be made to give it up. Ask it to in a message, or end it.");
    }
}
