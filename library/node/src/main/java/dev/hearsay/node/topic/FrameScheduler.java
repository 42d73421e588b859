package dev.hearsay.node.topic;

import dev.hearsay.api.message.RequestException;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.link.Link;
import dev.hearsay.node.link.LinkCount;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Lets the streams take turns on each link. A frame is made only when its link has room, so a slow member costs a
 * position in each log instead of a queue.
 */
final class FrameScheduler {

    /** About one piece of a frame, so that streams take turns soon. */
    private static final int MAX_QUEUED_BYTES = 64 << 10;

    /** The pause before a failed link is opened again. A guess. */
    private static final long RETRY_NANOS = 500_000_000;

    /** Links are opened ahead of need only up to this fraction of {@code maxLinks}. A guess. */
    private static final int PREPARED_LINKS_DIVISOR = 16;

    private final NodeLoop loop;
    private final Links links;
    private final Consumer<String> onLoss;
    private final Map<String, Set<Edge>> waiting = new HashMap<>();
    private final Set<String> due = new LinkedHashSet<>();
    private final Set<String> backingOff = new LinkedHashSet<>();

    /** {@code onLoss} gets a member to or from which frames may have been lost. */
    FrameScheduler(NodeLoop loop, Links links, Consumer<String> onLoss) {
        this.loop = loop;
        this.links = links;
        this.onLoss = onLoss;
    }

    /** The edge may have frames. They are sent after the current task. */
    void wake(Edge edge) {
        if (edge.hasFrame()) {
            waiting.computeIfAbsent(edge.member(), member -> new LinkedHashSet<>())
                    .add(edge);
            resume(edge.member());
        }
    }

    /** Opens a link, so that the first frame does not wait for a handshake. If none comes, it closes like any idle link. */
    void prepare(String member) {
        if (links.counters.get(LinkCount.LINKS) < links.config.maxLinks() / PREPARED_LINKS_DIVISOR) {
            try {
                links.to(member);
            } catch (RequestException unreachable) {
                // The first frame tries again.
            }
        }
    }

    void cancel(Edge edge) {
        Set<Edge> edges = waiting.get(edge.member());
        if (edges != null && edges.remove(edge) && edges.isEmpty()) {
            waiting.remove(edge.member());
        }
    }

    void resume(String member) {
        if (waiting.containsKey(member) && due.add(member) && due.size() == 1) {
            loop.execute(this::flush);
        }
    }

    void onDown(String member) {
        if (backingOff.add(member)) {
            loop.schedule(
                    () -> {
                        backingOff.remove(member);
                        resume(member);
                    },
                    RETRY_NANOS);
        }
        onLoss.accept(member);
    }

    private void flush() {
        List<String> members = List.copyOf(due);
        due.clear();
        for (String member : members) {
            Set<Edge> edges = waiting.get(member);
            if (edges != null && !loop.stopped() && !backingOff.contains(member)) {
                try {
                    fill(links.to(member), edges);
                } catch (RequestException unreachable) {
                    onDown(member);
                }
            }
        }
    }

    private void fill(Link link, Set<Edge> edges) {
        while (!edges.isEmpty()) {
            if (link.queuedBytes(Frame.Kind.TOPIC) >= MAX_QUEUED_BYTES) {
                return;
            }
            Edge edge = edges.iterator().next();
            edges.remove(edge);
            if (edge.hasFrame()) {
                edges.add(edge);
                if (!link.send(edge.takeFrame())) {
                    onDown(link.member());
                    return;
                }
            }
        }
        waiting.remove(link.member());
    }
}
