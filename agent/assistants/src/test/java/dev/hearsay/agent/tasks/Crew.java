package dev.hearsay.agent.tasks;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.JoinResult;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.StoreCopy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Five scripted assistants that add and do tasks in virtual time, and the checker of what they are told.
 *
 * <p>Kills favour the moment after a write was acknowledged, and half of them lose the disk. With even seeds, state spreads
 * only once a second, so that a claim's end overtakes the result.
 *
 * <p>A crew that replans also fails, gives back, cancels, takes back and reopens tasks, until the faults end.
 */
final class Crew {
    private static final int MACHINES = 5;
    private static final int TASKS = 30;

    private record Finish(Worker by, String result) {}

    private final SimulatedClusters sim;
    private final Random random;
    private final boolean splits;
    private final boolean replans;
    private final List<Worker> workers = new ArrayList<>();
    private final Map<String, List<String>> added = new LinkedHashMap<>();
    private final Map<String, List<Finish>> finished = new LinkedHashMap<>();
    private final Map<String, Worker> lastToFinish = new HashMap<>();
    private boolean faults = true;
    private boolean split;

    /** How many tasks were taken from a killed holder, and how many were done twice. */
    int inherited;

    int doubled;

    final PlanModel plan = new PlanModel();

    /** A task may be done by the time that its reopening takes effect, and is then done again. */
    private final Set<String> mayBeRedone = new HashSet<>();

    private final Map<String, Worker> lastHolder = new HashMap<>();

    Crew(long seed, boolean splits, boolean replans) {
        this.replans = replans;
        this.random = new Random(seed);
        this.splits = splits;
        StateConfig slow = StateConfig.DEFAULTS.with(state -> state.mode = StateConfig.Mode.PULL);
        this.sim = SimulatedClusters.of(MACHINES)
                .seed(seed)
                .state(seed % 2 == 0 ? slow : StateConfig.DEFAULTS)
                .loss(seed % 3 == 0 ? 0.02 : 0)
                .durable()
                .together()
                .start();
    }

    void run() {
        for (int node = 0; node < MACHINES; node++) {
            workers.add(new Worker(node));
        }
        workers.forEach(Worker::begin);
        for (int round = 0; round < 6; round++) {
            if (splits) {
                splitForAWhile();
            }
            sim.run(millis(3000));
            kill(workers.get(random.nextInt(MACHINES)));
        }
        faults = false;
        sim.await(
                "not all tasks get done",
                () -> added.size() >= TASKS && workers.stream().allMatch(worker -> worker.ready && worker.sawAllDone),
                Duration.ofMinutes(5));
        sim.run(Duration.ofSeconds(10));
        workers.forEach(worker -> checkEnd(worker, sim.await(worker.board.overview(), Duration.ofSeconds(1))));
    }

    private void splitForAWhile() {
        sim.await(() -> workers.stream().allMatch(worker -> worker.ready), Duration.ofMinutes(5));
        split = true;
        int node = random.nextInt(MACHINES);
        if (random.nextBoolean()) {
            sim.isolate(node, (node + 1) % MACHINES).run(millis(20_000)).heal();
        } else {
            sim.pause(node).run(millis(20_000)).resume(node);
        }
        sim.awaitAgreement(Duration.ofMinutes(5));
        // The sides must have exchanged their state before a disk may be lost.
        sim.run(Duration.ofSeconds(10));
        split = false;
    }

    private void checkEnd(Worker worker, Overview board) {
        Set<String> done = board.tasks(Task.Stage.DONE).stream().map(Task::id).collect(Collectors.toSet());
        added.keySet().forEach(id -> worker.require(done.contains(id), id + " is lost or not done"));
        finished.forEach((id, all) -> all.forEach(finish -> worker.require(
                board.results().get(id).stream().anyMatch(kept -> kept.text().equals(finish.result))
                        || (replans
                                && board.tasks().stream()
                                        .flatMap(task -> task.history().steps().stream())
                                        .anyMatch(step -> step.text().equals(finish.result))),
                "the result '" + finish.result + "' is lost")));
        board.tasks().forEach(task -> worker.require(plan.isComplete(task), task.id() + " has lost history"));
        doubled = (int) finished.entrySet().stream()
                .filter(all -> all.getValue().size() > 1 && !mayBeRedone.contains(all.getKey()))
                .count();
        worker.require(splits || doubled == 0, "a task was done twice");
    }

    private Duration millis(int atMost) {
        return Duration.ofMillis(1 + random.nextInt(atMost));
    }

    private void kill(Worker victim) {
        if (!faults
                || split
                || !victim.ready
                || workers.stream().filter(one -> one.ready).count() <= 2) {
            return;
        }
        victim.ready = false;
        sim.crash(victim.node);
        if (random.nextBoolean()) {
            sim.restoreStore(victim.node, StoreCopy.EMPTY);
        }
        sim.after(millis(3000), () -> {
            sim.restart(victim.node);
            Worker next = new Worker(victim.node);
            workers.set(victim.node, next);
            next.meet();
        });
    }

    /** One process. */
    private final class Worker {
        final int node;
        final Cluster cluster;
        final Board board;
        boolean ready;
        boolean sawAllDone;
        String holds = "";

        Worker(int node) {
            this.node = node;
            this.cluster = sim.cluster(node);
            this.board = Board.open(cluster, sim.scheduler(node), sim.clock(node), new Random(random.nextLong()));
        }

        void meet() {
            List<Worker> running = workers.stream().filter(one -> one.ready).toList();
            String other = sim.name(running.get(random.nextInt(running.size())).node);
            var _ = cluster.join(other)
                    .thenApply(JoinResult::orThrow)
                    .thenCompose(joined -> cluster.state().caughtUp(other))
                    .whenComplete((met, failure) -> later(100, failure == null ? this::begin : this::meet));
        }

        void begin() {
            ready = true;
            later(100, this::step);
        }

        void later(int atMost, Runnable action) {
            // Unlike a scheduled task, one that is executed fails the test with what it throws.
            var _ = sim.scheduler(node)
                    .schedule(
                            () -> sim.scheduler(node).execute(action),
                            millis(atMost).toMillis(),
                            TimeUnit.MILLISECONDS);
        }

        void step() {
            if (added.size() < TASKS && random.nextInt(3) == 0) {
                add();
                return;
            }
            if (replans && faults && random.nextInt(3) == 0) {
                then(board.overview(), this::steer, this::step);
                return;
            }
            Map<String, List<Finish>> known = new HashMap<>();
            finished.forEach((id, all) ->
                    known.put(id, all.stream().filter(one -> seesLive(one.by)).toList()));
            then(board.claim("", List.of()), claimed -> work(claimed.task(), known), this::idle);
        }

        void steer(Overview all) {
            List<Task> open = all.tasks().stream()
                    .filter(task -> task.stage() != Task.Stage.DONE)
                    .toList();
            if (open.isEmpty()) {
                later(100, this::step);
                return;
            }
            Task task = open.get(random.nextInt(open.size()));
            if (task.stage().isClosed()) {
                reopen(task.id());
            } else if (random.nextBoolean()) {
                change(task.id(), Step.Kind.CANCELLED, why -> board.steer(task.id(), Board.Action.CANCEL, why));
            } else {
                change(task.id(), Step.Kind.TAKEN_BACK, why -> board.steer(task.id(), Board.Action.TAKE_BACK, why));
            }
        }

        void reopen(String id) {
            if (lastToFinish.containsKey(id)) {
                mayBeRedone.add(id);
            }
            change(id, Step.Kind.REOPENED, why -> board.steer(id, Board.Action.REOPEN, why));
        }

        void change(String id, Step.Kind kind, Function<String, CompletableFuture<?>> call) {
            PlanModel.Change change = plan.begin(id, kind, board.self() + " at " + sim.now());
            then(
                    call.apply(change.reason()),
                    done -> {
                        plan.end(change, true);
                        if (kind == Step.Kind.CANCELLED || kind == Step.Kind.TAKEN_BACK) {
                            workers.stream()
                                    .filter(other -> other.holds.equals(id))
                                    .forEach(other -> other.holds = "");
                        }
                        acknowledged();
                    },
                    () -> {
                        plan.end(change, false);
                        later(100, this::step);
                    });
        }

        boolean seesLive(Worker other) {
            return other.ready
                    && cluster.member(sim.name(other.node))
                            .filter(Peers::isPresent)
                            .isPresent();
        }

        void add() {
            List<String> after = added.keySet().stream()
                    .filter(id -> random.nextInt(12) == 0)
                    .toList();
            then(
                    board.add(new Board.Fields("a task", after, null)),
                    id -> {
                        added.put(id, after);
                        workers.forEach(worker -> worker.sawAllDone = false);
                        acknowledged();
                    },
                    () -> later(300, this::step));
        }

        void work(String id, Map<String, List<Finish>> known) {
            require(splits || plan.mayBeGivenOut(id), id + " was given out although it had failed or was cancelled");
            boolean reopened = mayBeRedone.contains(id);
            boolean beingTaken = plan.isPending(id, Step.Kind.TAKEN_BACK) || plan.isPending(id, Step.Kind.CANCELLED);
            require(splits || reopened || !finished.containsKey(id), id + " was given out after it was done");
            require(
                    reopened || known.getOrDefault(id, List.of()).stream().noneMatch(finish -> seesLive(finish.by)),
                    id + " was given out although a live member had done it");
            require(
                    splits || beingTaken || workers.stream().noneMatch(other -> other.ready && other.holds.equals(id)),
                    id + " has two holders");
            require(
                    lastToFinish.keySet().containsAll(added.getOrDefault(id, List.of())),
                    id + " was given out before its turn");
            Worker before = lastHolder.put(id, this);
            inherited += before != null && !before.ready ? 1 : 0;
            holds = id;
            later(splits ? 12_000 : 1500, () -> end(id));
        }

        void end(String id) {
            holds = "";
            switch (replans && faults ? random.nextInt(4) : 2) {
                case 0 -> change(id, Step.Kind.FAILED, why -> board.fail(id, why, List.of()));
                case 1 -> change(id, Step.Kind.GIVEN_BACK, why -> board.release(id, why, List.of()));
                default -> finish(id);
            }
        }

        void finish(String id) {
            String result = id + " by " + board.self() + " at " + sim.now();
            lastToFinish.put(id, this);
            if (plan.isPending(id, Step.Kind.REOPENED)) {
                mayBeRedone.add(id);
            }
            then(
                    board.finish(id, result, List.of()),
                    done -> {
                        require(splits || !plan.isCancelled(id), id + " was done although it was cancelled");
                        finished.computeIfAbsent(id, none -> new ArrayList<>()).add(new Finish(this, result));
                        acknowledged();
                    },
                    this::step);
        }

        void acknowledged() {
            if (random.nextInt(6) == 0) {
                sim.after(Duration.ZERO, () -> kill(this));
            }
            later(20, this::step);
        }

        void idle() {
            then(
                    board.overview(),
                    all -> {
                        sawAllDone =
                                all.tasks(Task.Stage.DONE).size() == all.tasks().size();
                        for (Task task : all.tasks()) {
                            if (task.stage() == Task.Stage.WORKING
                                    && task.holder().equals(board.self())) {
                                // Its end was refused, because a member did not answer.
                                later(300, () -> end(task.id()));
                                return;
                            }
                            if (!faults && task.stage().isClosed() && task.stage() != Task.Stage.DONE) {
                                reopen(task.id());
                                return;
                            }
                        }
                        then(board.await(Duration.ofSeconds(added.size() < TASKS ? 1 : 5)), news -> step(), this::step);
                    },
                    this::step);
        }

        <T> void then(CompletableFuture<T> future, Consumer<T> granted, Runnable refused) {
            var _ = future.whenComplete((result, failure) -> sim.scheduler(node).execute(() -> {
                if (failure == null) {
                    granted.accept(result);
                } else {
                    require(splits || failure.getCause() instanceof Refusal, "a call failed: " + failure);
                    refused.run();
                }
            }));
        }

        void require(boolean holds, String otherwise) {
            if (!holds) {
                throw sim.violation(node, otherwise);
            }
        }
    }
}
