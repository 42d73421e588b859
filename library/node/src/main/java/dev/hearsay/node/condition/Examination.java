package dev.hearsay.node.condition;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Condition;
import dev.hearsay.api.PoolReport;
import dev.hearsay.api.PoolReport.Absent;
import dev.hearsay.api.PoolReport.Finding;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.UnsupportedMemberException;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.presence.SilentMembers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** One run of the doctor: asks all members for their reports, and compares them. It knows no capability. On the loop. */
final class Examination {
    /** How many members are asked at a time, each over a connection of its own. A guess. */
    private static final int AT_ONCE = 64;

    private final FeatureContext context;
    private final CompletableFuture<PoolReport> result;
    private final Deque<String> waiting = new ArrayDeque<>();
    private final Map<String, MemberReport> reports = new TreeMap<>();
    private final Map<String, Absent> unanswered = new TreeMap<>();
    private final Set<String> unsupported = new TreeSet<>();
    private final List<Finding> notes = new ArrayList<>();
    private int asking;

    Examination(FeatureContext context, CompletableFuture<PoolReport> result) {
        this.context = context;
        this.result = result;
    }

    void start(NodePresence presence) {
        for (String name : presence.unlistedAbsentees()) {
            notes.add(new Finding(
                    "",
                    "member_silent",
                    "'" + name + "' stopped answering before '" + context.name() + "' joined, and may still run",
                    SilentMembers.ifStopped("force-leave it before you stop the whole cluster")));
        }
        for (ClusterMember member : context.members().all()) {
            String name = member.name();
            if (member.status().live()) {
                waiting.add(name);
            } else if (presence.isDropped(name)) {
                notes.add(new Finding(
                        "",
                        "member_gone",
                        "'" + name + "' has failed, and the authoritative list no longer has it, or another member"
                                + " has its address",
                        "none is needed. 'hearsay force-leave -prune' removes it from the list"));
            } else if (member.status() != ClusterMember.Status.LEFT) {
                unanswered.put(
                        name,
                        new Absent(
                                name,
                                silence(name, presence) + ": "
                                        + SilentMembers.ifStopped("restart it or force-leave it")));
            }
        }
        askMore();
    }

    private static String silence(String name, NodePresence presence) {
        return presence.possibleSplit().members().contains(name)
                ? "it stopped responding together with half of the cluster or more"
                : "it does not answer";
    }

    private void askMore() {
        while (asking < AT_ONCE && !waiting.isEmpty() && !result.isDone()) {
            String member = waiting.remove();
            asking++;
            var _ = context.request(member, MemberReport.REQUEST, new byte[0])
                    .thenApply(MemberReport::decode)
                    .whenComplete((report, failure) -> context.loop().command(() -> {
                        if (failure == null) {
                            reports.put(member, report);
                        } else {
                            onFailure(member, Promises.cause(failure));
                        }
                        asking--;
                        askMore();
                    }));
        }
        if (asking == 0) {
            context.promises().complete(result, summarize());
        }
    }

    private void onFailure(String member, Throwable cause) {
        if (cause instanceof NoHandlerException || cause instanceof UnsupportedMemberException) {
            unsupported.add(member);
        } else {
            unanswered.put(member, new Absent(member, String.valueOf(cause.getMessage())));
        }
    }

    private PoolReport summarize() {
        List<Finding> problems = new ArrayList<>();
        Map<String, List<String>> versions = new TreeMap<>();
        reports.forEach((member, report) -> {
            group(versions, report.version, member);
            report.problems.forEach(each -> problems.add(finding(member, each)));
            report.notes.forEach(each -> notes.add(finding(member, each)));
        });
        if (unanswered.isEmpty() && unsupported.isEmpty()) {
            reports.values().stream()
                    .limit(1)
                    .flatMap(first -> first.notesIfUnanimous.stream())
                    .filter(note ->
                            reports.values().stream().allMatch(report -> report.notesIfUnanimous.contains(note)))
                    .forEach(note -> notes.add(finding("", note)));
        }
        Map<String, Map<String, List<String>>> differences = compareSettings();
        return new PoolReport(
                problems.isEmpty() && differences.isEmpty() && unanswered.isEmpty(),
                reports.size(),
                List.copyOf(problems),
                differences,
                versions,
                List.copyOf(unanswered.values()),
                List.copyOf(unsupported),
                List.copyOf(notes));
    }

    /** Returns the differences that matter, and makes notes of the others. */
    private Map<String, Map<String, List<String>>> compareSettings() {
        Map<String, Map<String, List<String>>> settings = new TreeMap<>();
        Set<String> strict = new TreeSet<>();
        reports.forEach((member, report) -> report.settings.forEach((key, value) -> {
            group(settings.computeIfAbsent(key, absent -> new TreeMap<>()), value, member);
            if (!report.tolerant.contains(key)) {
                strict.add(key);
            }
        }));
        settings.values().removeIf(values -> values.size() == 1);
        settings.forEach((key, values) -> {
            if (!strict.contains(key)) {
                notes.add(new Finding(
                        "",
                        "setting_differs",
                        key + " is " + String.join(" or ", values.keySet()) + ", which does no harm at present",
                        "set the same value on all members before it matters"));
            }
        });
        settings.keySet().retainAll(strict);
        return settings;
    }

    private static Finding finding(String member, Condition condition) {
        return new Finding(member, condition.name(), condition.detail(), condition.remedy());
    }

    private static void group(Map<String, List<String>> groups, String value, String member) {
        groups.computeIfAbsent(value, absent -> new ArrayList<>()).add(member);
    }
}
