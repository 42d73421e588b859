package dev.hearsay.node.join;

import dev.hearsay.api.JoinResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * One round of the search. The fixed seeds and each source's answer get a join of their own, so a source that hangs
 * delays no other. A source that has never answered appears in the result as a seed that failed. On the loop.
 */
final class SeedRound {
    private final BiFunction<List<Seed>, Consumer<JoinResult>, JoinRun> startJoin;
    private final Consumer<JoinResult> onDone;
    private final List<JoinRun> joins = new ArrayList<>();
    private final List<JoinResult.Seed> results = new ArrayList<>();
    private int pending;
    private boolean abandoned;
    private int unanswered;

    SeedRound(BiFunction<List<Seed>, Consumer<JoinResult>, JoinRun> startJoin, Consumer<JoinResult> onDone) {
        this.startJoin = startJoin;
        this.onDone = onDone;
    }

    void start(List<Seed> fixed, List<SourceCaller> sources) {
        pending = 1 + sources.size();
        join(fixed);
        for (SourceCaller source : sources) {
            var unused = source.refresh().thenRun(() -> onAnswer(source));
        }
    }

    /** Returns how many sources had no answer for this round, not even an earlier one. */
    int unanswered() {
        return unanswered;
    }

    void abandon() {
        abandoned = true;
        joins.forEach(JoinRun::abandon);
    }

    private void onAnswer(SourceCaller source) {
        if (abandoned) {
            return;
        }
        List<Seed> answer = source.answer();
        if (answer == null) {
            unanswered++;
            collect(List.of(new JoinResult.Seed(source.name(), "", false, 0, source.failure())));
        } else {
            join(answer);
        }
    }

    private void join(List<Seed> seeds) {
        joins.add(startJoin.apply(seeds, result -> collect(result.seeds())));
    }

    private void collect(List<JoinResult.Seed> part) {
        results.addAll(part);
        if (--pending == 0) {
            onDone.accept(new JoinResult(List.copyOf(results)));
        }
    }
}
