package dev.hearsay.learning;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.StateView;
import dev.hearsay.api.internal.LocalState;
import dev.hearsay.learning.HeldVersions.Version;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * One model, of which each member trains its own copy. Any thread may call any method, and none waits for the network. Pulls are served
 * and merged on the application's executor.
 */
public final class SharedModel {
    /** The longest limit of {@link #start}, {@link #finish} and {@link #withPace}. */
    public static final Duration LONGEST_WAIT = Duration.ofDays(30);

    /** The most members whose models make a final model. One of them holds 1 MiB for each meanwhile. */
    public static final int MAX_FINAL_MEMBERS = 256;

    private final Models models;
    private final Cluster cluster;
    private final String name;
    private final Settings settings;

    SharedModel(Models models, String name, Settings settings) {
        this.models = models;
        this.cluster = models.cluster;
        this.name = name;
        this.settings = settings;
    }

    /** Returns a view of the same model whose calls have this trust. The default is {@link Trust#SAMPLES}. */
    public SharedModel withTrust(Trust trust) {
        return new SharedModel(
                models, name, new Settings(requireNonNull(trust, "trust is null"), settings.smooth(), settings.pace()));
    }

    /**
     * Returns a view of the same model that smooths, or does not, which is the default. With smoothing, {@link #average} keeps a running
     * mean of the posted copies, and {@link #finish} contributes that mean instead of the last copy. Use it if the members' data differ:
     * otherwise the final model leans towards those who finish last. The mean takes four bytes for each value.
     */
    public SharedModel withSmoothing(boolean smooth) {
        return new SharedModel(models, name, new Settings(settings.trust(), smooth, settings.pace()));
    }

    /**
     * Returns a view of the same model whose {@link #average} first waits until every other trainer has posted since the last call. Use
     * it if some members would finish long before others, whom their models would then hold back.
     *
     * @param limit the longest wait of one call, up to 30 days; zero, the default, for none. A trainer that misses it is not awaited
     *     again until it posts
     * @throws IllegalArgumentException if the limit is out of range
     */
    public SharedModel withPace(Duration limit) {
        return new SharedModel(models, name, new Settings(settings.trust(), settings.smooth(), checkLimit(limit)));
    }

    private static Duration checkLimit(Duration limit) {
        if (requireNonNull(limit, "limit is null").isNegative() || limit.compareTo(LONGEST_WAIT) > 0) {
            throw new IllegalArgumentException("limit is " + limit + ": must be from zero to 30 days");
        }
        return limit;
    }

    private static void checkMinMembers(int minMembers) {
        if (minMembers < 1 || minMembers > MAX_FINAL_MEMBERS) {
            throw new IllegalArgumentException("minMembers is " + minMembers + ": must be 1 to " + MAX_FINAL_MEMBERS);
        }
    }

    /** Returns the model's name. */
    public String name() {
        return name;
    }

    /**
     * Begins or resumes this member's training. It waits for the other trainers, and returns the model to train: this member's last post,
     * or else a peer's, or else the one given. Peers are tried by falling age; with {@link Trust#NONE}, the highest age comes last.
     * A trainer whose member has restarted gets its {@linkplain InitialModel#calls count of calls} and its weight back from its peers. It may
     * resume even if they have finished without it.
     *
     * <p>A live member counts from its first call with the same tensor names, types and shapes, and {@link #finish} waits for it from then
     * on. If this call fails or is cancelled, a member that has posted nothing stops counting.
     *
     * @param tensors the first weights, which should be equal on all members, or a checkpoint
     * @param limit how long to wait for other trainers, from zero to 30 days. A transfer takes its own time
     * @param minMembers how many members must take part, this one included; 1 to 256. A trainer that resumes does not wait for them
     * @return fails with {@link TooFewMembersException}, as {@link #fetch} does if peers have posted and none delivers, with
     *     {@link RunFinishedException} if the run has finished and this member has no part left in it, and with {@link IllegalStateException} if the
     *     member has not joined its cluster within the limit, the model is withdrawn or the member closes
     * @throws IllegalArgumentException if an argument is out of range, and as {@link #average} does
     * @throws IllegalStateException as {@link #average} does, which includes {@link RunFinishedException}
     */
    public CompletableFuture<InitialModel> start(Tensors tensors, Duration limit, int minMembers) {
        checkMinMembers(minMembers);
        return models.start(
                name, check(tensors, 0), new Starting.Terms(checkLimit(limit), minMembers, settings.trust()));
    }

    /**
     * Offers this member's copy to the others, and averages it with the latest offers of up to three random members.
     *
     * <p>Each copy counts by the samples that its member has reported, and outliers are clipped: see {@link Trust}. F64, F32, F16 and
     * BF16 tensors are averaged, with the precision of F32. Integer and Boolean tensors and the metadata come back unchanged. A peer is
     * left out if it has other tensors, NaN, or infinities in other places, or stops responding.
     *
     * <p>A copy's age is the number of samples that it, and the copies merged into it, have been trained on.
     *
     * @param samples how many samples the copy has been trained on since the last call; 0 or more
     * @return completes with the model to go on with, which is {@code tensors} if no peer took part
     * @throws IllegalArgumentException if a tensor has another floating-point type, NaN or a new infinity, or if names, types or
     *     shapes differ from this member's offer. The message names the tensor, and the offer stays as it was
     * @throws RunFinishedException if this member has called {@link #finish}, or begins after another has finished
     * @throws IllegalStateException if this member offers 64 other models
     */
    public CompletableFuture<Tensors> average(Tensors tensors, long samples) {
        return merge(tensors, samples, WirePrecision.EXACT).thenApply(Merge::tensors);
    }

    /** Does what {@link #average} does, with a choice of precision, and reports who took part. Cancelling it ends the pulls. */
    public CompletableFuture<Merge> merge(Tensors tensors, long samples, WirePrecision precision) {
        requireNonNull(precision, "precision is null");
        return models.merge(name, check(tensors, samples), samples, precision, settings);
    }

    /**
     * Ends this member's training, waits for the other trainers, and gives all the same weighted average of their last models.
     *
     * <p>The wait ends when no live member trains and {@code minMembers} wait, or when any waiting member's limit has passed. Meanwhile
     * this copy counts for those who train on. A member that calls too late gets the same model, without a part in it. Each side of a
     * network partition can make its own, unless {@code minMembers} is more than half of the trainers.
     *
     * <p>After a failure or a cancellation, the member may train on or call again. Others may have fetched its model by then.
     * After success, only the same call may be repeated.
     *
     * @param samples as for {@link #average}; 0 if the copy is that method's last result
     * @param limit how long to wait for other trainers, from zero to 30 days. Transfers take their own time
     * @param minMembers how many models the result must be made of, this one included; 1 to 256. Choose a majority of the trainers:
     *     with all of them, the loss of one fails the call
     * @return fails with {@link TooFewMembersException}, as {@link #fetch} does if no holder of the final model delivers it, and with
     *     {@link IllegalStateException} if the model is withdrawn or the member closes
     * @throws IllegalArgumentException if an argument is out of range, and as {@link #average} does
     * @throws RunFinishedException if another closing call of this member is under way, or has succeeded with another copy
     */
    public CompletableFuture<FinalModel> finish(Tensors tensors, long samples, Duration limit, int minMembers) {
        checkMinMembers(minMembers);
        return models.finish(
                name,
                check(tensors, samples),
                samples,
                new Finishing.Terms(checkLimit(limit), minMembers, settings.trust(), settings.smooth()));
    }

    /** Returns what {@link #finish} has given this member, until the model is withdrawn. */
    public Optional<FinalModel> finalModel() {
        return models.finalModel(name);
    }

    private static LocalModel.Checked check(Tensors tensors, long samples) {
        requireNonNull(tensors, "tensors is null");
        if (samples < 0) {
            throw new IllegalArgumentException("samples is " + samples + ": must be 0 or more");
        }
        return LocalModel.Checked.of(tensors);
    }

    /**
     * Fetches the file that a member, which may be this one, has posted last, or its final model. Cancelling it ends the transfer.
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
     * Tells all members how a member's model did on this member's data. The score is a per-member value of this member,
     * and goes when its other values do. A member keeps the 1,024 scores that it has updated last.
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
        Offer offer = isSelf ? null : Facts.offer(LocalState.of(cluster).snapshot(), member, name);
        return offer != null ? offer.age() : own != null ? own.age() : 0;
    }

    /** Returns whether this member offers the model, and so holds it in memory. */
    public boolean isOffered() {
        return models.own(name) != null;
    }

    /** Returns what the live members offer, ordered by member. Immutable. */
    public List<Offer> offers() {
        return offers(cluster.state().snapshot());
    }

    List<Offer> offers(StateView view) {
        return cluster.members().stream()
                .filter(member -> member.status().live())
                .flatMap(member -> Stream.ofNullable(Facts.offer(view, member.name(), name)))
                .toList();
    }

    /** Returns the scores that all members have given, ordered by judge, metric and member. Immutable. */
    public List<Score> scores() {
        return Facts.scores(cluster.state().snapshot(), name, models::isLive);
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
