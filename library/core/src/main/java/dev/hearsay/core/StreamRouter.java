package dev.hearsay.core;

import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.membership.Member;

/** Routes what comes over streams to its component, and decides nothing itself. */
record StreamRouter(Node node) {
    /** Routes the failure of a stream that this node opened. */
    void onFailed(long stream, StreamFailure failure, String detail, long now, Outbox out) {
        if (node.detector.owns(stream)) {
            node.detector.onStreamFailed(stream, failure, now, out);
        } else if (node.guards.owns(stream)) {
            node.guards.onFailed(stream, failure, now, out);
        } else if (node.userMessages.owns(stream)) {
            node.userMessages.onStreamFailed(stream, failure, detail, out);
        } else if (node.state.owns(stream)) {
            node.state.onStreamFailed(stream, failure, now, out);
        } else {
            node.antiEntropy.onFailed(stream, failure, detail, out);
        }
    }

    /** Routes what peers ask over streams. */
    void onRequest(long stream, StreamMessage message, long now, Outbox out) {
        switch (message) {
            case StreamMessage.PushPull state -> node.antiEntropy.onRequest(stream, state, now, out);
            case StreamMessage.Digest digest -> node.antiEntropy.onDigestRequest(stream, digest, out);
            case StreamMessage.Delta delta -> node.antiEntropy.onDeltaRequest(stream, delta, now, out);
            case StreamMessage.StreamPing request -> node.responder.onStreamPing(stream, request.ping(), out);
            case StreamMessage.StreamAck _ -> node.counters.count(Counter.STREAMS_UNEXPECTED);
            case StreamMessage.StreamUser user -> {
                // A stream does not name its sender, and the layer above does not care.
                node.router.onPacket(node.membership.self().address(), user.message(), now, out);
            }
            case StreamMessage.Guard guard -> node.guards.onRequest(stream, guard, now, out);
            case StreamMessage.StateExchange state -> node.state.onRequest(stream, state.frame(), now, out);
            case StreamMessage.Refusal _ -> node.counters.count(Counter.STREAMS_UNEXPECTED);
        }
    }

    /** Routes what comes back on streams that this node opened. */
    void onReply(long stream, StreamMessage message, long now, Outbox out) {
        switch (message) {
            case StreamMessage.PushPull state -> {
                if (exchanged(stream, "a push/pull", now, out)) {
                    node.antiEntropy.onReply(stream, state, now, out);
                }
            }
            case StreamMessage.Digest digest -> {
                if (exchanged(stream, "a digest", now, out)) {
                    node.antiEntropy.onDigestReply(stream, digest, out);
                }
            }
            case StreamMessage.Delta delta -> {
                if (exchanged(stream, "a delta", now, out)) {
                    node.antiEntropy.onDeltaReply(stream, delta, now, out);
                }
            }
            case StreamMessage.StreamPing _ -> unexpected(stream, "a ping instead of an answer", now, out);
            case StreamMessage.StreamAck ack -> {
                if (node.detector.owns(stream)) {
                    Member target = node.detector.target(ack.sequence());
                    node.detector.onStreamAck(ack, now, out);
                    if (target != null) {
                        node.state.onStreamAck(target.name(), now, out);
                    }
                } else {
                    unexpected(stream, "an ack instead of a push/pull", now, out);
                }
            }
            case StreamMessage.StreamUser _ -> unexpected(stream, "a user message instead of an answer", now, out);
            case StreamMessage.Guard _ -> unexpected(stream, "a guard instead of an answer", now, out);
            case StreamMessage.StateExchange state -> {
                if (node.state.owns(stream)) {
                    node.state.onReply(stream, state.frame(), now, out);
                } else {
                    unexpected(stream, "shared state instead of an answer", now, out);
                }
            }
            case StreamMessage.Refusal refusal -> onFailed(stream, StreamFailure.DENIED, refusal.reason(), now, out);
        }
    }

    /** Returns whether the stream may belong to anti-entropy. If not, counts the reply as unexpected. */
    private boolean exchanged(long stream, String what, long now, Outbox out) {
        if (node.guards.owns(stream)) {
            unexpected(stream, what + " instead of silence", now, out);
            return false;
        }
        if (node.detector.owns(stream) || node.userMessages.owns(stream) || node.state.owns(stream)) {
            node.counters.count(Counter.STREAMS_UNEXPECTED);
            return false;
        }
        return true;
    }

    private void unexpected(long stream, String detail, long now, Outbox out) {
        node.counters.count(Counter.STREAMS_UNEXPECTED);
        onFailed(stream, StreamFailure.MALFORMED, detail, now, out);
    }
}
