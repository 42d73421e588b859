package dev.hearsay.experiment.workload;

import dev.hearsay.api.ClusterMember;
import java.time.Duration;
import java.util.List;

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

    /** For so many protocol periods after an obstacle, members may still think each other failed. */
    private static final int HEALING_PERIODS = 5;

    /** A newcomer has tried several peers by then. */
    private static final int FETCHING_PERIODS = 120;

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
            if (!peers.isEmpty()
                    && stage.owes(
                            Promise.LEAVE_HANDS_OFF,
                            obstacle(process, peers, begun).or(Excuse.FULL_LINK.when(!timeEnough)))) {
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
        if (atItsStart) {
            stage.after(AT_ONCE, () -> {
                List<Instance> peers = peers(process);
                Excuse excuse = Conditions.ended(process, process)
                        .or(obstacle(process, peers, begun))
                        .or(Excuse.LOSS.when(stage.network().loss() > 0))
                        .or(Excuse.FULL_LINK.when(stage.network().bandwidth() > 0));
                if (stage.owes(Promise.LONE_WRITE_SPREADS, excuse)) {
                    requireAtSome(peers, writtenAlone, process, "what it wrote alone has not spread at its first join");
                }
            });
        }
    }

    /** A process has started. It must get those of the writes that all other running processes have. */
    void started(Instance process, List<DataOperation> writes, long stateBytes) {
        awaitState(process, writes, stateBytes, true);
    }

    /** If a fault was in the way, the time begins again. Only the first excuse of a process is counted. */
    private void awaitState(Instance process, List<DataOperation> writes, long stateBytes, boolean first) {
        Duration begun = stage.now();
        List<Instance> peers = stage.instances().stream()
                .filter(each -> each != process && each.startedAt().compareTo(begun) < 0)
                .toList();
        List<DataOperation> owed = writes.stream()
                .filter(write -> peers.stream().allMatch(peer -> model.hasReached(peer, write)))
                .toList();
        stage.after(periods(FETCHING_PERIODS).plus(linkTime(stateBytes)), () -> {
            if (owed.isEmpty() || peers.isEmpty()) {
                return;
            }
            Excuse excuse = Conditions.ended(process, process).or(obstacle(process, peers, begun));
            if ((first || excuse == Excuse.NONE) && stage.owes(Promise.NEWCOMER_GETS_STATE, excuse)) {
                requireAtSome(
                        List.of(process), owed, process, "the state has not arrived in several times the link's time");
            } else if (process.phase() == Instance.Phase.RUNNING) {
                awaitState(process, writes, stateBytes, false);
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

    /** Returns why none of the peers has run since that time, with nothing in the way between it and the process. */
    private Excuse obstacle(Instance process, List<Instance> peers, Duration since) {
        List<Excuse> each = peers.stream()
                .map(peer -> Conditions.ended(peer, peer)
                        .or(Excuse.STARTING.when(peer.startedAt().compareTo(since) > 0))
                        .or(Conditions.between(stage, process, peer, since.minus(periods(HEALING_PERIODS)))))
                .toList();
        return each.contains(Excuse.NONE)
                ? Excuse.NONE
                : each.stream().findFirst().orElse(Excuse.NO_HEIR);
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
