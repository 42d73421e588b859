package dev.hearsay.node.state.confirm;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.Onward;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.state.store.StoreWatch;
import dev.hearsay.node.state.transfer.LocalReplica;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives entries to one member and gets its receipt, in one round trip. It has both ends, and runs on the loop. */
final class EntryExchange {
    static final RequestType<byte[], byte[]> REQUEST =
            RequestType.of("hearsay.confirm").withTimeout(Duration.ofSeconds(10));

    static final int MAX_DIALS = 8;
    private static final long DIAL_PAUSE_NANOS = 1_000_000_000;

    private final FeatureContext context;
    private final LocalReplica state;
    private final @Nullable StoreWatch store;
    private final SkippedWrites skipped;
    private @Nullable Confirmers confirmers;

    EntryExchange(FeatureContext context, LocalReplica state, @Nullable StoreWatch store) {
        this.context = context;
        this.state = state;
        this.store = store;
        this.skipped = new SkippedWrites(context, state);
    }

    Confirmers confirmers() {
        List<ClusterMember> members = context.members().all();
        if (confirmers == null || !confirmers.isFrom(members)) {
            confirmers = new Confirmers(context.members().self(), members, () -> silentMembers(MAX_DIALS));
        }
        return confirmers;
    }

    /** For a member that reaches nobody: returns how many others may still run. It dials some, to find those that have ended. */
    int silentMembers(int dials) {
        NodePresence presence = context.feature(NodePresence.class);
        Set<String> listed = confirmers().othersInRegionFirst();
        List<String> silent = Stream.concat(
                        listed.stream().filter(name -> !presence.refuses(name)),
                        presence.absentees().stream().filter(name -> !listed.contains(name)))
                .toList();
        silent.stream().limit(dials).forEach(name -> presence.dial(name, DIAL_PAUSE_NANOS));
        return silent.size();
    }

    /** Sends a request to its member or to a forwarder, and reports the reply in a later turn. */
    void ask(String receiver, ConfirmRequest request, Consumer<ConfirmReply> then) {
        if (receiver.equals(context.name())) {
            answer(request, reply -> context.loop().command(() -> then.accept(reply)));
            return;
        }
        context.whenDone(context.request(receiver, REQUEST, ConfirmCodec.encode(request)), (reply, failure) -> {
            if (failure == null) {
                ConfirmReply decoded = ConfirmCodec.decodeReply(reply);
                // A forwarder does this too, and so repairs the list of a member that the writer cannot reach.
                if (!confirmers().accountsFor(decoded.members())) {
                    context.links().compareMembers(receiver);
                }
                then.accept(decoded);
            } else {
                then.accept(ConfirmReply.of(Standing.UNREACHABLE));
            }
        });
    }

    /** Answers or forwards a member's request. */
    CompletableFuture<byte[]> onRequest(String from, byte[] bytes) {
        ConfirmRequest request = ConfirmCodec.decodeRequest(bytes);
        if (request == null) {
            throw new IllegalArgumentException("the payload is not a request to confirm entries");
        }
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        ask(request.member(), request, reply -> result.complete(ConfirmCodec.encode(orSkipped(from, request, reply))));
        return result;
    }

    /** Like a leaving member's, such a reply satisfies a write for all members, but is no copy. */
    private ConfirmReply orSkipped(String from, ConfirmRequest request, ConfirmReply reply) {
        boolean forAll = request.confirmers() != 0 && request.member().equals(context.name());
        return forAll && reply.standing() == Standing.REFUSED && skipped.skip(from)
                ? ConfirmReply.of(Standing.LEAVING)
                : reply;
    }

    /** The reply may come on the store's thread. */
    private void answer(ConfirmRequest request, Consumer<ConfirmReply> then) {
        EntryId wanted = request.wanted();
        // A reader may bring a version that nobody else spreads.
        Onward onward = wanted != null ? Onward.ANNOUNCE : isLeaving() ? Onward.KEEP : request.onward();
        boolean merged = state.config().enabled() && merge(request.entries(), onward, wanted != null);
        request.entries().forEach(state.recentEntries()::add);
        Entry version = wanted == null ? null : state.entries().get(wanted);
        if (!merged) {
            then.accept(ConfirmReply.of(Standing.REFUSED, version));
        } else if (wanted != null && state.value(wanted) == null) {
            then.accept(ConfirmReply.of(state.hasCaughtUp() ? Standing.CONFIRMED : Standing.NOT_YET, version));
        } else if (store == null) {
            then.accept(receipt(request, version));
        } else {
            ConfirmReply receipt = receipt(request, version);
            store.whenKept(
                    failure -> then.accept(failure == null ? receipt : ConfirmReply.of(Standing.REFUSED, version)));
        }
    }

    private boolean isLeaving() {
        return context.lifecycle().phase().compareTo(Phase.HANDING_OFF) >= 0;
    }

    private ConfirmReply receipt(ConfirmRequest request, @Nullable Entry version) {
        boolean leaving = isLeaving();
        boolean sameConfirmers = request.confirmers() == 0 || request.confirmers() == confirmers().digest;
        return new ConfirmReply(
                leaving ? Standing.LEAVING : Standing.CONFIRMED,
                sameConfirmers ? List.of() : List.copyOf(confirmers().running),
                version == null ? List.of() : List.of(version),
                !leaving && request.onward().replacesWriter());
    }

    /** Merges entries in one turn, after which readers see them. Returns false if this member has to refuse any. */
    private boolean merge(List<Entry> entries, Onward onward, boolean isRead) {
        int[] missing = {entries.size()};
        if (!entries.isEmpty()) {
            context.loop().turn((node, now, out) -> {
                Consumer<Entry> merge = entry -> {
                    // A read loses nothing if a version that has ended stays out of a full state.
                    if (node.state().mergeCopy(entry, onward, now, out)
                            || (isRead && !entry.holds(state.poolMillis()))) {
                        missing[0]--;
                    }
                };
                node.state().mergeMessage(entries, entry -> entry, merge, now, out);
            });
        }
        return missing[0] == 0;
    }

    /** Merges the version that a reply carries. Returns false if this member has to refuse it. */
    boolean merge(ConfirmReply reply) {
        return merge(reply.entries(), Onward.ANNOUNCE, true);
    }
}
