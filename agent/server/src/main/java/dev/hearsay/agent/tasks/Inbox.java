package dev.hearsay.agent.tasks;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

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

    private final ItemMap messages;
    private final String self;
    private final Runnable changed;
    private final Set<String> read = new HashSet<>();
    private final Set<String> announced = new HashSet<>();
    private final Set<String> lostTasks = new LinkedHashSet<>();
    private final Set<String> lostPaths = new LinkedHashSet<>();
    private List<String> wanted = List.of();

    Inbox(ItemMap messages, String self, Runnable changed) {
        this.messages = messages;
        this.self = self;
        this.changed = changed;
    }

    /** Passes over the messages that were sent to all before this member took part. */
    void skipBroadcasts() {
        messages.all().forEach((key, message) -> {
            if (message.to().isEmpty()) {
                read.add(key);
            }
        });
    }

    void lostTask(String id) {
        lostTasks.add(id);
        changed.run();
    }

    void lostPath(String path) {
        lostPaths.add(path);
        changed.run();
    }

    /** Sets the paths that this member was refused, and will be told of when they are free. */
    void want(List<String> paths) {
        wanted = paths;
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
        return unread().size() + lostTasks.size() + lostPaths.size();
    }

    private List<Map.Entry<String, Item>> unread() {
        Map<String, Item> all = messages.all();
        read.retainAll(all.keySet());
        return all.entrySet().stream()
                .filter(entry -> !read.contains(entry.getKey()) && isForUs(entry.getValue()))
                .sorted(Comparator.comparingLong(entry -> entry.getValue().at()))
                .toList();
    }

    private boolean isForUs(Item message) {
        return message.to().isEmpty()
                ? !message.by().equals(self)
                : message.to().equals(self);
    }

    /**
     * Completes the future if there is news, or if the time is up. A cancelled future takes nothing away.
     *
     * @param ready the tasks that are ready
     * @param free whether no other member holds a path
     */
    void deliver(CompletableFuture<Board.News> to, List<Task> ready, Predicate<String> free, boolean timeIsUp) {
        List<Map.Entry<String, Item>> batch = unread().stream().limit(BATCH).toList();
        List<String> freed = wanted.stream().filter(free).toList();
        boolean any = !batch.isEmpty()
                || !lostTasks.isEmpty()
                || !lostPaths.isEmpty()
                || !freed.isEmpty()
                || ready.stream().anyMatch(task -> !announced.contains(task.id()));
        if (!any && !timeIsUp) {
            return;
        }
        List<Item> texts = batch.stream().map(Map.Entry::getValue).toList();
        if (to.complete(new Board.News(texts, new ArrayList<>(lostTasks), new ArrayList<>(lostPaths), freed, ready))) {
            batch.forEach(entry -> markRead(entry.getKey(), entry.getValue()));
            lostTasks.clear();
            lostPaths.clear();
            wanted = freed.isEmpty() ? wanted : List.of();
            announced.clear();
            ready.forEach(task -> announced.add(task.id()));
        }
    }

    private void markRead(String key, Item message) {
        read.add(key);
        if (!message.to().isEmpty()) {
            // The next process of this name must not get it again.
            var unused = messages.remove(key);
        }
    }
}
