package dev.hearsay.learning;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.internal.HearsayArgumentException;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.learning.HeldVersions.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@link SharedModel#start}. A member that has posted nothing offers the given model as a placeholder, so that the others count
 * it and wait for it. Nobody merges or adopts a placeholder.
 *
 * <pre>
 * look    this member has not posted, and a peer has that it has not asked -&gt; recall
 *         the run has finished, and this member is no restarted trainer of it -&gt; fail
 *         too few offer the model to a new trainer, or this one has not joined -&gt; look, or fail when the time is up
 *         this member has posted -&gt; done, with that post
 *         a peer has posted -&gt; adopt
 *         otherwise -&gt; done, with the given model
 * recall  asks how far this member had come before a restart -&gt; look
 * adopt   -&gt; done;  the download fails -&gt; look, which takes the next peer
 * </pre>
 */
final class Starting extends WaitingCall<InitialModel> {
    private final Models models;
    private final Cluster cluster;
    private final LocalModel model;
    private final Version own;
    private final Terms terms;
    private int downloads;
    private int recallsLeft;
    private Progress earlier = Progress.NONE;

    /** What the caller demands. */
    record Terms(Duration limit, int minMembers, Trust trust) {}

    Starting(Models models, LocalModel model, Version own, Terms terms, boolean mayResume) {
        super(models.cluster, terms.limit);
        this.models = models;
        this.cluster = models.cluster;
        this.model = model;
        this.own = own;
        this.recallsLeft = mayResume && own.placeholder() ? PeerChoice.PEERS : 0;
        this.terms = terms;
    }

    void start() {
        // Begins a join that a framework has deferred.
        var _ = cluster.ready();
        begin(this::look, () -> {
            if (result.isCompletedExceptionally() && own.placeholder()) {
                models.withdrawPlaceholder(model, own);
            }
        });
    }

    private void look() {
        if (model.isWithdrawn()) {
            throw Models.withdrawn(model.name);
        }
        // Until it has joined, a member cannot tell a new run from one whose offers it has not heard of.
        Lifecycle lifecycle = cluster.lifecycle();
        boolean arriving = own.placeholder() && lifecycle.phase().arriving();
        Trainers trainers = new Trainers(cluster, model.name, own);
        List<Offer> sources = sources(trainers);
        if (recallsLeft > 0 && !sources.isEmpty()) {
            recall(sources.iterator());
            return;
        }
        if (own.placeholder() && earlier.equals(Progress.NONE)) {
            models.checkNotFinished(model.name);
        }
        List<String> members = trainers.present.stream().map(Offer::member).toList();
        boolean resumes = (model.started && !own.placeholder()) || !earlier.equals(Progress.NONE);
        boolean tooFew = members.size() < terms.minMembers && trainers.finished.isEmpty() && !resumes;
        if (!tooFew && !arriving) {
            choose(sources, members);
        } else if (!isLate()) {
            after(POLL, this::look);
        } else if (tooFew) {
            trainers.skipped.keySet().removeAll(members);
            throw new TooFewMembersException("the start", terms.minMembers, members, trainers.skipped);
        } else {
            throw new HearsayStateException(
                    Verdict.UNCONFIRMED, "this member has not joined its cluster in time: " + lifecycle.reason());
        }
    }

    /** Asks a few peers in turn, because one may be silent, or have restarted itself. */
    private void recall(Iterator<Offer> peers) {
        if (!peers.hasNext() || recallsLeft == 0 || !earlier.equals(Progress.NONE)) {
            recallsLeft = 0;
            look();
            return;
        }
        recallsLeft--;
        then(cluster.request(peers.next().member(), Progress.ASK, model.name), failure -> recall(peers), told -> {
            // A weight that a liar has made up would escape the cut of the largest.
            earlier = terms.trust == Trust.NONE ? new Progress(told.calls(), 0) : told;
            recall(peers);
        });
    }

    /** Returns the offers that may be adopted, by falling age. Without trust the highest age goes last: a liar would claim it. */
    private List<Offer> sources(Trainers trainers) {
        List<Offer> sources = new ArrayList<>(trainers.present);
        sources.removeIf(offer -> offer.placeholder);
        sources.sort(Comparator.comparingLong(Offer::age).reversed());
        if (terms.trust == Trust.NONE) {
            Collections.rotate(sources, -1);
        }
        return sources;
    }

    private void choose(List<Offer> sources, List<String> members) {
        if (!own.placeholder()) {
            succeed(own.tensors(), cluster.self().name(), members);
        } else if (sources.isEmpty()) {
            succeed(own.tensors(), null, members);
        } else {
            adopt(sources, members);
        }
    }

    private void succeed(Tensors tensors, @Nullable String source, List<String> members) {
        model.started = true;
        result.complete(new InitialModel(tensors, source, model.calls(), members));
    }

    private void adopt(List<Offer> sources, List<String> members) {
        String peer = sources.get(downloads++ % sources.size()).member();
        Consumer<Throwable> onFailure = failure -> {
            if (downloads < sources.size() + MAX_RETRIES) {
                after(RETRY, this::look);
            } else {
                giveUp(failure);
            }
        };
        then(Download.start(cluster, peer, model.name), onFailure, tensors -> {
            try {
                LocalModel.Checked checked = LocalModel.Checked.of(tensors);
                model.checkLayout(checked, own);
                checked.checkNoNewInfinity(own);
                model.resume(earlier);
                succeed(tensors, peer, members);
            } catch (IllegalArgumentException e) {
                onFailure.accept(new HearsayArgumentException(
                        Verdict.ABANDONED,
                        "the model of member '" + Tensor.printable(peer) + "' is unusable: " + e.getMessage(),
                        e));
            }
        });
    }
}
