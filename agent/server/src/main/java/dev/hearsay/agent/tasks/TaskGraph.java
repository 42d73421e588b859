package dev.hearsay.agent.tasks;

import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The tasks, their order and their results. Nothing here is ever deleted. A task is done once it has a result. Each member's
 * result has a key of its own, so both stay if the two sides of a split have done one task. Not thread-safe.
 */
final class TaskGraph {
    private final ItemMap tasks;
    private final ItemMap results;

    TaskGraph(State state) {
        this.tasks = new ItemMap(state, "tasks");
        this.results = new ItemMap(state, "results");
    }

    /** Returns an id as the board spells it. */
    static String id(String text) {
        return Texts.cut(text.strip().toLowerCase(Locale.ROOT), 100);
    }

    /** Prepares the next read. Any thread. */
    void onChange(StateChange change) {
        tasks.onChange(change);
        results.onChange(change);
    }

    @Nullable Item find(String id) {
        return tasks.get(id);
    }

    Item require(String id) {
        Item task = find(id);
        if (task == null) {
            throw new Refusal("There is no task " + Refusal.quote(id) + ". List the tasks, and use one of their ids.");
        }
        return task;
    }

    boolean isDone(String id) {
        return !results.keys(id + "/").isEmpty();
    }

    List<Item> results(String id) {
        return results.items(id + "/");
    }

    /** Returns one task. The function gives a task's holder, or the empty string. */
    Task task(String id, Function<String, String> holders) {
        return task(id, require(id), this::isDone, holders);
    }

    /** Returns all tasks, the oldest first. */
    List<Task> tasks(Function<String, String> holders) {
        Set<String> done = new HashSet<>();
        results.keys("").forEach(key -> done.add(idOfResult(key)));
        List<Task> all = new ArrayList<>();
        tasks.all().forEach((id, item) -> all.add(task(id, item, done::contains, holders)));
        all.sort(Comparator.comparingLong(task -> task.item().at()));
        return all;
    }

    Map<String, List<Item>> allResults() {
        Map<String, List<Item>> all = new HashMap<>();
        results.all()
                .forEach((key, result) -> all.computeIfAbsent(idOfResult(key), id -> new ArrayList<>(1))
                        .add(result));
        return all;
    }

    int unreadable() {
        return tasks.unreadable();
    }

    private static String idOfResult(String key) {
        return key.substring(0, Math.max(0, key.indexOf('/')));
    }

    private static Task task(String id, Item item, Predicate<String> done, Function<String, String> holders) {
        if (done.test(id)) {
            return new Task(id, item, Task.Stage.DONE, "", List.of());
        }
        List<String> open = item.after().isEmpty()
                ? List.of()
                : item.after().stream().filter(done.negate()).toList();
        String holder = holders.apply(id);
        Task.Stage free = open.isEmpty() ? Task.Stage.READY : Task.Stage.BLOCKED;
        return new Task(id, item, holder.isEmpty() ? free : Task.Stage.WORKING, holder, open);
    }

    /** Writes a task, unless it would come after an unknown task or after itself. */
    CompletableFuture<Void> put(String id, Item task) {
        task.after().forEach(this::require);
        if (find(id) != null) {
            refuseCircle(id, task.after());
        }
        return tasks.put(id, task, Duration.ZERO);
    }

    CompletableFuture<Void> putResult(String id, Item result) {
        return results.put(id + "/" + result.by(), result, Duration.ZERO);
    }

    /** Searches breadth first, so the message names the shortest circle. */
    private void refuseCircle(String id, List<String> after) {
        Map<String, String> reachedFrom = new HashMap<>();
        Deque<String> next = new ArrayDeque<>(List.of(id));
        while (!next.isEmpty() && !reachedFrom.containsKey(id)) {
            String from = next.remove();
            Item task = find(from);
            for (String earlier : from.equals(id) ? after : task == null ? List.<String>of() : task.after()) {
                if (reachedFrom.putIfAbsent(earlier, from) == null) {
                    next.add(earlier);
                }
            }
        }
        if (reachedFrom.containsKey(id)) {
            Deque<String> circle = new ArrayDeque<>(List.of(id));
            for (String step = reachedFrom.get(id); step != null && !step.equals(id); step = reachedFrom.get(step)) {
                circle.push(step);
            }
            throw new Refusal("That would be a circle, in which no task ever gets ready: "
                    + Texts.cut(id + " after " + String.join(" after ", circle), 400) + ". Leave "
                    + circle.getFirst() + " out of after.");
        }
    }
}
