package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.DELETE;
import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.POST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.ModelsBody;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.routes.StateCall.WrittenBody;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.remote.ModelRoom;
import dev.hearsay.api.Cluster;
import dev.hearsay.learning.Merge;
import dev.hearsay.learning.ModelTooLargeException;
import dev.hearsay.learning.Models;
import dev.hearsay.learning.SharedModel;
import dev.hearsay.learning.Tensors;
import dev.hearsay.learning.WirePrecision;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Averages, fetches and scores models. Their bodies are safetensors, and have the limit of {@link ModelRoom}. */
final class ModelRoutes {
    private static final String MODEL = "/v1/models/{name}";

    private final Cluster cluster;
    private final ModelRoom room;

    ModelRoutes(Cluster cluster) {
        this.cluster = cluster;
        this.room = new ModelRoom(Runtime.getRuntime().maxMemory());
    }

    /** A score that this member gives. */
    record ScoreBody(
            @Field(value = "Whose model was evaluated; this member's by default", optional = true) @Nullable String member,

            @Field("What was measured, such as accuracy") String metric,
            @Field("The result") Double value) {}

    List<Route> routes() {
        return List.of(
                Route.of(GET, "/v1/models", "The models, with their offers and scores", this::list)
                        .parameter("name", "only the model of this name")
                        .parameter("history", "true to add each score's earlier values; false by default")
                        .answers(200, ModelsBody.class),
                Route.of(
                                POST,
                                MODEL + "/average",
                                "Offers a safetensors file, and averages it with peers'",
                                this::average)
                        .takesStream()
                        .required("samples", "how many samples it was trained on since the last call")
                        .parameter("wire", "exact, the default, or bf16: how peers send F32 values")
                        .answers(Route.BYTES),
                Route.of(GET, MODEL, "The safetensors file that a member has posted last", this::fetch)
                        .parameter("member", "whose model; this member's by default")
                        .answers(Route.BYTES),
                Route.of(POST, MODEL + "/scores", "Tells how a member's model did on this member's data", this::score)
                        .takes(ScoreBody.class)
                        .answers(200, WrittenBody.class),
                Route.of(DELETE, MODEL, "Withdraws this member's model and the scores that it gave", this::withdraw)
                        .answers(200, WrittenBody.class));
    }

    private void list(Call call) throws Problem, IOException {
        boolean history = call.is("history", "true", "false");
        call.reply(200, ModelsBody.of(models(), call.parameter("name"), history));
    }

    private void average(Call call) throws Problem, IOException {
        SharedModel model = model(call);
        String samples = String.valueOf(call.parameter("samples"));
        if (!samples.matches("[0-9]{1,18}")) {
            throw Problem.invalid("samples", "must be a whole number, 0 or more");
        }
        WirePrecision precision = call.is("wire", "bf16", "exact") ? WirePrecision.BF16 : WirePrecision.EXACT;
        int limit = room.limitFor(model.name());
        String length = call.header("Content-Length");
        long expected = length == null ? limit : Math.min(limit, Long.parseLong(length));
        ModelRoom.Reservation reserved = reserve(() -> room.reserve(expected));
        try {
            Merge merge = await(call, post(call, model, limit, Long.parseLong(samples), precision));
            String skipped = merge.skipped().entrySet().stream()
                    .map(entry -> escape(entry.getKey(), ",;: ") + ": " + escape(entry.getValue(), ";"))
                    .collect(joining("; "));
            call.response()
                    .header("Hearsay-Age", merge.age())
                    .header(
                            "Hearsay-Peers",
                            merge.peers().stream()
                                    .map(peer -> escape(peer, ",;: "))
                                    .collect(joining(", ")))
                    .header("Hearsay-Skipped", skipped);
            reply(call, merge.tensors());
        } finally {
            reserved.release();
        }
    }

    private CompletableFuture<Merge> post(
            Call call, SharedModel model, int limit, long samples, WirePrecision precision) throws Problem {
        try {
            Tensors tensors = Tensors.read(call.bodyStream(), limit);
            CompletableFuture<Merge> merge = model.merge(tensors, samples, precision);
            room.onOffered(model.name(), tensors.size());
            return merge;
        } catch (ModelTooLargeException e) {
            throw Problem.unchanged(413, "body_too_long", e.getMessage() + ". " + ModelRoom.ADVICE);
        } catch (IllegalArgumentException e) {
            throw Problem.unchanged(400, "invalid_model", e.getMessage());
        } catch (IllegalStateException e) {
            throw Problem.unchanged(507, "too_many_models", e.getMessage());
        } catch (IOException e) {
            throw Problem.unchanged(400, "bad_request", e.getMessage());
        }
    }

    private void fetch(Call call) throws Problem, IOException {
        SharedModel model = model(call);
        String member = knownMember(call.parameter("member"));
        ModelRoom.Reservation reserved = reserve(() -> room.reserveToFetch(model, member));
        try {
            reply(call, await(call, model.fetch(member)));
        } finally {
            reserved.release();
        }
    }

    private void score(Call call) throws Problem, IOException {
        SharedModel model = model(call);
        ScoreBody score = call.body(ScoreBody.class);
        CompletableFuture<Void> written;
        try {
            written = model.score(knownMember(score.member()), score.metric(), score.value());
        } catch (IllegalArgumentException e) {
            throw Call.refusal(e);
        }
        new StateCall(cluster, call).await(written);
        call.reply(200, new WrittenBody(true));
    }

    private void withdraw(Call call) throws Problem, IOException {
        SharedModel model = model(call);
        room.onWithdrawn(model.name());
        new StateCall(cluster, call).await(model.withdraw());
        call.reply(200, new WrittenBody(true));
    }

    private Models models() throws Problem {
        try {
            return Models.of(cluster);
        } catch (IllegalStateException e) {
            throw new Problem(409, "state_off", e);
        }
    }

    private SharedModel model(Call call) throws Problem {
        try {
            return models().model(call.path("name"));
        } catch (IllegalArgumentException e) {
            throw new Problem(400, "invalid_field", String.valueOf(e.getMessage()), "name");
        }
    }

    private String knownMember(@Nullable String name) throws Problem {
        if (name != null && cluster.member(name).isEmpty()) {
            throw new Problem(404, "not_found", "there is no member '" + name + "'", "member");
        }
        return name == null ? cluster.self().name() : name;
    }

    /** Waits without a limit: each piece of a transfer has its own timeout. */
    private static <T> T await(Call call, CompletableFuture<T> transfer) throws Problem {
        transfer.handle((result, failure) -> true).join();
        return call.await(
                transfer,
                cause -> cause instanceof NoSuchElementException
                        ? new Problem(404, "not_found", cause)
                        : new Problem(502, "failed", cause));
    }

    private static ModelRoom.Reservation reserve(Supplier<ModelRoom.Reservation> attempt) throws Problem {
        try {
            return attempt.get();
        } catch (IllegalStateException e) {
            throw new Problem(507, "no_memory", e);
        }
    }

    private static void reply(Call call, Tensors tensors) throws IOException {
        call.response().header("Content-Length", tensors.size());
        tensors.writeTo(call.replyStream(Route.BYTES));
    }

    /** Percent-encodes the separators, and what a header cannot hold. */
    private static String escape(String text, String separators) {
        StringBuilder escaped = new StringBuilder();
        for (byte b : text.getBytes(UTF_8)) {
            boolean plain = b >= ' ' && b <= '~' && b != '%' && separators.indexOf(b) < 0;
            escaped.append(
                    plain
                            ? Character.toString(b)
                            : "%" + HexFormat.of().withUpperCase().toHexDigits(b));
        }
        return escaped.toString();
    }
}
