package dev.hearsay.node.state;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.StateBackup;
import dev.hearsay.api.StoreOverrun;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.api.internal.NodeTime;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateOverrun;
import dev.hearsay.core.state.Write;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.ReservedMaps;
import dev.hearsay.node.file.AtomicFile;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.state.backup.BackupFile;
import dev.hearsay.node.state.backup.BackupNotNow;
import dev.hearsay.node.state.backup.BackupWriter;
import dev.hearsay.node.state.backup.History;
import dev.hearsay.node.state.backup.StateImport;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exports and imports a node's shared state, and paces an import by what the node can send and save. */
final class NodeBackup implements StateBackup, StateImport.Target {
    private static final Logger log = LoggerFactory.getLogger(NodeBackup.class);

    /** One round of spreading, by default. */
    private static final long PAUSE_MILLIS = 10;

    private final FeatureContext context;
    private final NodeSharedState state;
    private final StateWriter writer;
    private final Supplier<Map<String, String>> stats;
    private final AtomicBoolean importing;
    private final boolean forced;
    private final boolean overwriting;

    /** Why a batch of the running import was not confirmed. The rest is still written, as that of a {@code putAll} is. */
    private volatile @Nullable Throwable unconfirmed;

    NodeBackup(
            FeatureContext context,
            NodeSharedState state,
            StateWriter writer,
            Supplier<Map<String, String>> stats,
            AtomicBoolean importing,
            boolean forced,
            boolean overwriting) {
        this.context = context;
        this.state = state;
        this.writer = writer;
        this.stats = stats;
        this.importing = importing;
        this.forced = forced;
        this.overwriting = overwriting;
    }

    @Override
    public StateBackup forced() {
        return new NodeBackup(context, state, writer, stats, importing, true, overwriting);
    }

    @Override
    public StateBackup overwriting() {
        return new NodeBackup(context, state, writer, stats, importing, forced, true);
    }

    @Override
    public long exportTo(OutputStream out) throws IOException {
        requireNonNull(out, "out is null");
        if (!forced) {
            context.lifecycle().reads().check();
        }
        checkReady();
        if (!forced && isCutOff() && !isLastMember()) {
            throw new BackupNotNow(
                    "this member is cut off from its cluster, so its state may be empty or stale: export from another member, or force the export");
        }
        long wallMillis = wallMillis();
        BackupWriter backup = new BackupWriter(out, wallMillis);
        NavigableMap<EntryId, Entry> entries = entries();
        History history = History.of(entries);
        history.open(state.core().replica());
        backup.write(history);
        for (Entry entry : entries.values()) {
            if (entry.holds(wallMillis) && !ReservedMaps.contains(entry.id())) {
                backup.write(entry);
            }
        }
        long count = backup.finish();
        if (state.isIncomplete()) {
            log.warn(
                    "member '{}' has exported {} entries, but the backup may be incomplete: its shared state is full,"
                            + " so it has refused values of other members. Export from a member with room, or raise"
                            + " the limits",
                    context.name(),
                    count);
        }
        if (count > 0) {
            var _ = remember(history.endedAt(wallMillis));
        }
        return count;
    }

    @Override
    public CompletableFuture<?> remember(History ended) {
        NavigableMap<EntryId, Entry> entries = entries();
        for (Entry span : History.surplus(entries)) {
            var _ = state.writer().write(() -> new Write.Delete(span), StateWriter::nothing);
        }
        List<Entry> spans = ended.beyond(History.of(entries));
        if (spans.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return write(new Write.Restore(spans, true, wallMillis())).exceptionally(failure -> {
            log.warn(
                    "member '{}' could not note a backup in the shared state, so a later export may refuse to replace it: {}",
                    context.name(),
                    Promises.cause(failure).getMessage());
            return 0;
        });
    }

    @Override
    public long exportTo(Path file) throws IOException {
        requireNonNull(file, "file is null");
        return overwriting
                ? AtomicFile.save(file, this::exportTo)
                : BackupFile.save(file, this::exportTo, "backup().overwriting()");
    }

    @Override
    public CompletableFuture<Imported> importFrom(InputStream in, Existing existing) throws IOException {
        requireNonNull(in, "in is null");
        requireNonNull(existing, "existing is null");
        checkReady();
        if (context.closed()) {
            return CompletableFuture.failedFuture(context.promises().closedFailure(""));
        }
        // What an import keeps and replaces depends on the existing data.
        context.lifecycle().reads().check();
        if (!importing.compareAndSet(false, true)) {
            throw new BackupNotNow("another import is running on this member: try again when it has ended");
        }
        StateImport checked;
        try {
            checked = StateImport.check(in, this, existing == Existing.OVERWRITE);
        } catch (IOException | RuntimeException | Error e) {
            importing.set(false);
            throw e;
        }
        CompletableFuture<Imported> result = context.promises().make();
        unconfirmed = null;
        var _ = checked.write(result::isCancelled).whenComplete((imported, stopped) -> {
            Throwable failure = stopped != null ? stopped : unconfirmed != null ? unconfirmed : checked.doubt();
            importing.set(false);
            if (failure == null) {
                log.info(
                        "member '{}' has imported a backup of {}: {} entries written, {} unchanged, {} expired",
                        context.name(),
                        imported.taken(),
                        imported.written(),
                        imported.unchanged(),
                        imported.expired());
                context.promises().complete(result, imported);
            } else {
                log.warn(
                        "member '{}': {}",
                        context.name(),
                        Promises.cause(failure).getMessage());
                context.promises().fail(result, Promises.cause(failure));
            }
        });
        return result;
    }

    private boolean isCutOff() {
        return context.isApart() || context.loop().conditions().has(ConditionKind.CUT_OFF);
    }

    /** Waits for the loop to answer between two turns. Returns false if the member closes first. */
    private boolean isLastMember() {
        if (!state.hasMetCluster()) {
            return false;
        }
        CompletableFuture<Boolean> answer = context.promises().make();
        context.loop()
                .command(() -> context.promises()
                        .complete(answer, state.confirmations().haveAllOthersEnded()));
        try {
            return answer.join();
        } catch (CompletionException closed) {
            return false;
        }
    }

    private void checkReady() {
        if (context.loop().onLoop()) {
            throw new IllegalStateException(
                    "a backup would block this thread, which runs the member itself: use another one");
        }
        if (!config().enabled()) {
            throw new IllegalStateException("this member takes no part in shared state");
        }
        if ("1".equals(stats.get().get("fetching"))) {
            throw new BackupNotNow("this member is still fetching the shared state: try again when it has caught up");
        }
    }

    @Override
    public StateConfig config() {
        return state.config();
    }

    @Override
    public long wallMillis() {
        return context.poolMillis();
    }

    @Override
    public NavigableMap<EntryId, Entry> entries() {
        return state.published();
    }

    @Override
    public void execute(Runnable action) {
        context.promises().run(action);
    }

    @Override
    public CompletableFuture<Integer> write(Write.Restore batch) {
        StateWriter next = unconfirmed == null ? writer : state.writer();
        return next.write(() -> batch, NodeBackup::written).exceptionallyCompose(failure -> {
            Throwable cause = Promises.cause(failure);
            if (cause instanceof UnconfirmedWriteException) {
                unconfirmed = cause;
                return CompletableFuture.completedFuture(0);
            }
            if (cause instanceof CutOffException) {
                return CompletableFuture.failedFuture(new BackupNotNow("this member is cut off from its cluster, so an"
                        + " import would later replace what the others have written: try again later, or import at"
                        + " another member"));
            }
            if (!(cause instanceof StateOverrun || cause instanceof StoreOverrun)) {
                return CompletableFuture.failedFuture(cause);
            }
            long millis = cause instanceof StateOverrun overrun ? overrun.retryAfterMillis() : 0;
            Duration pause = Duration.ofMillis(Math.max(PAUSE_MILLIS, millis));
            return context.feature(NodeTime.class).after(pause).thenCompose(over -> write(batch));
        });
    }

    private static Integer written(List<Entry> entries, SharedState core, long now) {
        return (int) entries.stream().filter(entry -> !entry.deleted()).count();
    }
}
