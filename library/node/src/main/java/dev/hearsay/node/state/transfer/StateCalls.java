package dev.hearsay.node.state.transfer;

import dev.hearsay.core.StreamFailure;
import dev.hearsay.core.StreamMessage.StateExchange;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.link.Link;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.state.transfer.TransferCodec.Head;
import dev.hearsay.node.state.transfer.TransferCodec.Purpose;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends the core's requests about shared state over links, and gives it one reply or failure for each. On the loop.
 *
 * <p>A request may arrive twice. So if its link refuses it or breaks, it takes a stream, which also reaches a member that
 * does not list this one, and tells why a member cannot be reached. Only after a timeout would that be of no use.
 */
final class StateCalls implements Links.Receiver {
    /** A link that is quiet for so long gets a ping, and after twice as long its member counts as silent. */
    private static final long QUIET_NANOS = 450_000_000;

    private static final class Call {
        final long stream;
        final Member to;
        final StateExchange request;
        final Link link;
        Runnable cancelTimer = () -> {};

        Call(long stream, Member to, StateExchange request, Link link) {
            this.stream = stream;
            this.to = to;
            this.request = request;
            this.link = link;
        }
    }

    private final Links links;
    private final NodeLoop loop;
    private final StateAnswers answers;
    private final Map<Long, Call> open = new LinkedHashMap<>();

    StateCalls(Links links) {
        this.links = links;
        this.loop = links.loop;
        this.answers = new StateAnswers(links);
        links.listen(this);
    }

    /** Returns false if no link takes the request. */
    boolean send(long stream, Member to, StateExchange request) {
        Link link = links.forState(to.name());
        if (link == null) {
            return false;
        }
        Frame frame = TransferCodec.encode(
                new Head(Purpose.REQUEST, stream), request, loop.wire().compress());
        if (frame == null || !link.send(frame)) {
            return false;
        }
        Call call = new Call(stream, to, request, link);
        open.put(stream, call);
        link.carry(1);
        watch(call, false);
        return true;
    }

    /** A link takes nine seconds to fail, and another member may have the entries. */
    private void watch(Call call, boolean wasQuiet) {
        long signs = call.link.signsOfProgress();
        call.cancelTimer = loop.schedule(
                () -> {
                    boolean quiet = call.link.signsOfProgress() == signs;
                    if (quiet && wasQuiet) {
                        loop.turn((node, now, out) -> node.state().onSilent(call.stream));
                        return;
                    }
                    if (quiet) {
                        call.link.probe();
                    }
                    watch(call, quiet);
                },
                QUIET_NANOS);
    }

    @Override
    public void onFrame(Link link, Frame frame) {
        Head head = Head.read(frame.head());
        if (head.purpose() == Purpose.REQUEST) {
            answers.onRequest(link, head.number(), frame);
            return;
        }
        Call call = end(link, head.number());
        if (call == null) {
            return;
        }
        switch (head.purpose()) {
            case REPLY -> onReply(call, TransferCodec.decode(frame));
            case NO_ANSWER -> fail(call, StreamFailure.CLOSED);
            case REQUEST, NO_ROOM, UNKNOWN -> openStream(call);
        }
    }

    private void onReply(Call call, @Nullable StateExchange reply) {
        if (reply == null) {
            fail(call, StreamFailure.MALFORMED);
        } else {
            loop.turn((node, now, out) -> node.onStreamReply(call.stream, reply, now, out));
        }
    }

    @Override
    public void onDropped(Link link, byte[] bytes) {
        Head head = Head.read(bytes);
        if (head.purpose() == Purpose.REQUEST) {
            answers.decline(link, Purpose.NO_ROOM, head.number());
            return;
        }
        Call call = end(link, head.number());
        if (call != null) {
            openStream(call);
        }
    }

    @Override
    public void onDown(Link link, String reason) {
        answers.onDown(link);
        for (Call call : List.copyOf(open.values())) {
            if (end(link, call.stream) != null) {
                // A link can go down while the core's events are published.
                loop.command(() -> onLost(call));
            }
        }
    }

    private void onLost(Call call) {
        Member known = loop.member(call.to.name());
        if (known == null || !known.claimed().live() || !known.address().equals(call.to.address())) {
            fail(call, StreamFailure.UNREACHABLE);
        } else if (call.link.hasTimedOut()) {
            fail(call, StreamFailure.TIMEOUT);
        } else {
            openStream(call);
        }
    }

    /** Returns the call with that number, unless it has ended or belongs to another link. */
    private @Nullable Call end(Link link, long stream) {
        Call call = open.get(stream);
        if (call == null || call.link != link) {
            return null;
        }
        open.remove(stream);
        call.cancelTimer.run();
        link.carry(-1);
        return call;
    }

    private void openStream(Call call) {
        loop.turn((node, now, out) -> out.open(call.stream, call.to.address(), call.request));
    }

    private void fail(Call call, StreamFailure failure) {
        loop.turn((node, now, out) -> node.onStreamFailed(call.stream, failure, "", now, out));
    }
}
