package dev.hearsay.node.partition;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.RequestTimeoutException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.presence.Presence;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Brings a handoff's requests around a broken link that has no tunnel: the certificates of an end bind names.
 * A relay forwards them as requests of its own, and forwards nothing else.
 *
 * <p>A relay may be slow, so the direct link is probed as long as a detour exists, and its first answer ends the detour. Runs
 * on the loop, and completes there.
 */
final class HandoffRelays {
    static final RequestType<byte[], byte[]> RELAY = RequestType.of("hearsay.partitions.relay");

    /** A guess. Few members may reach both ends, and a leave has no time for a second attempt, which asks others. */
    private static final int MAX_RELAYS = 32;

    /** No member has a handler for it. That answer is enough, and every release gives it. */
    private static final RequestType<byte[], byte[]> PROBE = RequestType.of("hearsay.partitions.probe");

    /** The pause after a failed probe. A guess. */
    private static final long PROBE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A detour ends after this time, so that nothing is probed at rest. A guess. */
    private static final long LIFE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private record Hop(String next, long since) {}

    private final FeatureContext context;

    /** Each entry has one probe in flight or scheduled, and only that removes it. */
    private final Map<String, Hop> hops = new HashMap<>();

    private int nextRelay;

    HandoffRelays(FeatureContext context) {
        this.context = context;
    }

    /** Forwards another member's request. An empty reply says that the target has no handler. */
    static CompletableFuture<byte[]> relay(FeatureContext context, byte[] payload) {
        BinaryReader in = new BinaryReader("the relayed request", payload);
        String target = in.text();
        String name = in.text();
        if (!name.startsWith(Routes.INVENTORY) && !name.startsWith(Routes.TAKE)) {
            throw new IllegalArgumentException("only the requests of a handoff are forwarded");
        }
        return Promises.outcome(context.request(target, Routes.timed(RequestType.of(name), name), in.rest()))
                .handle((reply, failure) -> {
                    if (failure != null && !Routes.absent(failure)) {
                        throw new CompletionException(failure);
                    }
                    return failure == null ? BinaryWriter.tagged(1, reply) : new byte[0];
                });
    }

    /** Returns whether a request failed because its way to the member does not work. */
    private static boolean unanswered(Throwable failure) {
        Throwable cause = Promises.cause(failure);
        return cause instanceof MemberUnreachableException || cause instanceof RequestTimeoutException;
    }

    /** Asks for the payload at each attempt, because it holds the ages of states, and a failed attempt takes seconds. */
    CompletableFuture<byte[]> request(String member, String name, Supplier<byte[]> payload) {
        String hop = nextHop(member);
        CompletableFuture<byte[]> first = hop.equals(member)
                ? context.onLoop(context.request(member, Routes.timed(RequestType.of(name), name), payload.get()))
                : through(hop, member, name, payload.get());
        // After a failed take, the next inventory finds a way. Each relay would have the state sent once more.
        return first.exceptionallyCompose(failure -> !name.startsWith(Routes.TAKE) && unanswered(failure)
                ? detour(member, name, payload.get(), Promises.cause(failure))
                : CompletableFuture.failedFuture(Promises.cause(failure)));
    }

    /** Asks several relays at once, because each that is cut off, too, would cost seconds. The first answer counts. */
    private CompletableFuture<byte[]> detour(String member, String name, byte[] payload, Throwable direct) {
        List<String> relays = chooseRelays(member);
        CompletableFuture<byte[]> first = new CompletableFuture<>();
        CompletableFuture<?>[] all = relays.stream()
                .map(relay -> through(relay, member, name, payload).whenComplete((reply, failure) -> {
                    if (first.isDone() || (failure != null && !Routes.absent(failure))) {
                        return;
                    }
                    set(member, relay);
                    var _ = failure == null ? first.complete(reply) : first.completeExceptionally(failure);
                }))
                .toArray(CompletableFuture<?>[]::new);
        var _ = CompletableFuture.allOf(all).whenComplete((none, failure) -> first.completeExceptionally(direct));
        return first;
    }

    /** Returns only relays that the link cannot use. Spreads the choice over the list, because neighbors in it often share a zone. */
    private List<String> chooseRelays(String member) {
        if (context.members()
                .find(member)
                .map(Presence::of)
                .filter(Presence::answers)
                .isEmpty()) {
            return List.of();
        }
        Links links = context.links();
        List<String> others = context.members().all().stream()
                .filter(each -> each.status() == ClusterMember.Status.ALIVE
                        && each.capabilities().contains(Capability.LINKS))
                .map(ClusterMember::name)
                .filter(each -> !each.equals(member) && !each.equals(context.name()))
                .filter(each -> !links.mayRelay(member, each))
                .toList();
        int count = Math.min(MAX_RELAYS, others.size());
        int start = nextRelay++;
        return IntStream.range(0, count)
                .mapToObj(i -> others.get(Math.floorMod(start + i * others.size() / count, others.size())))
                .toList();
    }

    private CompletableFuture<byte[]> through(String relay, String member, String name, byte[] payload) {
        byte[] wrapped = new BinaryWriter().text(member).text(name).raw(payload).toArray();
        return context.onLoop(context.request(relay, Routes.timed(RELAY, name), wrapped))
                .handle((reply, failure) -> {
                    if (failure != null) {
                        // A relay's failure says nothing about the target.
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

    /** Returns the member itself, or its relay. */
    String nextHop(String member) {
        Hop hop = hops.get(member);
        return hop == null ? member : hop.next;
    }

    /** Notes a way that has just worked, in either direction: through a relay, or directly if that is the member itself. */
    void set(String member, String next) {
        Hop hop = new Hop(next, context.loop().nanoTime());
        if (hops.replace(member, hop) == null && !next.equals(member)) {
            hops.put(member, hop);
            probe(member);
        }
    }

    private void probe(String member) {
        var _ = context.onLoop(context.request(member, PROBE, Frame.EMPTY)).whenComplete((reply, failure) -> {
            Hop hop = hops.get(member);
            if (failure != null
                    && unanswered(failure)
                    && hop != null
                    && context.loop().nanoTime() - hop.since < LIFE_NANOS
                    && !context.loop().stopped()) {
                context.loop().schedule(() -> probe(member), PROBE_NANOS);
            } else {
                hops.remove(member);
            }
        });
    }
}
