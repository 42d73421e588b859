package dev.hearsay.agent.tasks;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tasks, their order, histories and results. A task is done while it has a result, which only success writes. Each
 * result and each step has a key of its own, so all stay when the two sides of a split meet. Not thread-safe.
 */
final class TaskGraph {
    /** The fingerprint of every task that is done. */
    private static final String DONE = "yes";

    /** How many claims and returns of one task are remembered. The oldest make room. */
    private static final int MAX_HANDOVERS = 100;

    private final ItemMap<Item> tasks;
    private final ItemMap<Item> results;
    private final ItemMap<Step> steps;

    TaskGraph(State state) {
        this.tasks = ItemMap.of(state, "tasks");
        this.results = ItemMap.of(state, "results");
        this.steps = new ItemMap<>(state, "steps", Step::decode, Step::encode);
    }

    /** Returns an id as the board spells it. */
    static String id(String text) {
        return Texts.cut(text.strip().toLowerCase(Locale.ROOT), 100);
    }

    /** Prepares the next read. Any thread. */
    void onChange(StateChange change) {
        tasks.onChange(change);
        results.onChange(change);
        steps.onChange(change);
    }

    @Nullable Item find(String id) {
        Item stored = tasks.get(id);
        return stored == null ? null : unmark(stored);
    }

    /** Releases up to 0.9.0 store a stopped task as coming after "(failed)" or "(cancelled)". Its history says the same. */
    private static Item unmark(Item stored) {
        List<String> after = stored.after();
        return !after.isEmpty() && after.get(0).startsWith("(")
                ? stored.withAfter(after.subList(1, after.size()))
                : stored;
    }

    boolean isEmpty() {
        return tasks.isEmpty();
    }

    /** Returns whether the id is in use, even by a task that this release cannot read. */
    boolean has(String id) {
        return tasks.has(id);
    }

    Item require(String id) {
        Item task = find(id);
        if (task == null) {
            throw new Refusal(
                    "There is no task " + Refusal.quote(id) + ".",
                    "Call status for the ids.",
                    Refusal.command("list") + " shows the ids.");
        }
        return task;
    }

    boolean isDone(String id) {
        return !results.keys(id + "/").isEmpty();
    }

    List<Item> results(String id) {
        return results.items(id + "/");
    }

    History history(String id) {
        return History.of(steps.items(id + "/"));
    }

    /** Returns a text that two members share only if they would treat the task alike. Any thread. */
    String fingerprint(String id) {
        if (isDone(id)) {
            return DONE;
        }
        Item task = find(id);
        return Texts.hash(
                task == null
                        ? ""
                        : task.text()
                                + task.after()
                                + task.after().stream().map(this::isDone).toList()
                                + steps.keys(id + "/"));
    }

    /** Returns one task. The function gives a task's holder, or the empty string. */
    Task task(String id, Function<String, String> holders) {
        return task(id, require(id), history(id), this::isDone, holders);
    }

    /** Returns all tasks, in the order in which they are given out. */
    List<Task> tasks(Function<String, String> holders) {
        Set<String> done = new HashSet<>();
        results.keys("").forEach(key -> done.add(idOf(key)));
        Map<String, List<Step>> histories = byTask(steps);
        List<Task> all = new ArrayList<>();
        tasks.all()
                .forEach((id, item) -> all.add(task(
                        id, unmark(item), History.of(histories.getOrDefault(id, List.of())), done::contains, holders)));
        all.sort(Task.ORDER);
        return all;
    }

    Map<String, List<Item>> allResults() {
        return byTask(results);
    }

    private static <T> Map<String, List<T>> byTask(ItemMap<T> map) {
        Map<String, List<T>> all = new HashMap<>();
        map.all()
                .forEach((key, one) ->
                        all.computeIfAbsent(idOf(key), id -> new ArrayList<>(1)).add(one));
        return all;
    }

    int unreadable() {
        return tasks.unreadable();
    }

    private static String idOf(String key) {
        return key.substring(0, Math.max(0, key.indexOf('/')));
    }

    static Task task(String id, Item item, History history, Predicate<String> done, Function<String, String> holders) {
        if (done.test(id)) {
            return new Task(id, item, Task.Stage.DONE, "", List.of(), history);
        }
        List<String> open = item.after().isEmpty()
                ? List.of()
                : item.after().stream().filter(done.negate()).toList();
        Step stop = history.stop();
        if (stop != null) {
            return new Task(
                    id,
                    item,
                    stop.kind() == Step.Kind.FAILED ? Task.Stage.FAILED : Task.Stage.CANCELLED,
                    "",
                    open,
                    history);
        }
        String holder = holders.apply(id);
        Task.Stage free = open.isEmpty() ? Task.Stage.READY : Task.Stage.BLOCKED;
        return new Task(id, item, holder.isEmpty() ? free : Task.Stage.WORKING, holder, open, history);
    }

    /** Refuses to let a task come after an unknown task or after itself. */
    void checkOrder(String id, List<String> after) {
        after.forEach(this::require);
        if (find(id) != null) {
            refuseCircle(id, after);
        }
    }

    /** Writes a task, unless it is stored like that. Any thread. */
    CompletableFuture<Void> put(String id, Item task) {
        return task.equals(find(id)) ? completedFuture(null) : tasks.put(id, task, Duration.ZERO);
    }

    /** Adds to a task's history. */
    CompletableFuture<Void> putSteps(String id, List<Step> added) {
        List<Step> handoffs = history(id).steps().stream()
                .filter(step -> step.kind().isHandoff())
                .toList();
        return Peers.all(Stream.concat(
                handoffs.stream()
                        .limit(Math.max(0, handoffs.size() + 1 - MAX_HANDOVERS))
                        .map(step -> steps.remove(key(id, step))),
                added.stream().map(step -> steps.put(key(id, step), step, Duration.ZERO))));
    }

    /** Adds a step that stops or reopens a task. */
    CompletableFuture<Void> changeStage(String id, Step step) {
        return putSteps(id, List.of(step));
    }

    private static String key(String id, Step step) {
        return id + "/" + step.number() + "-" + Texts.hash(step.by() + " " + step.at());
    }

    /** Moves a task's results into its history. */
    CompletableFuture<Void> retireResults(String id) {
        int number = history(id).nextNumber();
        List<String> keys = results.keys(id + "/");
        List<Step> kept = results(id).stream()
                .map(result -> new Step(Step.Kind.DONE, number, result.by(), result.at(), "", result.text()))
                .toList();
        if (kept.size() < keys.size()) {
            throw new Refusal(id + " has a result that needs a later release of Hearsay. Reopen it with that release.");
        }
        return putSteps(id, kept).thenCompose(stored -> Peers.all(keys.stream().map(results::remove)));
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
