package dev.hearsay.gossipsub.wire;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.node.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The application's requests on one connection, in both directions, and how many of them run at once. */
final class Requests {
    private final Session session;
    private final int maxBytes;
    private final List<Call> running = new ArrayList<>();
    private final Set<Call> waiting = new LinkedHashSet<>();
    /** Their requests that hold a stream, or that the application still works on. */
    private final List<Answer> answers = new ArrayList<>();

    private boolean closed;

    Requests(Session session, int maxBytes) {
        this.session = session;
        this.maxBytes = maxBytes;
    }

    /** Returns the call, or null if {@link Bounds#MAX_WAITING_REQUESTS} wait already. */
    @Nullable Call send(String protocol, Bytes body, Reply<Bytes> reply) {
        if (waiting.size() == Bounds.MAX_WAITING_REQUESTS) {
            waiting.removeIf(Call::isOver);
        }
        if (waiting.size() == Bounds.MAX_WAITING_REQUESTS) {
            return null;
        }
        Call call = new Call(protocol, body, maxBytes(protocol), new Reply<>() {
            @Override
            public void done(@Nullable Bytes answer) {
                startWaiting();
                reply.done(answer);
            }

            @Override
            public void failed(String cause) {
                startWaiting();
                reply.failed(cause);
            }
        });
        waiting.add(call);
        startWaiting();
        return call;
    }

    private int maxBytes(String protocol) {
        return protocol.equals(PeerQuery.PROTOCOL) ? PeerQuery.MAX_BYTES : maxBytes;
    }

    private void startWaiting() {
        running.removeIf(Call::isOver);
        while (!closed && running.size() < Bounds.MAX_REQUESTS && !waiting.isEmpty()) {
            Call call = waiting.iterator().next();
            waiting.remove(call);
            if (!call.isOver()) {
                running.add(call);
                call.start(session.muxer());
            }
        }
    }

    /** Returns the handler for a request of theirs. */
    Stream.Handler accept(Stream stream, String protocol) throws WireException {
        answers.removeIf(answer -> answer.stream.closed && !answer.working);
        if (answers.size() == Bounds.MAX_REQUESTS) {
            throw session.refuse(DropReason.STREAM_LIMIT, "more than " + Bounds.MAX_REQUESTS + " requests at once");
        }
        Answer answer = new Answer(stream, protocol);
        answers.add(answer);
        return answer;
    }

    /** Fails the calls that have no stream yet. */
    void close(String cause) {
        closed = true;
        List.copyOf(waiting).forEach(call -> call.fail(cause));
    }

    private final class Answer implements Stream.Handler, Reply<Bytes> {
        private final Stream stream;
        private final String protocol;
        private boolean working;

        Answer(Stream stream, String protocol) {
            this.stream = stream;
            this.protocol = protocol;
        }

        @Override
        public void readable(Stream request) throws IOException {
            if (request.in.size() > maxBytes(protocol)) {
                throw session.refuse(
                        DropReason.OVERSIZED, "a request for " + protocol + " exceeds maxMessageBytes, " + maxBytes);
            }
            if (request.ended) {
                working = true;
                request.mayIdle = true;
                session.requested(protocol, Bytes.adopt(request.in.take(request.in.size())), this);
            }
        }

        @Override
        public void done(@Nullable Bytes answer) {
            working = false;
            if (!stream.closed) {
                stream.out.write(requireNonNull(answer));
                stream.finish();
            }
        }

        @Override
        public void failed(String cause) {
            working = false;
            stream.reset(new WireException(cause));
        }
    }
}
