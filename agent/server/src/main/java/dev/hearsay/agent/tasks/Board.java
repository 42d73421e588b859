package dev.hearsay.agent.tasks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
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
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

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
    private static final int MAX_AFTER = 100;
    private static final int ID_LETTERS = 7;
    private static final Duration MESSAGE_LIFE = Duration.ofDays(1);
    private static final Pattern NOTE_KEY = Pattern.compile("[\\p{L}\\p{M}\\p{N}_./:-]{1,60}");
    private static final String CLIENT_FACT = ItemMap.PREFIX + "client";
    private static final String DOING_FACT = ItemMap.PREFIX + "doing";

    /**
     * What was claimed, finished or released.
     *
     * @param task its id; empty for none
     * @param agreed how many members agreed to the claim, this one included
     */
    public record Claimed(String task, List<String> paths, int agreed) {}

    /**
     * What ends a wait. All lists may be empty.
     *
     * @param freePaths paths that this member was refused, and that are free again
     * @param ready all tasks that are ready
     */
    public record News(
            List<Item> messages,
            List<String> lostTasks,
            List<String> lostPaths,
            List<String> freePaths,
            List<Task> ready) {}

    /** A task with its results, and the results of the tasks that come before it, by id. */
    public record Detail(Task task, List<Item> results, Map<String, List<Item>> earlier) {}

    private final Cluster cluster;
    private final String self;
    private final ScheduledExecutorService loop;
    private final Clock clock;
    private final RandomGenerator random;
    private final TaskGraph graph;
    private final ItemMap notes;
    private final ItemMap messages;
    private final Peers peers;
    private final Inbox inbox;
    private final Work work;
    private final List<Cluster.Subscription> subscriptions = new ArrayList<>();
    private final List<CompletableFuture<News>> waiting = new ArrayList<>();
    private final List<Runnable> watchers = new CopyOnWriteArrayList<>();
    private final AtomicBoolean dirty = new AtomicBoolean();
    private boolean introduced;
    private long lastStamp;

    private Board(Cluster cluster, ScheduledExecutorService loop, Clock clock, RandomGenerator random) {
        this.cluster = cluster;
        this.self = cluster.self().name();
        this.loop = loop;
        this.clock = clock;
        this.random = random;
        this.graph = new TaskGraph(cluster.state());
        this.notes = new ItemMap(cluster.state(), "notes");
        this.messages = new ItemMap(cluster.state(), "messages");
        this.peers = new Peers(cluster, loop);
        this.inbox = new Inbox(messages, self, this::changed);
        this.work = new Work(cluster, loop, graph, peers, inbox);
    }

    /** Opens the board of a node on real sockets. Its thread ends when it has been idle for a minute. */
    public static Board open(Cluster cluster) {
        ScheduledThreadPoolExecutor loop = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("board"));
        loop.setRemoveOnCancelPolicy(true);
        loop.setKeepAliveTime(1, TimeUnit.MINUTES);
        loop.allowCoreThreadTimeOut(true);
        return open(cluster, loop, Clock.systemUTC(), new SecureRandom());
    }

    /** Opens a node's board, of which it may have one. Open it before the node joins, and use it once that has caught up. */
    public static Board open(Cluster cluster, ScheduledExecutorService loop, Clock clock, RandomGenerator random) {
        Board board = new Board(cluster, loop, clock, random);
        board.subscribe();
        return board;
    }

    private void subscribe() {
        subscriptions.add(peers.serve());
        subscriptions.add(work.serve());
        subscriptions.add(Leases.of(cluster).onClaimsChanged(this::changed));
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
    }

    /** Returns this member's name. */
    public String self() {
        return self;
    }

    /**
     * Lists this member among the assistants. Only the first call has an effect.
     *
     * @param client what its program calls itself; may be empty
     */
    public CompletableFuture<Void> introduce(String client) {
        return run(() -> {
            if (introduced) {
                return completedFuture(null);
            }
            introduced = true;
            inbox.skipBroadcasts();
            return peers.replicate(
                    cluster.state().fact(CLIENT_FACT, Texts.cut(client, 40).getBytes(UTF_8)));
        });
    }

    /** Tells the others what this member does; empty for nothing. */
    public CompletableFuture<Void> doing(String text) {
        return run(() -> {
            if (!text.isBlank()) {
                Texts.check("doing", text, MAX_DOING_BYTES);
            }
            return cluster.state().fact(DOING_FACT, text.strip().getBytes(UTF_8));
        });
    }

    /** Reads the whole board. */
    public CompletableFuture<Overview> overview() {
        return read(() ->
                new Overview(assistants(), tasks(), graph.allResults(), work.paths.holders(), graph.unreadable()));
    }

    private List<Task> tasks() {
        SortedMap<String, String> holders = work.tasks.holders();
        return graph.tasks(id -> holders.getOrDefault(id, ""));
    }

    private List<Overview.Assistant> assistants() {
        StateView view = cluster.state().snapshot();
        List<Overview.Assistant> all = new ArrayList<>();
        for (ClusterMember member : cluster.members()) {
            Map<String, byte[]> facts = Peers.isPresent(member) ? view.facts(member.name()) : Map.of();
            byte[] client = facts.get(CLIENT_FACT);
            if (client != null) {
                String doing = new String(facts.getOrDefault(DOING_FACT, new byte[0]), UTF_8);
                all.add(new Overview.Assistant(member.name(), new String(client, UTF_8), doing));
            }
        }
        return all;
    }

    /** Reads one task. */
    public CompletableFuture<Detail> detail(String id) {
        return read(() -> {
            Task task = graph.task(TaskGraph.id(id), work.tasks::holder);
            Map<String, List<Item>> earlier = new LinkedHashMap<>();
            task.item().after().forEach(before -> earlier.put(before, graph.results(before)));
            return new Detail(task, graph.results(task.id()), earlier);
        });
    }

    /** Adds a task that is ready once those of {@code after} are done, and completes with its id. */
    public CompletableFuture<String> add(String title, List<String> after) {
        return run(() -> {
            String id;
            do {
                id = "t" + Texts.random(random, ID_LETTERS);
            } while (graph.find(id) != null);
            return write(id, title, after, stamp());
        });
    }

    /** Replaces the title and the earlier tasks of a task that is not done. It keeps its place in the order. */
    public CompletableFuture<String> change(String id, String title, List<String> after) {
        return run(() -> {
            Task task = graph.task(TaskGraph.id(id), work.tasks::holder);
            if (task.stage() == Task.Stage.DONE) {
                throw new Refusal(task.id() + " is done, and stays as it is. Add a new task instead.");
            }
            if (task.stage() == Task.Stage.WORKING && !task.holder().equals(self)) {
                throw new Refusal(Refusal.quote(task.holder()) + " works on " + task.id()
                        + ", and would not see the change. Send a message instead.");
            }
            return write(task.id(), title, after, task.item().at());
        });
    }

    private CompletableFuture<String> write(String id, String title, List<String> after, long at) {
        Texts.check("title", title, MAX_TEXT_BYTES);
        if (after.size() > MAX_AFTER) {
            throw new Refusal("after has " + after.size() + " tasks, and the limit is " + MAX_AFTER
                    + ". Add tasks that each wait for some of them, and name those.");
        }
        List<String> ids = after.stream().map(TaskGraph::id).distinct().toList();
        return peers.replicate(graph.put(id, new Item(self, at, title, ids, 0, "")))
                .thenApply(shared -> id);
    }

    /**
     * Claims a task, paths, or both: all or nothing. Without either, claims the oldest ready task.
     *
     * @param task an id; empty for none
     * @param paths relative to the project's root. A folder covers all below it
     */
    public CompletableFuture<Claimed> claim(String task, List<String> paths) {
        return run(() -> task.isBlank() && paths.isEmpty() ? work.claimNext() : work.claim(TaskGraph.id(task), paths));
    }

    /** Marks a task as done, and releases it, the paths that were claimed with it, and those given. */
    public CompletableFuture<Claimed> finish(String task, String result, List<String> paths) {
        return run(() -> {
            Texts.check("result", result, MAX_TEXT_BYTES);
            return work.finish(
                    TaskGraph.id(task), agreed -> new Item(self, stamp(), result, List.of(), agreed, ""), paths);
        });
    }

    /** Like {@link #finish}, but leaves the task to others. Its id may be empty. */
    public CompletableFuture<Claimed> release(String task, List<String> paths) {
        return run(() -> {
            String id = TaskGraph.id(task);
            if (!id.isEmpty()) {
                graph.require(id);
            }
            return work.release(id, paths);
        });
    }

    /**
     * Sends a message, which waits a day to be read, and completes with the number of recipients.
     *
     * @param to an assistant's name; empty for all others
     */
    public CompletableFuture<Integer> send(String text, String to) {
        return run(() -> {
            Texts.check("text", text, MAX_TEXT_BYTES);
            List<String> recipients = assistants().stream()
                    .map(Overview.Assistant::name)
                    .filter(name -> to.isBlank() ? !name.equals(self) : name.equals(to.strip()))
                    .toList();
            if (recipients.isEmpty()) {
                throw new Refusal((to.isBlank() ? "Nobody else is here" : Refusal.quote(to) + " is not here")
                        + ". status lists who is. To leave word for later, use note_write.");
            }
            Item message = new Item(self, stamp(), text, List.of(), 0, to.strip());
            return peers.replicate(messages.put(Texts.random(random, 2 * ID_LETTERS), message, MESSAGE_LIFE))
                    .thenApply(shared -> recipients.size());
        });
    }

    /** Completes with the first news, or when the time is up. If the future is cancelled, the news stays for the next call. */
    public CompletableFuture<News> await(Duration atMost) {
        CompletableFuture<News> news = new CompletableFuture<>();
        loop.execute(() -> {
            waiting.add(news);
            var timer = loop.schedule(() -> deliver(news, true), atMost.toNanos(), TimeUnit.NANOSECONDS);
            var unused = news.whenComplete((result, failure) -> timer.cancel(false));
            changed();
        });
        return news;
    }

    /** Completes with the paths that this member has claimed. */
    public CompletableFuture<List<String>> claimedPaths() {
        return read(() -> List.copyOf(work.paths.own()));
    }

    /** Completes with how many messages and lost claims wait for {@link #await}. */
    public CompletableFuture<Integer> unread() {
        return read(inbox::size);
    }

    /** Reads all notes, ordered by key. */
    public CompletableFuture<Map<String, Item>> notes() {
        return read(notes::all);
    }

    /** Reads one note. */
    public CompletableFuture<Item> note(String key) {
        return read(() -> {
            Item note = notes.get(noteKey(key));
            if (note == null) {
                throw new Refusal(
                        "There is no note " + Refusal.quote(key) + ". Call note_read without key for a list.");
            }
            return note;
        });
    }

    /** Replaces a note, or deletes it if the text is empty. Of two concurrent writes, the later stays. */
    public CompletableFuture<Void> writeNote(String key, String text) {
        return run(() -> {
            if (text.isEmpty()) {
                return peers.replicate(notes.remove(noteKey(key)));
            }
            Texts.check("text", text, MAX_NOTE_BYTES);
            Item note = new Item(self, stamp(), text, List.of(), 0, "");
            return peers.replicate(notes.put(noteKey(key), note, Duration.ZERO));
        });
    }

    private static String noteKey(String key) {
        if (!NOTE_KEY.matcher(key.strip()).matches()) {
            throw new Refusal(Refusal.quote(key)
                    + " cannot be a key. Use 1 to 60 letters, digits and _ . / : - such as design/api.");
        }
        return key.strip().toLowerCase(Locale.ROOT);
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

    /** Returns the time, but never the same twice, so that what one member writes keeps its order. */
    private long stamp() {
        lastStamp = Math.max(lastStamp + 1, clock.millis());
        return lastStamp;
    }

    private <T> CompletableFuture<T> read(Supplier<T> reading) {
        return CompletableFuture.supplyAsync(reading, loop);
    }

    private <T> CompletableFuture<T> run(Supplier<CompletableFuture<T>> operation) {
        return completedFuture(true).thenComposeAsync(now -> operation.get(), loop);
    }

    /** Merges a burst of changes into one look at the board. */
    private void changed() {
        if (dirty.compareAndSet(false, true)) {
            loop.execute(() -> {
                dirty.set(false);
                work.dropFinished();
                inbox.taken(work.tasks.holders().keySet());
                List.copyOf(waiting).forEach(news -> deliver(news, false));
                watchers.forEach(Runnable::run);
            });
        }
    }

    private void deliver(CompletableFuture<News> news, boolean timeIsUp) {
        if (!news.isDone()) {
            List<Task> ready = tasks().stream()
                    .filter(task -> task.stage() == Task.Stage.READY)
                    .toList();
            inbox.deliver(news, ready, path -> work.paths.rivals(path).isEmpty(), timeIsUp);
        }
        waiting.removeIf(CompletableFuture::isDone);
    }
}
