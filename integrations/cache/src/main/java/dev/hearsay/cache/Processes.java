package dev.hearsay.cache;

import dev.hearsay.api.ClusterMember;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Matches the processes that the member list has shown under one name with those that have sent a heartbeat. Heartbeats of
 * releases before 0.6 name no process, so their senders never count as heard. Not thread-safe.
 */
final class Processes {
    /** The list, its events and wills may lag this many restarts behind the heartbeats. A longer lag costs a clear. */
    static final int MAX_HEARD = 4;

    private final Deque<Integer> heard = new ArrayDeque<>(MAX_HEARD);
    private int listed;
    private int sender;

    /** Whether the listed process has run since the caches were last cleared for it. */
    private boolean unsettled;

    Processes(@Nullable ClusterMember member) {
        listed = member == null ? 0 : member.processId();
    }

    void onHeartbeat(Heartbeat.Sender from, @Nullable ClusterMember member) {
        sender = from.isKnown() || member == null ? from.process() : member.processId();
        if (from.isKnown() && !hasHeard(sender)) {
            if (heard.size() == MAX_HEARD) {
                heard.removeFirst();
            }
            heard.add(sender);
        }
    }

    /** Notes the listed process, and returns whether it replaces one that was never heard. */
    boolean replacesUnheard(ClusterMember member) {
        int process = member.processId();
        boolean replaces = process != listed;
        boolean unheard = listsUnheard();
        listed = process;
        unsettled |= replaces || member.status().live();
        return replaces && unheard;
    }

    /** Notes that the listed process needs no further clear, unless it is live again. */
    void settle() {
        unsettled = false;
    }

    boolean hasHeard(int process) {
        return heard.contains(process);
    }

    boolean wasMissed(ClusterMember member) {
        return member.processId() != listed && !hasHeard(member.processId());
    }

    boolean listsSender() {
        return listed == sender;
    }

    boolean listsUnheard() {
        return unsettled && !hasHeard(listed);
    }
}
