package dev.hearsay.node.topic;

import dev.hearsay.core.membership.Member;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.presence.Presence;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.wire.Trailer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tells listeners of the sessions that have broken off. On the loop.
 *
 * <p>A publisher that stops in order leaves {@link SessionEnds}. One that crashes, or stops out of this member's sight, may
 * have published more than anybody has. So its sessions end with an empty gap once presence shows that its process is
 * gone. Silence is not enough, because the publisher may return with all its messages.
 */
final class Publishers {
    private static final class Watched {
        final Member process;
        final Set<Session> sessions = new LinkedHashSet<>();
        boolean silent;

        Watched(Member process) {
            this.process = process;
        }
    }

    private final NodeLoop loop;
    private final NodePresence presence;

    /** By name, the listed processes that have sessions here. */
    private final Map<String, Watched> watched = new TreeMap<>();

    Publishers(NodeLoop loop, NodePresence presence) {
        this.loop = loop;
        this.presence = presence;
    }

    /** Watches the listed process with the name of the session's publisher. */
    void watch(Session session) {
        String name = session.id.publisher();
        review(name);
        Member process = loop.member(name);
        Presence state = presence.of(name);
        if (process != null && (state.answers() || state == Presence.SILENT)) {
            watched.computeIfAbsent(name, any -> new Watched(process)).sessions.add(session);
        }
    }

    /** The session is forgotten. */
    void forget(Session session) {
        Watched publisher = watched.get(session.id.publisher());
        if (publisher != null) {
            publisher.sessions.remove(session);
        }
    }

    /** Asks presence about a member again. */
    void review(String name) {
        Watched publisher = watched.get(name);
        if (publisher == null) {
            return;
        }
        Member listed = loop.member(name);
        Presence state = presence.of(name);
        if (listed == null || presence.hasRestarted(publisher.process)) {
            breakOff(name, publisher);
        } else if (hasStoppedInOrder(publisher, listed)) {
            watched.remove(name);
        } else if (state == Presence.ENDED || state == Presence.RESTARTING) {
            breakOff(name, publisher);
        } else {
            publisher.silent = state == Presence.SILENT;
        }
    }

    /** A silent member that leaves has been forced to, or has stopped beyond a split. */
    private boolean hasStoppedInOrder(Watched publisher, Member listed) {
        Presence announced = presence.listed(listed.name());
        return (announced == Presence.ENDED || announced == Presence.RESTARTING)
                && !publisher.silent
                && (Trailer.shutdown(listed.meta()) & Trailer.LOST_MESSAGES) == 0;
    }

    /** Looks for evidence that silent publishers have ended. */
    void dialSilent(long pauseNanos) {
        for (String name : List.copyOf(watched.keySet())) {
            if (presence.of(name) == Presence.SILENT) {
                presence.dial(name, pauseNanos);
            }
        }
    }

    private void breakOff(String name, Watched publisher) {
        watched.remove(name);
        SessionEnds.afterOffers(loop, new ArrayList<>(publisher.sessions), Session::breakOff);
    }
}
