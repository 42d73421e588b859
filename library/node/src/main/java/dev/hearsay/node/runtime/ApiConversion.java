package dev.hearsay.node.runtime;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.MemberEvent.Kind;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.ProcessId;
import dev.hearsay.wire.Trailer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts the core's types to the API's. */
public final class ApiConversion {
    private ApiConversion() {}

    /** Returns the event as a listener sees it. */
    public static MemberEvent toApi(Event.MemberEvent event) {
        ClusterMember member = toApi(event.member());
        return switch (event) {
            case Event.MemberJoined _ -> new MemberEvent(Kind.JOINED, member, "");
            case Event.MemberUpdated _ -> new MemberEvent(Kind.UPDATED, member, "");
            case Event.MemberSuspected suspected -> new MemberEvent(Kind.SUSPECTED, member, suspected.accuser());
            case Event.MemberRefuted _ -> new MemberEvent(Kind.REFUTED, member, "");
            case Event.MemberFailed failed -> new MemberEvent(Kind.FAILED, member, failed.accuser());
            case Event.MemberDamped _ -> new MemberEvent(Kind.DAMPED, member, "");
            case Event.MemberLeaving _ -> new MemberEvent(Kind.LEAVING, member, "");
            case Event.MemberLeft _ -> new MemberEvent(Kind.LEFT, member, "");
            case Event.MemberReaped _ -> new MemberEvent(Kind.REAPED, member, "");
            case Event.NameConflict conflict ->
                new MemberEvent(Kind.NAME_CONFLICT, member, conflict.claimant().toString());
            case Event.NameLost lost ->
                new MemberEvent(Kind.NAME_LOST, member, lost.holder().toString());
        };
    }

    /** Returns the member as the application sees it. */
    public static ClusterMember toApi(Member member) {
        DecodedMeta meta = DecodedMeta.of(member);
        Trailer trailer = meta.trailer();
        return new ClusterMember(
                member.name(),
                Endpoints.toSocket(member.address()),
                meta.tags(),
                member.meta(),
                status(member, meta),
                member.incarnation(),
                member.versions(),
                trailer.capabilities(),
                member.damped() && member.claimed().live(),
                restarting(member, trailer));
    }

    /** Returns the id of a member's process. An unknown member has one that no process shares. */
    public static ProcessId process(@Nullable Member member) {
        return member == null
                ? new ProcessId(0, 0)
                : new ProcessId(Trailer.process(member.meta()), member.incarnation());
    }

    /** Returns the member's tags. */
    public static Map<String, String> tags(Member member) {
        return DecodedMeta.of(member).tags();
    }

    private static boolean restarting(Member member, Trailer trailer) {
        return trailer.restartSeconds() > 0 && member.state().live();
    }

    /** Returns the member's status as the application sees it. */
    public static ClusterMember.Status status(Member member) {
        return status(member, DecodedMeta.of(member));
    }

    private static ClusterMember.Status status(Member member, DecodedMeta meta) {
        boolean going = member.leaving() || meta.draining() || restarting(member, meta.trailer());
        return switch (member.state()) {
            case ALIVE -> going ? ClusterMember.Status.LEAVING : ClusterMember.Status.ALIVE;
            case SUSPECT -> going ? ClusterMember.Status.LEAVING : ClusterMember.Status.SUSPECT;
            case DEAD -> ClusterMember.Status.FAILED;
            case LEFT -> ClusterMember.Status.LEFT;
        };
    }

    /** Returns Serf's number for a member's status. */
    public static int serfNumber(ClusterMember.Status status) {
        return switch (status) {
            case ALIVE, SUSPECT -> 1;
            case LEAVING -> 2;
            case LEFT -> 3;
            case FAILED -> 4;
        };
    }
}
