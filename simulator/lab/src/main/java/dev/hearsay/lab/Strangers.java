package dev.hearsay.lab;

import dev.hearsay.core.Prng;
import dev.hearsay.gossipsub.Explanation;
import dev.hearsay.gossipsub.router.RouterConfig;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.sim.Conduct;
import dev.hearsay.gossipsub.sim.Observer;
import dev.hearsay.gossipsub.sim.PeerNetwork;
import dev.hearsay.gossipsub.sim.Publication;
import dev.hearsay.gossipsub.sim.SimPeer;
import dev.hearsay.sim.Latency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The explainer's GossipSub scene: a block crosses a mesh, one peer publishes invalid blocks until its neighbors hang
 * up on it, and a second block reaches all others. Every peer runs the real router with default scoring.
 *
 * <p>The result lists events in order of time. Each has {@code at} in milliseconds, and a {@code kind}:
 *
 * <ul>
 *   <li>{@code link}: the connection of {@code a} and {@code b} is {@code open}, in the {@code mesh}, or {@code closed}
 *   <li>{@code block}: a {@code peer} has published a block, which is {@code valid} or not
 *   <li>{@code copy}: a copy, {@code valid} or not, leaves {@code from} one peer {@code to} another, and {@code takes} so long
 *   <li>{@code has}: a {@code peer} has accepted the latest valid block
 *   <li>{@code opinion}: a {@code peer} has a new {@code score}, {@code standing} and {@code summary} for the forger
 * </ul>
 */
final class Strangers implements Observer {
    static final int PEERS = 30;

    private static final long SEED = 1;

    /** Peers stand in rows of these lengths, on a square of 1,000 units. */
    private static final int[] ROWS = {3, 4, 5, 6, 5, 4, 3};

    private static final int MIDDLE = 500;
    private static final int COLUMN_WIDTH = 164;
    private static final int ROW_HEIGHT = 136;

    /** Without it, long links would hide behind short ones. */
    private static final int JITTER = 38;

    /** Each peer dials this many of the nearest, and meshes are smaller than by default, so that links can be told apart. */
    private static final int DIALS = 7;

    private static final RouterConfig CONFIG =
            RouterConfig.builder().mesh(3, 4, 6).build();

    /** Default scoring graylists a peer for this many. */
    private static final int FORGERIES = 4;

    private static final int BLOCK_BYTES = 2048;
    private static final int MESHING_MILLIS = 1500;
    private static final int BLOCK_MILLIS = 1800;
    private static final int FORGERY_MILLIS = 1800;
    private static final int SAMPLE_MILLIS = 100;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final PeerNetwork network =
            new PeerNetwork(SEED).latency(Latency.uniform(Duration.ofMillis(120), Duration.ofMillis(220)));
    private final List<SimPeer> peers = network.add(PEERS, CONFIG);
    private final List<Place> places = places();
    private final List<Link> links = new ArrayList<>();
    private final List<Map<String, Object>> events = new ArrayList<>();
    private final Map<Integer, String> linkStates = new HashMap<>();
    private final Map<Integer, String> summaries = new HashMap<>();
    private final SimPeer forger;

    private record Place(int x, int y) {
        int squaredDistance(Place other) {
            return (x - other.x) * (x - other.x) + (y - other.y) * (y - other.y);
        }
    }

    private record Link(SimPeer a, SimPeer b) {
        String state(List<List<SimPeer>> meshes) {
            if (!a.isConnectedTo(b)) {
                return "closed";
            }
            return meshes.get(a.index()).contains(b) && meshes.get(b.index()).contains(a) ? "mesh" : "open";
        }
    }

    private Strangers(int forger) {
        this.forger = peers.get(forger);
    }

    /**
     * Runs the scene, and returns it as JSON: the peers' {@code places}, the {@code forger}, a {@code witness} from its
     * mesh, the {@code events}, the {@code end} in milliseconds, the {@code seed} and the trace {@code hash}.
     *
     * @throws IllegalArgumentException if there is no peer with the forger's number
     */
    static String story(int forger) {
        if (forger < 0 || forger >= PEERS) {
            throw new IllegalArgumentException("forger '" + forger + "': must be 0 to " + (PEERS - 1));
        }
        return LabJson.of(new Strangers(forger).run());
    }

    private Map<String, Object> run() {
        network.observe(this);
        for (SimPeer peer : peers) {
            nearestFirst(peer).subList(1, 1 + DIALS).forEach(other -> network.connect(peer, other));
        }
        pass(MESHING_MILLIS);
        List<SimPeer> around = nearestFirst(forger);
        around.get(PEERS - 1).publish(BLOCK_BYTES);
        pass(BLOCK_MILLIS);

        SimPeer witness = forger.mesh().get(0);
        forger.behave(Conduct.FORGER);
        for (int i = 0; i < FORGERIES; i++) {
            forger.publish(BLOCK_BYTES);
            pass(FORGERY_MILLIS);
        }
        around.get(PEERS - 2).publish(BLOCK_BYTES);
        pass(BLOCK_MILLIS);

        Map<String, Object> story = new LinkedHashMap<>();
        List<List<Integer>> points = new ArrayList<>();
        places.forEach(place -> points.add(List.of(place.x, place.y)));
        story.put("places", points);
        story.put("forger", forger.index());
        story.put("witness", witness.index());
        story.put("events", events);
        story.put("end", millis(network.now()));
        story.put("seed", (int) SEED);
        story.put("hash", Long.toHexString(network.traceHash()));
        return story;
    }

    @Override
    public void connected(SimPeer dialer, SimPeer listener) {
        links.add(new Link(dialer, listener));
    }

    @Override
    public void published(Publication block) {
        Map<String, Object> event = event("block");
        event.put("peer", block.author().index());
        event.put("valid", block.valid());
    }

    @Override
    public void departed(SimPeer from, SimPeer to, Rpc frame, int bytes, long latencyNanos) {
        for (Rpc.Message message : frame.messages()) {
            Map<String, Object> event = event("copy");
            event.put("from", from.index());
            event.put("to", to.index());
            event.put("takes", millis(latencyNanos));
            event.put("valid", network.publication(message).valid());
        }
    }

    @Override
    public void delivered(SimPeer peer, SimPeer from, Publication block) {
        event("has").put("peer", peer.index());
    }

    /** Lets time pass, and records the links and opinions that change meanwhile. */
    private void pass(int millis) {
        for (int passed = 0; passed < millis; passed += SAMPLE_MILLIS) {
            sampleLinks();
            sampleOpinions();
            network.run(Duration.ofMillis(SAMPLE_MILLIS));
        }
    }

    private void sampleLinks() {
        List<List<SimPeer>> meshes = new ArrayList<>();
        peers.forEach(peer -> meshes.add(peer.mesh()));
        for (int i = 0; i < links.size(); i++) {
            Link link = links.get(i);
            String state = link.state(meshes);
            if (!state.equals(linkStates.put(i, state))) {
                Map<String, Object> event = event("link");
                event.put("a", link.a.index());
                event.put("b", link.b.index());
                event.put("state", state);
            }
        }
    }

    private void sampleOpinions() {
        for (SimPeer peer : peers) {
            Explanation opinion = peer.explain(forger);
            String summary = opinion.summary();
            if (opinion.standing() != Explanation.Standing.UNKNOWN
                    && !summary.equals(summaries.put(peer.index(), summary))) {
                Map<String, Object> event = event("opinion");
                event.put("peer", peer.index());
                event.put("score", (int) Math.round(opinion.score()));
                event.put("standing", opinion.standing().name());
                event.put("summary", summary);
            }
        }
    }

    /** Adds an event at the present moment, and returns it for its other fields. */
    private Map<String, Object> event(String kind) {
        Map<String, Object> event = new LinkedHashMap<>();
        event.put("at", millis(network.now()));
        event.put("kind", kind);
        events.add(event);
        return event;
    }

    /** Returns all peers by their distance from this one, which is itself the first. */
    private List<SimPeer> nearestFirst(SimPeer peer) {
        Place place = places.get(peer.index());
        List<SimPeer> sorted = new ArrayList<>(peers);
        sorted.sort(Comparator.comparingInt(other -> place.squaredDistance(places.get(other.index()))));
        return sorted;
    }

    private static List<Place> places() {
        Prng random = new Prng(SEED);
        List<Place> places = new ArrayList<>();
        for (int row = 0; row < ROWS.length; row++) {
            for (int column = 0; column < ROWS[row]; column++) {
                int x = MIDDLE + (2 * column - (ROWS[row] - 1)) * COLUMN_WIDTH / 2;
                int y = MIDDLE + (row - ROWS.length / 2) * ROW_HEIGHT;
                places.add(new Place(x + random.below(2 * JITTER) - JITTER, y + random.below(2 * JITTER) - JITTER));
            }
        }
        return places;
    }

    private static int millis(long nanos) {
        return (int) (nanos / NANOS_PER_MILLI);
    }
}
