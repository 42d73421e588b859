package dev.hearsay.agent.tasks;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The whole board, as one member sees it at one moment.
 *
 * @param assistants the live members that take part, ordered by name
 * @param tasks all tasks, the oldest first
 * @param results the results of the tasks that are done, by id; more than one after a split
 * @param paths the holder of each claimed path
 * @param unreadable how many tasks this release cannot read
 */
public record Overview(
        List<Assistant> assistants,
        List<Task> tasks,
        Map<String, List<Item>> results,
        SortedMap<String, String> paths,
        int unreadable) {

    /**
     * A member that takes part.
     *
     * @param client what its program calls itself; may be empty
     * @param doing what it says that it does; may be empty
     */
    public record Assistant(String name, String client, String doing) {}

    /** Returns the tasks at a stage, the oldest first. Of those that are done, the last finished comes first. */
    public List<Task> tasks(Task.Stage stage) {
        var matching = tasks.stream().filter(task -> task.stage() == stage);
        return (stage == Task.Stage.DONE ? matching.sorted((a, b) -> Long.compare(finished(b), finished(a))) : matching)
                .toList();
    }

    /** Returns a task's results. */
    public List<Item> results(Task task) {
        return results.getOrDefault(task.id(), List.of());
    }

    private long finished(Task task) {
        List<Item> all = results(task);
        return all.isEmpty() ? 0 : all.get(0).at();
    }
}
