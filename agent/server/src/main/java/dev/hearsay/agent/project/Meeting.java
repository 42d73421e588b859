package dev.hearsay.agent.project;

import dev.hearsay.agent.project.ProjectFolder.Sibling;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins the project's other processes and the seeds on other machines, and fetches their state. */
final class Meeting {
    private static final Logger LOG = LoggerFactory.getLogger(Meeting.class);

    /** How long a start waits for a process that runs but does not answer, as after Ctrl-Z. A guess. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    /** The same, once another process has answered and does not count the silent one as live. */
    private static final Duration SHORT_PATIENCE = Duration.ofSeconds(2);

    private static final Duration SEED_PATIENCE = Duration.ofSeconds(5);
    private static final int LOOK_MILLIS = 50;

    private final Cluster cluster;
    private final ProjectFolder folder;
    private final List<Sibling> siblings;
    private final List<String> seeds;

    Meeting(Cluster cluster, ProjectFolder folder, List<Sibling> siblings, List<String> seeds) {
        this.cluster = cluster;
        this.folder = folder;
        this.siblings = siblings;
        this.seeds = seeds;
    }

    /** Returns false if one of the processes has ended before this one had its state. */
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
            boolean writtenOff = pending.size() < siblings.size()
                    && pending.keySet().stream().noneMatch(this::isLive);
            if (System.nanoTime() - start > (writtenOff ? SHORT_PATIENCE : PATIENCE).toNanos()) {
                pending.keySet()
                        .forEach(silent -> LOG.warn(
                                "'{}' runs in this project but does not answer. Until it does, its claims do not count",
                                silent.name()));
                break;
            }
            pending.replaceAll((sibling, meeting) -> meeting.isCompletedExceptionally() ? meet(sibling) : meeting);
        }
        meetSeeds();
        return true;
    }

    /** A join begins a comparison, and one that is asked for meanwhile would wait for the next tick. So that ends first. */
    private CompletableFuture<Void> meet(Sibling sibling) {
        return cluster.join(sibling.address())
                .thenApply(JoinResult::orThrow)
                .thenCompose(joined -> cluster.state().caughtUp())
                .thenCompose(first -> cluster.state().caughtUp(sibling.name()));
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
    private void meetSeeds() throws InterruptedException {
        if (seeds.isEmpty()) {
            return;
        }
        try {
            if (siblings.isEmpty()) {
                cluster.join(seeds)
                        .thenCompose(result ->
                                result.onlySelf() ? CompletableFuture.completedFuture(null) : caughtUp(result))
                        .get(SEED_PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn(
                    "Working apart from {} until it answers: {}",
                    String.join(", ", seeds),
                    e.getCause() == null ? "no answer in time" : e.getCause().getMessage());
        }
        cluster.seeds(Seeds.of(seeds.toArray(new String[0])));
    }

    private CompletableFuture<Void> caughtUp(JoinResult result) {
        result.orThrow();
        return cluster.state().caughtUp();
    }

    /** Joins the processes that run but are not members, such as one that was suspended while this one started. */
    void rejoin() {
        try {
            for (Sibling sibling : folder.others()) {
                if (!isLive(sibling)) {
                    var unused = cluster.join(sibling.address());
                }
            }
        } catch (IOException e) {
            LOG.warn("Cannot look for the project's other processes", e);
        }
    }

    private boolean isLive(Sibling sibling) {
        return cluster.member(sibling.name())
                .filter(member -> member.status().live())
                .isPresent();
    }
}
