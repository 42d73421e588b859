package dev.hearsay.node.presence;

import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.runtime.ApiConversion;
import java.util.LinkedHashMap;
import java.util.Map;

/** Notices that a watched name has a new process. A restart that is too quick for a verdict only updates the member. */
final class Restarts {
    /** Bounded by the member list. */
    private final Map<String, Member> watched = new LinkedHashMap<>();

    static boolean isBetween(Member former, Member later) {
        return !ApiConversion.process(later).isSame(ApiConversion.process(former));
    }

    void watch(Member member) {
        watched.putIfAbsent(member.name(), member);
    }

    /** Returns whether the event shows a restart. */
    boolean onEvent(Event.MemberEvent event) {
        Member member = event.member();
        Member former = event instanceof Event.MemberReaped
                ? watched.remove(member.name())
                : watched.replace(member.name(), member);
        return former != null && isBetween(former, member);
    }
}
