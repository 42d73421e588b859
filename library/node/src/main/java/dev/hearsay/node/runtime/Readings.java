package dev.hearsay.node.runtime;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.State;
import dev.hearsay.core.membership.Member;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Takes a {@link Reading} each second on a node's loop. A node that probes once a second does not wake up for it: the
 * readings fall into step with the probes. Any thread may close it.
 */
public final class Readings implements Cluster.Subscription {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** How early or late a reading may be. One that is out of step moves by this much each second until it is in step. */
    private static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    private final NodeLoop loop;
    private final State state;
    private final Consumer<Reading> reader;
    private volatile boolean closed;
    private long countedVersion = -1;
    private Map<Status, Integer> members = Collections.emptyMap();

    public Readings(NodeLoop loop, State state, Consumer<Reading> reader) {
        this.loop = loop;
        this.state = state;
        this.reader = reader;
    }

    /** Takes the first reading. The second has a window of a whole second, which contains a probe. */
    public void begin() {
        read(SECOND / 2);
    }

    @Override
    public void close() {
        closed = true;
    }

    private void read(long tolerance) {
        if (closed || loop.stopped()) {
            return;
        }
        // First, so that a reader that throws gets the next one.
        loop.scheduleWithSlack(() -> read(TOLERANCE_NANOS), SECOND - tolerance, 2 * tolerance);
        PublishedView view = loop.snapshot();
        if (view.version() != countedVersion) {
            countedVersion = view.version();
            members = count(view.members());
        }
        reader.accept(new Reading(
                loop.nanoTime(),
                loop.wallMillis(),
                view.figures(),
                members,
                state.propagation().counts()));
    }

    private static Map<Status, Integer> count(List<Member> members) {
        Map<Status, Integer> byStatus = new EnumMap<>(Status.class);
        members.forEach(member -> byStatus.merge(ApiConversion.status(member), 1, Integer::sum));
        return Collections.unmodifiableMap(byStatus);
    }
}
