package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.PUT;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.InvalidBackup;
import dev.hearsay.api.NodeLeavingException;
import dev.hearsay.api.StateBackup;
import dev.hearsay.api.StateBackup.Existing;
import dev.hearsay.api.StateBackup.Imported;
import dev.hearsay.node.state.backup.BackupNotNow;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Exports and imports the shared state. Both stream, so the limit for bodies does not apply. */
final class BackupRoutes {
    private static final String PATH = "/v1/state/backup";

    private final Cluster cluster;

    BackupRoutes(Cluster cluster) {
        this.cluster = cluster;
    }

    /** The result of an import. */
    record ImportedBody(
            @Field("When the backup was taken, RFC 3339") String taken,
            @Field("Entries that were written") long written,

            @Field("Entries that the state already had, or whose existing value was kept")
            long unchanged,

            @Field("Entries that were skipped because their time to live has ended")
            long expired) {}

    List<Route> routes() {
        return List.of(
                Route.of(GET, PATH, "A backup of all maps, sets, counters and registers", this::export)
                        .parameter(
                                "force",
                                "true: exports even if the agent is cut off from its cluster; false by default")
                        .answers(Route.BYTES),
                Route.of(PUT, PATH, "Imports a backup", this::importFrom)
                        .takesStream()
                        .parameter(
                                "existing", "overwrite, the default, or keep: what becomes of keys that have a value")
                        .answers(200, ImportedBody.class));
    }

    private StateBackup backup(Call call) throws Problem {
        return new StateCall(cluster, call).state().backup();
    }

    private void export(Call call) throws Problem, IOException {
        try {
            StateBackup backup = backup(call);
            (call.is("force", "true", "false") ? backup.forced() : backup).exportTo(call.replyStream(Route.BYTES));
        } catch (BackupNotNow e) {
            throw unavailable(e);
        }
    }

    private void importFrom(Call call) throws Problem, IOException {
        Imported imported;
        try {
            // No time limit: a large import takes minutes, and the rate of the shared state guarantees progress.
            imported = start(call).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof BackupNotNow why) {
                throw unavailable(why);
            }
            if (e.getCause() instanceof IOException stopped && stopped.getCause() instanceof NodeLeavingException) {
                throw new Problem(503, "shutting_down", Call.refusal(e));
            }
            throw new Problem(500, "import_incomplete", Call.refusal(e));
        }
        call.reply(
                200,
                new ImportedBody(
                        imported.taken().toString(), imported.written(), imported.unchanged(), imported.expired()));
    }

    private CompletableFuture<Imported> start(Call call) throws Problem {
        String existing = call.parameter("existing");
        if (existing != null && !List.of("overwrite", "keep").contains(existing)) {
            throw Problem.invalid("existing", "must be overwrite or keep");
        }
        try {
            return backup(call)
                    .importFrom(call.bodyStream(), "keep".equals(existing) ? Existing.KEEP : Existing.OVERWRITE);
        } catch (InvalidBackup e) {
            throw Problem.unchanged(400, "invalid_backup", e.getMessage());
        } catch (IOException e) {
            throw Problem.unchanged(500, "import_failed", e.getMessage());
        } catch (BackupNotNow e) {
            throw unavailable(e);
        } catch (IllegalStateException e) {
            throw Problem.unchanged(507, "state_full", e.getMessage());
        }
    }

    private static Problem unavailable(BackupNotNow why) {
        return new Problem(503, "unavailable", why);
    }
}
