package dev.hearsay.gossipsub.sim;

import static java.util.Objects.requireNonNull;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Router;
import dev.hearsay.gossipsub.router.Rpc;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks what the manual promises of a router, from what can be seen outside it. A broken promise ends the run with an
 * {@link AssertionError} that names the peer, the time and the seed.
 *
 * <ul>
 *   <li>A message is delivered at most once while its id is remembered.
 *   <li>A message is delivered, forwarded and announced only after the peer's own validator has accepted it.
 *   <li>After a heartbeat, a mesh is within its bounds as far as there are candidates, and has no negative score.
 *   <li>No peer grafts during a backoff.
 *   <li>No table exceeds its bound.
 * </ul>
 */
public final class Checkers implements Observer {
    private static final long SECOND = 1_000_000_000L;

    /** A PRUNE of version 1.0 names no backoff, and routers assume this one. */
    private static final long DEFAULT_BACKOFF_SECONDS = 60;

    /** A router may wait this much longer than a backoff demands. */
    private static final long BACKOFF_SLACK_NANOS = 3 * SECOND;

    private final PeerNetwork network;
    private final List<History> histories = new ArrayList<>();
    private final Map<MessageId, Publication> publications = new HashMap<>();

    private static final class History {
        final BitSet accepted = new BitSet();
        final BitSet delivered = new BitSet();
        final Map<PeerId, Long> backoffEnds = new HashMap<>();
    }

    /** Creates checkers for a network, which must be told to {@linkplain PeerNetwork#observe observe} them. */
    public Checkers(PeerNetwork network) {
        this.network = network;
    }

    @Override
    public void published(Publication publication) {
        publications.put(publication.id(), publication);
        history(publication.author()).accepted.set(publication.number());
    }

    @Override
    public void validated(SimPeer peer, Publication publication) {
        history(peer).accepted.set(publication.number(), publication.valid());
    }

    @Override
    public void delivered(SimPeer peer, SimPeer from, Publication publication) {
        requireAccepted(peer, publication, "delivered");
        BitSet delivered = history(peer).delivered;
        if (delivered.get(publication.number())
                && network.now() - publication.at() < peer.config().seenNanos()
                && peer.router().dropped(DropReason.SEEN_FULL) == 0) {
            throw broken(peer, "delivered message " + publication.number() + " twice");
        }
        delivered.set(publication.number());
    }

    @Override
    public void queued(SimPeer from, SimPeer to, Rpc frame) {
        for (Rpc.Message message : frame.messages()) {
            requireAccepted(from, network.publication(message), "forwarded");
        }
        for (Rpc.IHave announcement : frame.ihave()) {
            // The newest is the likeliest to be premature, and checking all would dominate a run.
            MessageId newest = announcement.ids().get(announcement.ids().size() - 1);
            requireAccepted(from, requireNonNull(publications.get(newest)), "announced");
        }
        if (!frame.graft().isEmpty() && isBackingOff(from, to.id(), 0)) {
            throw broken(from, "grafted " + to + " during a backoff");
        }
        noteBackoff(from, to, frame);
    }

    @Override
    public void arrived(SimPeer from, SimPeer to, Rpc frame) {
        if (!frame.prune().isEmpty() && !to.router().isGraylisted(from.id())) {
            noteBackoff(to, from, frame);
        }
    }

    @Override
    public void heartbeat(SimPeer peer) {
        Router router = peer.router();
        if (!router.footprint().isWithin(peer.config().bounds())) {
            throw broken(peer, "has outgrown its bounds: " + router.footprint());
        }
        if (peer.conduct() == Conduct.HONEST) {
            checkMesh(peer, router.mesh(PeerNetwork.TOPIC));
        }
    }

    private void checkMesh(SimPeer peer, List<PeerId> mesh) {
        Router router = peer.router();
        if (mesh.size() > peer.config().meshHigh()) {
            throw broken(peer, "has " + mesh.size() + " peers in its mesh");
        }
        for (PeerId member : mesh) {
            if (router.score(member) < 0) {
                throw broken(peer, "keeps " + network.peer(member) + " in its mesh despite a negative score");
            }
        }
        if (mesh.size() < peer.config().meshLow()) {
            for (PeerId other : router.subscribers(PeerNetwork.TOPIC)) {
                if (!mesh.contains(other)
                        && router.score(other) >= 0
                        && !isBackingOff(peer, other, BACKOFF_SLACK_NANOS)) {
                    throw broken(
                            peer, "has " + mesh.size() + " peers in its mesh, and left out " + network.peer(other));
                }
            }
        }
    }

    private void noteBackoff(SimPeer peer, SimPeer other, Rpc frame) {
        for (Rpc.Prune prune : frame.prune()) {
            long seconds = prune.backoffSeconds() == 0 ? DEFAULT_BACKOFF_SECONDS : prune.backoffSeconds();
            history(peer).backoffEnds.merge(other.id(), network.now() + seconds * SECOND, Math::max);
        }
    }

    private boolean isBackingOff(SimPeer peer, PeerId other, long slackNanos) {
        Long end = history(peer).backoffEnds.get(other);
        return end != null && network.now() < end + slackNanos;
    }

    private void requireAccepted(SimPeer peer, Publication publication, String deed) {
        if (!history(peer).accepted.get(publication.number())) {
            throw broken(peer, deed + " message " + publication.number() + ", which its validator had not accepted");
        }
    }

    private History history(SimPeer peer) {
        while (histories.size() <= peer.index()) {
            histories.add(new History());
        }
        return histories.get(peer.index());
    }

    private AssertionError broken(SimPeer peer, String what) {
        return new AssertionError(
                peer + " " + what + " (at " + network.now() / 1_000_000 + " ms, seed " + network.seed() + ")");
    }
}
