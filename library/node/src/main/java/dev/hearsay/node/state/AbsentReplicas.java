package dev.hearsay.node.state;

import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Tells the core since when a member that may still run has been out of reach. Such a member would bring back what is
 * deleted meanwhile, so the core {@linkplain SharedState#keepDeletionsSince keeps those deletions}. On the loop.
 */
final class AbsentReplicas {
    /** A shorter absence does not count, because no deletion is forgotten within two minutes. */
    private static final long LEAST_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How long a member that has returned gets to catch up: the time of many comparisons. A guess. */
    private static final long CATCH_UP_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final long REVIEW_NANOS = TimeUnit.SECONDS.toNanos(15);

    private record Return(long silentSince, long at) {}

    private final FeatureContext context;
    private final NodeLoop loop;
    private final NodePresence presence;
    private final SharedState core;
    private final Deque<Return> returns = new ArrayDeque<>();

    /** When each absentee fell silent. */
    private Map<String, Long> silent = new TreeMap<>();

    private boolean scheduled;

    AbsentReplicas(FeatureContext context, SharedState core) {
        this.context = context;
        this.loop = context.loop();
        this.presence = context.feature(NodePresence.class);
        this.core = core;
    }

    /** Reviews the absentees from now on, for as long as there are any. */
    void watch() {
        if (!scheduled && !loop.stopped()) {
            scheduled = true;
            loop.schedule(
                    () -> {
                        scheduled = false;
                        review();
                    },
                    REVIEW_NANOS);
        }
    }

    private void review() {
        long now = loop.nanoTime();
        Map<String, Long> before = silent;
        silent = new TreeMap<>();
        for (String name : presence.absentees()) {
            Long known = before.remove(name);
            silent.put(name, known == null ? silentSince(name) : known);
        }
        before.forEach((name, since) -> {
            if (now - since >= LEAST_NANOS && presence.of(name).answers()) {
                returns.add(new Return(since, now));
            }
        });
        returns.removeIf(each -> now - each.at >= CATCH_UP_NANOS);
        // A newcomer cannot tell yet who is absent.
        if (!context.lifecycle().phase().arriving()) {
            long nanos = longestAbsence(now);
            long since = nanos < LEAST_NANOS ? Long.MAX_VALUE : core.wallMillis(now) - nanos / 1_000_000;
            core.keepDeletionsSince(since, silent.values().stream().anyMatch(from -> now - from >= LEAST_NANOS));
        }
        if (loop.conditions().has(ConditionKind.STATE_NEARLY_FULL)) {
            // A process that has ended needs no deletions.
            silent.keySet().forEach(name -> presence.dial(name, LEAST_NANOS));
        }
        if (!silent.isEmpty() || !returns.isEmpty()) {
            watch();
        }
    }

    private long silentSince(String name) {
        Member member = loop.member(name);
        return member == null ? loop.nanoTime() - presence.silenceOf(name).toNanos() : member.since();
    }

    private long longestAbsence(long now) {
        return Stream.concat(silent.values().stream(), returns.stream().map(Return::silentSince))
                .mapToLong(since -> now - since)
                .max()
                .orElse(0);
    }
}
