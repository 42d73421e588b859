package dev.hearsay.node.arrival;

import dev.hearsay.core.membership.Member;
import dev.hearsay.node.arrival.Evidence.Fetch;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.state.NodeSharedState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Fetches the state of members, once from each. On the loop. */
final class FirstFetches {
    /** The pause before a fetch without room is repeated, in case data was deleted. The core pauses as long. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final FeatureContext context;
    private final Survey survey;
    private final Runnable onEnd;
    private final Map<String, Fetch> fetches = new TreeMap<>();

    FirstFetches(FeatureContext context, Survey survey, Runnable onEnd) {
        this.context = context;
        this.survey = survey;
        this.onEnd = onEnd;
    }

    /** Begins the fetch, unless it has begun. */
    void begin(String member) {
        if (fetches.putIfAbsent(member, Fetch.RUNNING) == null) {
            fetch(survey.member(member));
        }
    }

    private void fetch(Member source) {
        if (context.lifecycle().isSearching()) {
            context.whenDone(
                    context.feature(NodeSharedState.class).caughtUp(source.name()),
                    (none, failure) -> end(source, failure == null));
        }
    }

    /**
     * A fetch from a live member also fails if that member shares no state, or if the state is full everywhere. Waiting
     * would help in neither case.
     */
    private void end(Member source, boolean complete) {
        String name = source.name();
        Member member = context.loop().member(name);
        if (survey.hasRestarted(source)
                || (!complete && (member == null || !member.state().live()))) {
            fetches.remove(name);
        } else if (lacksRoom(complete) && survey.hasMoreRoom(name)) {
            fetches.put(name, Fetch.NO_ROOM);
            context.loop().schedule(() -> fetch(source), RETRY_NANOS);
        } else {
            fetches.put(name, Fetch.DONE);
        }
        context.loop().publish();
        onEnd.run();
    }

    /** A store is loaded whole, so a member can complete its fetch and still have to refuse the cluster's next write. */
    private boolean lacksRoom(boolean complete) {
        return context.feature(NodeSharedState.class).exceedsLimits()
                || (!complete && context.loop().conditions().has(ConditionKind.STATE_FULL));
    }

    Fetch furthest() {
        return fetches.values().stream().max(Comparator.naturalOrder()).orElse(Fetch.NONE);
    }

    /** Returns those of the members whose fetch is under way. */
    List<String> running(List<String> members) {
        return members.stream()
                .filter(member -> fetches.get(member) == Fetch.RUNNING)
                .toList();
    }

    Fetch slowest(List<String> members) {
        return members.stream()
                .map(member -> fetches.getOrDefault(member, Fetch.NONE))
                .min(Comparator.naturalOrder())
                .orElse(Fetch.DONE);
    }
}
