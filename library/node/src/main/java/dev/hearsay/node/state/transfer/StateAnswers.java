package dev.hearsay.node.state.transfer;

import dev.hearsay.core.StreamMessage.StateExchange;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.merge.Chunks;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.link.Link;
import dev.hearsay.node.link.LinkCount;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.state.transfer.TransferCodec.Head;
import dev.hearsay.node.state.transfer.TransferCodec.Purpose;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Answers the requests about shared state that come over links. On the loop.
 *
 * <p>A short request can ask for a whole chunk, and a thousand newcomers may ask at once. So such requests wait while the
 * replies to earlier ones do. Their links keep answering pings, and nothing times out.
 */
final class StateAnswers {
    /** Half of the room that links have for shared state. The rest is for this member's own requests. */
    private static final int MAX_REPLY_BYTES = 16 * Chunks.BYTES;

    /** Further requests need a stream. A guess. */
    private static final int MAX_WAITING_BYTES = 4 << 20;

    private static final int WAITING_OVERHEAD_BYTES = 256;

    private record Waiting(Link link, long number, StateFrame request, int bytes) {}

    private final Links links;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long replyBytes;

    StateAnswers(Links links) {
        this.links = links;
    }

    void onRequest(Link link, long number, Frame frame) {
        StateExchange message = TransferCodec.decode(frame);
        if (message == null) {
            links.counters.add(LinkCount.LINK_FRAMES_DROPPED, 1);
            decline(link, Purpose.NO_ANSWER, number);
        } else if (bringsEntries(message.frame()) || (waiting.isEmpty() && replyBytes < MAX_REPLY_BYTES)) {
            answer(link, number, message.frame());
        } else if (waitingBytes >= MAX_WAITING_BYTES || links.isCrowded()) {
            decline(link, Purpose.NO_ROOM, number);
        } else {
            waiting.add(new Waiting(link, number, message.frame(), WAITING_OVERHEAD_BYTES + frame.body().length));
            count(waiting.getLast(), 1);
        }
    }

    private static boolean bringsEntries(StateFrame request) {
        return request instanceof StateFrame.Offer || request instanceof StateFrame.Relayed;
    }

    private void count(Waiting request, int sign) {
        waitingBytes += (long) sign * request.bytes;
        request.link.carry(sign);
    }

    private void answer(Link link, long number, StateFrame request) {
        links.loop.turn((node, now, out) -> {
            if (!node.state().answer(request, true, reply -> send(link, number, reply), now, out)) {
                decline(link, Purpose.NO_ANSWER, number);
            }
        });
    }

    private void send(Link link, long number, StateExchange reply) {
        Frame frame = TransferCodec.encode(
                new Head(Purpose.REPLY, number), reply, links.loop.wire().compress());
        if (frame != null) {
            int bytes = frame.body().length;
            frame.whenDequeued(() -> onSent(bytes));
            if (link.send(frame)) {
                replyBytes += bytes;
                return;
            }
        }
        decline(link, Purpose.NO_ROOM, number);
    }

    private void onSent(int bytes) {
        replyBytes -= bytes;
        if (!waiting.isEmpty()) {
            links.loop.command(this::answerNext);
        }
    }

    /** Answers one at a time, so that the loop is free in between. */
    private void answerNext() {
        if (!waiting.isEmpty() && replyBytes < MAX_REPLY_BYTES) {
            Waiting next = waiting.remove();
            count(next, -1);
            answer(next.link, next.number, next.request);
            links.loop.command(this::answerNext);
        }
    }

    void decline(Link link, Purpose why, long number) {
        if (!link.send(new Head(why, number).frame(Frame.EMPTY))) {
            // The asker would wait for ever. This may be inside a turn, in which receivers must not be called.
            links.loop.command(() -> link.fail("it has no room for an answer about shared state"));
        }
    }

    void onDown(Link link) {
        waiting.removeIf(request -> {
            if (request.link == link) {
                count(request, -1);
            }
            return request.link == link;
        });
    }
}
