package dev.hearsay.agent.tasks;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.RequestType;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Adds and changes tasks, which any member may do without holding them. Confined to the board's thread. */
record Plan(Executor loop, TaskGraph graph, Peers peers, Work work, Mail mail, Author author) {
    private static final int MAX_AFTER = 100;
    private static final int ID_LETTERS = 7;

    /** Tasks of an import that are written at once: few enough for the limits on unsent and unsaved writes. */
    private static final int IMPORT_BATCH = 20;

    /** Makes the receiver give up the tasks that it has lost, before it answers. */
    private static final RequestType<String, String> DROP_LOST = Peers.request("drop-lost");

    Cluster.Subscription serve(Cluster cluster) {
        return cluster.onRequestAsync(
                DROP_LOST,
                request -> CompletableFuture.runAsync(work::dropLost, loop).thenApply(done -> "ok"));
    }

    CompletableFuture<String> add(Board.Fields fields) {
        String id;
        do {
            id = "t" + author.randomLetters(ID_LETTERS);
        } while (graph.find(id) != null);
        return write(id, author.item(""), fields);
    }

    CompletableFuture<String> edit(String id, Board.Fields fields) {
        if (fields.isEmpty()) {
            throw new Refusal(
                    "Nothing to change was given.",
                    "Give title, after, priority or action.",
                    "Give -title, -after or -priority.");
        }
        return work.change(id, task -> {
            if (task.stage() == Task.Stage.DONE) {
                throw Refusals.closed(task);
            }
            return write(id, task.item(), fields)
                    .thenCompose(written -> task.item().equals(graph.find(id))
                            ? completedFuture(id)
                            : tellHolder(work.task(id), "was edited").thenApply(told -> id));
        });
    }

    private CompletableFuture<String> write(String id, Item old, Board.Fields fields) {
        String title = Objects.requireNonNullElse(fields.title(), old.text());
        Texts.check("title", title, Board.MAX_TEXT_BYTES);
        List<String> after = old.after();
        if (fields.after() != null) {
            after = ids(fields.after());
            graph.checkOrder(id, after);
        }
        Item task = new Item(title.equals(old.text()) ? old.by() : author.name, old.at(), title, after, 0, "");
        List<Step> steps = fields.priority() == null
                ? List.of()
                : List.of(author.step(graph.history(id), Step.Kind.PRIORITY, Texts.word(fields.priority())));
        return peers.replicate(graph.putSteps(id, steps).thenCompose(stored -> graph.put(id, task)))
                .thenApply(shared -> id);
    }

    static List<String> ids(List<String> after) {
        if (after.size() > MAX_AFTER) {
            throw new Refusal("after has " + after.size() + " tasks, and the limit is " + MAX_AFTER
                    + ". Add tasks that each wait for some of them, and name those.");
        }
        return after.stream().map(TaskGraph::id).distinct().toList();
    }

    private CompletableFuture<Void> tellHolder(Task task, String what) {
        return task.holder().isEmpty() || task.holder().equals(author.name)
                ? completedFuture(null)
                : mail.post(
                        "Your task " + task.id() + " " + what
                                + ". Read it again before you go on: status with task shows it.",
                        task.holder(),
                        List.of());
    }

    CompletableFuture<Void> steer(String id, Board.Action action, String reason) {
        return work.change(id, task -> switch (action) {
            case CANCEL -> cancel(task, reason);
            case REOPEN -> reopen(task, reason);
            case TAKE_BACK -> takeBack(task, reason);
        });
    }

    private CompletableFuture<Void> cancel(Task task, String reason) {
        if (task.stage() == Task.Stage.DONE || task.stage() == Task.Stage.CANCELLED) {
            throw Refusals.closed(task);
        }
        return endClaim(task, Step.Kind.CANCELLED, reason).thenRunAsync(() -> work.onCancelled(task.id()), loop);
    }

    /** A suspended holder is not listed, but would go on with its task. So an open claim in the history is enough. */
    private CompletableFuture<Void> takeBack(Task task, String reason) {
        if (task.stage().isClosed()) {
            throw Refusals.closed(task);
        }
        if (task.holder().isEmpty() && task.history().openClaim() == null) {
            throw new Refusal("Nobody holds " + task.id() + ", so there is nothing to take back.");
        }
        return endClaim(task, Step.Kind.TAKEN_BACK, reason);
    }

    private CompletableFuture<Void> endClaim(Task task, Step.Kind kind, String reason) {
        return record(task.id(), kind, reason).thenCompose(shared -> askHolderToDrop(task));
    }

    private CompletableFuture<Void> askHolderToDrop(Task task) {
        if (task.holder().isEmpty() || task.holder().equals(author.name)) {
            work.dropLost();
            return completedFuture(null);
        }
        return peers.ask(task.holder(), DROP_LOST, "").thenAccept(answer -> {});
    }

    private CompletableFuture<Void> reopen(Task task, String reason) {
        String id = task.id();
        if (!task.stage().isClosed()) {
            throw new Refusal(id + " is " + task.stage().text()
                    + ". Only a task that is done, failed or cancelled can be reopened.");
        }
        return graph.retireResults(id)
                .thenComposeAsync(retired -> record(id, Step.Kind.REOPENED, reason), loop)
                .thenCompose(shared -> Peers.all(work.allTasks().stream()
                        .filter(other -> other.waitsFor().contains(id))
                        .map(other -> tellHolder(other, "comes after " + id + ", which was reopened"))));
    }

    private CompletableFuture<Void> record(String id, Step.Kind kind, String reason) {
        return peers.replicate(graph.changeStage(id, author.step(graph.history(id), kind, reason)));
    }

    /** Stores imported tasks. Each is written after its results and history, so a closed one never looks ready here. */
    CompletableFuture<Void> restore(List<BoardFile.StoredTask> tasks) {
        CompletableFuture<Void> all = completedFuture(null);
        for (int from = 0; from < tasks.size(); from += IMPORT_BATCH) {
            List<BoardFile.StoredTask> batch = tasks.subList(from, Math.min(tasks.size(), from + IMPORT_BATCH));
            all = all.thenComposeAsync(
                    earlier -> peers.replicate(Peers.all(batch.stream().map(this::restoreOne))), loop);
        }
        return all;
    }

    private CompletableFuture<Void> restoreOne(BoardFile.StoredTask task) {
        return Peers.all(task.results().stream().map(result -> graph.putResult(task.id(), result)))
                .thenCompose(stored -> graph.putSteps(task.id(), task.steps()))
                .thenCompose(stored -> graph.put(task.id(), task.item()));
    }
}
