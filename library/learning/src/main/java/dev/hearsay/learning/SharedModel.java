package dev.hearsay.learning;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.StateView;
import dev.hearsay.learning.HeldVersions.Version;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * One model, of which each member trains its own copy. Any thread may call any method, and none waits for the network. Pulls are served
 * and merged on the application's executor.
 */
public final class SharedModel {
    private final Models models;
    private final Cluster cluster;
    private final String name;

    SharedModel(Models models, String name) {
        this.models = models;
        this.cluster = models.cluster;
        this.name = name;
    }

    /** Returns the model's name. */
    public String name() {
        return name;
    }

    /**
     * Offers this member's copy to the others, and averages it with the latest offers of up to three random members.
     *
     * <p>Each copy counts by its age: the samples that it, and the copies merged into it, have been trained on. Outliers are clipped. F32,
     * F16 and BF16 tensors are averaged. Integer and Boolean tensors and the metadata come back unchanged. A peer is left out if it has
     * other tensors, sends a value that is not finite, or is silent for the node's request timeout.
     *
     * @param samples how many samples the copy has been trained on since the last call; 0 or more
     * @return completes with the model to go on with, which is {@code tensors} if no peer took part
     * @throws IllegalArgumentException if a tensor has another floating-point type or a value that is not finite, or if names, types or
     *     shapes differ from this member's offer. The message names the tensor, and the offer stays as it was
     * @throws IllegalStateException if this member offers 64 other models
     */
    public CompletableFuture<Tensors> average(Tensors tensors, long samples) {
        return merge(tensors, samples, WirePrecision.EXACT).thenApply(Merge::tensors);
    }

    /** Does what {@link #average} does, with a choice of precision, and reports who took part. Cancelling it ends the pulls. */
    public CompletableFuture<Merge> merge(Tensors tensors, long samples, WirePrecision precision) {
        requireNonNull(tensors, "tensors is null");
        requireNonNull(precision, "precision is null");
        if (samples < 0) {
            throw new IllegalArgumentException("samples is " + samples + ": must be 0 or more");
        }
        return models.merge(name, LocalModel.Checked.of(tensors), samples, precision);
    }

    /**
     * Fetches the file that a member, which may be this one, has posted last. Cancelling it ends the transfer.
     *
     * @return fails with {@link java.util.NoSuchElementException} if the member offers no such model, with a
     *     {@link dev.hearsay.api.message.RequestException} if it does not answer, with {@link IllegalStateException} if it dropped that
     *     version during the transfer, and with {@link IllegalArgumentException} if its file is malformed
     */
    public CompletableFuture<Tensors> fetch(String member) {
        Version own =
                requireNonNull(member, "member is null").equals(cluster.self().name()) ? models.own(name) : null;
        return own == null ? Download.start(cluster, member, name) : CompletableFuture.completedFuture(own.tensors());
    }

    /**
     * Tells all members how a member's model did on this member's data. The score is a fact of this member, and goes when its facts do.
     * A member keeps the 1,024 scores that it has updated last.
     *
     * @param member whose model was evaluated; may be this member
     * @param metric what was measured, such as {@code accuracy}. The rules for a model's name apply
     * @return completes and fails as a write to {@link dev.hearsay.api.State} does
     * @throws IllegalArgumentException if the member is unknown, the metric is no valid name, or the value is not finite
     */
    public CompletableFuture<Void> score(String member, String metric, double value) {
        Facts.checkName("metric", requireNonNull(metric, "metric is null"));
        if (cluster.member(requireNonNull(member, "member is null")).isEmpty()) {
            throw new IllegalArgumentException("there is no member '" + Tensor.printable(member) + "'");
        }
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException("value is " + value + ": must be finite");
        }
        return models.scores.add(Facts.scoreKey(name, metric, member), new Score.Point(ageOf(member), value));
    }

    /** Falls back on the own age, as the best guess for a member that has just left. */
    private long ageOf(String member) {
        Version own = models.own(name);
        boolean isSelf = member.equals(cluster.self().name());
        Offer offer = isSelf ? null : Facts.offer(cluster.state().snapshot(), member, name);
        return offer != null ? offer.age() : own != null ? own.age() : 0;
    }

    /** Returns what the live members offer, ordered by member. Immutable. */
    public List<Offer> offers() {
        StateView view = cluster.state().snapshot();
        return cluster.members().stream()
                .filter(member -> member.status().live())
                .flatMap(member -> Stream.ofNullable(Facts.offer(view, member.name(), name)))
                .toList();
    }

    /** Returns the scores that all members have given, ordered by judge, metric and member. Immutable. */
    public List<Score> scores() {
        return Facts.scores(cluster.state().snapshot(), name);
    }

    /**
     * Withdraws this member's offer and the scores that it has given, and frees their memory. The next {@link #average} starts at age 0,
     * and may have other tensors.
     *
     * @return completes and fails as a write to {@link dev.hearsay.api.State} does
     */
    public CompletableFuture<Void> withdraw() {
        return models.withdraw(name);
    }
}
