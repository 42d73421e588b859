package dev.hearsay.agent.tasks;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Whether waiting can bring an assistant work. */
public enum Outlook {
    EMPTY("The board has no tasks. Add one with task_add, or call wait if you expect some."),
    ACTIVE("Tasks are still being worked on. Finish any that you hold, or call wait, which returns when one is ready."),
    STUCK(
            "No work is left that can be done: the remaining tasks have failed, or wait for failed or cancelled ones. Stop and tell the user. status lists them."),
    FINISHED("No work is left: every task is done or cancelled. Stop, or add one with task_add.");

    private final String advice;

    Outlook(String advice) {
        this.advice = advice;
    }

    static Outlook of(List<Task> tasks) {
        Set<Task.Stage> stages = EnumSet.noneOf(Task.Stage.class);
        tasks.forEach(task -> stages.add(task.stage()));
        if (stages.contains(Task.Stage.READY) || stages.contains(Task.Stage.WORKING)) {
            return ACTIVE;
        }
        if (stages.contains(Task.Stage.BLOCKED) || stages.contains(Task.Stage.FAILED)) {
            return STUCK;
        }
        return tasks.isEmpty() ? EMPTY : FINISHED;
    }

    /** Returns the next step for an assistant that finds no ready task. */
    public String advice() {
        return advice;
    }
}
