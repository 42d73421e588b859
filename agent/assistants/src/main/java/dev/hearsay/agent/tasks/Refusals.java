package dev.hearsay.agent.tasks;

import java.util.List;
import java.util.function.UnaryOperator;

/** Says why a task's stage forbids something, and what an assistant or a person can do about it. */
final class Refusals {
    private Refusals() {}

    /** @param describe returns a task's id, and whether it has failed or is cancelled */
    static Refusal unavailable(Task task, UnaryOperator<String> describe) {
        String id = task.id();
        if (task.stage().isClosed()) {
            return closed(task);
        }
        if (!task.waitsFor().isEmpty()) {
            List<String> earlier = task.waitsFor().stream().map(describe).toList();
            return new Refusal(
                    id + " is blocked until these are done: " + Texts.cut(String.join(", ", earlier), 200) + ".",
                    earlier.equals(task.waitsFor())
                            ? "Claim one of them, or call wait."
                            : "Waiting will not help. Claim another task, or tell the user.",
                    "Finish those, change the order with " + Refusal.command("edit -after=IDS " + id) + ", or use "
                            + Refusal.command("cancel " + id) + ".");
        }
        return new Refusal(
                id + " is held by " + (task.holder().isEmpty() ? "another member" : Refusal.quote(task.holder())) + ".",
                "Send the holder a message, or call claim without arguments for another task.",
                takeBack(task));
    }

    static Refusal closed(Task task) {
        return new Refusal(
                state(task) + ".",
                "status with task shows more. Claim another task, or if this one must be done again, call task_add with task and action=reopen.",
                reopen(task));
    }

    static Refusal resultNotSaved(Task task) {
        return new Refusal(
                state(task) + ", so this result was not saved.",
                "Stop working on it. status with task shows what happened. Keep what others should know with note_write.",
                task.stage().isClosed() ? reopen(task) : takeBack(task));
    }

    private static String state(Task task) {
        return task.id()
                + switch (task.stage()) {
                    case DONE -> " is already done";
                    case FAILED -> " has failed";
                    case CANCELLED -> " is cancelled";
                    case WORKING -> " is held by " + Refusal.quote(task.holder());
                    default -> " was taken back";
                };
    }

    private static String takeBack(Task task) {
        return task.holder().isEmpty() ? "" : "Use " + Refusal.command("take-back " + task.id()) + " first.";
    }

    private static String reopen(Task task) {
        return Refusal.command("reopen " + task.id()) + " opens it again.";
    }
}
