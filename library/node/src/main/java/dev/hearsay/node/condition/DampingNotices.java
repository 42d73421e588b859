package dev.hearsay.node.condition;

import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Fnv;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Tells a member that this one damps it. Damping is the observer's view, so the member cannot know why it gets no calls.
 * All observers together tell it about once a second, whatever their number. On the loop.
 */
final class DampingNotices {
    static final String REQUEST = "hearsay.damped";

    /** Well within the time for which an incident stays listed. */
    private static final long MIN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final FeatureContext context;

    /** The members for which a timer runs. */
    private final Set<String> due = new TreeSet<>();

    DampingNotices(FeatureContext context) {
        this.context = context;
    }

    static void onNotice(ConditionList conditions, String observer) {
        conditions.observe(
                ConditionKind.DAMPED,
                "'" + observer + "' treats this member as failed, because it has failed and come back too often."
                        + " Its services are not listed there until it is stable",
                "look for long pauses of the process, a starved CPU, or packet loss");
    }

    void onDamped(String name) {
        if (due.add(name)) {
            long turn = Math.floorMod(Prng.mix(Fnv.text(Fnv.START, context.name())), round());
            context.loop().schedule(() -> tell(name), turn);
        }
    }

    private long round() {
        return TimeUnit.SECONDS.toNanos(Math.max(1, context.loop().snapshot().live()));
    }

    private void tell(String name) {
        Member member = context.loop().stopped() ? null : context.loop().member(name);
        if (member == null || !member.damped() || !member.claimed().live()) {
            due.remove(name);
            return;
        }
        // The next notice makes up for a lost one.
        var _ = context.request(name, RequestType.of(REQUEST), new byte[0]);
        context.loop().schedule(() -> tell(name), Math.max(MIN_PAUSE_NANOS, round()));
    }
}
