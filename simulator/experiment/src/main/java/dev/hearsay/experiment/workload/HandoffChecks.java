package dev.hearsay.experiment.workload;

import dev.hearsay.api.ClusterMember;
import java.time.Duration;
import java.util.List;

/** Checks that another member has all writes of a process when its leave completes, if a peer stays within its reach. */
record HandoffChecks(Stage stage, DataModel model) {
    /** For so many protocol periods after an obstacle, members may still think each other failed. */
    private static final int HEALING_PERIODS = 5;

    private static final Duration FASTEST_LEAVE = Duration.ofSeconds(2);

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
                            obstacle(process, peers, begun).or(Excuse.POOR_NETWORK.when(!timeEnough)))) {
                requireAtHeir(process, own);
            }
        };
    }

    /** Returns the time in which a link carries so many bytes to all members, twice. */
    private Duration linkTime(long bytes) {
        long bandwidth = stage.network().bandwidth();
        return bandwidth == 0 ? Duration.ZERO : Duration.ofMillis(2_000 * bytes * stage.machines() / bandwidth);
    }

    private Duration periods(int count) {
        return Duration.ofNanos(stage.config().protocolPeriodNanos()).multipliedBy(count);
    }

    @SuppressWarnings("ReferenceEquality")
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
                        .or(Excuse.RECENT_FAULT.when(peer.startedAt().compareTo(since) > 0))
                        .or(Conditions.between(stage, process, peer, since.minus(periods(HEALING_PERIODS)))))
                .toList();
        return each.contains(Excuse.NONE)
                ? Excuse.NONE
                : each.stream().findFirst().orElseThrow();
    }

    private void requireAtHeir(Instance leaver, List<DataOperation> operations) {
        List<Instance> readers = staying(leaver);
        for (DataOperation operation : operations) {
            if (operation.acknowledged && readers.stream().noneMatch(reader -> model.hasReached(reader, operation))) {
                throw model.violation(
                        leaver, "its leave has completed, but no other member has one of its writes", operation);
            }
        }
    }
}
