package dev.hearsay.node.link;

import dev.hearsay.core.membership.Member;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Compares member lists with a member that leaves a link's hello unanswered, because it admits only those that it lists.
 * After a restart it may not have heard of this node, which sees nothing wrong: its probes are answered. The periodic
 * push/pull would take up to half a minute. On the loop.
 */
final class Introductions {
    /** Gossip about a new member usually arrives sooner. */
    private static final long PATIENCE_NANOS = 1_000_000_000;

    private final NodeLoop loop;

    /** Cancels the timer of each link that waits. */
    private final Map<Link, Runnable> timers = new LinkedHashMap<>();

    Introductions(NodeLoop loop) {
        this.loop = loop;
    }

    /** The link has sent its hello. */
    void watch(Link link) {
        timers.put(link, loop.schedule(() -> introduce(link), PATIENCE_NANOS));
    }

    /** The link has opened or closed. */
    void forget(Link link) {
        Runnable cancel = timers.remove(link);
        if (cancel != null) {
            cancel.run();
        }
    }

    private void introduce(Link link) {
        timers.remove(link);
        Member known = loop.member(link.member());
        if (known == null || loop.stopped()) {
            return;
        }
        if (Link.absence(known) == null) {
            loop.compareMembers(known.name());
        }
        watch(link);
    }
}
