package dev.hearsay.learning;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.learning.Standing.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@link SharedModel#finish}. One member, the collector, averages all models, and the others download its result.
 *
 * <pre>
 * look      a collector has enlisted this member, or a member has finished -&gt; follow
 *           nobody trains, or the time is up -&gt; enlist
 * follow    that member has finished -&gt; adopt;  otherwise -&gt; look, and free of it unless it still collects
 * enlist    all have agreed -&gt; collect;  one has another collector -&gt; look
 * collect   -&gt; confirm
 * confirm   a participant has turned elsewhere, as after a pause of this member -&gt; look
 *           otherwise -&gt; handOut, until no participant waits: the application may close the node when the call returns
 * adopt     -&gt; done
 * </pre>
 *
 * <p>Several members may try to collect at once. Each member agrees to one collector at a time, and all enlist in the order of names, so
 * exactly one gets through. Nobody sends a release: the enlisted ask their collector, and so also notice its death.
 *
 * <p>Steps run one after another. Only {@link #answer} runs beside them.
 */
final class Finishing extends WaitingCall<FinalModel> {
    private final Cluster cluster;
    private final String self;
    private final LocalModel model;
    private final LocalModel.Posted own;
    private final Terms terms;
    private int retries;
    private int downloads;

    private @Nullable String collector;
    private long enlistments;
    private boolean collecting;

    /** What the caller demands. */
    record Terms(Duration limit, int minMembers, Trust trust, boolean smooth) {}

    Finishing(Cluster cluster, LocalModel model, LocalModel.Posted own, Terms terms) {
        super(cluster, terms.limit);
        this.cluster = cluster;
        this.self = cluster.self().name();
        this.model = model;
        this.own = own;
        this.terms = terms;
    }

    void start() {
        begin(this::look, model::settle);
    }

    synchronized Standing answer(String sender, boolean enlists) {
        if (enlists && (collector == null || collector.equals(sender))) {
            collector = sender;
            enlistments++;
            return Standing.of(Role.ENLISTED, terms.trust);
        }
        return Standing.of(collecting ? Role.COLLECTING : Role.WAITING, terms.trust);
    }

    private void look() {
        model.rememberProgress();
        Trainers trainers = new Trainers(cluster, model.name, own.version());
        boolean ready = isLate() || (trainers.training.isEmpty() && trainers.waiting.size() >= terms.minMembers);
        String leader;
        long enlistment;
        synchronized (this) {
            if (collector == null && !trainers.finished.isEmpty()) {
                collector = trainers.finished.get(downloads++ % trainers.finished.size());
            }
            leader = collector;
            enlistment = enlistments;
            collecting = leader == null && ready;
        }
        if (leader != null) {
            follow(leader, enlistment, trainers);
        } else if (ready) {
            enlist(trainers, 0, new ArrayList<>(), terms.trust);
        } else {
            after(POLL, this::look);
        }
    }

    private void follow(String leader, long enlistment, Trainers trainers) {
        Consumer<Throwable> onFailure = failure -> {
            release(enlistment);
            // Making another final model beside one that exists would break the promise.
            if (trainers.finished.contains(leader) && isLate() && downloads > MAX_RETRIES + trainers.finished.size()) {
                giveUp(failure);
            } else {
                after(RETRY, this::look);
            }
        };
        then(cluster.request(leader, Standing.ASK, model.name), onFailure, standing -> {
            if (standing.role() == Role.FINISHED) {
                adopt(leader, standing, onFailure);
            } else if (standing.role() == Role.COLLECTING) {
                after(POLL, this::look);
            } else if (trainers.finished.contains(leader)) {
                onFailure.accept(withdrawn(leader));
            } else {
                release(enlistment);
                after(POLL, this::look);
            }
        });
    }

    /** Frees this member, unless its collector has enlisted it anew since it was asked. */
    private synchronized void release(long enlistment) {
        if (enlistment == enlistments) {
            collector = null;
        }
    }

    private void adopt(String holder, Standing standing, Consumer<Throwable> onFailure) {
        if (standing.members().size() < terms.minMembers) {
            throw new TooFewMembersException(terms.minMembers, standing.members(), standing.skipped());
        }
        then(Download.start(cluster, holder, model.name), onFailure, tensors -> {
            LocalModel.Checked checked = LocalModel.Checked.of(tensors);
            if ((int) checked.checksum() == standing.checksum()) {
                FinalModel adopted = new FinalModel(tensors, standing.members(), standing.skipped());
                model.onFinal(this, checked, adopted);
                result.complete(adopted);
            } else {
                onFailure.accept(withdrawn(holder));
            }
        });
    }

    private static IllegalStateException withdrawn(String holder) {
        return new HearsayStateException(
                Verdict.UNCONFIRMED, "member '" + Tensor.printable(holder) + "' no longer offers the final model");
    }

    /** Enlists the waiting members from the index on. The least trust among them applies to all. */
    private void enlist(Trainers trainers, int index, List<Offer> enlisted, Trust trust) {
        if (index == trainers.waiting.size()) {
            collect(trainers, enlisted, trust);
            return;
        }
        Offer offer = trainers.waiting.get(index);
        Consumer<String> skip = cause -> {
            trainers.skipped.put(offer.member(), cause);
            enlist(trainers, index + 1, enlisted, trust);
        };
        Consumer<Throwable> onFailure = failure -> skip.accept(String.valueOf(failure.getMessage()));
        then(cluster.request(offer.member(), Standing.ENLIST, model.name), onFailure, standing -> {
            switch (standing.role()) {
                case ENLISTED -> {
                    enlisted.add(offer);
                    enlist(
                            trainers,
                            index + 1,
                            enlisted,
                            trust.compareTo(standing.trust()) < 0 ? trust : standing.trust());
                }
                case ABSENT -> skip.accept("it had stopped waiting");
                case FINISHED -> stopCollecting(offer.member(), POLL);
                case WAITING, COLLECTING -> stopCollecting(null, POLL.multipliedBy(2));
            }
        });
    }

    private void collect(Trainers trainers, List<Offer> enlisted, Trust trust) {
        if (!accepts(enlisted.stream().map(Offer::member).toList(), trainers)) {
            return;
        }
        Averaging.Method method = new Averaging.Method(WirePrecision.EXACT, trust, true);
        PeerChoice.Chosen chosen = new PeerChoice.Chosen(enlisted, trainers.skipped);
        Averaging averaging = new Averaging(cluster, model, own, method);
        averaging.start(chosen);
        then(averaging.result, result::completeExceptionally, merge -> {
            trainers.skipped.putAll(merge.skipped());
            if (accepts(merge.peers(), trainers)) {
                confirm(new FinalModel(merge.tensors(), merge.peers(), merge.skipped()), 0);
            }
        });
    }

    private void confirm(FinalModel made, int index) {
        if (index == made.members().size()) {
            LocalModel.Checked checked = LocalModel.Checked.of(made.tensors());
            model.onFinal(this, checked, made);
            handOut(made, (int) checked.checksum(), 0);
            return;
        }
        then(
                cluster.request(made.members().get(index), Standing.ENLIST, model.name),
                failure -> stopCollecting(null, RETRY),
                standing -> {
                    if (standing.role() == Role.ENLISTED) {
                        confirm(made, index + 1);
                    } else {
                        stopCollecting(null, POLL);
                    }
                });
    }

    /** Returns whether these members are enough. If not, it tries again later, or throws when the time is up. */
    private boolean accepts(List<String> members, Trainers trainers) {
        boolean tooFew = members.size() < terms.minMembers;
        boolean missesSome = members.size() < trainers.waiting.size();
        if ((tooFew && !isLate()) || (missesSome && retries++ < MAX_RETRIES)) {
            stopCollecting(null, RETRY);
            return false;
        }
        if (tooFew) {
            throw new TooFewMembersException(terms.minMembers, members, trainers.skipped);
        }
        return true;
    }

    private void stopCollecting(@Nullable String holder, Duration pause) {
        synchronized (this) {
            collecting = false;
            if (collector == null || collector.equals(self)) {
                collector = holder;
            }
        }
        after(pause, this::look);
    }

    private void handOut(FinalModel made, int checksum, int index) {
        if (index == made.members().size()) {
            result.complete(made);
            return;
        }
        Runnable next = () -> handOut(made, checksum, index + 1);
        then(cluster.request(made.members().get(index), Standing.ASK, model.name), failure -> next.run(), standing -> {
            if (standing.role() == Role.FINISHED && standing.checksum() != checksum) {
                // This member was paused just as it confirmed, and the others went on without it.
                adopt(made.members().get(index), standing, this::giveUp);
            } else if (standing.role() == Role.FINISHED || standing.role() == Role.ABSENT) {
                next.run();
            } else {
                after(POLL, () -> handOut(made, checksum, index));
            }
        });
    }
}
