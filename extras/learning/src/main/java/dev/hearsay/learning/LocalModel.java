package dev.hearsay.learning;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.StateView;
import dev.hearsay.api.internal.LocalState;
import dev.hearsay.api.internal.NodeTime;
import dev.hearsay.learning.HeldVersions.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A model that this member offers: its versions, its age, its stage, and what it remembers of its peers. Thread-safe. */
final class LocalModel {
    private static final Logger log = LoggerFactory.getLogger(LocalModel.class);

    final String name;
    final HeldVersions versions;
    final PeerChoice peers;
    final Pace pace;

    private final Cluster cluster;
    private long age;
    private long samples;
    private long calls;
    private int posts;
    private boolean withdrawn;
    private @Nullable RunningMean mean;
    private @Nullable Finishing finishing;
    private @Nullable FinalModel finalModel;

    /** Of the model in the latest closing call, to recognize a repetition. */
    private long closingChecksum = -1;

    /** Counts down, so that a placeholder's id differs from that of every post. */
    private int placeholderNumber;

    private volatile boolean unannounced;

    /** Whether a start has succeeded, so that the trainers have met once. */
    volatile boolean started;

    /** What each listed member has last announced. A restart deletes a member's facts, but not this. */
    private Map<String, Progress> progress = Map.of();

    LocalModel(Cluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        this.versions = new HeldVersions(cluster.feature(NodeTime.class)::nanoTime);
        this.pace = new Pace(cluster);
        this.peers = new PeerChoice(cluster, name);
    }

    /** A model that is fit to be offered. */
    record Checked(Tensors tensors, Layout layout, long checksum, List<Integer> blocksWithInfinity) {
        /** Reads all values, and throws {@link IllegalArgumentException} if they cannot be averaged. */
        static Checked of(Tensors tensors) {
            Layout layout = new Layout(tensors.header);
            float[] values = layout.newBuffer();
            List<Integer> blocksWithInfinity = new ArrayList<>();
            for (int block = 0; block < layout.blocks(); block++) {
                int count = layout.read(tensors.file, block, values);
                if (!Double.isFinite(MergeRule.squares(values, count))) {
                    layout.check(block, i -> Float.isNaN(values[i]), i -> "contains NaN");
                    blocksWithInfinity.add(block);
                }
            }
            CRC32C checksum = new CRC32C();
            checksum.update(tensors.file);
            return new Checked(tensors, layout, checksum.getValue(), blocksWithInfinity);
        }

        /** A mask has its infinities from the start. One that appears later is an overflow. */
        void checkNoNewInfinity(Version previous) {
            for (int block : blocksWithInfinity) {
                float[] values = layout.newBuffer();
                float[] before = layout.newBuffer();
                layout.read(tensors.file, block, values);
                previous.layout().read(previous.tensors().file, block, before);
                layout.check(
                        block,
                        i -> Float.isInfinite(values[i]) && values[i] != before[i],
                        i -> "contains " + values[i] + " where the last post had " + before[i]
                                + ": training has diverged");
            }
        }
    }

    /** The new version, and a future that completes when this member lists the model. It does not fail. */
    record Posted(Version version, CompletableFuture<?> listed) {}

    /** Returns this member's last post. If there is none, it offers the model as a placeholder, and returns that. */
    synchronized Version open(Checked model) {
        settle();
        Version previous = versions.current();
        if (previous != null && !previous.placeholder()) {
            checkTraining(previous);
            checkLayout(model, previous);
            return previous;
        }
        long id = (long) --placeholderNumber << Integer.SIZE | model.checksum;
        return announce(new Version(id, 0, 0, Stage.TRAINING, model.tensors, model.layout, true))
                .version();
    }

    private void checkTraining(Version own) {
        if (own.stage() != Stage.TRAINING) {
            throw new RunFinishedException(name, cluster.self().name(), own.stage());
        }
    }

    void checkLayout(Checked model, Version own) {
        if (own.layout().hash() != model.layout.hash()) {
            throw new IllegalArgumentException(Layout.difference(model.tensors.header, own.tensors().header)
                    + ": this member offers '" + name + "' with other tensors. Withdraw it, or use another name");
        }
    }

    /** Returns how many copies this member has posted for averaging. */
    synchronized long calls() {
        return calls;
    }

    /** Notes how far the other trainers have come. */
    synchronized void rememberProgress() {
        StateView view = LocalState.of(cluster).snapshot();
        Map<String, Progress> latest = new HashMap<>();
        for (ClusterMember member : cluster.members()) {
            Progress stated = Facts.progress(view, member.name(), name);
            latest.put(
                    member.name(),
                    stated.equals(Progress.NONE) ? progress.getOrDefault(member.name(), stated) : stated);
        }
        progress = latest;
    }

    synchronized Progress progressOf(String member) {
        return finalModel != null && finalModel.members().contains(member)
                ? Progress.NONE
                : progress.getOrDefault(member, Progress.NONE);
    }

    /** Goes on where this member's previous process has stopped, unless this one has posted meanwhile. */
    synchronized void resume(Progress earlier) {
        if (calls == 0) {
            calls = earlier.calls();
            samples = earlier.samples();
        }
    }

    /** Makes a model this member's offer, and announces it. */
    synchronized Posted post(Checked model, long newSamples, boolean smooth, Stage stage) {
        settle();
        Version previous = versions.current();
        if (previous != null) {
            checkTraining(previous);
            checkLayout(model, previous);
            model.checkNoNewInfinity(previous);
        }
        rememberProgress();
        calls += stage == Stage.TRAINING ? 1 : 0;
        age = saturatedSum(age, newSamples);
        samples = saturatedSum(samples, newSamples);
        if (smooth && newSamples > 0) {
            mean = mean == null ? new RunningMean(model.layout) : mean;
            mean.add(model, newSamples);
        }
        Checked offered = smooth && stage == Stage.WAITING && mean != null ? mean.applyTo(model) : model;
        return offer(offered.tensors, offered.layout, offered.checksum, stage);
    }

    private static long saturatedSum(long one, long other) {
        return one + other < 0 ? Long.MAX_VALUE : one + other;
    }

    /** Starts the closing call. A repetition with the same model gets the final model, if there is one. */
    synchronized CompletableFuture<FinalModel> finish(Checked model, long newSamples, Finishing.Terms terms) {
        boolean repeated = model.checksum == closingChecksum;
        if (repeated && finalModel != null) {
            return finalModel.members().size() >= terms.minMembers()
                    ? CompletableFuture.completedFuture(finalModel)
                    : CompletableFuture.failedFuture(
                            new TooFewMembersException(terms.minMembers(), finalModel.members(), finalModel.skipped()));
        }
        Finishing call = new Finishing(
                cluster, this, post(model, repeated ? 0 : newSamples, terms.smooth(), Stage.WAITING), terms);
        closingChecksum = model.checksum;
        finishing = call;
        call.start();
        return call.result;
    }

    /** Offers the final model, unless the call has been cancelled meanwhile. */
    synchronized void onFinal(Finishing call, Checked model, FinalModel made) {
        if (!withdrawn && !call.result.isDone()) {
            finalModel = made;
            mean = null;
            offer(model.tensors, model.layout, model.checksum, Stage.FINISHED);
        }
    }

    /** Forgets a closing call that has ended. If it got no final model, the member counts as training again. */
    synchronized void settle() {
        Version current = versions.current();
        if (finishing != null && finishing.result.isDone()) {
            finishing = null;
            if (finalModel == null && current != null && !withdrawn) {
                offer(current.tensors(), current.layout(), Integer.toUnsignedLong(current.checksum()), Stage.TRAINING);
            }
        }
    }

    /** Stops all announcements, and returns the closing call that must be ended, if any. */
    synchronized @Nullable Finishing withdraw() {
        withdrawn = true;
        return finishing;
    }

    synchronized boolean isWithdrawn() {
        return withdrawn;
    }

    synchronized @Nullable FinalModel finalModel() {
        return finalModel;
    }

    synchronized Standing standing(String sender, boolean enlists) {
        Version current = versions.current();
        if (finalModel != null && current != null) {
            return new Standing(
                    Standing.Role.FINISHED, Trust.ALL, current.checksum(), finalModel.members(), finalModel.skipped());
        }
        return finishing == null ? Standing.ABSENT : finishing.answer(sender, enlists);
    }

    private Posted offer(Tensors tensors, Layout layout, long checksum, Stage stage) {
        posts = posts % Integer.MAX_VALUE + 1;
        // A restarted member counts from 1 again. The checksum keeps a transfer from going on with that process's
        // model.
        return announce(
                new Version((long) posts << Integer.SIZE | checksum, age, samples, stage, tensors, layout, false));
    }

    private Posted announce(Version version) {
        Version previous = versions.current();
        versions.post(version);
        CompletableFuture<?> announced = Facts.announce(cluster.state(), name, version, calls)
                .handle((done, failure) -> {
                    if (failure != null && !unannounced) {
                        log.warn("Other members may not see model '{}': {}", name, failure.toString());
                    }
                    unannounced = failure != null;
                    return true;
                });
        return new Posted(version, previous == null ? announced : CompletableFuture.completedFuture(true));
    }

    /** Takes over the age of the peers that were merged if that is higher, and returns the own age. */
    synchronized long raiseAge(long merged) {
        age = Math.max(age, merged);
        return age;
    }
}
