package dev.hearsay.agent.tasks;

import java.util.List;
import java.util.Locale;

/**
 * A task, as one member sees it at one moment.
 *
 * @param item its title, its author, and the tasks that come first
 * @param holder the member that works on it; empty for none
 * @param waitsFor those of the earlier tasks that are not done
 */
public record Task(String id, Item item, Stage stage, String holder, List<String> waitsFor) {
    /** How far a task is. */
    public enum Stage {
        WORKING,
        READY,
        BLOCKED,
        DONE;

        /** Returns the name in lower case. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
