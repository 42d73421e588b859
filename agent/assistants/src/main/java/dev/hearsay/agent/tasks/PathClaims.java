package dev.hearsay.agent.tasks;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.api.Cluster;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The paths that this member holds, each for one task or for none. Confined to the board's thread.
 *
 * <p>Sub-agents may share a member, and only their tasks tell them apart. So two tasks of one member exclude each other as
 * two members do.
 *
 * <p>The library's claims know folders, but no wildcards. Members therefore take turns to compare what they want with all
 * that is held. If patterns overlap nevertheless, as after a split, the earlier claim gives way.
 */
final class PathClaims {
    private static final String NO_TASK = "";

    final Holdings held;
    final Globs globs;

    private final Executor loop;
    private final Peers peers;
    private final Inbox inbox;
    private final Holdings tasks;
    private final Runnable publish;
    private final Map<String, String> taskOfPath = new HashMap<>();

    PathClaims(
            Cluster cluster,
            Executor loop,
            Peers peers,
            Inbox inbox,
            Holdings tasks,
            Workspace workspace,
            Claims.Exchange exchange,
            Runnable publish) {
        this.held = new Holdings("path", cluster, loop, inbox::lostPath, exchange, Claims::paths);
        this.publish = publish;
        this.globs = new Globs(workspace);
        this.loop = loop;
        this.peers = peers;
        this.inbox = inbox;
        this.tasks = tasks;
    }

    /** Sorts so that a folder precedes what is in it. */
    List<String> normalize(List<String> given) {
        return globs.expand(given).stream()
                .map(globs::normalize)
                .distinct()
                .sorted(Comparator.comparingInt((String path) -> path.equals(ProjectPaths.ROOT) ? 0 : path.length())
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Claims all of the normal paths or none, and completes with the claims that cover them. */
    CompletableFuture<List<String>> take(String task, List<String> wanted) {
        return wanted.isEmpty()
                ? completedFuture(List.of())
                : peers.exclusively("paths", () -> {
                    for (String path : wanted) {
                        String obstacle = obstacle(task, path);
                        if (obstacle != null) {
                            throw refuse(task, path, obstacle);
                        }
                    }
                    return takeFree(task, wanted);
                });
    }

    private CompletableFuture<List<String>> takeFree(String task, List<String> wanted) {
        List<String> before = held.own();
        Set<String> covering = new LinkedHashSet<>();
        CompletableFuture<Void> all = completedFuture(null);
        for (String path : wanted) {
            all = all.thenCompose(earlier -> takeOne(task, path)).thenAccept(covering::add);
        }
        return all.thenRunAsync(() -> checkUnreached(task, wanted), loop)
                .whenCompleteAsync(
                        (done, failure) -> {
                            if (failure != null) {
                                release((path, owner) -> !before.contains(path));
                            }
                        },
                        loop)
                .thenApply(done -> {
                    covering.forEach(path -> taskOfPath.put(path, task));
                    wanted.forEach(inbox::unwant);
                    return List.copyOf(covering);
                });
    }

    private void checkUnreached(String task, List<String> wanted) {
        publish.run();
        Map<String, String> unreached = held.unreached();
        for (String path : wanted) {
            String obstacle = obstacle(unreached, path);
            if (obstacle != null) {
                throw refuse(task, path, obstacle);
            }
        }
    }

    private CompletableFuture<String> takeOne(String task, String path) {
        for (String own : held.own()) {
            if (own.equals(path)
                    || (ProjectPaths.covers(own, path) && taskOf(own).equals(task))) {
                return completedFuture(own);
            }
        }
        return held.take(path).thenApply(won -> {
            if (!won) {
                throw refuse(
                        task,
                        path,
                        Objects.requireNonNullElse(
                                obstacle(task, path), Refusal.quote(path) + " is held by another member"));
            }
            taskOfPath.put(path, task);
            return path;
        });
    }

    /** Says what keeps a task from having a path; null if nothing does. */
    private @Nullable String obstacle(String task, String path) {
        for (String own : held.own()) {
            String owner = taskOf(own);
            boolean foreign = owner.isEmpty() ? tasks.own().size() > 1 : !owner.equals(task);
            if (foreign && globs.overlap(own, path)) {
                return Refusal.quote(own) + " is held " + (owner.isEmpty() ? "without a task" : "for task " + owner)
                        + " by you or by another sub-agent of your server";
            }
        }
        return obstacle(held.others(), path);
    }

    private @Nullable String obstacle(Map<String, String> holders, String path) {
        return holders.entrySet().stream()
                .filter(other -> globs.overlap(other.getKey(), path))
                .map(other -> Refusal.quote(other.getKey()) + " is held by " + Refusal.quote(other.getValue()))
                .findFirst()
                .orElse(null);
    }

    private Refusal refuse(String task, String path, String obstacle) {
        inbox.want(path, () -> obstacle(task, path) == null);
        return new Refusal(
                obstacle + ", so nothing was claimed.",
                (held.own().stream().anyMatch(own -> globs.overlap(own, path))
                                ? "If that claim is yours, you may edit what it covers. Give its task to add paths. Otherwise do"
                                : "Do")
                        + " other work, send the holder a message, or call wait, which returns when it is free.",
                "Ask the holder with " + Refusal.command("send -to=NAME TEXT") + ".");
    }

    boolean holds(String task, String path) {
        return held.holds(path) && taskOf(path).equals(task);
    }

    private String taskOf(String path) {
        return taskOfPath.getOrDefault(path, NO_TASK);
    }

    /** Releases the paths that the test accepts, given a path and its task, and returns them. */
    List<String> release(BiPredicate<String, String> test) {
        List<String> freed = held.own().stream()
                .filter(path -> test.test(path, taskOf(path)))
                .toList();
        freed.forEach(held::release);
        taskOfPath.keySet().retainAll(held.own());
        return freed;
    }

    void dropOverlappingPatterns() {
        held.yieldToLater(
                (own, other) -> (Globs.isPattern(own) || Globs.isPattern(other)) && globs.overlap(own, other));
    }
}
