package dev.hearsay.agent.tasks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.StateView;
import dev.hearsay.api.lease.Leases;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One member's access to the task board. Tasks, results, notes and messages are shared maps. Who works on a task or a path
 * is a {@linkplain Leases claim}, which ends with its holder. {@link Work} explains why no task is done twice, except on
 * the two sides of a split.
 *
 * <p>Any thread may call any method, and none blocks. All work runs on the given scheduler, which must have one thread.
 * Futures fail with a {@link Refusal} if the request is wrong or cannot be granted. A write completes when the other live
 * members have it.
 */
public final class Board implements AutoCloseable {
    /** The most bytes in a title, a result or a message. */
    public static final int MAX_TEXT_BYTES = 4_000;

    /** The most bytes in a note. Escaped as JSON, it still fits the default limit of a value. */
    public static final int MAX_NOTE_BYTES = 10_000;

    private static final int MAX_DOING_BYTES = 200;
    private static final String CLIENT_FACT = ItemMap.PREFIX + "client";
    private static final String DOING_FACT = ItemMap.PREFIX + "doing";
    static final String WHERE_FACT = ItemMap.PREFIX + "where";

    /**
     * What was claimed, finished or released.
     *
     * @param task its id; empty for none
     * @param agreed how many members agreed to the claim, this one included
     * @param heldBefore whether this member already held the task or, without a task, one of the paths
     */
    public record Claimed(String task, List<String> paths, int agreed, boolean heldBefore) {}

    /** What to write into a task. A field that is null stays as it is. */
    public record Fields(@Nullable String title, @Nullable List<String> after, Task.@Nullable Priority priority) {
        /** Returns whether no field is named. */
        public boolean isEmpty() {
            return title == null && after == null && priority == null;
        }
    }

    /** What anybody may do to a task, whoever holds it. */
    public enum Action {
        CANCEL,
        REOPEN,
        TAKE_BACK
    }

    /** Who gets a message, and which of them only when they return. */
    public record Sent(List<String> to, List<String> absent) {}

    /** A path, a claim that overlaps it, and that claim's holder. */
    public record HeldPath(String path, String claim, String holder) {}

    /** How many tasks and notes an import has added, and the ids and keys that the board already had. */
    public record Imported(int tasks, int notes, List<String> skipped) {}

    /**
     * What ends a wait. All lists may be empty.
     *
     * @param freePaths paths that this member was refused, and that are free again
     * @param ready all tasks that are ready
     * @param unread how many further messages and lost claims wait
     * @param cursor differs for each answer
     */
    public record News(
            List<Item> messages,
            List<Task> lostTasks,
            List<String> lostPaths,
            List<String> freePaths,
            List<Task> ready,
            Outlook outlook,
            int unread,
            String cursor) {}

    /** A task with its results, and the results of the tasks that come before it, by id. */
    public record Detail(Task task, List<Item> results, Map<String, List<Item>> earlier) {}

    private final Cluster cluster;
    private final String self;
    private final ScheduledExecutorService loop;
    private final Author author;
    private final TaskGraph graph;
    private final Notes notes;
    private final Mail mail;
    private final Peers peers;
    private final Inbox inbox;
    private final Work work;
    private final Plan plan;
    private final List<Cluster.Subscription> subscriptions = new ArrayList<>();
    private final List<Runnable> watchers = new CopyOnWriteArrayList<>();
    private final AtomicBoolean dirty = new AtomicBoolean();
    private final CompletableFuture<Void> appeared = new CompletableFuture<>();
    private boolean introduced;
    private volatile Warnings warnings = empty -> List.of();
    private volatile Supplier<CompletableFuture<Void>> upToDate = () -> completedFuture(null);
    private volatile Supplier<CompletableFuture<Void>> recipientsKnown = () -> completedFuture(null);

    /** Knows why the board may be incomplete. */
    @FunctionalInterface
    public interface Warnings {
        /** Returns sentences for people and models, given whether the board has no tasks. Runs on the board's thread. */
        List<String> get(boolean empty);
    }

    private Board(
            Cluster cluster,
            Workspace workspace,
            Claims.Exchange exchange,
            ScheduledExecutorService loop,
            Clock clock,
            RandomGenerator random) {
        this.cluster = cluster;
        this.self = cluster.self().name();
        this.loop = loop;
        this.author = new Author(self, workspace, clock, random);
        // The board has to work on a laptop whose peers are asleep.
        State local = cluster.state().confirmedBy(0);
        this.graph = new TaskGraph(local);
        this.peers = new Peers(cluster, loop);
        this.notes = new Notes(local, peers, author);
        this.mail = new Mail(local, peers, author);
        this.inbox = new Inbox(mail, author, this::changed);
        this.work = new Work(cluster, loop, graph, peers, inbox, author, exchange);
        this.plan = new Plan(loop, graph, peers, work, mail, author);
    }

    /** Opens the board of a node on real sockets that has no access to the project's files. */
    public static Board open(Cluster cluster) {
        return open(cluster, Workspace.NONE, Claims.Exchange.NONE);
    }

    /** Opens the board of a node on real sockets. Its thread ends when it has been idle for a minute. */
    public static Board open(Cluster cluster, Workspace workspace, Claims.Exchange exchange) {
        ScheduledThreadPoolExecutor loop = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("board"));
        loop.setRemoveOnCancelPolicy(true);
        loop.setKeepAliveTime(1, TimeUnit.MINUTES);
        loop.allowCoreThreadTimeOut(true);
        return new Board(cluster, workspace, exchange, loop, Clock.systemUTC(), new SecureRandom()).subscribe();
    }

    /** Opens a node's board, of which it may have one. Open it before the node joins, and use it once that has caught up. */
    public static Board open(Cluster cluster, ScheduledExecutorService loop, Clock clock, RandomGenerator random) {
        return new Board(cluster, Workspace.NONE, Claims.Exchange.NONE, loop, clock, random).subscribe();
    }

    private Board subscribe() {
        subscriptions.add(plan.serve(cluster));
        subscriptions.add(peers.serve());
        subscriptions.add(work.serve());
        subscriptions.add(cluster.leases().onClaimsChanged(this::changed));
        subscriptions.add(cluster.listen(event -> changed()));
        subscriptions.add(cluster.state().watch(new StateListener() {
            @Override
            public void onChange(StateChange change) {
                if (change.collection().startsWith(ItemMap.PREFIX)) {
                    graph.onChange(change);
                    changed();
                }
            }

            @Override
            public void onGap(long dropped) {
                changed();
            }
        }));
        return this;
    }

    /** Sets where {@link #warnings} come from. */
    public void warnFrom(Warnings source) {
        warnings = source;
    }

    /** Makes each claim and write wait for a future, which is asked for on the caller's thread. */
    public void holdWritesUntil(Supplier<CompletableFuture<Void>> gate) {
        upToDate = gate;
    }

    /** Makes each message wait for a future, which is asked for on the caller's thread, before its recipients are chosen. */
    public void holdMessagesUntil(Supplier<CompletableFuture<Void>> gate) {
        recipientsKnown = gate;
    }

    /** Completes when the first {@link #introduce} has reached the other members, or has failed. */
    public CompletableFuture<Void> appeared() {
        return appeared.copy();
    }

    /** Completes with the reasons why the board may be incomplete. */
    public CompletableFuture<List<String>> warnings() {
        return read(() -> warnings.get(graph.isEmpty()));
    }

    /** Returns this member's name. */
    public String self() {
        return self;
    }

    /**
     * Lists this member among the assistants. Later calls keep its name on the list of those that get mail.
     *
     * @param client what its program calls itself; may be empty
     */
    public CompletableFuture<Void> introduce(String client) {
        return run(() -> {
            // A full disk must not keep an assistant from reading the board.
            CompletableFuture<Void> registered = mail.register().exceptionally(failure -> null);
            return CompletableFuture.allOf(registered, appear(client));
        });
    }

    /** Lists this member for a person, whose name gets no mail once it has ended. */
    public CompletableFuture<Void> visit() {
        return run(() -> appear("a person"));
    }

    private CompletableFuture<Void> appear(String client) {
        if (introduced) {
            return completedFuture(null);
        }
        introduced = true;
        mail.skipEarlierBroadcasts();
        return peers.replicate(CompletableFuture.allOf(
                        cluster.state()
                                .fact(
                                        WHERE_FACT,
                                        author.workspace
                                                .worktree(ProjectPaths.ROOT)
                                                .getBytes(UTF_8)),
                        cluster.state().fact(CLIENT_FACT, Texts.cut(client, 40).getBytes(UTF_8))))
                .whenComplete((shared, failure) -> appeared.complete(null));
    }

    /** Tells the others what this member does; empty for nothing. */
    public CompletableFuture<Void> doing(String text) {
        return run(() -> cluster.state()
                .fact(
                        DOING_FACT,
                        Texts.optional("doing", text, MAX_DOING_BYTES).strip().getBytes(UTF_8)));
    }

    /** Reads the whole board. */
    public CompletableFuture<Overview> overview() {
        return read(this::snapshot);
    }

    private Overview snapshot() {
        return new Overview(
                assistants(),
                mail.absent(present()),
                work.allTasks(),
                graph.allResults(),
                work.paths.held.holders(),
                graph.unreadable(),
                warnings.get(graph.isEmpty()));
    }

    private List<String> present() {
        return assistants().stream().map(Overview.Assistant::name).toList();
    }

    private List<Overview.Assistant> assistants() {
        StateView view = cluster.state().snapshot();
        List<Overview.Assistant> all = new ArrayList<>();
        for (ClusterMember member : cluster.members()) {
            Map<String, byte[]> facts = Peers.isPresent(member) ? view.facts(member.name()) : Map.of();
            byte[] client = facts.get(CLIENT_FACT);
            if (client != null) {
                String doing = new String(facts.getOrDefault(DOING_FACT, new byte[0]), UTF_8);
                String where = new String(facts.getOrDefault(WHERE_FACT, new byte[0]), UTF_8);
                all.add(new Overview.Assistant(member.name(), new String(client, UTF_8), doing, where));
            }
        }
        return all;
    }

    /** Reads one task. */
    public CompletableFuture<Detail> detail(String id) {
        return read(() -> {
            Task task = work.task(TaskGraph.id(id));
            Map<String, List<Item>> earlier = new LinkedHashMap<>();
            task.item().after().forEach(before -> earlier.put(before, graph.results(before)));
            return new Detail(task, graph.results(task.id()), earlier);
        });
    }

    /** Adds a task, which needs a title, and completes with its id. */
    public CompletableFuture<String> add(Fields fields) {
        return run(() -> plan.add(fields));
    }

    /** Changes the named fields of a task that is not done, tells its holder, and completes with its id. */
    public CompletableFuture<String> edit(String id, Fields fields) {
        return run(() -> plan.edit(TaskGraph.id(id), fields));
    }

    /** Cancels, reopens or takes back a task. Its holder loses it with its paths, and is told. The reason may be empty. */
    public CompletableFuture<Void> steer(String id, Action action, String reason) {
        return run(() -> plan.steer(TaskGraph.id(id), action, Texts.optional("reason", reason, MAX_TEXT_BYTES)));
    }

    /**
     * Claims a task, paths, or both: all or nothing. Without either, claims the first ready task.
     *
     * @param task an id; empty for none
     * @param paths files, folders or {@linkplain Globs patterns}. A folder covers all below it
     */
    public CompletableFuture<Claimed> claim(String task, List<String> paths) {
        return run(() -> task.isBlank() && paths.isEmpty() ? work.claimNext() : work.claim(TaskGraph.id(task), paths));
    }

    /** Marks a task as done, and releases it, the paths that were claimed with it, and those given. */
    public CompletableFuture<Claimed> finish(String task, String result, List<String> paths) {
        return run(() -> {
            Texts.check("result", result, MAX_TEXT_BYTES);
            return work.finish(TaskGraph.id(task), true, result, paths);
        });
    }

    /** Like {@link #finish}, but marks the task as failed, which keeps its dependants blocked. */
    public CompletableFuture<Claimed> fail(String task, String reason, List<String> paths) {
        return run(() -> {
            Texts.check("reason", reason, MAX_TEXT_BYTES);
            return work.finish(TaskGraph.id(task), false, reason, paths);
        });
    }

    /** Like {@link #finish}, but leaves the task to others. Its id and the reason may be empty. */
    public CompletableFuture<Claimed> release(String task, String reason, List<String> paths) {
        return run(() -> {
            String id = TaskGraph.id(task);
            if (!id.isEmpty()) {
                graph.require(id);
            }
            return work.release(id, Texts.optional("reason", reason, MAX_TEXT_BYTES), paths);
        });
    }

    /**
     * Sends a message, which waits a week to be read.
     *
     * @param to an assistant's name; empty for all others
     */
    public CompletableFuture<Sent> send(String text, String to) {
        return recipientsKnown.get().thenCompose(known -> run(() -> mail.send(text, to.strip(), present())));
    }

    /** Reads the messages to all and the unread messages to anybody, the oldest first. It marks none as read. */
    public CompletableFuture<List<Item>> messages() {
        return read(mail::all);
    }

    /** Completes with the first news, or when the time is up. If the future is cancelled, the news stays for the next call. */
    public CompletableFuture<News> await(Duration atMost) {
        return await(atMost, "");
    }

    /**
     * Waits likewise, but the news stays unread until a later call passes its {@linkplain News#cursor cursor}.
     *
     * @param cursor that of the last news that the caller has seen. Any other text confirms nothing. If it is empty, the news
     *     counts as read at once
     */
    public CompletableFuture<News> await(Duration atMost, String cursor) {
        CompletableFuture<News> news = new CompletableFuture<>();
        loop.execute(() -> {
            Inbox.Wait wait = inbox.enter(news, cursor);
            var timer =
                    loop.schedule(() -> inbox.deliver(work::allTasks, wait), atMost.toNanos(), TimeUnit.NANOSECONDS);
            var _ = news.whenComplete((result, failure) -> timer.cancel(false));
            changed();
        });
        return news;
    }

    /** Completes with the paths that this member has claimed. */
    public CompletableFuture<List<String>> claimedPaths() {
        return read(() -> work.paths.held.own());
    }

    /** Completes with those of the paths that do not exist, as far as this member can tell. */
    public CompletableFuture<List<String>> missing(List<String> paths) {
        Globs globs = work.paths.globs;
        return read(() -> globs.expand(paths).stream().filter(globs::isMissing).toList());
    }

    /** Completes when the others' claims have arrived, which after a join may be later than their state. */
    public CompletableFuture<Void> claimsArrived() {
        return run(peers::claimsArrived);
    }

    /** Completes with the claims of this member and of those that it reaches. */
    public CompletableFuture<List<Claims>> claims() {
        return read(work::claims);
    }

    /** Completes with how many messages and lost claims wait for {@link #await}. */
    public CompletableFuture<Integer> unread() {
        return read(inbox::size);
    }

    /** Reads all notes, ordered by key. */
    public CompletableFuture<List<Note>> notes() {
        return read(notes::all);
    }

    /** Reads one note, whose versions this member's next write then replaces. */
    public CompletableFuture<Note> note(String key) {
        return read(() -> notes.read(Notes.key(key)));
    }

    /** Writes a note, or deletes it if the text is empty. Versions that this member has not read stay beside the new one. */
    public CompletableFuture<Note> writeNote(String key, String text) {
        return run(() -> notes.write(Notes.key(key), text));
    }

    /** Writes likewise, for a caller that knows which versions it replaces. */
    public CompletableFuture<Note> writeNote(String key, String text, Predicate<Item> replaces) {
        return run(() -> notes.write(Notes.key(key), text, replaces));
    }

    /** Completes with all tasks and notes as JSON Lines. */
    public CompletableFuture<List<String>> exportLines() {
        return read(() -> BoardFile.write(snapshot(), notes.all()));
    }

    /** Adds the tasks and notes of JSON Lines that the board lacks. If a line is wrong, nothing is added. */
    public CompletableFuture<Imported> importLines(String text) {
        return run(() -> {
            BoardFile file = BoardFile.read(text, author, graph::has);
            List<String> knownTasks =
                    file.tasks.keySet().stream().filter(graph::has).toList();
            List<String> knownNotes = file.notes.keySet().stream()
                    .filter(key -> !notes.find(key).versions().isEmpty())
                    .toList();
            knownTasks.forEach(file.tasks::remove);
            knownNotes.forEach(file.notes::remove);
            CompletableFuture<Void> all = plan.restore(List.copyOf(file.tasks.values()));
            for (var note : file.notes.entrySet()) {
                all = all.thenComposeAsync(
                        earlier -> peers.replicate(notes.store(new Note(note.getKey(), note.getValue()))), loop);
            }
            return all.thenApply(stored -> new Imported(
                    file.tasks.size(),
                    file.notes.size(),
                    Stream.concat(knownTasks.stream(), knownNotes.stream()).toList()));
        });
    }

    /** Runs the action on the board's thread after tasks, claims or members have changed. It must not block. */
    public Cluster.Subscription watch(Runnable action) {
        watchers.add(action);
        return () -> watchers.remove(action);
    }

    /** Releases all claims, and stops serving the other members. */
    @Override
    public void close() {
        loop.execute(work::releaseAll);
        subscriptions.forEach(Cluster.Subscription::close);
    }

    private <T> CompletableFuture<T> read(Supplier<T> reading) {
        return CompletableFuture.supplyAsync(reading, loop);
    }

    private <T> CompletableFuture<T> run(Supplier<CompletableFuture<T>> operation) {
        return upToDate.get()
                .thenComposeAsync(now -> operation.get(), loop)
                .whenCompleteAsync((result, failure) -> work.publish(), loop);
    }

    /** Merges a burst of changes into one look at the board. */
    private void changed() {
        if (dirty.compareAndSet(false, true)) {
            loop.execute(() -> {
                dirty.set(false);
                work.dropLost();
                work.paths.dropOverlappingPatterns();
                inbox.taken(work.tasks.holders().keySet());
                inbox.deliver(work::allTasks, null);
                watchers.forEach(Runnable::run);
            });
        }
    }
}
