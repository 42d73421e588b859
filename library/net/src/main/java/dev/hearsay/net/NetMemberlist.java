package dev.hearsay.net;

import dev.hearsay.api.Delegate;
import dev.hearsay.api.MemberlistCluster;
import dev.hearsay.api.internal.HearsayArgumentException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.Identity;
import dev.hearsay.node.callback.DropOldest;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.runtime.Endpoints;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.wire.Limits;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A node over real sockets in a pool of programs on bare memberlist. It adds user messages and metadata to
 * {@link NetCluster}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The second future of a whenComplete is of no use to anybody.
public final class NetMemberlist extends NetCluster implements MemberlistCluster {
    private static final int EVENT_BYTES = 64;

    /** Messages on their way over streams, by number; on the loop. */
    private final Map<Long, CompletableFuture<Void>> sending = new HashMap<>();

    private long lastSending;
    private final ListenerQueue<Event> heard;

    private NetMemberlist(NodeResources resources) {
        super(resources);
        Delegate delegate = Objects.requireNonNull(resources.settings().delegate, "delegate");
        heard = new ListenerQueue<>(
                event -> tell(delegate, event),
                missed -> LoggerFactory.getLogger(NetMemberlist.class)
                        .warn("the slow delegate has missed {} messages and states", missed),
                new DropOldest<>(NetMemberlist::weight, () -> HeapShare.fitStreams(Delegate.MAX_PENDING_BYTES)),
                context().callbacks(),
                listenerDropped,
                () -> {});
    }

    /**
     * Starts a node; blocks until its ports are bound.
     *
     * @throws dev.hearsay.HearsayException if an address cannot be resolved or bound
     * @throws IllegalArgumentException if a setting breaks its rule; the message names setting, value and rule
     */
    public static NetCluster start(NodeSettings settings) {
        return start(settings, NetMemberlist::new);
    }

    @Override
    public CompletableFuture<Void> broadcast(byte[] content) {
        Bytes bytes = Bytes.of(content);
        return inPacket(bytes, (node, now, out) -> node.broadcast(null, bytes, now, out));
    }

    @Override
    public CompletableFuture<Void> broadcast(String key, byte[] content) {
        Objects.requireNonNull(key, "key is null");
        Bytes bytes = Bytes.of(content);
        return inPacket(bytes, (node, now, out) -> node.broadcast(key, bytes, now, out));
    }

    @Override
    public CompletableFuture<Void> send(String member, byte[] content) {
        Bytes bytes = Bytes.of(content);
        Address to = addressOf(member);
        if (to == null) {
            return CompletableFuture.failedFuture(unknown(member));
        }
        return inPacket(bytes, (node, now, out) -> node.sendUser(to, bytes, now, out));
    }

    @Override
    public CompletableFuture<Void> sendReliably(String member, byte[] content) {
        Bytes bytes = Bytes.of(content);
        Address to = addressOf(member);
        if (to == null) {
            return CompletableFuture.failedFuture(unknown(member));
        }
        if (content.length > Limits.USER_MESSAGE_BYTES) {
            return CompletableFuture.failedFuture(tooLong(content.length, Limits.USER_MESSAGE_BYTES));
        }
        CompletableFuture<Void> result = context().promises().make();
        driver.command(() -> {
            long number = ++lastSending;
            sending.put(number, result);
            driver.turn((node, now, out) -> node.sendUserReliably(number, to, bytes, now, out));
        });
        return result;
    }

    @Override
    public CompletableFuture<Void> meta(Bytes meta) {
        Objects.requireNonNull(meta, "meta is null");
        Identity.checkMeta(meta);
        return updateMeta(meta);
    }

    @Override
    public CompletableFuture<Void> tags(Map<String, String> tags) {
        return MemberlistCluster.super.tags(tags);
    }

    @Override
    protected void onUpper(Event event) {
        switch (event) {
            case Event.UserMessage _, Event.RemoteState _ -> heard.offer(event);
            case Event.UserMessageSent sent -> {
                CompletableFuture<Void> result = sending.remove(sent.number());
                if (result != null) {
                    context().promises().complete(result, null);
                }
            }
            case Event.UserMessageFailed failed -> {
                CompletableFuture<Void> result = sending.remove(failed.number());
                if (result != null) {
                    String detail = failed.detail().isEmpty() ? "" : ": " + failed.detail();
                    context()
                            .promises()
                            .fail(result, new SendException(failed.failure().text() + detail));
                }
            }
            default -> {}
        }
    }

    private void tell(Delegate delegate, Event event) {
        if (event instanceof Event.UserMessage message) {
            delegate.onMessage(this, message.content().toArray());
        } else if (event instanceof Event.RemoteState state) {
            delegate.onRemoteState(this, state.content().toArray(), state.join());
        }
    }

    /** Returns an event's weight in the queue, which is above zero even without content. */
    private static long weight(Event event) {
        long content = event instanceof Event.UserMessage message
                ? message.content().length()
                : event instanceof Event.RemoteState state ? state.content().length() : 0;
        return EVENT_BYTES + content;
    }

    /** Sends content that must fit into a packet. Only the loop knows the limit. */
    private CompletableFuture<Void> inPacket(Bytes content, NodeLoop.Input send) {
        CompletableFuture<Void> result = context().promises().make();
        driver.command(() -> driver.turn((node, now, out) -> {
            int most = node.maxUserMessage();
            if (content.length() > most) {
                context().promises().fail(result, tooLong(content.length(), most));
            } else {
                send.apply(node, now, out);
                context().promises().complete(result, null);
            }
        }));
        return result;
    }

    private @Nullable Address addressOf(String member) {
        Objects.requireNonNull(member, "member is null");
        return member(member).map(known -> Endpoints.toAddress(known.address())).orElse(null);
    }

    private static IllegalArgumentException unknown(String member) {
        return new HearsayArgumentException(Verdict.NOT_NOW, "no member is named '" + member + "'");
    }

    private static IllegalArgumentException tooLong(int bytes, int most) {
        return new HearsayArgumentException(
                Verdict.REFUSED,
                "message has " + bytes + " bytes: must be at most " + most
                        + (most < Limits.USER_MESSAGE_BYTES
                                ? " to fit into a packet; longer ones go with sendReliably"
                                : ""));
    }
}
