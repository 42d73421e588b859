package dev.hearsay.api.internal;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.internal.MeterSink.Meter;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts members by status, and the events about members by kind. */
public final class MemberMeters {
    private final Cluster cluster;
    private final AtomicLongArray events = new AtomicLongArray(MemberEvent.Kind.values().length);

    private MemberMeters(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Begins to count events, for as long as the member runs. */
    public static MemberMeters start(Cluster cluster) {
        MemberMeters meters = new MemberMeters(cluster);
        cluster.listen(event -> meters.events.incrementAndGet(event.kind().ordinal()));
        return meters;
    }

    public void register(MeterSink sink) {
        Meter members = Meter.gauge("hearsay.members", "Members by status, as this member sees them");
        for (ClusterMember.Status status : ClusterMember.Status.values()) {
            sink.add(members.with("status", status.text()), () -> count(status));
        }
        Meter received = Meter.counter("hearsay.member.events", "Member events that this member received");
        for (MemberEvent.Kind kind : MemberEvent.Kind.values()) {
            sink.add(received.with("kind", kind.name().toLowerCase(Locale.ROOT)), () -> events.get(kind.ordinal()));
        }
    }

    private long count(ClusterMember.Status status) {
        return cluster.members().stream().filter(m -> m.status() == status).count();
    }
}
