package dev.hearsay.learning;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.HearsayArgumentException;
import dev.hearsay.api.internal.HearsayNoSuchElementException;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.api.message.NoHandlerException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Pulls the pieces of one version of a member's offer, in order. The first piece fixes the version. Silence ends a transfer,
 * and size does not. One thread at a time may use it.
 */
final class Transfer {
    /** How many pieces are requested at a time. A guess: 2 MiB in flight fill 1 Gbit/s at a round trip of 16 ms. */
    static final int WINDOW = 4;

    private final String member;
    private final SilenceWatch watch;
    private final int window;
    private final Pull pull;
    private final HeldVersions.@Nullable Version own;
    private final Deque<CompletableFuture<byte[]>> requested = new ArrayDeque<>();
    private int nextIndex = 1;
    private @Nullable Piece first;

    /**
     * Requests the first piece.
     *
     * @param own what the values will be merged into; null if the file is wanted
     * @param window how many pieces to request at a time
     */
    Transfer(Cluster cluster, String member, Pull pull, HeldVersions.@Nullable Version own, int window) {
        this.watch = new SilenceWatch(cluster, member);
        this.window = window;
        this.member = member;
        this.pull = pull;
        this.own = own;
        requested.add(watch.request(pull));
    }

    /** Completes, possibly with a failure, when {@link #take} may be called. */
    CompletableFuture<?> ready() {
        return requested.element();
    }

    /** Returns the first piece, once it has been taken. */
    Piece first() {
        return requireNonNull(first);
    }

    /**
     * Returns the next piece, and requests further ones.
     *
     * @throws NoSuchElementException if the member offers no such model
     * @throws RuntimeException with the cause, if the piece did not come
     */
    Piece take() {
        Piece piece = check(reply());
        if (first == null) {
            first = piece;
        } else if (piece.version != first.version || piece.fileBytes != first.fileBytes) {
            throw Piece.malformed();
        }
        int pieces = own == null ? Piece.partsOf(piece.fileBytes) : own.layout().blocks();
        while (nextIndex < pieces && requested.size() < window) {
            requested.add(watch.request(pull.at(piece.version, nextIndex++)));
        }
        return piece;
    }

    void cancel() {
        requested.forEach(request -> request.cancel(false));
    }

    private byte[] reply() {
        try {
            return requested.remove().join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof NoHandlerException) {
                return new byte[] {Piece.NO_MODEL};
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private Piece check(byte[] reply) {
        int status = reply.length == 0 ? -1 : reply[0];
        if (status == Piece.NO_MODEL) {
            throw new HearsayNoSuchElementException(
                    Verdict.NOT_NOW, "member '" + member + "' offers no model '" + pull.model() + "'");
        }
        if (status == Piece.REPLACED) {
            throw new HearsayStateException(
                    Verdict.NOT_NOW, "member '" + member + "' replaced its model during the transfer");
        }
        if (status == Piece.OTHER_LAYOUT && own != null) {
            throw new HearsayArgumentException(
                    Verdict.REFUSED, Layout.difference(Piece.headerIn(reply), own.tensors().header));
        }
        return Piece.decode(reply);
    }
}
