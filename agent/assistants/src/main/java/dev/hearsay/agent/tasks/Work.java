package dev.hearsay.agent.tasks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.RequestType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Takes, finishes and gives back tasks with their paths. Confined to the board's thread.
 *
 * <p>A claim keeps two members from working on a task at once. Three further rules are needed because changes travel by
 * gossip, and the end of a claim may overtake them:
 *
 * <ol>
 *   <li>Whoever changes a task hands the change to all live members, and only then releases the claim and reports success.
 *       The change therefore survives a kill right after that.
 *   <li>Whoever wins a claim or changes a task first compares it with all live members, and fetches what differs. That covers
 *       a member that has just joined, or was out of touch while a change was handed round.
 *   <li>Changes of one task take turns, so that of a result and a cancellation only one succeeds.
 * </ol>
 *
 * <p>A process in a sandbox cannot reach the others, and learns their claims from the {@link Claims.Exchange}. Whoever wins a
 * claim publishes it there before it looks for a rival, so of two that want the same, at least one sees the other.
 */
final class Work {
    /** Asks for a task's {@linkplain TaskGraph#fingerprint fingerprint}. */
    private static final RequestType<String, String> COMPARE = Peers.request("is-done");

    final Holdings tasks;
    final PathClaims paths;

    private final Cluster cluster;
    private final Executor loop;
    private final TaskGraph graph;
    private final Peers peers;
    private final Inbox inbox;
    private final Author author;
    private final Claims.Exchange exchange;

    /** The tasks that this member has finished or cancelled. */
    private final Set<String> finished = new TreeSet<>();

    /** The tasks that callers work on, each with the number of the step that claimed it. */
    private final Map<String, Integer> begun = new TreeMap<>();

    /** Those of them that were ever held beside another. A caller that names no task may be another task's sub-agent. */
    private final Set<String> heldTogether = new HashSet<>();

    /** The last operation. They run one after the other, so that two calls cannot both finish one task. */
    private CompletableFuture<?> last = completedFuture(true);

    Work(
            Cluster cluster,
            Executor loop,
            TaskGraph graph,
            Peers peers,
            Inbox inbox,
            Author author,
            Claims.Exchange exchange) {
        this.cluster = cluster;
        this.loop = loop;
        this.graph = graph;
        this.peers = peers;
        this.inbox = inbox;
        this.author = author;
        this.exchange = exchange;
        this.tasks = new Holdings("task", cluster, loop, this::lose, exchange, Claims::tasks);
        this.paths = new PathClaims(cluster, loop, peers, inbox, tasks, author.workspace, exchange, this::publish);
    }

    /** Starts to answer the others' question of the second rule. */
    Cluster.Subscription serve() {
        return cluster.onRequest(COMPARE, request -> graph.fingerprint(request.payload()));
    }

    Task task(String id) {
        return graph.task(id, tasks::holder);
    }

    List<Task> allTasks() {
        SortedMap<String, String> holders = tasks.holders();
        return graph.tasks(id -> holders.getOrDefault(id, ""));
    }

    /** Returns the claims of this member and of those that it reaches. */
    List<Claims> claims() {
        SortedMap<String, String> ofTasks = tasks.reached();
        SortedMap<String, String> ofPaths = paths.held.reached();
        Set<String> members = new TreeSet<>(Set.of(author.name));
        members.addAll(ofTasks.values());
        members.addAll(ofPaths.values());
        List<Claims> all = new ArrayList<>();
        for (String member : members) {
            List<String> ids = keysOf(member, ofTasks);
            List<String> listed = member.equals(author.name)
                    ? Stream.concat(ids.stream(), finished.stream()).toList()
                    : ids;
            all.add(new Claims(member, listed, keysOf(member, ofPaths), worktrees(member, ids)));
        }
        return all;
    }

    private static List<String> keysOf(String member, SortedMap<String, String> holders) {
        return holders.keySet().stream()
                .filter(key -> member.equals(holders.get(key)))
                .toList();
    }

    private List<String> worktrees(String member, List<String> ids) {
        List<String> ofTasks = ids.stream()
                .flatMap(id -> Stream.ofNullable(graph.history(id).openClaim()))
                .map(Step::where)
                .distinct()
                .toList();
        return ofTasks.isEmpty()
                ? Stream.ofNullable(cluster.state().snapshot().facts(member).get(Board.WHERE_FACT))
                        .map(where -> new String(where, UTF_8))
                        .toList()
                : ofTasks;
    }

    /** Keeps processes that this member cannot reach from taking a task that it has cancelled. */
    void onCancelled(String id) {
        finished.add(id);
        publish();
    }

    void publish() {
        if (!exchange.equals(Claims.Exchange.NONE)) {
            exchange.publish(claims());
        }
    }

    private <T> CompletableFuture<T> inTurn(Supplier<CompletableFuture<T>> operation) {
        CompletableFuture<T> next =
                last.handle((result, failure) -> true).thenComposeAsync(over -> operation.get(), loop);
        last = next;
        return next;
    }

    /** Runs a change of a task under the second and third rule. */
    <T> CompletableFuture<T> change(String id, Function<Task, CompletableFuture<T>> change) {
        graph.require(id);
        return peers.exclusively(
                "task/" + id,
                () -> refresh(id).thenCompose(fresh -> {
                    dropLost();
                    return change.apply(task(id));
                }));
    }

    private CompletableFuture<Void> refresh(String id) {
        return peers.askAll(COMPARE, id).thenCompose(answers -> {
            List<String> nothingNew = List.of("", graph.fingerprint(id));
            return Peers.all(answers.stream()
                    .filter(answer -> answer.text() == null || !nothingNew.contains(answer.text()))
                    .map(answer -> fetch(id, answer)));
        });
    }

    private CompletableFuture<Void> fetch(String id, Peers.Answer from) {
        Refusal silent = new Refusal(Refusal.quote(from.member()) + " does not answer, and may know that " + id
                + " has changed. Try again.");
        return from.text() == null
                ? CompletableFuture.failedFuture(silent)
                : cluster.state()
                        .caughtUp(from.member())
                        .handleAsync((done, failure) -> failure == null, loop)
                        .thenAccept(fetched -> {
                            if (!fetched) {
                                throw silent;
                            }
                        });
    }

    /** Claims the first ready task that no other member takes first. */
    CompletableFuture<Board.Claimed> claimNext() {
        return inTurn(() -> takeFirst(allTasks().stream()
                        .filter(task -> task.stage() == Task.Stage.READY)
                        .iterator())
                .thenCompose(id -> begin(id, List.of())));
    }

    private CompletableFuture<String> takeFirst(Iterator<Task> ready) {
        while (ready.hasNext()) {
            String id = ready.next().id();
            if (task(id).stage() == Task.Stage.READY) {
                return attempt(id, Work::canBegin).thenCompose(won -> won ? completedFuture(id) : takeFirst(ready));
            }
        }
        Outlook outlook = Outlook.of(allTasks());
        inbox.expect(outlook);
        throw new Refusal("No task is ready.", outlook.advice(), Refusal.command("list") + " shows the board.");
    }

    /** Claims a task, unless the id is empty, and paths: all of them or nothing. A task that is held gets more paths. */
    CompletableFuture<Board.Claimed> claim(String id, List<String> given) {
        List<String> wanted = paths.normalize(given);
        return inTurn(() -> {
            dropLost();
            if (!id.isEmpty() && !begun.containsKey(id)) {
                return take(id, Work::canBegin).thenCompose(won -> begin(id, given));
            }
            if (!id.isEmpty() && wanted.stream().allMatch(path -> paths.holds(id, path))) {
                throw new Refusal(
                        "You already hold " + id + (wanted.isEmpty() ? "." : " and these paths."),
                        "If another sub-agent made that claim, claim another task. To add paths, give task and the new paths.",
                        "");
            }
            List<String> before = paths.held.own();
            return paths.take(id, wanted)
                    .thenApply(held ->
                            claimed(id, held, !id.isEmpty() || held.stream().anyMatch(before::contains)));
        });
    }

    /** Takes the paths of a task that was just won, and records who works on it and where. */
    private CompletableFuture<Board.Claimed> begin(String id, List<String> given) {
        finished.remove(id);
        String where = author.workspace.worktree(given.isEmpty() ? ProjectPaths.ROOT : given.get(0));
        Step step = new Step(Step.Kind.CLAIMED, graph.history(id).nextNumber(), author.name, author.stamp(), where, "");
        return freeOnFailure(
                id,
                paths.take(id, paths.normalize(given))
                        .thenCompose(held -> peers.replicate(graph.putSteps(id, List.of(step)))
                                .thenApply(shared -> {
                                    begun.put(id, step.number());
                                    if (begun.size() > 1) {
                                        heldTogether.addAll(begun.keySet());
                                    }
                                    return claimed(id, held, false);
                                })));
    }

    private Board.Claimed claimed(String id, List<String> held, boolean heldBefore) {
        if (!id.isEmpty() && isLost(id)) {
            free(id, List.of());
            throw new Refusal(id + " was taken from you while you claimed it.", "Call claim for another task.", "");
        }
        inbox.regained(id, held);
        inbox.announceAgain();
        return new Board.Claimed(
                id, held, id.isEmpty() ? paths.held.agreed(held.get(0)) : tasks.agreed(id), heldBefore);
    }

    private static boolean canBegin(Task task) {
        return !task.stage().isClosed() && task.waitsFor().isEmpty();
    }

    private static boolean canSucceed(Task task) {
        return canBegin(task)
                || (task.stage() == Task.Stage.FAILED && task.waitsFor().isEmpty());
    }

    private CompletableFuture<Void> take(String id, Predicate<Task> allowed) {
        return (allowed.test(task(id)) ? attempt(id, allowed) : completedFuture(false)).thenAccept(won -> {
            if (!won) {
                throw Refusals.unavailable(task(id), this::describe);
            }
        });
    }

    private String describe(String id) {
        Step stop = graph.history(id).stop();
        return stop == null ? id : id + " (" + Texts.word(stop.kind()) + ")";
    }

    private CompletableFuture<Boolean> attempt(String id, Predicate<Task> allowed) {
        return tasks.take(id)
                .thenCompose(won -> !won
                        ? completedFuture(false)
                        : freeOnFailure(id, refresh(id)).thenApply(fresh -> {
                            publish();
                            if (!allowed.test(task(id)) || tasks.unreached().containsKey(id)) {
                                tasks.release(id);
                            }
                            return tasks.holds(id);
                        }));
    }

    private <T> CompletableFuture<T> freeOnFailure(String id, CompletableFuture<T> operation) {
        return operation.whenCompleteAsync(
                (result, failure) -> {
                    if (failure != null) {
                        free(id, List.of());
                    }
                },
                loop);
    }

    /** Stores a task's result or failure, and releases the task. If the claim is missing, as after a restart, it is taken first. */
    CompletableFuture<Board.Claimed> finish(String id, boolean success, String text, List<String> more) {
        List<String> named = paths.normalize(more);
        return inTurn(() -> change(
                id,
                task -> retake(task, success)
                        .thenRun(() -> finished.add(id))
                        .thenCompose(held -> end(
                                id,
                                named,
                                success
                                        ? graph.putResult(
                                                id,
                                                new Item(
                                                        author.name,
                                                        author.stamp(),
                                                        text,
                                                        List.of(),
                                                        tasks.agreed(id),
                                                        ""))
                                        : graph.changeStage(
                                                id, author.step(graph.history(id), Step.Kind.FAILED, text))))));
    }

    private CompletableFuture<Void> retake(Task task, boolean success) {
        if (tasks.holds(task.id())) {
            return completedFuture(null);
        }
        Predicate<Task> allowed = success ? Work::canSucceed : Work::canBegin;
        boolean taken = !task.holder().isEmpty() || task.history().wasTakenFrom(author.name);
        if (task.stage().isClosed() ? !allowed.test(task) : taken) {
            throw Refusals.resultNotSaved(task);
        }
        return take(task.id(), allowed);
    }

    /** Releases a task once the others have the write that says why. */
    private CompletableFuture<Board.Claimed> end(String id, List<String> named, CompletableFuture<Void> write) {
        int agreed = tasks.agreed(id);
        begun.remove(id);
        return freeOnFailure(id, peers.replicate(write)).thenApply(shared -> {
            inbox.announceAgain();
            return new Board.Claimed(id, free(id, named), agreed, true);
        });
    }

    /** Gives back a task, unless the id is empty, and paths. */
    CompletableFuture<Board.Claimed> release(String id, String reason, List<String> more) {
        List<String> named = paths.normalize(more);
        return inTurn(() -> {
            dropLost();
            History history = graph.history(id);
            Step open = history.openClaim();
            boolean heldBeforeRestart =
                    open != null && open.by().equals(author.name) && task(id).stage() == Task.Stage.READY;
            if (tasks.holds(id) || heldBeforeRestart) {
                return end(id, named, graph.putSteps(id, List.of(author.step(history, Step.Kind.GIVEN_BACK, reason))));
            }
            List<String> freed = reason.isEmpty() ? free(id, named) : List.of();
            if (freed.isEmpty()) {
                throw new Refusal(
                        heldTogether.isEmpty() || !id.isEmpty()
                                ? "You hold none of that, so nothing was released."
                                : "Nothing was released: this server has held several tasks at once, so their paths are released only with the task.",
                        "status shows who holds what.",
                        "");
            }
            inbox.announceAgain();
            return completedFuture(new Board.Claimed("", freed, 0, true));
        });
    }

    /** Releases a task, its paths, and those of the named paths that cannot be another caller's. Returns the paths. */
    private List<String> free(String id, List<String> named) {
        List<String> freed = paths.release((path, owner) -> {
            boolean isNamed = named.stream().anyMatch(one -> ProjectPaths.covers(one, path));
            return owner.isEmpty()
                    ? isNamed
                    : owner.equals(id) || (isNamed && id.isEmpty() && !heldTogether.contains(owner));
        });
        tasks.release(id);
        begun.remove(id);
        heldTogether.remove(id);
        return freed;
    }

    void releaseAll() {
        begun.clear();
        paths.release((path, owner) -> true);
        tasks.own().forEach(tasks::release);
    }

    /** Gives up the tasks that others have finished, cancelled or taken back, and publishes what is left. */
    void dropLost() {
        List.copyOf(begun.keySet()).stream().filter(this::isLost).forEach(this::lose);
        publish();
    }

    private boolean isLost(String id) {
        Integer number = begun.get(id);
        History history = graph.history(id);
        return number == null
                || !tasks.holds(id)
                || graph.isDone(id)
                || history.stop() != null
                || history.endsClaim(number);
    }

    private void lose(String id) {
        if (begun.containsKey(id)) {
            free(id, List.of()).forEach(inbox::lostPath);
            inbox.lostTask(id);
        }
    }
}
