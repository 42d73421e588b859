package dev.hearsay.agent.tasks;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A task's steps, the oldest first, and what follows from them. */
public record History(List<Step> steps) {
    static final History EMPTY = new History(List.of());

    static History of(List<Step> steps) {
        return steps.isEmpty()
                ? EMPTY
                : new History(steps.stream().sorted(Step.ORDER).toList());
    }

    /** Returns the priority that was set last. */
    public Task.Priority priority() {
        Step set = last(kind -> kind == Step.Kind.PRIORITY);
        return set == null
                ? Task.Priority.NORMAL
                : Arrays.stream(Task.Priority.values())
                        .filter(one -> Texts.word(one).equals(set.text()))
                        .findAny()
                        .orElse(Task.Priority.NORMAL);
    }

    /** Returns the step that explains the task's stage; null if nobody has touched the task. */
    public @Nullable Step latest() {
        Step stop = stop();
        return stop != null ? stop : last(kind -> kind != Step.Kind.PRIORITY);
    }

    /** Returns the step by which the task failed or was cancelled; null if there is none since it was last reopened. */
    @Nullable Step stop() {
        Step step = last(kind -> kind == Step.Kind.FAILED || kind == Step.Kind.CANCELLED || kind == Step.Kind.REOPENED);
        return step == null || step.kind() == Step.Kind.REOPENED ? null : step;
    }

    /** Returns the claim that no later step has ended, or null. Its holder may be dead or suspended. */
    public @Nullable Step openClaim() {
        Step step = latest();
        return step != null && step.kind() == Step.Kind.CLAIMED ? step : null;
    }

    /** Returns whether the last holder had this name, and lost the task by another's decision. */
    boolean wasTakenFrom(String member) {
        Step claim = last(kind -> kind == Step.Kind.CLAIMED);
        return claim != null
                && claim.by().equals(member)
                && steps.stream()
                        .anyMatch(step -> step.kind() == Step.Kind.TAKEN_BACK && step.number() >= claim.number());
    }

    boolean endsClaim(int number) {
        return steps.stream().anyMatch(step -> step.kind().endsClaims() && step.number() >= number);
    }

    /** Returns how often the task was given back since it was last reopened or given a priority. */
    int timesGivenBack() {
        int times = 0;
        for (Step step : steps) {
            times = switch (step.kind()) {
                case GIVEN_BACK -> times + 1;
                case REOPENED, PRIORITY -> 0;
                default -> times;
            };
        }
        return times;
    }

    int nextNumber() {
        return steps.isEmpty() ? 1 : steps.get(steps.size() - 1).number() + 1;
    }

    private @Nullable Step last(Predicate<Step.Kind> wanted) {
        for (int i = steps.size() - 1; i >= 0; i--) {
            if (wanted.test(steps.get(i).kind())) {
                return steps.get(i);
            }
        }
        return null;
    }
}
