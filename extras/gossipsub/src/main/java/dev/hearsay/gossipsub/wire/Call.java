package dev.hearsay.gossipsub.wire;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.node.Reply;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A request of ours, on a stream of its own: we send its bytes and finish, and the answer is all that comes back. */
public final class Call {
    private final String protocol;
    private final Bytes body;
    private final int maxAnswerBytes;
    private final Reply<Bytes> reply;
    private @Nullable Stream stream;
    private boolean over;

    Call(String protocol, Bytes body, int maxAnswerBytes, Reply<Bytes> reply) {
        this.protocol = protocol;
        this.body = body;
        this.maxAnswerBytes = maxAnswerBytes;
        this.reply = reply;
    }

    /** Fails the call with that cause, unless it is over. */
    public void fail(String cause) {
        if (!over) {
            over = true;
            if (stream != null) {
                stream.reset(new WireException(cause));
            }
            reply.failed(cause);
        }
    }

    boolean isOver() {
        return over;
    }

    void start(Muxer muxer) {
        try {
            Stream opened = muxer.open();
            stream = opened;
            opened.handler = new Negotiator(
                    Multistream.proposing(List.of(protocol), opened.out),
                    agreed -> send(opened),
                    cause -> fail(Session.describe(cause)));
            opened.wake();
        } catch (WireException e) {
            fail(Session.describe(e));
        }
    }

    private Stream.Handler send(Stream opened) {
        // The peer may take long to answer, and the caller has a timeout.
        opened.mayIdle = true;
        opened.out.write(body);
        opened.finish();
        return new Stream.Handler() {
            @Override
            public void readable(Stream answer) throws WireException {
                if (answer.in.size() > maxAnswerBytes) {
                    throw new WireException(
                            "the answer has more than " + maxAnswerBytes + " bytes, which is the limit");
                }
                if (answer.ended && !over) {
                    over = true;
                    reply.done(Bytes.adopt(answer.in.take(answer.in.size())));
                }
            }

            @Override
            public void closed(@Nullable IOException cause) {
                if (cause != null) {
                    fail(cause instanceof Muxer.Reset ? "the peer refused the request" : Session.describe(cause));
                }
            }
        };
    }
}
