package dev.hearsay.agent.tasks;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What this member has not been told yet: messages, lost claims, and tasks and paths that have become free. Confined to the
 * board's thread.
 *
 * <p>A client may abandon a wait without cancelling it, so an answer may reach nobody. Each answer therefore has a cursor, and
 * its news is repeated until a later wait brings that cursor back. A wait without a cursor cannot confirm, so its news counts
 * as read at once. Only the newest wait is trusted that far: news wakes an older one, but stays unread.
 *
 * <p>A ready task is announced once. Otherwise a member that only waits for a message would be woken without end. It is
 * announced again after it has had a holder, and after this member has claimed or released something.
 */
final class Inbox {
    /** Messages in one delivery. The others wait for the next. */
    private static final int BATCH = 5;

    /** Answers whose cursor is awaited. The oldest makes room, and its news is repeated. A guess. */
    private static final int MAX_UNCONFIRMED = 64;

    private static final Notice END_OF_WORK = new Notice(Kind.END_OF_WORK, "");

    private enum Kind {
        MESSAGE,
        LOST_TASK,
        LOST_PATH,
        FREE_PATH,
        READY_TASK,
        END_OF_WORK
    }

    /** One piece of news. Its subject is a message's key, a task's id or a path. */
    private record Notice(Kind kind, String subject) {}

    /** A call that waits. It confirms if it came with a cursor. */
    record Wait(long number, CompletableFuture<Board.News> answer, boolean confirms) {}

    private final Mail mail;
    private final Author author;
    private final Runnable changed;
    private final Set<String> announced = new HashSet<>();
    private final Set<String> lostTasks = new LinkedHashSet<>();
    private final Set<String> lostPaths = new LinkedHashSet<>();
    private final Map<String, BooleanSupplier> wanted = new LinkedHashMap<>();

    /** The newest first. */
    private final Deque<Wait> waiting = new ArrayDeque<>();

    /** What the answers have told, by cursor. */
    private final Map<String, Set<Notice>> unconfirmed = new LinkedHashMap<>();

    private long lastWait;
    private long lastCursor;

    /** Whether this member waits for running work, and must be told when none is left. */
    private boolean expectsWork;

    Inbox(Mail mail, Author author, Runnable changed) {
        this.mail = mail;
        this.author = author;
        this.changed = changed;
    }

    void lostTask(String id) {
        lostTasks.add(id);
        renew(new Notice(Kind.LOST_TASK, id));
        changed.run();
    }

    void lostPath(String path) {
        lostPaths.add(path);
        renew(new Notice(Kind.LOST_PATH, path));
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
        renew(new Notice(Kind.FREE_PATH, path));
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
        renew(END_OF_WORK);
    }

    void announceAgain() {
        announced.clear();
        unconfirmed.values().forEach(notices -> notices.removeIf(notice -> notice.kind == Kind.READY_TASK));
        changed.run();
    }

    void taken(Set<String> ids) {
        ids.forEach(announced::remove);
        ids.forEach(id -> renew(new Notice(Kind.READY_TASK, id)));
    }

    /** Returns how many messages and lost claims are unread, which includes the unconfirmed. */
    int size() {
        return mail.unread().size() + lostTasks.size() + lostPaths.size();
    }

    /** Adds a wait. If its cursor is that of an earlier answer, the news in that answer counts as read. */
    Wait enter(CompletableFuture<Board.News> answer, String cursor) {
        Set<Notice> confirmed = unconfirmed.remove(cursor);
        if (confirmed != null) {
            confirmed.forEach(this::markRead);
        }
        Wait wait = new Wait(++lastWait, answer, !cursor.isEmpty());
        waiting.addFirst(wait);
        return wait;
    }

    /** Answers the waits for which there is news, and the expired one in any case. A cancelled wait takes nothing away. */
    void deliver(Supplier<List<Task>> allTasks, @Nullable Wait expired) {
        waiting.removeIf(wait -> wait.answer.isDone());
        if (waiting.isEmpty()) {
            return;
        }
        List<Task> tasks = allTasks.get();
        Outlook outlook = Outlook.of(tasks);
        if (outlook == Outlook.ACTIVE) {
            expect(outlook);
        }
        boolean workEnded = expectsWork && outlook != Outlook.ACTIVE;
        for (Wait wait : List.copyOf(waiting)) {
            Set<Notice> notices = notices(tasks, workEnded);
            if (!notices.isEmpty() || wait.equals(expired)) {
                boolean takesNews = wait.confirms || wait.number == lastWait;
                answer(wait, takesNews ? notices : Set.of(), tasks, outlook);
            }
        }
    }

    private Set<Notice> notices(List<Task> tasks, boolean workEnded) {
        Set<Notice> notices = new LinkedHashSet<>();
        mail.unread().stream().limit(BATCH).forEach(key -> notices.add(new Notice(Kind.MESSAGE, key)));
        lostTasks.forEach(id -> notices.add(new Notice(Kind.LOST_TASK, id)));
        lostPaths.forEach(path -> notices.add(new Notice(Kind.LOST_PATH, path)));
        wanted.forEach((path, isFree) -> {
            if (isFree.getAsBoolean()) {
                notices.add(new Notice(Kind.FREE_PATH, path));
            }
        });
        ready(tasks).stream()
                .filter(task -> !announced.contains(task.id()))
                .forEach(task -> notices.add(new Notice(Kind.READY_TASK, task.id())));
        if (workEnded) {
            notices.add(END_OF_WORK);
        }
        return notices;
    }

    private void answer(Wait wait, Set<Notice> notices, List<Task> tasks, Outlook outlook) {
        // From the clock, so that the cursor of an earlier process confirms nothing.
        lastCursor = Math.max(lastCursor + 1, author.now());
        String cursor = Long.toString(lastCursor, Character.MAX_RADIX);
        List<Item> messages = subjects(notices, Kind.MESSAGE).stream()
                .flatMap(key -> mail.find(key).stream())
                .toList();
        List<String> lostIds = subjects(notices, Kind.LOST_TASK);
        List<Task> lost =
                tasks.stream().filter(task -> lostIds.contains(task.id())).toList();
        List<String> paths = subjects(notices, Kind.LOST_PATH);
        List<Task> ready = ready(tasks);
        int unread = size() - messages.size() - lostIds.size() - paths.size();
        if (!wait.answer.complete(new Board.News(
                messages, lost, paths, subjects(notices, Kind.FREE_PATH), ready, outlook, unread, cursor))) {
            return;
        }
        announced.retainAll(ready.stream().map(Task::id).collect(Collectors.toSet()));
        if (!wait.confirms) {
            notices.forEach(this::markRead);
        } else if (!notices.isEmpty()) {
            unconfirmed.put(cursor, notices);
            if (unconfirmed.size() > MAX_UNCONFIRMED) {
                unconfirmed.remove(unconfirmed.keySet().iterator().next());
            }
        }
    }

    private void markRead(Notice notice) {
        switch (notice.kind) {
            case MESSAGE -> mail.markRead(notice.subject);
            case LOST_TASK -> lostTasks.remove(notice.subject);
            case LOST_PATH -> lostPaths.remove(notice.subject);
            case FREE_PATH -> unwant(notice.subject);
            case READY_TASK -> announced.add(notice.subject);
            case END_OF_WORK -> expectsWork = false;
        }
    }

    /** Keeps the cursors of earlier answers from confirming something that happens again. */
    private void renew(Notice notice) {
        unconfirmed.values().forEach(notices -> notices.remove(notice));
    }

    private static List<String> subjects(Set<Notice> notices, Kind kind) {
        return notices.stream()
                .filter(notice -> notice.kind == kind)
                .map(Notice::subject)
                .toList();
    }

    private static List<Task> ready(List<Task> tasks) {
        return tasks.stream().filter(task -> task.stage() == Task.Stage.READY).toList();
    }
}
