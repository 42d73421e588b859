package dev.hearsay.cache;

import dev.hearsay.api.ClusterMember;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Matches the processes that the member list has shown under one name with those that have sent a heartbeat. A sender
 * without a process id never counts as heard. Not thread-safe.
 */
final class Processes {
    /** The list, its events and wills may lag this many restarts behind the heartbeats. A longer lag costs a clear. */
    static final int MAX_HEARD = 4;

    private final Deque<Integer> heard = new ArrayDeque<>(MAX_HEARD);
    private @Nullable ClusterMember listed;
    private int sender;

    /** Whether the listed process has run since the caches were last cleared for it. */
    private boolean unsettled;

    Processes(@Nullable ClusterMember member) {
        listed = member;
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
        boolean replaces = !isListed(member);
        boolean unheard = listsUnheard();
        listed = member;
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
        return !isListed(member) && !hasHeard(member.processId());
    }

    boolean listsSender() {
        return listedId() == sender;
    }

    boolean listsUnheard() {
        return unsettled && !hasHeard(listedId());
    }

    boolean isListed(ClusterMember member) {
        return listed != null && listed.isSameProcess(member);
    }

    private int listedId() {
        return listed == null ? 0 : listed.processId();
    }
}
