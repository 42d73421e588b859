package dev.hearsay.gossipsub.wire;

import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The first handler of every stream: agrees on a protocol, and hands the stream to that protocol's handler. */
final class Negotiator implements Stream.Handler {
    /** Makes the handler for the agreed protocol. An exception resets the stream. */
    @FunctionalInterface
    interface Next {
        Stream.Handler handlerFor(String protocol) throws IOException;
    }

    private final Multistream negotiation;
    private final Next next;
    private final Consumer<IOException> failed;

    Negotiator(Multistream negotiation, Next next, Consumer<IOException> failed) {
        this.negotiation = negotiation;
        this.next = next;
        this.failed = failed;
    }

    @Override
    public void readable(Stream stream) throws IOException {
        String protocol = negotiation.read(stream.in);
        if (protocol != null) {
            stream.handler = next.handlerFor(protocol);
            stream.handler.readable(stream);
        } else if (stream.ended) {
            throw new WireException("the peer closed the stream before a protocol was agreed");
        }
    }

    @Override
    public void closed(@Nullable IOException cause) {
        if (cause != null) {
            failed.accept(cause);
        }
    }
}
