package dev.hearsay.node.arrival;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.SeedAnswer;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Only a member's own join with a ready member shows whether its name is taken. A member that others have found, or that has
 * joined only other newcomers, makes up for that join before it fetches. On the loop.
 */
final class NameCheck {
    /** The pause before a refused member asks again. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final NodeLoop loop;
    private final Joins joins;
    private final Survey survey;
    private final Runnable onEnd;

    /** The members that were still starting when this one met them. The survey bounds their number. */
    private final Set<String> newcomers = new TreeSet<>();

    private boolean passed;
    private boolean running;
    private @Nullable Long refusedAt;

    NameCheck(NodeLoop loop, Joins joins, Survey survey, Runnable onEnd) {
        this.loop = loop;
        this.joins = joins;
        this.survey = survey;
        this.onEnd = onEnd;
    }

    boolean hasPassed() {
        return passed;
    }

    void advance(Evidence known) {
        passed |= known.rule().mode() == Bootstrap.ALWAYS;
        if (passed || running) {
            return;
        }
        known.members().stream().filter(Evidence.Answer::isStarting).forEach(answer -> newcomers.add(answer.name()));
        List<Member> ready = known.names(Status.Kind.READY).stream()
                .map(loop::member)
                .filter(Objects::nonNull)
                .toList();
        if (refusedAt == null && ready.stream().anyMatch(this::hasAccepted)) {
            passed = true;
        } else if (!ready.isEmpty() && isDue(known)) {
            running = true;
            joins.joinThrough(ready.get(0).address(), this::onAnswer);
        }
    }

    private boolean hasAccepted(Member ready) {
        return survey.hasJoined(ready) && !newcomers.contains(ready.name());
    }

    /** A seed that has refused the name is asked again anyway. */
    private boolean isDue(Evidence known) {
        return refusedAt == null
                ? !SeedOutcome.has(known.seeds(), SeedAnswer.NAME_TAKEN)
                : loop.nanoTime() - refusedAt >= PAUSE_NANOS;
    }

    private void onAnswer(List<SeedOutcome> outcomes) {
        running = false;
        passed = !SeedOutcome.has(outcomes, SeedAnswer.NAME_TAKEN);
        refusedAt = loop.nanoTime();
        onEnd.run();
    }
}
