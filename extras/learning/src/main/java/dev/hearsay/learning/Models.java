package dev.hearsay.learning;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.LocalState;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.api.message.Request;
import java.lang.ref.WeakReference;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The models that a cluster's members learn together. Thread-safe.
 *
 * <pre>{@code
 * SharedModel model = Models.of(cluster).model("fashion");
 * InitialModel first = model.start(weights, Duration.ofHours(1), 5).join();
 * weights = first.tensors();
 * for (long call = first.calls(); call < 100; call++) {
 *     weights = model.average(train(weights), 3000).join();
 * }
 * weights = model.finish(weights, 0, Duration.ofHours(1), 3).join().tensors();
 * }</pre>
 */
public final class Models {
    /** A guess. Each holds at least its own size in memory. */
    static final int MAX_MODELS = 64;

    /** The member keeps its instance alive, as the handler of pulls. The instance refers to the member, so this map must not. */
    private static final Map<Cluster, WeakReference<Models>> OF_NODE = new WeakHashMap<>();

    final Cluster cluster;
    final OwnScores scores;

    private final Map<String, LocalModel> offered = new ConcurrentHashMap<>();

    /** The names that were withdrawn last. This process resumes no run of such a name. */
    private final Set<String> withdrawn = new LinkedHashSet<>();

    private Models(Cluster cluster) {
        if (!cluster.state().config().enabled()) {
            throw new IllegalStateException("models need shared state, which is turned off on this member");
        }
        this.cluster = cluster;
        this.scores = new OwnScores(cluster.state());
    }

    /**
     * Returns the models as this member sees them. Each call for a member returns the same object. Nothing is sent yet.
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
            cluster.onRequest(Standing.ASK, request -> models.standing(request, false));
            cluster.onRequest(Standing.ENLIST, request -> models.standing(request, true));
            cluster.onRequest(Progress.ASK, models::progress);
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
        return new SharedModel(this, Facts.checkName("model", requireNonNull(name, "name is null")), Settings.DEFAULTS);
    }

    /** Returns the sorted names of the models that a live member offers, or that have scores. Immutable. */
    public List<String> names() {
        return List.copyOf(Facts.models(cluster.state().snapshot(), this::isLive));
    }

    boolean isLive(String member) {
        return cluster.member(member)
                .map(ClusterMember::status)
                .filter(ClusterMember.Status::live)
                .isPresent();
    }

    synchronized CompletableFuture<InitialModel> start(String name, LocalModel.Checked checked, Starting.Terms terms) {
        boolean mayResume = !withdrawn.contains(name);
        LocalModel model = mayResume ? local(name) : enterRun(name);
        Starting call = new Starting(this, model, model.open(checked), terms, mayResume);
        call.start();
        return call.result;
    }

    /** Takes back the offer of a failed start, unless a later call has replaced it. */
    synchronized void withdrawPlaceholder(LocalModel model, HeldVersions.Version placeholder) {
        if (placeholder.equals(model.versions.current()) && offered.remove(model.name, model)) {
            model.withdraw();
            var _ = Facts.withdraw(cluster.state(), model.name);
        }
    }

    CompletableFuture<Merge> merge(
            String name, LocalModel.Checked checked, long samples, WirePrecision precision, Settings settings) {
        LocalModel model;
        LocalModel.Posted posted;
        // With the lock of withdraw, so that the fact is there exactly if the model is.
        synchronized (this) {
            model = enterRun(name);
            posted = model.post(checked, samples, settings.smooth(), Stage.TRAINING);
        }
        Averaging averaging =
                new Averaging(cluster, model, posted, new Averaging.Method(precision, settings.trust(), false));
        Runnable start = () -> averaging.start(model.peers.choose(posted.version()));
        if (settings.pace().isZero()) {
            start.run();
        } else {
            model.pace.await(
                    () -> new Trainers(cluster, name, posted.version()).training,
                    settings.pace(),
                    averaging.result,
                    start);
        }
        return averaging.result;
    }

    private LocalModel enterRun(String name) {
        if (!offered.containsKey(name)) {
            checkNotFinished(name);
        }
        return local(name);
    }

    /** A member that begins after others have finished belongs to a new run, and must not inherit their model. */
    void checkNotFinished(String name) {
        for (Offer offer : model(name).offers(LocalState.of(cluster).snapshot())) {
            if (offer.stage() == Stage.FINISHED
                    && !offer.member().equals(cluster.self().name())) {
                throw new RunFinishedException(name, offer.member(), offer.stage());
            }
        }
    }

    synchronized CompletableFuture<FinalModel> finish(
            String name, LocalModel.Checked checked, long samples, Finishing.Terms terms) {
        return local(name).finish(checked, samples, terms);
    }

    private LocalModel local(String name) {
        if (offered.size() >= MAX_MODELS && !offered.containsKey(name)) {
            throw new HearsayStateException(
                    Verdict.NOT_NOW, "this member offers " + MAX_MODELS + " models, which is the most: withdraw one");
        }
        return offered.computeIfAbsent(name, absent -> new LocalModel(cluster, name));
    }

    CompletableFuture<Void> withdraw(String name) {
        Finishing closing;
        CompletableFuture<Void> written;
        synchronized (this) {
            LocalModel model = offered.remove(name);
            closing = model == null ? null : model.withdraw();
            if (withdrawn.add(name) && withdrawn.size() > MAX_MODELS) {
                withdrawn.remove(withdrawn.iterator().next());
            }
            written = Facts.withdraw(cluster.state(), name)
                    .thenCombine(scores.withdraw(Facts.scorePrefix(name)), (offer, given) -> offer);
        }
        if (closing != null) {
            closing.result.completeExceptionally(withdrawn(name));
        }
        return written;
    }

    static IllegalStateException withdrawn(String name) {
        return new HearsayStateException(Verdict.ABANDONED, "model '" + name + "' was withdrawn");
    }

    Optional<FinalModel> finalModel(String name) {
        return Optional.ofNullable(offered.get(name)).map(LocalModel::finalModel);
    }

    private Standing standing(Request<String> request, boolean enlists) {
        LocalModel model = offered.get(request.payload());
        return model == null ? Standing.ABSENT : model.standing(request.from(), enlists);
    }

    private Progress progress(Request<String> request) {
        LocalModel model = offered.get(request.payload());
        return model == null ? Progress.NONE : model.progressOf(request.from());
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

    /** Returns a future of the member's kind. In a simulation, waiting for it throws instead of blocking for ever. */
    static <T> CompletableFuture<T> newFuture(Cluster cluster) {
        return cluster.closed().newIncompleteFuture();
    }
}
