package dev.hearsay.agent.tasks;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A task, as one member sees it at one moment.
 *
 * <pre>
 * from                               by                               to
 * BLOCKED                            the last earlier task is done    READY
 * READY                              claim                            WORKING
 * WORKING                            give back, take back, exit       READY
 * READY, WORKING, FAILED             a result                         DONE
 * READY, WORKING                     fail                             FAILED
 * BLOCKED, READY, WORKING, FAILED    cancel                           CANCELLED
 * DONE, FAILED, CANCELLED            reopen                           READY or BLOCKED
 * </pre>
 *
 * @param item its title, its author, and the tasks that come first
 * @param holder the member that works on it; empty for none
 * @param waitsFor those of the earlier tasks that are not done
 */
public record Task(String id, Item item, Stage stage, String holder, List<String> waitsFor, History history) {
    /** The order in which tasks are given out. Priority comes second, or an urgent task that nobody can do would stop all. */
    static final Comparator<Task> ORDER = Comparator.comparingInt((Task task) -> task.history.timesGivenBack())
            .thenComparing(task -> task.history.priority())
            .thenComparingLong(task -> task.item.at());

    /** How far a task is. */
    public enum Stage {
        WORKING,
        READY,
        BLOCKED,
        FAILED,
        CANCELLED,
        DONE;

        /** Returns the name in lower case. */
        public String text() {
            return Texts.word(this);
        }

        /** Returns whether nobody gets the task unless it is reopened. */
        public boolean isClosed() {
            return this == FAILED || this == CANCELLED || this == DONE;
        }
    }

    /** How soon a task is given out. */
    public enum Priority {
        URGENT,
        HIGH,
        NORMAL,
        LOW;

        /** Parses a user's word; null if there is none. */
        public static @Nullable Priority parse(@Nullable String text) {
            return text == null || text.isBlank() ? null : Texts.choice("priority", text, values());
        }
    }
}
