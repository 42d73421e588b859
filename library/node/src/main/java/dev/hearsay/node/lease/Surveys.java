package dev.hearsay.node.lease;

import dev.hearsay.api.lease.Holder;
import dev.hearsay.api.lease.LeaseStatus;
import dev.hearsay.api.lease.LeaseStatus.State;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.node.lease.LeaseMessage.Report;
import dev.hearsay.node.lease.LeaseMessage.Survey;
import dev.hearsay.node.lease.LeaseMessage.Verdict;
import dev.hearsay.node.lease.LeaseOutbox.Timer;
import dev.hearsay.node.presence.SilentMembers;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Asks the voters who holds leases, and works out why nobody can. */
final class Surveys {
    static final String NO_VOTERS = "this member names no voters: give every member the same three, with voters(...)"
            + " on the builder, hearsay.voters in Spring or -voters=a,b,c on the agent. Claims need none";

    /** For a survey that needs only the voters' states. The empty name would fetch all leases. */
    static final String ANY_NAME = "?";

    /** The most dissenters that a message names. */
    private static final int MAX_NAMED = 3;

    private final Voters voters;
    private final Collection<String> dissenters;

    /** Each lasts a second at most. */
    private final Map<Long, Map<String, Report>> open = new HashMap<>();

    /** The dissenters are a live view of the members that name other voters. */
    Surveys(Voters voters, Collection<String> dissenters) {
        this.voters = voters;
        this.dissenters = dissenters;
    }

    /** Asks about one lease, or about all if the name is empty. */
    void begin(long id, String name, Time now, LeaseOutbox out) {
        if (voters.names().isEmpty()) {
            out.surveyed(id, new LeaseStatus(List.of(), List.of(), Optional.of(NO_VOTERS)));
            return;
        }
        open.put(id, new LinkedHashMap<>());
        voters.names().forEach(voter -> out.send(voter, new Survey(id, voters.digest(), name)));
        out.schedule(new Timer(Timer.Kind.SURVEY, id, now.nanos() + Time.SECOND));
    }

    void onReport(String from, Report report, LeaseOutbox out) {
        Map<String, Report> reports = open.get(report.id());
        if (reports != null && voters.names().contains(from)) {
            reports.put(from, report);
            if (reports.size() == voters.names().size()) {
                end(report.id(), out);
            }
        }
    }

    void end(long id, LeaseOutbox out) {
        Map<String, Report> reports = open.remove(id);
        if (reports == null) {
            return;
        }
        List<Report> voting = reports.values().stream()
                .filter(report -> report.verdict() == Verdict.AGREED)
                .toList();
        long token = Tokens.choose(voting.stream().map(Report::tokens).toList());
        List<LeaseStatus.Voter> states = voters.names().stream()
                .map(voter -> new LeaseStatus.Voter(voter, state(reports.get(voter), token)))
                .toList();
        out.surveyed(id, new LeaseStatus(states, holders(voting), problem(states)));
    }

    private static State state(@Nullable Report report, long token) {
        if (report == null) {
            return State.UNREACHABLE;
        }
        return switch (report.verdict()) {
            case AGREED -> report.tokens().accepts(token) ? State.READY : State.CLOCK_SKEW;
            case STARTING -> State.STARTING;
            default -> State.DISAGREES;
        };
    }

    /** Returns the holders that may have a majority, if those who cannot tell have voted for them. */
    private List<Holder> holders(List<Report> voting) {
        Map<String, Holder> latest = new TreeMap<>();
        for (Report report : voting) {
            for (Holder vote : report.leases()) {
                latest.merge(vote.name(), vote, (a, b) -> {
                    boolean same = a.token() == b.token() && a.member().equals(b.member());
                    Holder later = a.token() >= b.token() ? a : b;
                    return same ? new Holder(a.name(), a.member(), a.token(), a.agreed() + 1) : later;
                });
            }
        }
        int unknown = voters.names().size() - voting.size();
        return latest.values().stream()
                .filter(holder -> holder.agreed() + unknown >= voters.majority())
                .toList();
    }

    private Optional<String> problem(List<LeaseStatus.Voter> states) {
        List<LeaseStatus.Voter> out =
                states.stream().filter(voter -> voter.state() != State.READY).toList();
        int ready = states.size() - out.size();
        if (ready >= voters.majority()) {
            return Optional.empty();
        }
        String reasons = out.stream()
                .map(voter -> voter.name()
                        + switch (voter.state()) {
                            case STARTING -> " is starting";
                            case DISAGREES -> " disagrees on who votes";
                            case CLOCK_SKEW -> " has or had a wrong clock (correct it, and restart the voter)";
                            default -> " does not answer";
                        })
                .collect(Collectors.joining(", "));
        String advice = dissenters.isEmpty()
                ? ""
                : ". Other voters are named by "
                        + dissenters.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                        + (dissenters.size() > MAX_NAMED ? " and " + (dissenters.size() - MAX_NAMED) + " more" : "")
                        + ": give all members the same voters. If one does not answer, "
                        + SilentMembers.ifStopped("force-leave it");
        return Optional.of("a lease needs " + voters.majority() + " of " + states.size() + " voters, and " + ready
                + " can vote: " + reasons + advice);
    }
}
