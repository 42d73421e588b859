package dev.hearsay.agent.tasks;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What a {@link Crew} may rely on while its plan changes. A call that was never acknowledged may or may not have happened. */
final class PlanModel {
    private final Map<String, List<String>> reasons = new LinkedHashMap<>();
    private final Set<String> stopped = new HashSet<>();
    private final Set<String> cancelled = new HashSet<>();
    private final Map<String, Integer> reopenings = new HashMap<>();
    private final List<Change> pending = new ArrayList<>();

    /** The kinds of change that were acknowledged. */
    final Set<Step.Kind> seen = EnumSet.noneOf(Step.Kind.class);

    /** How many claims were checked while a task was known to be stopped. */
    int checkedClaims;

    /** @param reopenings how often a reopening of the task had ended before */
    record Change(String id, Step.Kind kind, String reason, int reopenings) {}

    Change begin(String id, Step.Kind kind, String reason) {
        Change change = new Change(id, kind, reason, reopenings.getOrDefault(id, 0));
        pending.add(change);
        if (kind == Step.Kind.REOPENED) {
            stopped.remove(id);
            cancelled.remove(id);
        }
        return change;
    }

    void end(Change change, boolean acknowledged) {
        String id = change.id;
        pending.remove(change);
        if (change.kind == Step.Kind.REOPENED) {
            reopenings.merge(id, 1, Integer::sum);
        }
        if (!acknowledged) {
            return;
        }
        seen.add(change.kind);
        reasons.computeIfAbsent(id, none -> new ArrayList<>()).add(change.reason);
        if (!isPending(id, Step.Kind.REOPENED) && change.reopenings == reopenings.getOrDefault(id, 0)) {
            if (change.kind == Step.Kind.CANCELLED) {
                cancelled.add(id);
            }
            if (change.kind == Step.Kind.CANCELLED || change.kind == Step.Kind.FAILED) {
                stopped.add(id);
            }
        }
    }

    boolean isPending(String id, Step.Kind kind) {
        return pending.stream().anyMatch(change -> change.id.equals(id) && change.kind == kind);
    }

    boolean mayBeGivenOut(String id) {
        checkedClaims += stopped.isEmpty() ? 0 : 1;
        return !stopped.contains(id);
    }

    boolean isCancelled(String id) {
        return cancelled.contains(id);
    }

    /** Returns whether the history has the reason of every acknowledged change. */
    boolean isComplete(Task task) {
        return task.history().steps().stream()
                .map(Step::text)
                .toList()
                .containsAll(reasons.getOrDefault(task.id(), List.of()));
    }
}
