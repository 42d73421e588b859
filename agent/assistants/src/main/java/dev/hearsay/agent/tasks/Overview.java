package dev.hearsay.agent.tasks;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;

/**
 * The whole board, as one member sees it at one moment.
 *
 * @param assistants the live members that take part, ordered by name
 * @param absent the assistants that have ended, and still get mail
 * @param tasks all tasks, in the order in which they are given out
 * @param results the results of the tasks that are done, by id; more than one after a split
 * @param paths the holder of each claimed path
 * @param unreadable how many tasks this release cannot read
 * @param warnings why this view may be incomplete
 */
public record Overview(
        List<Assistant> assistants,
        List<String> absent,
        List<Task> tasks,
        Map<String, List<Item>> results,
        SortedMap<String, String> paths,
        int unreadable,
        List<String> warnings) {

    /**
     * A member that takes part.
     *
     * @param client what its program calls itself; may be empty
     * @param doing what it says that it does; may be empty
     * @param where the worktree in which it was started; may be empty
     */
    public record Assistant(String name, String client, String doing, String where) {}

    /** Keeps the tasks that have all of the words, in any letter case, in their id, title, holder, results or history. */
    public Overview search(String words) {
        if (words.isBlank()) {
            return this;
        }
        List<String> wanted = List.of(words.strip().toLowerCase(Locale.ROOT).split("\\s+", -1));
        return new Overview(
                assistants,
                absent,
                tasks.stream()
                        .filter(task -> wanted.stream().allMatch(searchText(task)::contains))
                        .toList(),
                results,
                paths,
                unreadable,
                warnings);
    }

    private String searchText(Task task) {
        StringJoiner text =
                new StringJoiner(" ").add(task.id()).add(task.item().text()).add(task.holder());
        results(task).forEach(result -> text.add(result.by()).add(result.text()));
        task.history().steps().forEach(step -> text.add(step.by()).add(step.text()));
        return text.toString().toLowerCase(Locale.ROOT);
    }

    /** Returns the ids of the open tasks that wait for this one. */
    public List<String> dependants(String id) {
        return tasks.stream()
                .filter(task -> !task.stage().isClosed() && task.waitsFor().contains(id))
                .map(Task::id)
                .toList();
    }

    /** Returns the tasks at a stage, in order. Of those that are done, the last finished comes first. */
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
