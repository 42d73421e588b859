package dev.hearsay.learning;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.RequestException;
import dev.hearsay.learning.HeldVersions.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/**
 * One call of {@link SharedModel#merge}. It pulls the same block from all its peers, merges it, and goes on to the next. So it holds the
 * own model, the result and a few blocks, but never a peer's model. If a peer fails after the first block, the merge starts over without
 * it: a peer counts in the whole result or not at all. One thread at a time runs it.
 */
final class Averaging {
    private final Cluster cluster;
    private final LocalModel model;
    private final Version own;
    private final Layout layout;
    private final WirePrecision precision;
    private final SortedMap<String, String> skipped;
    private final CompletableFuture<Merge> result;
    private final List<Transfer> transfers = new ArrayList<>();
    private final float[] values;
    private final float[][] differences;
    private byte[] merged = {};
    private int block;

    Averaging(Cluster cluster, LocalModel model, Version own, WirePrecision precision, PeerChoice.Chosen chosen) {
        this.cluster = cluster;
        this.model = model;
        this.own = own;
        this.layout = own.layout();
        this.precision = precision;
        this.skipped = chosen.skipped();
        this.result = Models.newFuture(cluster);
        this.values = layout.newBuffer();
        this.differences = new float[chosen.peers().size()][values.length];
    }

    /** Starts to pull. The result waits for {@code announced}, which must not fail. */
    CompletableFuture<Merge> start(List<String> peers, CompletableFuture<?> announced) {
        pullFrom(peers);
        var unused = announced.thenRun(this::proceed);
        return result;
    }

    private void pullFrom(List<String> peers) {
        transfers.forEach(Transfer::cancel);
        transfers.clear();
        block = 0;
        for (String peer : peers) {
            transfers.add(new Transfer(cluster, peer, Pull.ofValues(model.name, precision, layout.hash()), own));
        }
    }

    /** Merges the blocks that have arrived, and then returns until the next one is there. */
    private void proceed() {
        try {
            while (!result.isDone() && !transfers.isEmpty() && block < layout.blocks()) {
                for (Transfer transfer : transfers) {
                    if (!transfer.ready().isDone()) {
                        var unused = transfer.ready().whenComplete((reply, failure) -> proceed());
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
        transfers.forEach(Transfer::cancel);
    }

    private void mergeBlock() {
        int count = layout.read(own.tensors().file, block, values);
        int asked = transfers.size();
        List<Double> lengths = new ArrayList<>();
        for (Transfer transfer : List.copyOf(transfers)) {
            try {
                lengths.add(takeDifference(transfer, differences[lengths.size()], count));
            } catch (RuntimeException e) {
                skip(transfer, e);
            }
        }
        if (transfers.isEmpty() || (transfers.size() < asked && block > 0)) {
            pullFrom(members());
            return;
        }
        double[] all = lengths.stream().mapToDouble(Double::doubleValue).toArray();
        MergeRule.add(values, count, differences, all, MergeRule.shares(ages()));
        if (merged.length == 0) {
            merged = own.tensors().file.clone();
        }
        layout.write(values, block++, merged);
    }

    private double takeDifference(Transfer transfer, float[] difference, int count) {
        Piece piece = transfer.take();
        if (piece.contentBytes() != layout.encodedBytes(block, precision)) {
            throw Piece.malformed();
        }
        layout.decode(piece.bytes, Piece.START, block, precision, difference);
        double length = MergeRule.subtract(difference, values, count);
        if (!Double.isFinite(length)) {
            layout.checkFinite(block, difference);
        }
        return length;
    }

    private void skip(Transfer transfer, RuntimeException cause) {
        transfer.cancel();
        transfers.remove(transfer);
        skipped.put(transfer.member, String.valueOf(cause.getMessage()));
        if (cause instanceof RequestException) {
            model.peers.onNoAnswer(transfer.member);
        } else if (cause instanceof IllegalArgumentException) {
            model.peers.onRefused(transfer.member, String.valueOf(cause.getMessage()));
        }
    }

    private void finish() {
        if (transfers.isEmpty()) {
            result.complete(new Merge(own.tensors(), own.age(), List.of(), skipped));
            return;
        }
        transfers.forEach(transfer -> model.peers.onMerged(transfer.member, transfer.first().version));
        long age = model.raiseAge(MergeRule.ageCap(ages()));
        result.complete(new Merge(new Tensors(merged, own.tensors().header), age, members(), skipped));
    }

    private List<String> members() {
        return transfers.stream().map(transfer -> transfer.member).toList();
    }

    /** Returns the peers' ages, followed by the own. */
    private long[] ages() {
        return LongStream.concat(
                        transfers.stream().mapToLong(transfer -> transfer.first().age), LongStream.of(own.age()))
                .toArray();
    }
}
