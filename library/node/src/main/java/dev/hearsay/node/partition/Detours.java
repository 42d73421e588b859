package dev.hearsay.node.partition;

import dev.hearsay.api.message.RequestType;
import dev.hearsay.node.link.Frame;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The relays through which {@link Routes} reaches members behind cut links. A relay may be slow, so the direct link is
 * probed as long as a detour exists, and its first answer ends the detour. Runs on the loop.
 */
final class Detours {
    /** No member has a handler for it. That answer is enough, and every release gives it. */
    private static final RequestType<byte[], byte[]> PROBE = RequestType.of("hearsay.partitions.probe");

    /** The pause after a failed probe. A guess. */
    private static final long PROBE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A detour ends after this time, so that nothing is probed at rest. A guess. */
    private static final long LIFE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private record Hop(String next, long since) {}

    private final Host host;

    /** Each entry has one probe in flight or scheduled, and only that removes it. */
    private final Map<String, Hop> hops = new HashMap<>();

    Detours(Host host) {
        this.host = host;
    }

    /** Returns the member itself, or its relay. */
    String nextHop(String member) {
        Hop hop = hops.get(member);
        return hop == null ? member : hop.next;
    }

    /** Notes a way that has just worked: through a relay, or directly if that is the member itself. */
    void set(String member, String next) {
        Hop hop = new Hop(next, host.loop().nanoTime());
        if (hops.replace(member, hop) == null && !next.equals(member)) {
            hops.put(member, hop);
            probe(member);
        }
    }

    private void probe(String member) {
        var unused = host.onLoop(host.context().request(member, PROBE, Frame.EMPTY))
                .whenComplete((reply, failure) -> {
                    Hop hop = hops.get(member);
                    if (failure != null
                            && Routes.unanswered(failure)
                            && hop != null
                            && host.loop().nanoTime() - hop.since < LIFE_NANOS
                            && !host.loop().stopped()) {
                        host.loop().schedule(() -> probe(member), PROBE_NANOS);
                    } else {
                        hops.remove(member);
                    }
                });
    }
}
