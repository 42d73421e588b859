package dev.hearsay.agent.project;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.agent.project.ProjectFolder.Sibling;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.internal.DeferredJoin;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins the project's other processes and the seeds on other machines, and fetches their state. */
final class Meeting {
    private static final Logger LOG = LoggerFactory.getLogger(Meeting.class);

    /** How long a start waits for a process that runs but does not answer, as after Ctrl-Z. A guess. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    /** The same, once another process has answered and does not count the silent one as live, or a join has failed. */
    private static final Duration SHORT_PATIENCE = Duration.ofSeconds(2);

    private static final Duration SEED_PATIENCE = Duration.ofSeconds(5);
    private static final int LOOK_MILLIS = 50;

    private final Cluster cluster;
    private final ProjectFolder folder;
    private final List<Sibling> siblings;
    private final List<String> seeds;

    /** The processes that this one has started without, and whose stores it has read instead. */
    private final List<Sibling> copied;

    /** The processes whose latest join has failed, as it does across the wall of a sandbox. */
    private final Set<Sibling> unreachable = ConcurrentHashMap.newKeySet();

    private List<Sibling> silent = List.of();

    /** How the seeds have last answered; null until they were asked. */
    private volatile @Nullable JoinResult lastAsked;

    Meeting(Cluster cluster, ProjectFolder folder, List<Sibling> siblings, List<Sibling> copied, List<String> seeds) {
        this.cluster = cluster;
        this.folder = folder;
        this.siblings =
                siblings.stream().filter(sibling -> !copied.contains(sibling)).toList();
        this.copied = copied;
        this.seeds = seeds;
        // An assistant works on beside a seed that refuses it, and gets a warning.
        cluster.lifecycle().ignoreRefusals();
        cluster.feature(DeferredJoin.class).allowEarlyReads();
    }

    /** Returns the processes that {@link #await} has given up on. */
    List<Sibling> silent() {
        return silent;
    }

    /** Returns false if this process lacks the state of another, which has ended meanwhile or is {@linkplain #silent silent}. */
    boolean await() throws IOException, InterruptedException {
        long start = System.nanoTime();
        Map<Sibling, CompletableFuture<Void>> pending = new LinkedHashMap<>();
        siblings.forEach(sibling -> pending.put(sibling, meet(sibling)));
        while (!pending.isEmpty()) {
            if (awaitAll(pending, LOOK_MILLIS)) {
                break;
            }
            pending.values().removeIf(meeting -> meeting.isDone() && !meeting.isCompletedExceptionally());
            if (!folder.others().containsAll(pending.keySet())) {
                return false;
            }
            boolean writtenOff = (pending.size() < siblings.size() || unreachable.containsAll(pending.keySet()))
                    && pending.keySet().stream().noneMatch(this::isLive);
            if (!pending.isEmpty() && System.nanoTime() - start > (writtenOff ? SHORT_PATIENCE : PATIENCE).toNanos()) {
                silent = List.copyOf(pending.keySet());
                return false;
            }
            pending.replaceAll((sibling, meeting) -> meeting.isCompletedExceptionally() ? meet(sibling) : meeting);
        }
        return true;
    }

    private CompletableFuture<Void> meet(Sibling sibling) {
        return meet(sibling.name(), sibling.address()).whenComplete((met, failure) -> {
            if (failure == null) {
                unreachable.remove(sibling);
            } else {
                unreachable.add(sibling);
            }
        });
    }

    CompletableFuture<Void> meet(String name, String address) {
        return cluster.join(address)
                .thenApply(JoinResult::orThrow)
                .thenCompose(joined -> cluster.state().caughtUp(name));
    }

    /** Returns whether all have succeeded within that time. If not, the time has passed. */
    private static boolean awaitAll(Map<?, CompletableFuture<Void>> meetings, long millis) throws InterruptedException {
        try {
            CompletableFuture.allOf(meetings.values().toArray(new CompletableFuture<?>[0]))
                    .get(millis, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException e) {
            Thread.sleep(millis);
            return false;
        } catch (TimeoutException e) {
            return false;
        }
    }

    /** A machine that is off must not keep an assistant from starting, so the node goes on looking for it. */
    void meetSeeds() throws InterruptedException {
        if (seeds.isEmpty()) {
            return;
        }
        CompletableFuture<JoinResult> first = new CompletableFuture<>();
        cluster.seeds(new Seeds(seeds, Seeds.WHILE_ALONE, false, result -> {
            lastAsked = result;
            first.complete(result);
        }));
        try {
            first.thenCompose(result -> result.contacted() > 0 ? cluster.ready() : completedFuture(null))
                    .get((siblings.isEmpty() ? SEED_PATIENCE : SHORT_PATIENCE).toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("Starting without the state of the seeds", e);
        }
    }

    /** Names the processes and seeds that this one works apart from. */
    List<String> warnings() throws IOException {
        List<String> all = new ArrayList<>();
        for (Sibling sibling : apart()) {
            all.add(warning(sibling));
        }
        JoinResult asked = lastAsked;
        String unreached = asked == null
                ? String.join(", ", seeds)
                : new JoinResult(asked.seeds().stream()
                                .filter(seed -> asked.seeds().stream()
                                        .noneMatch(any -> any.seed().equals(seed.seed()) && isReached(any)))
                                .toList())
                        .failures();
        if (!unreached.isEmpty()) {
            all.add("Cannot reach " + unreached
                    + ". Tasks, notes and claims from there may be missing. Hearsay keeps trying.");
        } else if (asked != null
                && asked.contacted() > 0
                && cluster.lifecycle().phase().arriving()) {
            all.add("The board is still arriving from " + String.join(", ", seeds) + ". Look again in a moment.");
        }
        return all;
    }

    static String warning(Sibling apart) {
        return "'" + apart.name() + "' runs in this project but "
                + (apart.isSuspended()
                        ? "is suspended, as after Ctrl-Z. The board has what it stored earlier, but its claims do not count until it resumes."
                        : "cannot be reached, as when one of you is in a sandbox. Its tasks and paths stay held until it ends, but new tasks, results and messages do not pass between you. Run both with the same network.");
    }

    private boolean isReached(JoinResult.Seed seed) {
        return seed.joined()
                || seed.self()
                || cluster.members().stream()
                        .anyMatch(member -> member.status().live()
                                && HostPort.of(member.address()).toString().equals(seed.address()));
    }

    private boolean isSilent(Sibling sibling) {
        return !isLive(sibling) && (copied.contains(sibling) || sibling.isSuspended() || hasFailed(sibling));
    }

    private boolean hasFailed(Sibling sibling) {
        return cluster.member(sibling.name())
                .filter(member -> member.status() == ClusterMember.Status.FAILED
                        && sibling.listensAt(member.address().getPort()))
                .isPresent();
    }

    /**
     * Joins the processes that run but are not members, such as one that started while this one was suspended. A silent one
     * is left to do that itself, because a member that is alone gets no claim while its join hangs.
     */
    void rejoin() throws IOException {
        var _ = meetAll(sibling -> !isLive(sibling));
    }

    /** Fetches the state of the chosen processes, except silent ones. */
    CompletableFuture<Void> meetAll(Predicate<Sibling> chosen) throws IOException {
        return CompletableFuture.allOf(folder.others().stream()
                .filter(sibling -> chosen.test(sibling) && !isSilent(sibling))
                .map(this::meet)
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Returns the processes that miss what this one writes. */
    List<Sibling> apart() throws IOException {
        List<Sibling> running = folder.others();
        unreachable.retainAll(running);
        return running.stream()
                .filter(sibling -> isSilent(sibling) || (unreachable.contains(sibling) && !isLive(sibling)))
                .toList();
    }

    boolean isLive(Sibling sibling) {
        return cluster.member(sibling.name())
                .filter(member -> member.status().live())
                .isPresent();
    }
}
