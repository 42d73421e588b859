package dev.hearsay.agent.tasks;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * What this member has not been told yet: messages, lost claims, and tasks and paths that have become free. Confined to the
 * board's thread.
 *
 * <p>A ready task is announced once. Otherwise a member that only waits for a message would be woken without end. It is
 * announced again after it has had a holder, and after this member has claimed or released something.
 */
final class Inbox {
    /** Messages in one delivery. The others wait for the next. */
    private static final int BATCH = 5;

    private final Mail mail;
    private final Runnable changed;
    private final Set<String> announced = new HashSet<>();
    private final Set<String> lostTasks = new LinkedHashSet<>();
    private final Set<String> lostPaths = new LinkedHashSet<>();
    private final Map<String, BooleanSupplier> wanted = new LinkedHashMap<>();

    /** Whether this member waits for running work, and must be told when none is left. */
    private boolean expectsWork;

    Inbox(Mail mail, Runnable changed) {
        this.mail = mail;
        this.changed = changed;
    }

    void lostTask(String id) {
        lostTasks.add(id);
        changed.run();
    }

    void lostPath(String path) {
        lostPaths.add(path);
        changed.run();
    }

    /** Forgets the loss of what this member has claimed again. */
    void regained(String id, List<String> paths) {
        lostTasks.remove(id);
        paths.forEach(lostPaths::remove);
    }

    /** Notes a path that this member was refused, and will be told of when it is free. The oldest make room. */
    void want(String path, BooleanSupplier isFree) {
        wanted.put(path, isFree);
        if (wanted.size() > Globs.MAX_PATHS) {
            unwant(wanted.keySet().iterator().next());
        }
    }

    void unwant(String path) {
        wanted.remove(path);
    }

    /** Notes what this member was told about the work that is left. */
    void expect(Outlook outlook) {
        expectsWork = outlook == Outlook.ACTIVE;
    }

    void announceAgain() {
        announced.clear();
        changed.run();
    }

    void taken(Set<String> ids) {
        ids.forEach(announced::remove);
    }

    /** Returns how many messages and lost claims wait. */
    int size() {
        return mail.unread().size() + lostTasks.size() + lostPaths.size();
    }

    /** Completes the futures for which there is news, or all if the time is up. A cancelled future takes nothing away. */
    void deliver(List<CompletableFuture<Board.News>> waiting, List<Task> tasks, boolean timeIsUp) {
        Outlook outlook = Outlook.of(tasks);
        boolean workEnded = expectsWork && outlook != Outlook.ACTIVE;
        expect(outlook);
        waiting.forEach(to -> deliver(to, tasks, outlook, timeIsUp || workEnded));
    }

    private void deliver(CompletableFuture<Board.News> to, List<Task> tasks, Outlook outlook, boolean evenWithoutNews) {
        List<Map.Entry<String, Item>> batch =
                mail.unread().stream().limit(BATCH).toList();
        List<String> freed = wanted.entrySet().stream()
                .filter(path -> path.getValue().getAsBoolean())
                .map(Map.Entry::getKey)
                .toList();
        List<Task> ready =
                tasks.stream().filter(task -> task.stage() == Task.Stage.READY).toList();

        boolean any = !batch.isEmpty()
                || !lostTasks.isEmpty()
                || !lostPaths.isEmpty()
                || !freed.isEmpty()
                || ready.stream().anyMatch(task -> !announced.contains(task.id()));
        if (!any && !evenWithoutNews) {
            return;
        }
        List<Item> texts = batch.stream().map(Map.Entry::getValue).toList();
        List<Task> lost =
                tasks.stream().filter(task -> lostTasks.contains(task.id())).toList();
        if (to.complete(new Board.News(texts, lost, new ArrayList<>(lostPaths), freed, ready, outlook))) {
            batch.forEach(entry -> mail.markRead(entry.getKey(), entry.getValue()));
            lostTasks.clear();
            lostPaths.clear();
            freed.forEach(this::unwant);
            announced.clear();
            ready.forEach(task -> announced.add(task.id()));
        }
    }
}
