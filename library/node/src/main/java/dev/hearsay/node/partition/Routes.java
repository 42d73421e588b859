package dev.hearsay.node.partition;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.RequestTimeoutException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.message.UnsupportedMemberException;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.link.LinkCount;
import dev.hearsay.node.presence.Presence;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Brings a handover's requests to a member: directly, or through a third member if the two cannot reach each other.
 * Membership's indirect probes keep both alive then, so no verdict would end the wait. Runs on the loop, and completes
 * there.
 */
final class Routes {
    static final String INVENTORY = "hearsay.partitions.inventory/";
    static final String TAKE = "hearsay.partitions.take/";
    static final RequestType<byte[], byte[]> RELAY = RequestType.of("hearsay.partitions.relay");

    /** A state may take any time. A link that hears nothing fails its requests by itself. */
    private static final Duration UNLIMITED = Duration.ofDays(1);

    /** An inventory and its answer may each wait behind states, on both links of a detour. A guess. */
    private static final Duration INVENTORY_TIMEOUT = Duration.ofMinutes(1);

    /** A guess. Few members may reach both ends, and a leave has no time for a second attempt, which asks others. */
    private static final int MAX_RELAYS = 32;

    /** How often a repeated reply looks for its turn. A guess. */
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** It gets one look for so many bytes, and then goes anyway: the application may keep the links busy. A guess. */
    private static final int BYTES_PER_LOOK = 1000;

    private final Host host;
    private final Detours detours;
    private int nextRelay;

    Routes(Host host) {
        this.host = host;
        this.detours = new Detours(host);
    }

    /** Forwards another member's request. An empty reply says that the target has no handler. */
    static CompletableFuture<byte[]> relay(FeatureContext context, byte[] payload) {
        BinaryReader in = new BinaryReader("the relayed request", payload);
        String target = in.text();
        String name = in.text();
        if (!name.startsWith(INVENTORY) && !name.startsWith(TAKE)) {
            throw new IllegalArgumentException("only the requests of a handover are forwarded");
        }
        return Promises.outcome(context.request(target, timed(RequestType.of(name), name), in.rest()))
                .handle((reply, failure) -> {
                    if (failure != null && !absent(failure)) {
                        throw new CompletionException(failure);
                    }
                    return failure == null ? BinaryWriter.tagged(1, reply) : new byte[0];
                });
    }

    /** Returns whether a request failed because the member runs no such handover. */
    static boolean absent(Throwable failure) {
        Throwable cause = Promises.cause(failure);
        return cause instanceof NoHandlerException || cause instanceof UnsupportedMemberException;
    }

    /** Returns whether a request failed because its way to the member does not work. */
    static boolean unanswered(Throwable failure) {
        Throwable cause = Promises.cause(failure);
        return cause instanceof MemberUnreachableException || cause instanceof RequestTimeoutException;
    }

    /** Notes who has brought a member's inventory. Requests to it go the same way, or they would have to find the cut again. */
    void onAsked(String member, String carrier) {
        detours.set(member, carrier);
    }

    /** Returns the member itself, or the relay through which it is reached. */
    String nextHop(String member) {
        return detours.nextHop(member);
    }

    /** Asks for the payload at each attempt, because it holds the ages of states, and a failed attempt takes seconds. */
    CompletableFuture<byte[]> request(String member, String name, Supplier<byte[]> payload) {
        String hop = detours.nextHop(member);
        CompletableFuture<byte[]> first = hop.equals(member)
                ? host.onLoop(host.context().request(member, timed(RequestType.of(name), name), payload.get()))
                : through(hop, member, name, payload.get());
        // After a failed take, the next inventory finds a way. Each relay would have the state sent once more.
        return first.exceptionallyCompose(failure -> !name.startsWith(TAKE) && unanswered(failure)
                ? detour(member, name, payload.get(), Promises.cause(failure))
                : CompletableFuture.failedFuture(Promises.cause(failure)));
    }

    /** Asks several relays at once, because each that is cut off, too, would cost seconds. The first answer counts. */
    private CompletableFuture<byte[]> detour(String member, String name, byte[] payload, Throwable direct) {
        List<String> relays = chooseRelays(member);
        CompletableFuture<byte[]> first = new CompletableFuture<>();
        CompletableFuture<?>[] all = relays.stream()
                .map(relay -> through(relay, member, name, payload).whenComplete((reply, failure) -> {
                    if (first.isDone() || (failure != null && !absent(failure))) {
                        return;
                    }
                    detours.set(member, relay);
                    var unused = failure == null ? first.complete(reply) : first.completeExceptionally(failure);
                }))
                .toArray(CompletableFuture<?>[]::new);
        var unused = CompletableFuture.allOf(all).whenComplete((none, failure) -> first.completeExceptionally(direct));
        return first;
    }

    /** Spreads the choice over the list, because neighbors in it often share a zone. */
    private List<String> chooseRelays(String member) {
        if (host.members()
                .find(member)
                .map(Presence::of)
                .filter(Presence::answers)
                .isEmpty()) {
            return List.of();
        }
        List<String> others = host.members().all().stream()
                .filter(each -> each.status() == ClusterMember.Status.ALIVE
                        && each.capabilities().contains(Capability.LINKS))
                .map(ClusterMember::name)
                .filter(each -> !each.equals(member) && !each.equals(host.name()))
                .toList();
        int count = Math.min(MAX_RELAYS, others.size());
        int start = nextRelay++;
        return IntStream.range(0, count)
                .mapToObj(i -> others.get(Math.floorMod(start + i * others.size() / count, others.size())))
                .toList();
    }

    private CompletableFuture<byte[]> through(String relay, String member, String name, byte[] payload) {
        byte[] wrapped = new BinaryWriter().text(member).text(name).raw(payload).toArray();
        return host.onLoop(host.context().request(relay, timed(RELAY, name), wrapped))
                .handle((reply, failure) -> {
                    if (failure != null) {
                        // A relay of an earlier release has no handler. That says nothing about the target.
                        throw new MemberUnreachableException(
                                member,
                                "cannot reach '" + member + "' through '" + relay + "': " + failure.getMessage());
                    }
                    if (reply.length == 0) {
                        throw new NoHandlerException(
                                member, "member '" + member + "' has no handler for '" + name + "'");
                    }
                    return Arrays.copyOfRange(reply, 1, reply.length);
                });
    }

    private static RequestType<byte[], byte[]> timed(RequestType<byte[], byte[]> type, String name) {
        return type.withTimeout(name.startsWith(TAKE) ? UNLIMITED : INVENTORY_TIMEOUT);
    }

    /**
     * Completes with a reply that is sent again, once nothing waits for this node's links. Several large states at once can
     * fill a slow uplink for so long that each of their links looks dead, and they would fail together each time.
     */
    CompletableFuture<byte[]> inTurn(byte[] reply) {
        CompletableFuture<byte[]> turn = new CompletableFuture<>();
        awaitTurn(() -> turn.complete(reply), reply.length / BYTES_PER_LOOK);
        return turn;
    }

    private void awaitTurn(Runnable send, int looks) {
        if (looks == 0 || host.context().links().counters.get(LinkCount.LINK_BYTES_QUEUED) < Frame.PIECE_BYTES) {
            send.run();
        } else {
            host.loop().schedule(() -> awaitTurn(send, looks - 1), TURN_NANOS);
        }
    }
}
