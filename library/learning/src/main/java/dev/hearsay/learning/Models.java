package dev.hearsay.learning;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The models that a cluster's members learn together. Thread-safe.
 *
 * <pre>{@code
 * SharedModel model = Models.of(cluster).model("fashion");
 * while (training) {
 *     weights = model.average(train(weights), 3000).join();
 * }
 * }</pre>
 */
public final class Models {
    /** A guess. Each holds at least its own size in memory. */
    static final int MAX_MODELS = 64;

    /** The node keeps its instance alive, as the handler of pulls. The instance refers to the node, so this map must not. */
    private static final Map<Cluster, WeakReference<Models>> OF_NODE = new WeakHashMap<>();

    final Cluster cluster;
    final OwnScores scores;

    private final Map<String, LocalModel> offered = new ConcurrentHashMap<>();

    private Models(Cluster cluster) {
        if (!cluster.state().config().enabled()) {
            throw new IllegalStateException("models need shared state, which is turned off on this member");
        }
        this.cluster = cluster;
        this.scores = new OwnScores(cluster.state());
    }

    /**
     * Returns the models as this node sees them. Each call for a node returns the same object. Nothing is sent yet.
     *
     * @throws IllegalStateException without shared state, as on bare memberlist
     */
    public static Models of(Cluster cluster) {
        requireNonNull(cluster, "cluster is null");
        synchronized (OF_NODE) {
            WeakReference<Models> known = OF_NODE.get(cluster);
            Models existing = known == null ? null : known.get();
            if (existing != null) {
                return existing;
            }
            Models models = new Models(cluster);
            cluster.onRequest(Pull.TYPE, request -> models.answer(request.payload()));
            OF_NODE.put(cluster, new WeakReference<>(models));
            return models;
        }
    }

    /**
     * Returns the model with this name, whether or not anybody offers it.
     *
     * @param name 1 to 64 bytes of UTF-8, without {@code |} and control characters; case-sensitive
     * @throws IllegalArgumentException for another name
     */
    public SharedModel model(String name) {
        return new SharedModel(this, Facts.checkName("model", requireNonNull(name, "name is null")));
    }

    /** Returns the sorted names of the models that a live member offers, or that have scores. Immutable. */
    public List<String> names() {
        return List.copyOf(Facts.models(cluster.state().snapshot(), this::isLive));
    }

    private boolean isLive(String member) {
        return cluster.member(member)
                .map(ClusterMember::status)
                .filter(ClusterMember.Status::live)
                .isPresent();
    }

    CompletableFuture<Merge> merge(String name, LocalModel.Checked checked, long samples, WirePrecision precision) {
        LocalModel model;
        LocalModel.Posted posted;
        // With the lock of withdraw, so that the fact is there exactly if the model is.
        synchronized (this) {
            if (offered.size() >= MAX_MODELS && !offered.containsKey(name)) {
                throw new IllegalStateException(
                        "this member offers " + MAX_MODELS + " models, which is the most: withdraw one");
            }
            model = offered.computeIfAbsent(name, absent -> new LocalModel(cluster, name));
            posted = model.post(checked, samples);
        }
        PeerChoice.Chosen chosen = model.peers.choose(posted.version());
        return new Averaging(cluster, model, posted.version(), precision, chosen)
                .start(chosen.peers(), posted.listed());
    }

    synchronized CompletableFuture<Void> withdraw(String name) {
        offered.remove(name);
        return Facts.withdraw(cluster.state(), name)
                .thenCombine(scores.withdraw(Facts.scorePrefix(name)), (offer, given) -> offer);
    }

    /** Returns the offer of this member, or null. */
    HeldVersions.@Nullable Version own(String name) {
        LocalModel model = offered.get(name);
        return model == null ? null : model.versions.current();
    }

    private byte[] answer(Pull pull) {
        LocalModel model = offered.get(pull.model());
        return model == null ? new byte[] {Piece.NO_MODEL} : model.versions.answer(pull);
    }

    /** Returns a future of the node's kind. In a simulation, waiting for it throws instead of blocking for ever. */
    static <T> CompletableFuture<T> newFuture(Cluster cluster) {
        return cluster.closed().newIncompleteFuture();
    }
}
