package dev.hearsay.node.state.cooldown;

import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.internal.CooldownStore;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.api.lease.Cooldowns;
import dev.hearsay.api.lease.LeaseException;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Write;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.node.state.SharedTypes;
import dev.hearsay.node.state.StateWriter;
import dev.hearsay.node.state.confirm.Confirmations;
import dev.hearsay.node.state.confirm.Confirmers;
import dev.hearsay.node.state.view.KeyText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A node's cooldowns: entries of shared state, whose reads and writes wait for a {@link CooldownQuorum}. Both are the same
 * round of {@link Confirmations}. A read looks at the local entry after it. A write changes that entry between two of them.
 */
public final class NodeCooldowns implements CooldownStore, Feature {
    /** As long as a claim waits. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final FeatureContext context;
    private final NodeSharedState state;
    private final String map;
    private final List<String> voters;

    /** Starts nothing. Any thread. */
    public NodeCooldowns(FeatureContext context) {
        this(context, context.setup().voters().names());
    }

    private NodeCooldowns(FeatureContext context, List<String> voters) {
        String group = context.setup().voters().group();
        this.context = context;
        this.state = context.feature(NodeSharedState.class);
        this.map = group.isEmpty() ? Cooldowns.MAP : Cooldowns.MAP + "." + group;
        this.voters = voters;
    }

    @Override
    public CooldownStore withoutVoters() {
        return new NodeCooldowns(context, List.of());
    }

    @Override
    public CompletableFuture<Boolean> isActive(String name) {
        EntryId id = id(name);
        context.lifecycle().awaitJoin();
        String failure = "cannot tell whether '" + name + "' has a cooldown: ";
        if (state.value(id) != null) {
            return CompletableFuture.completedFuture(true);
        }
        if (!state.config().enabled()) {
            return CompletableFuture.failedFuture(
                    new LeaseException(failure + "this member's shared state is switched off", false, false));
        }
        CompletableFuture<Boolean> result = context.promises().make();
        confirm(id, result, failure, false, () -> context.promises().complete(result, state.value(id) != null));
        return result;
    }

    @Override
    public CompletableFuture<Void> start(String name, Supplier<Duration> time) {
        if (!state.config().enabled()) {
            return CompletableFuture.failedFuture(
                    new HearsayStateException(Verdict.REFUSED, "this member takes no part in shared state"));
        }
        CompletableFuture<Void> result = context.promises().makeForWrite();
        // Reading first keeps a caller that is cut off from replacing a cooldown that it has not seen.
        confirm(
                id(name),
                result,
                "cannot record the cooldown of '" + name + "': ",
                false,
                () -> writeAndConfirm(name, time, result));
        return result;
    }

    private void writeAndConfirm(String name, Supplier<Duration> time, CompletableFuture<Void> result) {
        EntryId id = id(name);
        boolean isNew = state.value(id) == null;
        // On the loop. A write that the disk has refused is among them, as it still spreads.
        List<Entry> written = new ArrayList<>();
        CompletableFuture<Boolean> stored =
                state.writer().write(() -> write(id, time.get()), (entries, core, now) -> written.addAll(entries));
        var _ = Promises.outcome(stored).whenComplete((done, failure) -> {
            if (isNew && (failure != null || result.isCancelled())) {
                context.loop().command(() -> written.forEach(this::takeBack));
            }
            if (failure == null) {
                confirm(
                        id,
                        result,
                        "the cooldown of '" + name + "' may have been applied, but ",
                        true,
                        () -> context.promises().complete(result, null));
            } else {
                context.promises().fail(result, failure);
            }
        });
    }

    private Write write(EntryId id, Duration time) {
        return time.compareTo(Duration.ofMillis(1)) < 0
                ? new Write.MapRemove(map, id.key())
                : new Write.MapPut(map, id.key(), KeyText.bytes(context.name()), SharedTypes.millis(time));
    }

    /** Deletes only that version: the next holder may have started a cooldown of its own meanwhile. */
    private void takeBack(Entry version) {
        var _ = state.writer().write(() -> new Write.Delete(version), StateWriter::nothing);
    }

    private EntryId id(String name) {
        return EntryId.first(StateKind.MAP, map, KeyText.bytes(name));
    }

    /** Runs the action once a quorum has confirmed the entry. Otherwise the result fails with that text and the reason. */
    private void confirm(EntryId id, CompletableFuture<?> result, String failure, boolean written, Runnable onReached) {
        context.lifecycle().beginJoin();
        try {
            // Without voters, a member that has met nobody yet would be its own quorum.
            if (!written && voters().isEmpty()) {
                context.lifecycle().reads().check();
            }
        } catch (IllegalStateException noData) {
            boolean retry = noData instanceof HearsayFailure known && known.retryMayHelp();
            context.promises().fail(result, new LeaseException(failure + noData.getMessage(), false, retry));
            return;
        }
        Confirmations.Outcome outcome = problem -> {
            if (problem != null) {
                context.promises().fail(result, new LeaseException(failure + problem, written, true));
            } else if (!result.isDone()) {
                onReached.run();
            }
        };
        context.loop().command(() -> {
            if (!result.isDone()) {
                List<Entry> known = Stream.ofNullable(state.entries().get(id)).toList();
                long deadline = context.loop().nanoTime() + TIMEOUT_NANOS;
                state.confirmations().start(new CooldownQuorum(voters()), known, id, deadline, outcome);
            }
        });
    }

    private List<String> voters() {
        return Confirmers.sharingState(voters, context.members());
    }
}
