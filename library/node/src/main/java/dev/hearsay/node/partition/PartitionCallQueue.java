package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which call of the application runs next, for any number of threads. Thread-safe.
 *
 * <ul>
 *   <li>Each partition has a lane, whose calls run one at a time and in order.
 *   <li>Requests and moves (loads and releases) each get half of the time while both wait. A failover therefore does not
 *       stall the partitions that stay, and a busy member still loads its share.
 *   <li>A move that a request waits for goes ahead of the other moves.
 *   <li>During a leave, releases go ahead of everything: a late state is lost, while a request can run at the next holder.
 * </ul>
 */
final class PartitionCallQueue {
    private record Numbered(long number, PartitionCall call) {}

    private static final class Lane {
        final Queue<Numbered> calls = new ArrayDeque<>();

        /** The group in which the lane waits. Null while one of its calls runs. */
        @Nullable NavigableSet<Lane> group;

        long rank;
        boolean running;
    }

    private final int maxLoads;
    private final Map<Integer, Lane> lanes = new HashMap<>();

    // The lanes that wait for a thread, by their first call.
    private final NavigableSet<Lane> requests = newGroup();
    private final NavigableSet<Lane> urgentReleases = newGroup();
    private final NavigableSet<Lane> urgentLoads = newGroup();
    private final NavigableSet<Lane> releases = newGroup();
    private final NavigableSet<Lane> loads = newGroup();

    private long lastNumber;
    private int runningLoads;
    private boolean leaving;

    /** How much longer moves have run than requests, since both began to wait. */
    private long movesAheadNanos;

    PartitionCallQueue(int maxLoads) {
        this.maxLoads = maxLoads;
    }

    private static NavigableSet<Lane> newGroup() {
        return new TreeSet<>(Comparator.comparingLong(lane -> lane.rank));
    }

    synchronized void add(PartitionCall call) {
        Lane lane = lanes.computeIfAbsent(call.partition(), partition -> new Lane());
        lane.calls.add(new Numbered(++lastNumber, call));
        if (lane.calls.size() > 1) {
            hurry(call.partition());
        } else {
            regroup(call.partition(), lane);
        }
    }

    /** Notes that a request waits for the partition's queued load or release. */
    synchronized void hurry(int partition) {
        Lane lane = lanes.get(partition);
        if (lane != null && loads.remove(lane)) {
            enter(urgentLoads, lane, ++lastNumber);
        } else if (lane != null && releases.remove(lane)) {
            enter(urgentReleases, lane, ++lastNumber);
        }
    }

    /** Removes and returns the partition's calls that have not started. */
    synchronized List<PartitionCall> withdraw(int partition) {
        Lane lane = lanes.get(partition);
        if (lane == null) {
            return List.of();
        }
        List<PartitionCall> withdrawn = lane.calls.stream().map(Numbered::call).toList();
        lane.calls.clear();
        if (lane.group != null) {
            lane.group.remove(lane);
        }
        regroup(partition, lane);
        return withdrawn;
    }

    /** Puts releases first, and starts only the loads that requests wait for. */
    synchronized void beginLeave() {
        leaving = true;
    }

    /** Returns the next call, whose end must be reported to {@link #finish}; null if none may start. */
    synchronized @Nullable PartitionCall poll() {
        Lane lane = nextGroup().pollFirst();
        if (lane == null) {
            return null;
        }
        lane.group = null;
        lane.running = true;
        PartitionCall call = lane.calls.remove().call;
        if (call.kind() == PartitionCall.Kind.LOAD) {
            runningLoads++;
        }
        return call;
    }

    synchronized void finish(PartitionCall call, long tookNanos) {
        if (call.kind() == PartitionCall.Kind.LOAD) {
            runningLoads--;
        }
        movesAheadNanos += call.kind() == PartitionCall.Kind.REQUEST ? -tookNanos : tookNanos;
        Lane lane = requireNonNull(lanes.get(call.partition()));
        lane.running = false;
        regroup(call.partition(), lane);
    }

    /** Returns how many calls could start at once. */
    synchronized int startable() {
        return requests.size()
                + urgentReleases.size()
                + releases.size()
                + Math.min(maxLoads - runningLoads, urgentLoads.size() + (leaving ? 0 : loads.size()));
    }

    /** Returns how many partitions wait for a thread, or for the bound on loads. */
    synchronized int backlog() {
        return requests.size() + urgentReleases.size() + releases.size() + urgentLoads.size() + loads.size();
    }

    private NavigableSet<Lane> nextGroup() {
        if (leaving && !(urgentReleases.isEmpty() && releases.isEmpty())) {
            return urgentReleases.isEmpty() ? releases : urgentReleases;
        }
        NavigableSet<Lane> moves = nextMoves();
        if (moves.isEmpty() || requests.isEmpty()) {
            movesAheadNanos = 0;
        }
        return moves.isEmpty() || movesAheadNanos > 0 ? requests : moves;
    }

    private NavigableSet<Lane> nextMoves() {
        boolean mayLoad = runningLoads < maxLoads;
        if (!urgentReleases.isEmpty()) {
            return urgentReleases;
        }
        if (mayLoad && !urgentLoads.isEmpty()) {
            return urgentLoads;
        }
        return mayLoad && releases.isEmpty() && !leaving ? loads : releases;
    }

    /** Lets an idle lane wait in the group of its first call, or forgets it if it has none. */
    private void regroup(int partition, Lane lane) {
        if (lane.running) {
            return;
        }
        Numbered first = lane.calls.peek();
        if (first == null) {
            lanes.remove(partition);
            return;
        }
        NavigableSet<Lane> group = switch (first.call.kind()) {
            case REQUEST -> requests;
            case RELEASE -> releases;
            case LOAD -> lane.calls.size() > 1 ? urgentLoads : loads;
        };
        enter(group, lane, first.number);
    }

    private static void enter(NavigableSet<Lane> group, Lane lane, long rank) {
        lane.group = group;
        lane.rank = rank;
        group.add(lane);
    }
}
