package dev.hearsay.learning;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.RequestException;
import dev.hearsay.learning.HeldVersions.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * Computes one average. It pulls the same block from all its sources, merges it, and goes on to the next. So it holds the own model, the
 * result and a few blocks, but never a peer's model. One thread at a time runs it.
 *
 * <p>It starts over for two reasons. A source that fails must count in the whole result or not at all. And an outlier is known only after
 * the last block, so one further pass clips it.
 *
 * <p>In training, differences are measured from the own model. The final model is for all members, so the own model is one source among
 * others, and differences are measured from their median.
 */
final class Averaging {
    /** How many pieces are requested at a time from all sources, though at least one from each. */
    private static final int PIECES_IN_FLIGHT = PeerChoice.PEERS * Transfer.WINDOW;

    /** Cancelling it ends the pulls. */
    final CompletableFuture<Merge> result;

    private final Cluster cluster;
    private final LocalModel model;
    private final Version own;
    private final Layout layout;
    private final Method method;
    private final SortedMap<String, String> skipped = new TreeMap<>();
    private final CompletableFuture<?> listed;
    private final List<Source> sources = new ArrayList<>();
    private final float[] values;
    private final float[] move;
    private final byte[] origin;
    private int window;
    private byte[] merged = {};
    private double moveSquares;
    private boolean clippingChosen;
    private int block;

    /** How to average. */
    record Method(WirePrecision precision, Trust trust, boolean isFinal) {}

    private final class Source {
        final Offer offer;
        final float[] difference = layout.newBuffer();
        Transfer transfer;
        double squares;
        double clipping = 1;

        Source(Offer offer) {
            this.offer = offer;
            this.transfer = pull(offer);
        }
    }

    Averaging(Cluster cluster, LocalModel model, LocalModel.Posted posted, Method method) {
        this.cluster = cluster;
        this.model = model;
        this.own = posted.version();
        this.layout = own.layout();
        this.method = method;
        this.listed = posted.listed();
        this.result = Models.newFuture(cluster);
        this.values = layout.newBuffer();
        this.move = layout.newBuffer();
        this.origin = method.isFinal ? own.tensors().toBytes() : own.tensors().file;
    }

    void start(PeerChoice.Chosen chosen) {
        window = Math.max(
                1, PIECES_IN_FLIGHT / Math.max(PeerChoice.PEERS, chosen.peers().size()));
        skipped.putAll(chosen.skipped());
        chosen.peers().forEach(offer -> sources.add(new Source(offer)));
        var _ = listed.thenRun(this::proceed);
    }

    private Transfer pull(Offer offer) {
        Pull pull = Pull.ofValues(model.name, method.precision, layout.hash());
        return new Transfer(cluster, offer.member(), pull, own, window);
    }

    private void startOver() {
        block = 0;
        moveSquares = 0;
        for (Source source : sources) {
            source.transfer.cancel();
            source.transfer = pull(source.offer);
            source.squares = 0;
        }
    }

    /** Merges the blocks that have arrived, and then returns until the next one is there. */
    private void proceed() {
        try {
            while (!result.isDone() && !sources.isEmpty() && block < layout.blocks()) {
                for (Source source : sources) {
                    if (!source.transfer.ready().isDone()) {
                        var _ = source.transfer.ready().whenComplete((reply, failure) -> proceed());
                        return;
                    }
                }
                mergeBlock();
            }
            if (!result.isDone()) {
                finish();
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            result.completeExceptionally(e);
        }
        sources.forEach(source -> source.transfer.cancel());
    }

    private void mergeBlock() {
        int asked = sources.size();
        int count = takeDifferences();
        boolean sharesChanged = sources.size() < asked;
        if (block == layout.blocks() - 1 && (block == 0 || !sharesChanged)) {
            sharesChanged |= chooseClipping();
        }
        if (sources.isEmpty() || (sharesChanged && block > 0)) {
            startOver();
            return;
        }
        double[] shares = shares();
        Arrays.fill(move, 0);
        for (int i = 0; i < sources.size(); i++) {
            MergeRule.addScaled(move, sources.get(i).difference, shares[i] * sources.get(i).clipping, count);
        }
        moveSquares += MergeRule.squares(move, count);
        if (merged.length == 0) {
            merged = own.tensors().toBytes();
        }
        layout.read(origin, block, values);
        MergeRule.addScaled(values, move, 1, count);
        layout.write(values, block++, merged);
    }

    /** Takes the block from each source, subtracts the origin, and returns the number of values. */
    private int takeDifferences() {
        forEachSource(this::take);
        int count = layout.read(own.tensors().file, block, values);
        if (method.isFinal) {
            if (clips()) {
                MergeRule.medians(
                        sources.stream().map(source -> source.difference).toArray(float[][]::new), count, values);
            }
            layout.write(values, block, origin);
        }
        // Against exact values, the peers' rounding errors would pull each small step back.
        layout.round(block, method.precision, values);
        forEachSource(source -> {
            MergeRule.subtract(source.difference, values, count);
            source.squares += MergeRule.squares(source.difference, count);
            if (!Double.isFinite(source.squares)) {
                layout.checkDifference(block, source.difference);
            }
        });
        return count;
    }

    private void take(Source source) {
        Piece piece = source.transfer.take();
        if (piece.contentBytes() != layout.encodedBytes(block, method.precision)) {
            throw Piece.malformed();
        }
        layout.decode(piece.bytes, Piece.START, block, method.precision, source.difference);
    }

    /** Skips the sources for which the step throws. */
    private void forEachSource(Consumer<Source> step) {
        for (Source source : List.copyOf(sources)) {
            try {
                step.accept(source);
            } catch (RuntimeException e) {
                skip(source, e);
            }
        }
    }

    private void skip(Source source, RuntimeException cause) {
        String member = source.offer.member();
        source.transfer.cancel();
        sources.remove(source);
        skipped.put(member, String.valueOf(cause.getMessage()));
        if (cause instanceof RequestException) {
            model.peers.onNoAnswer(member);
        } else if (cause instanceof IllegalArgumentException) {
            model.peers.onRefused(member, String.valueOf(cause.getMessage()));
        }
    }

    /** It takes three models to tell which is the outlier. */
    private boolean clips() {
        return method.trust != Trust.ALL && sources.size() + (method.isFinal ? 0 : 1) >= 3;
    }

    /** Sets each source's clipping, once, and returns whether any is clipped. */
    private boolean chooseClipping() {
        if (clippingChosen || !clips()) {
            return false;
        }
        clippingChosen = true;
        double median = medianLength();
        // In training, clipping honest peers too gains accuracy on uneven data. But only an outlier is worth a second
        // pass.
        boolean clipsAll = !method.isFinal && layout.blocks() == 1;
        for (Source source : sources) {
            double length = Math.sqrt(source.squares);
            if (clipsAll ? length > median : MergeRule.isOutlier(length, median)) {
                source.clipping = median / length;
            }
        }
        return sources.stream().anyMatch(source -> source.clipping < 1);
    }

    private double medianLength() {
        return MergeRule.median(sources.stream()
                .mapToDouble(source -> Math.sqrt(source.squares))
                .toArray());
    }

    private double[] shares() {
        return MergeRule.shares(withOwn(source -> source.offer.samples, own.samples()), method.trust);
    }

    private void finish() {
        List<Offer> offers = sources.stream().map(source -> source.offer).toList();
        List<String> members = offers.stream().map(Offer::member).toList();
        String warning = method.isFinal ? null : model.peers.onCallEnded(offers, skipped);
        if (sources.isEmpty()) {
            result.complete(new Merge(own.tensors(), own.age(), members, skipped, warning));
            return;
        }
        if (clips() && Math.sqrt(moveSquares) > medianLength()) {
            shortenMove(medianLength() / Math.sqrt(moveSquares));
        }
        sources.forEach(source -> model.peers.onMerged(source.offer.member(), source.transfer.first().version));
        long age = model.raiseAge(MergeRule.secondHighest(ages()));
        result.complete(new Merge(new Tensors(merged, own.tensors().header), age, members, skipped, warning));
    }

    private void shortenMove(double factor) {
        for (int each = 0; each < layout.blocks(); each++) {
            int count = layout.read(origin, each, values);
            layout.read(merged, each, move);
            MergeRule.subtract(move, values, count);
            MergeRule.addScaled(values, move, factor, count);
            layout.write(values, each, merged);
        }
    }

    private long[] ages() {
        return withOwn(source -> source.transfer.first().age, own.age());
    }

    /** Returns a number for each source, followed by the own unless this member is a source itself. */
    private long[] withOwn(ToLongFunction<Source> number, long ownNumber) {
        LongStream theirs = sources.stream().mapToLong(number);
        return (method.isFinal ? theirs : LongStream.concat(theirs, LongStream.of(ownNumber))).toArray();
    }
}
