package dev.hearsay.learning;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.Refusals;
import java.util.concurrent.CompletableFuture;

/** Fetches the file of one member's offer. */
final class Download {
    private final Transfer transfer;
    private final CompletableFuture<Tensors> result;
    private byte[] file = {};
    private int part;

    private Download(Transfer transfer, CompletableFuture<Tensors> result) {
        this.transfer = transfer;
        this.result = result;
    }

    static CompletableFuture<Tensors> start(Cluster cluster, String member, String model) {
        Download download = new Download(
                new Transfer(cluster, member, Pull.ofFile(model), null, Transfer.WINDOW), Models.newFuture(cluster));
        download.proceed();
        return download.result;
    }

    /** Copies the parts that have arrived, and then returns until the next one is there. */
    private void proceed() {
        try {
            while (!result.isDone()) {
                if (!transfer.ready().isDone()) {
                    var _ = transfer.ready().whenComplete((reply, failure) -> proceed());
                    return;
                }
                add(transfer.take());
            }
        } catch (IllegalArgumentException unusable) {
            result.completeExceptionally(Refusals.of(unusable));
        } catch (RuntimeException | OutOfMemoryError e) {
            result.completeExceptionally(e);
        }
        transfer.cancel();
    }

    private void add(Piece piece) {
        if (piece.contentBytes() != Piece.partBytes(piece.fileBytes, part)) {
            throw Piece.malformed();
        }
        if (part == 0) {
            file = new byte[piece.fileBytes];
        }
        System.arraycopy(piece.bytes, Piece.START, file, part * Piece.FILE_BYTES, piece.contentBytes());
        if (++part == Piece.partsOf(file.length)) {
            result.complete(Tensors.read(file));
        }
    }
}
