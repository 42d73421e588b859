package dev.hearsay.node.log;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.core.Event;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.text.ControlCharacters;
import dev.hearsay.node.text.HostPort;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs member events, in Serf's words where Serf has any. It summarizes bursts, unless its logger has the level DEBUG, as
 * in the agent. On the loop.
 */
public final class MemberLog {
    /** Of each kind of event, so that many joins do not hide a failure. A guess at what a person still reads. */
    private static final int LINES_PER_MINUTE = 10;

    private static final Logger log = LoggerFactory.getLogger(MemberLog.class);

    private final LineQuota quota;

    MemberLog(NodeLoop loop) {
        this.quota = new LineQuota(
                loop,
                LINES_PER_MINUTE,
                (kind, count) -> log.info(
                        "{} more '{}' member events in the last minute; {} members are live",
                        count,
                        kind,
                        loop.snapshot().live()));
    }

    void onEvent(Event.MemberEvent change) {
        if (log.isErrorEnabled()) {
            MemberEvent event = ApiConversion.toApi(change);
            if (log.isDebugEnabled() || quota.admits(event.kind().name().toLowerCase(Locale.ROOT))) {
                write(event);
            }
        }
    }

    void summarize() {
        quota.summarize();
    }

    static void write(MemberEvent event) {
        ClusterMember member = event.member();
        String name = ControlCharacters.escape(member.name());
        String by = ControlCharacters.escape(event.by());
        String who = name + " " + HostPort.text(member.address().getAddress());
        switch (event.kind()) {
            case JOINED -> log.info("EventMemberJoin: {}", who);
            case UPDATED -> log.info("EventMemberUpdate: {}{}", name, member.restarting() ? " (restarts)" : "");
            case SUSPECTED -> log.warn("EventMemberSuspect: {} (accused by {})", who, by);
            case REFUTED -> log.info("EventMemberRefute: {}", who);
            case FAILED -> log.info("EventMemberFailed: {} (declared by {})", who, by);
            case DAMPED -> log.warn("EventMemberDamp: {} (keeps failing and coming back)", who);
            case LEAVING -> log.debug("EventMemberLeaving: {}", who);
            case LEFT -> log.info("EventMemberLeave: {}", who);
            case REAPED -> log.info("EventMemberReap: {}", who);
            case NAME_CONFLICT ->
                log.error(
                        "Name conflict: '{}' at {} is also claimed by {}. Names must be unique!",
                        name,
                        HostPort.of(member.address()),
                        by);
            case NAME_LOST -> log.error("The name '{}' belongs to {}, most members say", name, by);
        }
    }
}
