package dev.hearsay.agent.http.json;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.node.text.HostPort;
import dev.hearsay.wire.Capability;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member as JSON shows it; see {@link ClusterMember}.
 *
 * @param status one of the five words of {@link ClusterMember.Status}: unlike Serf's tools, it shows a suspect as such
 */
public record MemberBody(
        @Field("Unique in the cluster") String name,
        @Field("IP address") String address,
        @Field("UDP and TCP") int port,
        @Field("alive, suspect, leaving, left or failed") String status,
        @Field("Its tags") Map<String, String> tags,

        @Field("Rises when it refutes a suspicion or changes its tags")
        long incarnation,

        @Field("What it speaks and understands") VersionsBody versions,
        @Field("What it can do beyond Serf's protocol") List<String> capabilities,

        @Field("Whether it is ready, accepts traffic and is not shutting down")
        boolean serving,

        @Field(value = "True if it answers, but is treated as failed until it is stable; else absent", optional = true)
        @Nullable Boolean damped,

        @Field(value = "True if it has stopped and said that it will be back soon; else absent", optional = true)
        @Nullable Boolean restarting) {

    /** The protocol versions of a member: memberlist's, and Serf's as delegate. */
    record VersionsBody(
            @Field("Lowest memberlist protocol understood") int protocolMin,
            @Field("Highest memberlist protocol understood") int protocolMax,
            @Field("The memberlist protocol spoken") int protocol,
            @Field("Lowest Serf protocol understood") int delegateMin,
            @Field("Highest Serf protocol understood") int delegateMax,
            @Field("The Serf protocol spoken") int delegate) {}

    public static MemberBody of(ClusterMember member) {
        return new MemberBody(
                member.name(),
                HostPort.text(member.address().getAddress()),
                member.address().getPort(),
                member.status().text(),
                member.tags(),
                member.incarnation(),
                new VersionsBody(
                        member.versions().protocolMin(),
                        member.versions().protocolMax(),
                        member.versions().protocol(),
                        member.versions().delegateMin(),
                        member.versions().delegateMax(),
                        member.versions().delegate()),
                member.capabilities().stream().map(Capability::text).toList(),
                member.serving(),
                member.damped() ? true : null,
                member.restarting() ? true : null);
    }
}
