package dev.hearsay.agent.remote;

import dev.hearsay.agent.Causes;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.UnsupportedMemberException;
import dev.hearsay.node.condition.MemberReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;

/** Asks all members what is wrong with them, and compares their settings. It uses links, so it works without UDP. */
public final class Doctor {
    /** How many members are asked at a time, each over a connection of its own. A guess. */
    private static final int AT_ONCE = 64;

    /** A member's condition. */
    public record Finding(String member, String name, String detail, String remedy) {}

    /** A member without a report, and why. */
    public record Absent(String member, String reason) {}

    /**
     * The result, ordered by name.
     *
     * @param healthy whether there is no condition, no difference and no member that should have answered
     * @param differences the members with each value, for each setting that differs
     * @param versions the members of each release
     * @param unsupported the members that have no report to give: Serf's agents, and releases before 0.4
     */
    public record Report(
            boolean healthy,
            int answered,
            List<Finding> conditions,
            Map<String, Map<String, List<String>>> differences,
            Map<String, List<String>> versions,
            List<Absent> unanswered,
            List<String> unsupported) {}

    private final List<Finding> findings = new ArrayList<>();
    private final Map<String, Map<String, List<String>>> settings = new TreeMap<>();
    private final Map<String, List<String>> versions = new TreeMap<>();
    private final List<Absent> unanswered = new ArrayList<>();
    private final List<String> unsupported = new ArrayList<>();
    private int answered;

    private Doctor() {}

    /** Blocks until every member that has not left has answered or timed out. */
    public static Report examine(Cluster cluster) {
        Semaphore room = new Semaphore(AT_ONCE);
        Map<String, CompletableFuture<MemberReport>> reports = new TreeMap<>();
        for (ClusterMember member : cluster.members()) {
            if (member.status() != ClusterMember.Status.LEFT) {
                room.acquireUninterruptibly();
                reports.put(member.name(), ask(cluster, member).whenComplete((report, failure) -> room.release()));
            }
        }
        Doctor doctor = new Doctor();
        reports.forEach(doctor::await);
        return doctor.report();
    }

    private static CompletableFuture<MemberReport> ask(Cluster cluster, ClusterMember member) {
        return member.status().live()
                ? cluster.request(member.name(), MemberReport.REQUEST, new byte[0])
                        .thenApply(MemberReport::decode)
                : CompletableFuture.failedFuture(
                        new IllegalStateException("it has failed. Restart it, or force-leave it"));
    }

    private void await(String member, CompletableFuture<MemberReport> pending) {
        try {
            MemberReport report = pending.join();
            answered++;
            group(versions, report.version(), member);
            report.settings()
                    .forEach((key, value) ->
                            group(settings.computeIfAbsent(key, absent -> new TreeMap<>()), value, member));
            report.conditions()
                    .forEach(each -> findings.add(new Finding(member, each.name(), each.detail(), each.remedy())));
        } catch (CompletionException e) {
            Throwable cause = Causes.unwrap(e);
            if (cause instanceof NoHandlerException || cause instanceof UnsupportedMemberException) {
                unsupported.add(member);
            } else {
                unanswered.add(new Absent(member, String.valueOf(cause.getMessage())));
            }
        }
    }

    private static void group(Map<String, List<String>> groups, String value, String member) {
        groups.computeIfAbsent(value, absent -> new ArrayList<>()).add(member);
    }

    private Report report() {
        settings.values().removeIf(values -> values.size() == 1);
        return new Report(
                findings.isEmpty() && settings.isEmpty() && unanswered.isEmpty(),
                answered,
                findings,
                settings,
                versions,
                unanswered,
                unsupported);
    }
}
