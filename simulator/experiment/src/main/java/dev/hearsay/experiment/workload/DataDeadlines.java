package dev.hearsay.experiment.workload;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Checks the promises of shared state that have a deadline. Each is owed only while a peer keeps running and no fault is in the
 * way:
 *
 * <ul>
 *   <li>When a leave completes, another member has all writes of the process.
 *   <li>What a process wrote alone reaches another member right after its first join.
 *   <li>A new process gets the state within a small multiple of the time that the link needs.
 * </ul>
 */
final class DataDeadlines {
    /** What may keep data from a peer. Starts and exits matter only for the processes involved. */
    private static final Set<Kind> OBSTACLES =
            EnumSet.of(Kind.PAUSE, Kind.BLOCK, Kind.CUT, Kind.CUT_LINK, Kind.LOSS, Kind.NETWORK, Kind.SLOW);

    /** For so many protocol periods after an obstacle, members may still think each other failed. */
    private static final int RECOVERY_PERIODS = 120;

    /** A few round trips on the slowest network that is judged, and less than the time between two comparisons. */
    private static final Duration AT_ONCE = Duration.ofMillis(400);

    private static final Duration FASTEST_LEAVE = Duration.ofSeconds(2);

    private final Stage stage;
    private final DataModel model;

    DataDeadlines(Stage stage, DataModel model) {
        this.stage = stage;
        this.model = model;
    }

    /**
     * A process is about to leave. Returns the check for when it has.
     *
     * @param stateBytes the size of the whole state, which may be queued on the same link
     */
    Runnable leaving(Instance process, List<DataOperation> own, long stateBytes) {
        Duration begun = stage.now();
        List<Instance> peers = peers(process);
        boolean timeEnough = linkTime(stateBytes).compareTo(FASTEST_LEAVE) <= 0;
        return () -> {
            if (timeEnough && allStayed(peers, begun)) {
                requireAtSome(
                        staying(process),
                        own,
                        process,
                        "its leave has completed, but no other member has one of its writes");
            }
        };
    }

    /** A process has seen another member for the first time. It is judged only if that comes of its own join at its start. */
    void joined(Instance process, List<DataOperation> writtenAlone) {
        Duration begun = process.startedAt();
        boolean atItsStart = stage.now().minus(begun).compareTo(AT_ONCE) < 0;
        if (atItsStart && stage.network().loss() == 0 && stage.network().bandwidth() == 0) {
            stage.after(AT_ONCE, () -> {
                List<Instance> peers = peers(process);
                if (process.phase() == Instance.Phase.RUNNING && allStayed(peers, begun)) {
                    requireAtSome(peers, writtenAlone, process, "what it wrote alone has not spread at its first join");
                }
            });
        }
    }

    /** A process has started. It must get those of the writes that all other running processes have. */
    void started(Instance process, List<DataOperation> writes, long stateBytes) {
        Duration begun = stage.now();
        List<Instance> peers = stage.instances().stream()
                .filter(each -> each != process && each.startedAt().compareTo(begun) < 0)
                .toList();
        List<DataOperation> owed = writes.stream()
                .filter(write -> peers.stream().allMatch(peer -> model.hasReached(peer, write)))
                .toList();
        stage.after(periods(RECOVERY_PERIODS).plus(linkTime(stateBytes)), () -> {
            if (process.phase() == Instance.Phase.RUNNING && allStayed(peers, begun)) {
                requireAtSome(
                        List.of(process), owed, process, "the state has not arrived in several times the link's time");
            }
        });
    }

    /** Returns the time in which a link carries so many bytes to all members, twice. */
    private Duration linkTime(long bytes) {
        long bandwidth = stage.network().bandwidth();
        return bandwidth == 0 ? Duration.ZERO : Duration.ofMillis(2_000 * bytes * stage.machines() / bandwidth);
    }

    private Duration periods(int count) {
        return Duration.ofNanos(stage.config().protocolPeriodNanos()).multipliedBy(count);
    }

    private List<Instance> staying(Instance except) {
        return stage.instances().stream()
                .filter(other -> other != except && other.phase() == Instance.Phase.RUNNING)
                .toList();
    }

    /** Returns the other processes that this one sees as alive, and that are not stopping. */
    private List<Instance> peers(Instance process) {
        return staying(process).stream()
                .filter(other -> process.cluster()
                        .member(other.name())
                        .filter(member -> member.status() == ClusterMember.Status.ALIVE)
                        .isPresent())
                .toList();
    }

    /** Whether there are peers, all of them have run since that time, and nothing has been in the way. */
    private boolean allStayed(List<Instance> peers, Duration since) {
        return !peers.isEmpty()
                && peers.stream()
                        .allMatch(peer -> peer.phase() == Instance.Phase.RUNNING
                                && peer.startedAt().compareTo(since) <= 0)
                && !stage.disturbedSince(
                        since.minus(periods(RECOVERY_PERIODS)), each -> OBSTACLES.contains(each.kind()))
                && !stage.disturbedSince(since, each -> each.kind() == Kind.CRASH);
    }

    private void requireAtSome(
            List<Instance> readers, List<DataOperation> operations, Instance blamed, String otherwise) {
        for (DataOperation operation : operations) {
            if (operation.acknowledged && readers.stream().noneMatch(reader -> model.hasReached(reader, operation))) {
                throw model.violation(blamed, otherwise, operation);
            }
        }
    }
}
