package dev.hearsay.api;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.JsonFields;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Versions;
import dev.hearsay.core.membership.IpText;
import dev.hearsay.core.membership.ProcessId;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A member as the local member sees it, at one moment.
 *
 * @param name unique in the cluster
 * @param address where it listens, for UDP and TCP
 * @param tags how it describes itself, ordered by key; immutable; empty for a program on bare memberlist
 * @param meta the encoded tags, or the metadata of a program on bare memberlist
 * @param status what the local member believes of it
 * @param incarnation rises each time the member refutes a suspicion, or changes its tags or {@link #serving}
 * @param versions the protocol versions it speaks
 * @param capabilities what it can do beyond Serf's protocol; none for other programs; immutable
 * @param damped whether it is suppressed for flapping: it answers, but has failed and come back so often that the local
 *     member treats it as failed until it stays up
 * @param restarting whether it has stopped and announced that it will be back soon. It is {@link Status#LEAVING} then,
 *     and fails if it is late
 */
public record ClusterMember(
        String name,
        InetSocketAddress address,
        Map<String, String> tags,
        Bytes meta,
        Status status,
        long incarnation,
        Versions versions,
        Set<Capability> capabilities,
        boolean damped,
        boolean restarting) {

    /**
     * Returns whether both describe the same process: false after a restart, however quick, and true after a change of
     * tags or a false verdict. Serf and memberlist announce no process id.
     * For them the result is false whenever the {@link #incarnation} differs.
     */
    public boolean isSameProcess(ClusterMember other) {
        return name.equals(requireNonNull(other, "other is null").name)
                && process().isSame(other.process());
    }

    /**
     * Returns the random number that tells this process from others with the same name, or 0 if the member announces
     * none. See {@link #isSameProcess}.
     */
    public int processId() {
        return Trailer.process(meta);
    }

    /**
     * Returns whether the member is {@link Status#LEAVING} and has announced its shutdown in advance. Such a member
     * finishes the work that it has accepted, but should get no new requests.
     */
    public boolean draining() {
        return status == Status.LEAVING && (Trailer.shutdown(meta) & Trailer.DRAINING) != 0;
    }

    /**
     * Returns whether the member should get new work: it is {@linkplain Lifecycle.Phase#READY ready}, its application
     * {@linkplain Lifecycle#acceptTraffic accepts traffic}, and it is not shutting down. The member says so itself, and
     * each change is an {@link MemberEvent.Kind#UPDATED} event. A member that is {@linkplain #damped suppressed for
     * flapping} may therefore serve, unlike a failed one. Serf's agents serve while they are alive.
     */
    public boolean serving() {
        return (status == Status.ALIVE || status == Status.SUSPECT || damped) && Trailer.shutdown(meta) == 0;
    }

    private ProcessId process() {
        return new ProcessId(processId(), incarnation);
    }

    /**
     * Returns the same as texts, numbers, booleans, lists and maps, which every JSON library can write:
     * {@code name, address, port, status, tags, incarnation, versions, capabilities}, {@code serving}, and
     * {@code damped} and {@code restarting} if true. The agent's {@code GET /v1/members} has the same form. Immutable.
     */
    public Map<String, Object> toMap() {
        JsonFields fields = new JsonFields()
                .with("name", name)
                .with("address", plainHost(address))
                .with("port", address.getPort())
                .with("status", status.text())
                .with("tags", tags)
                .with("incarnation", incarnation)
                .with(
                        "versions",
                        new JsonFields()
                                .with("protocol_min", versions.protocolMin())
                                .with("protocol_max", versions.protocolMax())
                                .with("protocol", versions.protocol())
                                .with("delegate_min", versions.delegateMin())
                                .with("delegate_max", versions.delegateMax())
                                .with("delegate", versions.delegate())
                                .map())
                .with(
                        "capabilities",
                        capabilities.stream().map(Capability::text).toList())
                .with("serving", serving());
        fields = damped ? fields.with("damped", true) : fields;
        return (restarting ? fields.with("restarting", true) : fields).map();
    }

    /**
     * Returns a text for people: {@code orders-1 at 10.0.0.1:7946, alive, {role=orders}}. The status may read
     * {@code failed (damped)}, {@code leaving (restarting)} or {@code alive (not serving)}.
     */
    @Override
    public String toString() {
        return name + " at " + host(address) + ", " + status.text() + (damped ? " (damped)" : "")
                + (restarting ? " (restarting)" : "")
                + (status == Status.ALIVE && !serving() ? " (not serving)" : "")
                + (tags.isEmpty() ? "" : ", " + tags);
    }

    private static String host(InetSocketAddress address) {
        String host = plainHost(address);
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    private static String plainHost(InetSocketAddress address) {
        return address.isUnresolved()
                ? address.getHostString()
                : IpText.text(address.getAddress().getAddress());
    }

    /** What the local member believes of a member. */
    public enum Status {
        /** It answers. */
        ALIVE,
        /** Some member could not reach it, and it has not refuted that yet. Serf's tools show it as alive. */
        SUSPECT,
        /** It has announced that it is about to leave or to restart; see {@link ClusterMember#restarting}. */
        LEAVING,
        /** It left on purpose. */
        LEFT,
        /** It stopped answering. */
        FAILED;

        private final String text = name().toLowerCase(Locale.ROOT);

        /** Returns the lower-case word for the status. */
        public String text() {
            return text;
        }

        /** Returns whether the member still takes part in the cluster. */
        public boolean live() {
            return this == ALIVE || this == SUSPECT || this == LEAVING;
        }
    }
}
