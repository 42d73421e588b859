package dev.hearsay.agent.tasks;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.RequestType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Takes, finishes and gives back tasks and paths. Confined to the board's thread.
 *
 * <p>A claim keeps two members from working on a task at once. Two further rules keep them from doing it one after the other,
 * because a result travels by gossip, and the end of a claim may overtake it:
 *
 * <ol>
 *   <li>Whoever finishes a task hands the result to all live members, and only then releases the claim and reports success.
 *       The result therefore survives a kill right after that.
 *   <li>Whoever wins a claim asks all live members whether the task is done. That covers a member that has just joined, or
 *       was out of touch while the result was handed round.
 * </ol>
 */
final class Work {
    private static final int MAX_PATHS = 100;
    private static final RequestType<String, String> IS_DONE = Peers.request("is-done");
    private static final String YES = "yes";

    private enum Attempt {
        WON,
        HELD,
        DONE
    }

    final Holdings tasks;
    final Holdings paths;

    private final Cluster cluster;
    private final Executor loop;
    private final TaskGraph graph;
    private final Peers peers;
    private final Inbox inbox;

    /** The task with which a path was claimed, and with which it is released. */
    private final Map<String, String> taskOfPath = new HashMap<>();

    /** The last operation. They run one after the other, so that two calls cannot both finish one task. */
    private CompletableFuture<?> last = completedFuture(true);

    Work(Cluster cluster, Executor loop, TaskGraph graph, Peers peers, Inbox inbox) {
        this.cluster = cluster;
        this.loop = loop;
        this.graph = graph;
        this.peers = peers;
        this.inbox = inbox;
        this.tasks = new Holdings("task", cluster, loop, inbox::lostTask);
        this.paths = new Holdings("path", cluster, loop, inbox::lostPath);
    }

    /** Starts to answer the others' question of the second rule. */
    Cluster.Subscription serve() {
        return cluster.onRequest(IS_DONE, request -> graph.isDone(request.payload()) ? YES : "no");
    }

    private <T> CompletableFuture<T> inTurn(Supplier<CompletableFuture<T>> operation) {
        CompletableFuture<T> next =
                last.handle((result, failure) -> true).thenComposeAsync(over -> operation.get(), loop);
        last = next;
        return next;
    }

    /** Claims the oldest ready task that no other member takes first. */
    CompletableFuture<Board.Claimed> claimNext() {
        return inTurn(() -> {
            SortedMap<String, String> holders = tasks.holders();
            List<Task> all = graph.tasks(id -> holders.getOrDefault(id, ""));
            return takeFirst(all.stream()
                            .filter(task -> task.stage() == Task.Stage.READY)
                            .iterator())
                    .thenApply(id -> claimed(id, List.of()));
        });
    }

    private CompletableFuture<String> takeFirst(Iterator<Task> ready) {
        while (ready.hasNext()) {
            String id = ready.next().id();
            if (tasks.holder(id).isEmpty() && !graph.isDone(id)) {
                return attempt(id).thenCompose(got -> got == Attempt.WON ? completedFuture(id) : takeFirst(ready));
            }
        }
        throw new Refusal("No task is ready. Call wait, which returns when one is, or add one with task_add.");
    }

    /** Claims a task, unless the id is empty, and paths: all of them or nothing. */
    CompletableFuture<Board.Claimed> claim(String id, List<String> wanted) {
        List<String> normal = normalize(wanted);
        return inTurn(() -> (id.isEmpty() ? CompletableFuture.<Void>completedFuture(null) : take(id))
                .thenCompose(won -> takePaths(id, normal))
                .thenApply(held -> claimed(id, held)));
    }

    /** Sorts so that a folder precedes what is in it, and two members that want the same paths meet at the first. */
    private static List<String> normalize(List<String> paths) {
        if (paths.size() > MAX_PATHS) {
            throw new Refusal(
                    paths.size() + " paths are more than the limit of " + MAX_PATHS + ". Name their folders.");
        }
        return paths.stream()
                .map(ProjectPaths::normalize)
                .distinct()
                .sorted(Comparator.comparingInt((String path) -> path.equals(ProjectPaths.ROOT) ? 0 : path.length())
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private Board.Claimed claimed(String id, List<String> held) {
        inbox.announceAgain();
        int agreed = id.isEmpty() ? paths.agreed(held.get(0)) : tasks.agreed(id);
        return new Board.Claimed(id, held, agreed);
    }

    private CompletableFuture<Void> take(String id) {
        Task task = graph.task(id, tasks::holder);
        if (task.stage() == Task.Stage.DONE) {
            throw done(id);
        }
        if (tasks.holds(id)) {
            throw new Refusal("You already hold " + id + ". To add paths, call claim with paths alone.");
        }
        if (!task.waitsFor().isEmpty()) {
            throw new Refusal(id + " is blocked until these are done: "
                    + Texts.cut(String.join(", ", task.waitsFor()), 200) + ". Claim one of them, or call wait.");
        }
        return attempt(id).thenAccept(got -> {
            if (got == Attempt.DONE) {
                throw done(id);
            }
            if (got == Attempt.HELD) {
                throw new Refusal(id + " is held by " + who(tasks.holder(id))
                        + ". Send the holder a message, or call claim without arguments for another task.");
            }
        });
    }

    private static Refusal done(String id) {
        return new Refusal(id + " is already done, and status with task shows its result. Claim another task.");
    }

    private static String who(String holder) {
        return holder.isEmpty() ? "another member" : Refusal.quote(holder);
    }

    private CompletableFuture<Attempt> attempt(String id) {
        return tasks.take(id)
                .thenCompose(won -> won
                        ? peers.askAll(IS_DONE, id).thenApply(answers -> judge(id, answers))
                        : completedFuture(Attempt.HELD));
    }

    private Attempt judge(String id, List<Peers.Answer> answers) {
        List<Peers.Answer> knowing =
                answers.stream().filter(answer -> YES.equals(answer.text())).toList();
        if (graph.isDone(id) || !knowing.isEmpty()) {
            tasks.release(id);
            knowing.stream().limit(1).forEach(answer -> fetchFrom(answer.member()));
            return Attempt.DONE;
        }
        for (Peers.Answer answer : answers) {
            if (answer.text() == null) {
                tasks.release(id);
                throw new Refusal(Refusal.quote(answer.member()) + " does not answer, and may know that " + id
                        + " is done. Try again.");
            }
        }
        return tasks.holds(id) ? Attempt.WON : Attempt.HELD;
    }

    private void fetchFrom(String member) {
        var unused = cluster.state().caughtUp(member);
    }

    /** Completes with the claimed paths that cover the wanted ones. On failure, gives back the task and all new paths. */
    private CompletableFuture<List<String>> takePaths(String id, List<String> wanted) {
        List<String> before = paths.own();
        List<String> held = new ArrayList<>();
        CompletableFuture<Void> all = completedFuture(null);
        for (String path : wanted) {
            all = all.thenCompose(earlier -> takePath(path)).thenAccept(held::add);
        }
        return all.whenCompleteAsync(
                        (done, failure) -> {
                            if (failure != null) {
                                tasks.release(id);
                                held.stream()
                                        .filter(path -> !before.contains(path))
                                        .forEach(paths::release);
                            }
                        },
                        loop)
                .thenApply(done -> {
                    List<String> distinct = held.stream().distinct().toList();
                    // A path that serves two purposes stays until it is released by name.
                    distinct.forEach(path -> taskOfPath.put(path, before.contains(path) ? "" : id));
                    inbox.want(List.of());
                    return distinct;
                });
    }

    private CompletableFuture<String> takePath(String path) {
        for (String own : paths.own()) {
            if (ProjectPaths.covers(own, path)) {
                return completedFuture(own);
            }
            if (ProjectPaths.covers(path, own)) {
                throw new Refusal("You hold " + Refusal.quote(own) + ", which is in " + Refusal.quote(path)
                        + ". Release that first.");
            }
        }
        return paths.take(path).thenApply(won -> {
            if (won) {
                return path;
            }
            inbox.want(List.of(path));
            SortedMap<String, String> rivals = paths.rivals(path);
            String taken = rivals.isEmpty() ? path : rivals.firstKey();
            throw new Refusal(Refusal.quote(taken) + " is held by " + who(rivals.getOrDefault(taken, ""))
                    + ", so nothing was claimed. Do other work, send the holder a message, or call wait, which returns"
                    + " when it is free.");
        });
    }

    /**
     * Stores a task's result, and releases the task. If the claim is missing, as after a restart, it is taken first.
     *
     * @param result makes the result from the number of members that agreed to the claim
     */
    CompletableFuture<Board.Claimed> finish(String id, IntFunction<Item> result, List<String> more) {
        List<String> normal = normalize(more);
        return inTurn(() -> (tasks.holds(id) ? CompletableFuture.<Void>completedFuture(null) : retake(id))
                .thenCompose(held -> {
                    int agreed = tasks.agreed(id);
                    return peers.replicate(graph.putResult(id, result.apply(agreed)))
                            .thenApply(shared -> new Board.Claimed(id, giveBack(id, normal), agreed));
                }));
    }

    private CompletableFuture<Void> retake(String id) {
        if (graph.task(id, tasks::holder).stage() == Task.Stage.DONE) {
            throw new Refusal(id + " is already done, so this result was not saved. Compare it with the one that status"
                    + " shows, and keep what is new with note_write.");
        }
        return take(id);
    }

    /** Gives back a task, unless the id is empty, and paths. */
    CompletableFuture<Board.Claimed> release(String id, List<String> named) {
        List<String> normal = normalize(named);
        return inTurn(() -> {
            boolean held = tasks.holds(id);
            List<String> freed = giveBack(id, normal);
            if (!held && freed.isEmpty()) {
                throw new Refusal("You hold none of that, so nothing was released. status shows who holds what.");
            }
            return completedFuture(new Board.Claimed(held ? id : "", freed, 0));
        });
    }

    private List<String> giveBack(String id, List<String> named) {
        tasks.release(id);
        List<String> freed = paths.own().stream()
                .filter(own -> (!id.isEmpty() && id.equals(taskOfPath.get(own)))
                        || named.stream().anyMatch(path -> ProjectPaths.covers(path, own)))
                .toList();
        freed.forEach(paths::release);
        taskOfPath.keySet().retainAll(paths.own());
        inbox.announceAgain();
        return freed;
    }

    void releaseAll() {
        tasks.own().forEach(tasks::release);
        paths.own().forEach(paths::release);
    }

    /** Gives up the tasks that another member has finished, as the other side of a split may have. */
    void dropFinished() {
        if (!last.isDone()) {
            return;
        }
        for (String id : tasks.own()) {
            if (graph.isDone(id)) {
                tasks.release(id);
                inbox.lostTask(id);
            }
        }
    }
}
