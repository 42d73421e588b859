package dev.hearsay.node.join;

import dev.hearsay.node.runtime.SeedAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One round of the search. The fixed seeds and each source's answer get a join of their own, so a source that hangs
 * delays no other. A source that has never answered appears in the result as a seed that failed. On the loop.
 */
final class SeedRound {
    private final RetryJoin search;
    private final Consumer<List<SeedOutcome>> onDone;
    private final List<JoinRun> joins = new ArrayList<>();
    private final List<Supplier<List<SeedOutcome>>> parts = new ArrayList<>();
    private int pending;
    private boolean abandoned;

    /** How many sources had no answer for this round, not even an earlier one. */
    int unanswered;

    SeedRound(RetryJoin search, Consumer<List<SeedOutcome>> onDone) {
        this.search = search;
        this.onDone = onDone;
    }

    void start(List<Seed> fixed, List<SeedSources.Caller> sources) {
        pending = 1 + sources.size();
        JoinRun join = search.startJoin(fixed, _ -> onPartDone());
        joins.add(join);
        parts.add(join::outcomes);
        for (SeedSources.Caller source : sources) {
            var _ = source.refresh().thenRun(() -> onAnswer(source));
        }
    }

    void abandon() {
        abandoned = true;
        joins.forEach(JoinRun::abandon);
    }

    private void onAnswer(SeedSources.Caller source) {
        if (abandoned) {
            return;
        }
        List<Seed> answer = source.answer;
        if (answer == null) {
            unanswered++;
            List<SeedOutcome> failure = List.of(SeedOutcome.unresolved(source.name, source.failure));
            parts.add(() -> failure);
            onPartDone();
        } else {
            JoinRun join = search.startJoin(answer, outcomes -> {
                source.onTried(outcomes);
                onPartDone();
            });
            joins.add(join);
            parts.add(() -> withoutStrangers(source, join.outcomes()));
        }
    }

    /** A refusal by another cluster's member says nothing about this node's cluster. */
    private static List<SeedOutcome> withoutStrangers(SeedSources.Caller source, List<SeedOutcome> outcomes) {
        return outcomes.stream()
                .map(each -> each.kind().refused()
                                && source.source.mayBeForeign(each.result().seed())
                        ? each.withKind(SeedAnswer.ABSENT)
                        : each)
                .toList();
    }

    /** Returns the outcomes that the joins have so far. */
    List<SeedOutcome> soFar() {
        return parts.stream().flatMap(part -> part.get().stream()).toList();
    }

    private void onPartDone() {
        if (--pending == 0) {
            onDone.accept(soFar());
        }
    }
}
