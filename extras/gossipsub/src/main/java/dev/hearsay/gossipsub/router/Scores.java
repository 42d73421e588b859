package dev.hearsay.gossipsub.router;

import dev.hearsay.gossipsub.Explanation;
import dev.hearsay.gossipsub.Explanation.Action;
import dev.hearsay.gossipsub.Explanation.Kind;
import dev.hearsay.gossipsub.Explanation.Standing;
import dev.hearsay.gossipsub.Scoring;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The score function of GossipSub 1.1. Scores are local, so peers with different weights work together. The weights
 * here are ours, and {@link Scoring} lists them.
 *
 * <p>P3 differs from the specification, which demands a fixed number of deliveries and so punishes every honest peer
 * when a topic falls quiet. Here a mesh peer owes a share of the messages that really arrived while it was in the mesh,
 * up to the expected rate. If too few arrived to tell silence from bad luck, it owes nothing.
 */
final class Scores {
    /** Below this median a mesh looks for better peers. Time in the mesh alone does not reach it. */
    static final double OPPORTUNISTIC_THRESHOLD = 6;

    /** From this score on a stranger's addresses are believed. It takes first deliveries to get here. */
    static final double EXCHANGE_THRESHOLD = 10;

    private static final double TIME_POINTS = 5;
    private static final double TIME_CAP_SECONDS = 300;
    private static final double FIRST_POINTS = 20;
    private static final double MAX_REWARDS = 50;

    /** More than P1 and P2 together, so that no record protects a peer that has fallen silent. */
    private static final double SILENCE_POINTS = 40;

    /** Less than the default gossip threshold, so that a peer that is merely slow still gets every message. */
    private static final double MAX_SILENCE = 80;

    /** Each link carries most messages one way only, so an honest peer delivers about half. Ethereum demands 2 %. */
    private static final double OWED_SHARE = 0.05;

    /** A peer can save up this many times what it owes. It lasts 1.4 windows. */
    private static final double MAX_CREDIT = 4;

    /** Among fewer messages, an honest peer too often delivers none by chance. */
    private static final double MIN_SAMPLE = 40;

    /** Gives a new mesh peer time to hear of the graft, and messages time to arrive. */
    private static final double ACTIVATION_SECONDS = 5;

    private static final double ADDRESS_POINTS = 10;

    /** More than all rewards, and less than the default gossip threshold: a crowd leaves the mesh, and still hears. */
    private static final double MAX_CROWDING = 60;

    private static final String EARLY_GRAFT = "grafted during a backoff";
    private static final double VIOLATION_POINTS = 10;

    /** Lost frames and crossing grafts make honest peers break a few rules. Ethereum tolerates as many. */
    private static final double FREE_VIOLATIONS = 6;

    // The times in which counts fade to 1/e.
    private static final double FAILURE_SECONDS = 120;
    private static final double INVALID_SECONDS = 600;
    private static final double VIOLATION_SECONDS = 60;

    /** A count that has faded below this is 0. Go's default. */
    private static final double NEGLIGIBLE = 0.01;

    private final Context context;
    private final Neighbors neighbors;
    private final Scoring settings;
    private final double heartbeatSeconds;

    Scores(Context context, Neighbors neighbors) {
        this.context = context;
        this.neighbors = neighbors;
        this.settings = context.config.scoring;
        this.heartbeatSeconds = (double) context.config.heartbeatNanos / Context.SECOND;
    }

    /** Counts an accepted message: each mesh peer could have delivered it, and one neighbor was first. */
    void accepted(Topic topic, Neighbor first) {
        for (Link link : topic.mesh) {
            link.meshMessages = Math.min(link.meshMessages + 1, topic.scoring.windowMessages());
        }
        Link link = first.links.get(topic.name);
        if (link != null && link.subscribed) {
            link.firstDeliveries = Math.min(link.firstDeliveries + 1, topic.scoring.firstCap());
        }
    }

    /** Counts a copy that came first, or soon after the first. */
    void deliveredInTime(Topic topic, Neighbor peer) {
        Link link = peer.links.get(topic.name);
        if (link != null) {
            link.deliveredAt = context.tick;
        }
        if (link != null && link.inMesh) {
            double cap = MAX_CREDIT * OWED_SHARE * topic.scoring.windowMessages();
            link.meshDeliveries = Math.min(link.meshDeliveries + 1, cap);
        }
    }

    /** Ends P1. A deficit becomes P3b, and other counts of P3 stay, so that leaving and coming back clears nothing. */
    void leftMesh(Link link) {
        double deficit = deficit(link);
        link.meshFailures += deficit * deficit;
        link.heartbeatsInMesh = 0;
        if (deficit > 0) {
            link.meshMessages = 0;
            link.meshDeliveries = 0;
            link.heartbeatsOnTrial = 0;
        }
    }

    void invalid(Topic topic, Neighbor peer, String reason) {
        peer.link(topic).invalid++;
        penalized(peer, topic.name, reason);
    }

    void reported(Neighbor peer, String reason) {
        peer.reports++;
        peer.lastReport = reason;
        penalized(peer, null, "reported: " + reason);
    }

    /** Counts by topic, and only the worst topic scores: one crossing of frames hits all topics at once. */
    void graftedEarly(Link link, int count) {
        link.earlyGrafts += count;
        link.peer.lastViolation = EARLY_GRAFT;
        penalized(link.peer, link.topic.name, EARLY_GRAFT);
    }

    void violated(Neighbor peer, String topic, String reason) {
        peer.violations++;
        peer.lastViolation = reason;
        penalized(peer, topic, reason);
    }

    private void penalized(Neighbor peer, @Nullable String topic, String reason) {
        if (settings.enabled()) {
            context.decide(peer, Action.PENALIZED, topic, reason);
            update(peer);
        }
    }

    /** Lets one heartbeat pass for a neighbor's counts. */
    void fade(Neighbor peer) {
        for (Link link : peer.links.values()) {
            TopicScoring scoring = link.topic.scoring;
            if (link.inMesh && link.heartbeatsInMesh * heartbeatSeconds < TIME_CAP_SECONDS) {
                link.heartbeatsInMesh++;
            }
            if (link.inMesh && isOnTrial(link)) {
                link.heartbeatsOnTrial++;
            } else if (!link.inMesh && link.meshMessages < 1) {
                link.heartbeatsOnTrial = 0;
            }
            link.firstDeliveries = fade(link.firstDeliveries, scoring.firstSeconds());
            link.meshMessages = fade(link.meshMessages, scoring.windowSeconds());
            link.meshDeliveries = fade(link.meshDeliveries, scoring.windowSeconds());
            link.meshFailures = fade(link.meshFailures, FAILURE_SECONDS);
            link.invalid = fade(link.invalid, INVALID_SECONDS);
            link.earlyGrafts = fade(link.earlyGrafts, VIOLATION_SECONDS);
        }
        peer.reports = fade(peer.reports, INVALID_SECONDS);
        peer.violations = fade(peer.violations, VIOLATION_SECONDS);
        update(peer);
    }

    private double fade(double count, double seconds) {
        return count < NEGLIGIBLE ? 0 : count * (1 - heartbeatSeconds / seconds);
    }

    /** Recomputes the score that decisions use. */
    void update(Neighbor peer) {
        peer.score = sum(peer, null);
        peer.crowding = crowding(peer);
        boolean graylisted = !peer.reaches(settings.graylistThreshold());
        if (graylisted != peer.graylisted) {
            peer.graylisted = graylisted;
            if (graylisted) {
                context.decide(peer, Action.GRAYLISTED, null, cause(peer));
            } else {
                context.decide(peer, Action.RESTORED, null, "its score has recovered");
            }
        }
    }

    /** Returns the term that lowers the score most, in words. */
    String cause(Neighbor peer) {
        List<Explanation.Term> terms = new ArrayList<>();
        sum(peer, terms);
        terms.removeIf(term -> term.kind() == Kind.LIMIT);
        terms.sort(Comparator.comparingDouble(Explanation.Term::points));
        return terms.isEmpty() ? "negative score" : terms.get(0).detail();
    }

    Explanation explain(long now, Neighbor peer) {
        List<Explanation.Term> terms = new ArrayList<>();
        double score = sum(peer, terms);
        List<Explanation.Decision> decisions = new ArrayList<>();
        for (Neighbor.Decided each : peer.decisions) {
            decisions.add(new Explanation.Decision(
                    Duration.ofNanos(now - each.at()), each.action(), each.topic(), each.reason()));
        }
        return new Explanation(peer.id, score, peer.isDirect() ? Standing.GOOD : standing(score), terms, decisions);
    }

    private Standing standing(double score) {
        if (score < settings.graylistThreshold()) {
            return Standing.GRAYLISTED;
        }
        if (score < settings.publishThreshold()) {
            return Standing.NO_PUBLISH;
        }
        if (score < settings.gossipThreshold()) {
            return Standing.NO_GOSSIP;
        }
        return score < 0 ? Standing.NO_MESH : Standing.GOOD;
    }

    /** Returns the score, and lists its terms if asked to. One function does both, so they cannot disagree. */
    private double sum(Neighbor peer, @Nullable List<Explanation.Term> terms) {
        if (!settings.enabled()) {
            return 0;
        }
        double rewards = 0;
        double silence = 0;
        double faults = 0;
        for (Link link : peer.links.values()) {
            double time = Math.min(1, link.heartbeatsInMesh * heartbeatSeconds / TIME_CAP_SECONDS);
            double firsts = Math.min(1, link.firstDeliveries / link.topic.scoring.firstCap());
            double deficit = deficit(link);
            double invalid = link.invalid * link.invalid;
            rewards += term(terms, Kind.TIME_IN_MESH, peer, link, TIME_POINTS * time);
            rewards += term(terms, Kind.FIRST_DELIVERIES, peer, link, FIRST_POINTS * firsts);
            silence += term(terms, Kind.MESH_DELIVERIES, peer, link, -SILENCE_POINTS * deficit * deficit);
            silence += term(terms, Kind.MESH_FAILURES, peer, link, -SILENCE_POINTS * link.meshFailures);
            faults += term(terms, Kind.INVALID_MESSAGES, peer, link, -settings.invalidPenalty() * invalid);
        }
        double violations = Math.max(0, violations(peer) - FREE_VIOLATIONS);
        faults += term(terms, Kind.REPORTS, peer, null, -settings.reportPenalty() * peer.reports);
        faults += term(terms, Kind.SHARED_ADDRESS, peer, null, crowding(peer));
        faults += term(terms, Kind.BEHAVIOR, peer, null, -VIOLATION_POINTS * violations * violations);
        double correction = Math.min(0, MAX_REWARDS - rewards) + Math.max(0, -MAX_SILENCE - silence);
        return rewards + silence + faults + term(terms, Kind.LIMIT, peer, null, correction);
    }

    /** Returns P6. It spares those who came first, or a crowd could drive out an honest peer behind the same NAT. */
    private double crowding(Neighbor peer) {
        List<Neighbor> sharing = neighbors.sharingAddressWith(peer);
        int surplus = sharing.size() - settings.peersPerAddress();
        return surplus <= 0 || sharing.indexOf(peer) < settings.peersPerAddress()
                ? 0
                : -Math.min(MAX_CROWDING, ADDRESS_POINTS * surplus * surplus);
    }

    private static double violations(Neighbor peer) {
        double earlyGrafts = 0;
        for (Link link : peer.links.values()) {
            earlyGrafts = Math.max(earlyGrafts, link.earlyGrafts);
        }
        return peer.violations + earlyGrafts;
    }

    /** Returns which part of what a mesh peer owes is missing, from 0 to 1. */
    private double deficit(Link link) {
        if (!link.inMesh || link.meshMessages < MIN_SAMPLE || isOnTrial(link)) {
            return 0;
        }
        return Math.max(0, 1 - link.meshDeliveries / (OWED_SHARE * link.meshMessages));
    }

    private boolean isOnTrial(Link link) {
        return link.heartbeatsOnTrial * heartbeatSeconds < ACTIVATION_SECONDS;
    }

    private double term(
            @Nullable List<Explanation.Term> terms, Kind kind, Neighbor peer, @Nullable Link link, double points) {
        if (terms != null && points != 0) {
            terms.add(
                    link == null
                            ? new Explanation.Term(kind, null, points, detail(kind, peer))
                            : new Explanation.Term(kind, link.topic.name, points, detail(kind, link)));
        }
        return points;
    }

    private String detail(Kind kind, Link link) {
        return switch (kind) {
            case TIME_IN_MESH -> {
                double seconds = link.heartbeatsInMesh * heartbeatSeconds;
                yield (seconds < TIME_CAP_SECONDS ? "" : "at least ") + Math.round(seconds) + " s in the mesh";
            }
            case FIRST_DELIVERIES -> "first with " + count(link.firstDeliveries, "message");
            case MESH_DELIVERIES ->
                "delivered " + Math.round(link.meshDeliveries) + " of " + count(link.meshMessages, "message");
            case MESH_FAILURES -> "delivered too little while in the mesh";
            default -> count(link.invalid, "invalid message");
        };
    }

    private String detail(Kind kind, Neighbor peer) {
        return switch (kind) {
            case REPORTS -> count(peer.reports, "report") + " (" + peer.lastReport + ")";
            case SHARED_ADDRESS -> neighbors.sharingAddressWith(peer).size() + " peers at " + peer.contact.ip();
            case BEHAVIOR -> count(violations(peer), "violation") + " (" + peer.lastViolation + ")";
            default -> "limit on the sum over all topics";
        };
    }

    private static String count(double faded, String noun) {
        long rounded = Math.max(1, Math.round(faded));
        return rounded + " " + noun + (rounded == 1 ? "" : "s");
    }
}
