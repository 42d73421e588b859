package dev.hearsay.gossipsub.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.wire.PeerQuery;
import dev.hearsay.gossipsub.wire.Session;
import dev.hearsay.node.runtime.LogLimit;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the application's requests, and runs its handlers off the loop. */
final class Requests {
    private static final Logger LOG = LoggerFactory.getLogger(Requests.class);
    private static final Pattern NAME = Pattern.compile("/[!-~]{1,254}");

    /** How many requests of one protocol are handled at once. */
    private static final int WIDTH = 4;

    private record Served(Peer.Handler handler, Lane lane) {}

    private final Context context;
    private final Map<String, Served> served = new ConcurrentHashMap<>();
    private final LogLimit failures = new LogLimit();

    Requests(Context context) {
        this.context = context;
    }

    /** Any thread. */
    void serve(String protocol, Peer.Handler handler) {
        check(protocol);
        Served entry = new Served(requireNonNull(handler, "handler is null"), new Lane(context.workers, WIDTH));
        if (served.putIfAbsent(protocol, entry) != null) {
            throw new IllegalStateException("protocol '" + protocol + "' has a handler already");
        }
        context.host.execute(() -> context.host.serve(protocol));
    }

    /** Any thread. */
    CompletableFuture<byte[]> request(PeerId to, String protocol, byte[] body, Duration timeout) {
        requireNonNull(to, "neighbor is null");
        check(protocol);
        context.checkSize("request", requireNonNull(body, "body is null").length);
        long nanos = TopicRules.timeout("timeout", timeout, Duration.ofDays(1), "a day")
                .toNanos();
        Bytes copy = Bytes.of(body);
        CompletableFuture<byte[]> response = context.futures.make();
        Reply<Bytes> reply = context.futures.reply(
                response, Bytes::toArray, Verdict.UNCONFIRMED, () -> "request " + protocol + " to " + to + " failed");
        context.host.execute(() -> context.host.request(to, protocol, copy, nanos, reply));
        return response;
    }

    /** On the loop. A full lane refuses the request and never pauses reading, so requests cannot hold up gossip. */
    void requested(PeerId from, String protocol, Bytes body, Reply<Bytes> answer) {
        Served entry = served.get(protocol);
        if (entry == null) {
            answer.failed("no handler");
        } else if (entry.lane().isCrowded()
                || !entry.lane().offer(body.length(), () -> handle(entry.handler(), from, protocol, body, answer))) {
            context.router.count(DropReason.REQUEST_QUEUE_FULL);
            answer.failed("too many requests are waiting");
        }
    }

    /** Runs on a worker. */
    private void handle(Peer.Handler handler, PeerId from, String protocol, Bytes body, Reply<Bytes> answer) {
        try {
            byte[] response = handler.handle(from, body.toArray());
            if (response == null) {
                context.host.execute(() -> answer.failed("the handler refused"));
                return;
            }
            context.checkSize("response", response.length);
            Bytes copy = Bytes.of(response);
            context.host.execute(() -> answer.done(copy));
        } catch (Exception e) {
            context.host.execute(() -> {
                if (failures.pass(context.host.now())) {
                    LOG.warn("The handler of {} failed for {}{}", protocol, from, failures.takeHeldBack(), e);
                }
                answer.failed("the handler failed");
            });
        }
    }

    private static void check(String protocol) {
        if (!NAME.matcher(requireNonNull(protocol, "protocol is null")).matches()) {
            throw new IllegalArgumentException("protocol '" + protocol
                    + "' must be a slash and up to 254 visible ASCII characters, such as /coin/block/1");
        }
        if (protocol.equals(PeerQuery.PROTOCOL)) {
            throw new IllegalArgumentException("protocol '" + protocol + "' belongs to Hearsay; choose another name");
        }
        if (Session.OWN_PROTOCOLS.contains(protocol)) {
            throw new IllegalArgumentException("protocol '" + protocol + "' belongs to libp2p; choose another name");
        }
    }
}
