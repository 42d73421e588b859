package dev.hearsay.gossipsub.router;

import dev.hearsay.gossipsub.Explanation.Action;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides which subscribers of a topic exchange full messages with us.
 *
 * <p>Either side grafts the other, and either prunes it. After a prune both back off, so that a refused peer cannot
 * simply ask again. An attacker can open any number of connections to us, but cannot make us dial. So a full mesh
 * admits only peers that we dialed, and every mesh keeps a quota of them.
 */
final class Mesh {
    // The specification's recommended values.
    private static final int BACKOFF_SECONDS = 60;
    private static final int LEAVE_BACKOFF_SECONDS = 10;
    private static final long EAGER_GRAFT_NANOS = 10 * Context.SECOND;
    private static final long OPPORTUNISTIC_NANOS = 60 * Context.SECOND;
    private static final int OPPORTUNISTIC_PEERS = 2;

    /** The neighbor's backoff began when our PRUNE arrived, so we wait a little longer than we demand. */
    private static final long SLACK_NANOS = 2 * Context.SECOND;

    private static final Comparator<Link> BEST_FIRST = (a, b) -> Double.compare(b.peer.score, a.peer.score);

    private final Context context;
    private final RouterConfig config;
    private final Scores scores;
    private final PeerExchange exchange;

    Mesh(Context context, Scores scores, PeerExchange exchange) {
        this.context = context;
        this.config = context.config;
        this.scores = scores;
        this.exchange = exchange;
    }

    /** Builds the mesh of a topic that was just joined, beginning with its fanout. */
    void onJoined(Topic topic) {
        for (Link link : Context.filter(topic.fanout, Mesh::isCandidate)) {
            graft(link, "we joined the topic");
        }
        topic.fanout.clear();
        graftSome(topic, config.meshTarget - topic.mesh.size(), link -> true, "we joined the topic");
    }

    void onLeft(Topic topic) {
        for (Link link : new ArrayList<>(topic.mesh)) {
            remove(link, "we left the topic");
            sendPrune(link, LEAVE_BACKOFF_SECONDS, false);
            link.leftAt = context.now;
        }
    }

    /** Acts at once on a new subscriber, so that a young network need not wait for a heartbeat. */
    void onSubscribed(Link link) {
        Topic topic = link.topic;
        if (config.seed) {
            introduce(link, PeerExchange.suggestible(topic));
        } else if (topic.isJoined() && topic.mesh.size() < config.meshLow && isCandidate(link)) {
            graft(link, "the mesh was too small");
        }
    }

    void onGraft(Link link) {
        Neighbor peer = link.peer;
        if (config.seed) {
            sendPrune(link, BACKOFF_SECONDS, true);
        } else if (link.inMesh || !link.topic.isJoined()) {
            return;
        } else if (peer.isDirect()) {
            refuse(link, "direct peers stay outside the mesh", false);
        } else if (link.forbidsGraft(context.now)
                && link.leftAt != Router.NEVER
                && context.now - link.leftAt < SLACK_NANOS) {
            // Each subscription of ours invites a GRAFT, so several may have crossed the PRUNE.
            sendPrune(link, LEAVE_BACKOFF_SECONDS, false);
        } else if (link.forbidsGraft(context.now)) {
            scores.graftedEarly(link, context.now - link.backoffStart < EAGER_GRAFT_NANOS ? 2 : 1);
            sendPrune(link, BACKOFF_SECONDS, false);
        } else if (peer.score < 0) {
            refuse(link, "negative score", false);
        } else if (link.topic.mesh.size() >= config.meshHigh && config.prefersOutbound && !isOutbound(link)) {
            refuse(link, "the mesh is full", true);
        } else {
            add(link, "it asked");
        }
    }

    /** Repeats our GRAFTs, which a broken stream may have lost. */
    void onStreamReopened(Neighbor peer) {
        for (Link link : peer.links.values()) {
            if (link.inMesh) {
                link.catchingUp = true;
                context.controlFor(peer).graft.add(link.topic.name);
            }
        }
    }

    void onPrune(Link link, Rpc.Prune prune) {
        remove(link, "it pruned us");
        long seconds = prune.backoffSeconds();
        // The field is unsigned, so a negative value is a huge one.
        boolean excessive = seconds < 0 || seconds > Limits.MAX_BACKOFF_SECONDS;
        link.backOff(context.now, excessive ? Limits.MAX_BACKOFF_SECONDS : seconds == 0 ? BACKOFF_SECONDS : seconds);
    }

    /** Takes a neighbor out of the mesh, if it is there, without telling it. */
    void remove(Link link, String reason) {
        if (link.inMesh) {
            scores.leftMesh(link);
            link.inMesh = false;
            link.topic.mesh.remove(link);
            context.decide(link.peer, Action.PRUNED, link.topic.name, reason);
        }
    }

    void expireBackoff(Link link) {
        if (link.backingOff && context.now - link.backoffEnd >= SLACK_NANOS) {
            link.backingOff = false;
        }
    }

    /** Gives a seed's offers to those who have not heard of everybody, before reminders use them up. */
    void introduceNewcomers(Topic topic) {
        int suggestible = PeerExchange.suggestible(topic);
        for (Link link : topic.subscribers) {
            link.suggested = Math.min(link.suggested, PeerExchange.others(link, suggestible));
            if (link.suggested < PeerExchange.others(link, suggestible)) {
                introduce(link, suggestible);
            }
        }
    }

    void heartbeat(Topic topic) {
        if (config.seed) {
            int suggestible = PeerExchange.suggestible(topic);
            topic.subscribers.forEach(link -> introduce(link, suggestible));
        } else if (topic.isJoined()) {
            maintain(topic);
        } else if (!config.floodPublish) {
            refillFanout(topic);
        }
    }

    void refillFanout(Topic topic) {
        double threshold = config.scoring.publishThreshold();
        topic.fanout.removeIf(link -> link.peer.score < threshold);
        List<Link> candidates = Context.filter(
                topic.subscribers,
                link -> !link.peer.isDirect() && link.peer.score >= threshold && !topic.fanout.contains(link));
        topic.fanout.addAll(context.choose(candidates, config.meshTarget - topic.fanout.size()));
    }

    private void maintain(Topic topic) {
        List<Link> mesh = topic.mesh;
        for (Link link : Context.filter(mesh, each -> each.peer.score < 0)) {
            remove(link, scores.cause(link.peer));
            sendPrune(link, BACKOFF_SECONDS, false);
        }
        if (mesh.size() > config.meshHigh) {
            trim(topic);
        }
        if (mesh.size() < config.meshLow) {
            graftSome(topic, config.meshTarget - mesh.size(), link -> true, "the mesh was too small");
        }
        int missing =
                config.outboundQuota - Context.filter(mesh, Mesh::isOutbound).size();
        graftSome(topic, missing, Mesh::isOutbound, "the mesh had too few peers that we dialed");
        if (mesh.size() > 1 && context.tick % (int) (OPPORTUNISTIC_NANOS / config.heartbeatNanos) == 0) {
            graftBetterPeers(topic);
        }
        if (mesh.size() > config.meshHigh) {
            trim(topic);
        }
    }

    /** Opportunistic grafting: a mesh of peers that do no harm and little good would otherwise never change. */
    private void graftBetterPeers(Topic topic) {
        List<Link> ranked = new ArrayList<>(topic.mesh);
        ranked.sort(BEST_FIRST);
        double median = ranked.get((ranked.size() - 1) / 2).peer.score;
        if (median < Scores.OPPORTUNISTIC_THRESHOLD) {
            graftSome(
                    topic, OPPORTUNISTIC_PEERS, link -> link.peer.score > median, "it scores above the mesh's median");
        }
    }

    /** Keeps the best two thirds of the target (D_score), a random rest, and among them the outbound quota. */
    private void trim(Topic topic) {
        List<Link> ranked = new ArrayList<>(topic.mesh);
        context.choose(ranked, ranked.size());
        ranked.sort(BEST_FIRST);
        int best = config.meshTarget * 2 / 3;
        context.choose(ranked.subList(best, ranked.size()), ranked.size());
        List<Link> outbound = Context.filter(ranked, Mesh::isOutbound);
        List<Link> quota = outbound.subList(0, Math.min(config.outboundQuota, outbound.size()));
        ranked.removeAll(quota);
        for (Link link : ranked.subList(config.meshTarget - quota.size(), ranked.size())) {
            remove(link, "the mesh was too large");
            sendPrune(link, BACKOFF_SECONDS, true);
        }
    }

    private void graftSome(Topic topic, int count, Predicate<Link> wanted, String reason) {
        if (count > 0) {
            List<Link> candidates = Context.filter(topic.subscribers, link -> isCandidate(link) && wanted.test(link));
            context.choose(candidates, count).forEach(link -> graft(link, reason));
        }
    }

    private static boolean isCandidate(Link link) {
        return !link.inMesh && !link.backingOff && !link.peer.isDirect() && link.peer.score >= 0;
    }

    private static boolean isOutbound(Link link) {
        return link.peer.contact.outbound();
    }

    private void graft(Link link, String reason) {
        add(link, reason);
        context.controlFor(link.peer).graft.add(link.topic.name);
    }

    private void add(Link link, String reason) {
        link.inMesh = true;
        link.catchingUp = true;
        link.topic.mesh.add(link);
        context.decide(link.peer, Action.GRAFTED, link.topic.name, reason);
    }

    private void refuse(Link link, String reason, boolean suggest) {
        context.decide(link.peer, Action.REFUSED, link.topic.name, reason);
        sendPrune(link, BACKOFF_SECONDS, suggest);
    }

    private void introduce(Link link, int suggestible) {
        if (PeerExchange.isDue(link, suggestible)) {
            sendPrune(link, BACKOFF_SECONDS, true);
        }
    }

    private void sendPrune(Link link, int backoffSeconds, boolean suggest) {
        String topic = link.topic.name;
        Rpc.Prune prune = link.peer.contact.version() == Version.V1_0
                ? new Rpc.Prune(topic, List.of(), 0)
                : new Rpc.Prune(topic, suggest ? exchange.suggest(link) : List.of(), backoffSeconds);
        // Strangers choose a seed's topics, so it keeps state only for the offers, which are limited.
        if (!config.seed || !prune.peers().isEmpty()) {
            link.backOff(context.now, backoffSeconds);
        }
        Context.Control control = context.controlFor(link.peer);
        control.graft.remove(topic);
        control.prune.add(prune);
    }
}
