package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.DELETE;
import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.POST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.ModelsBody;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.routes.StateCall.WrittenBody;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.remote.ModelRoom;
import dev.hearsay.agent.state.FinalModelFiles;
import dev.hearsay.api.Cluster;
import dev.hearsay.learning.FinalModel;
import dev.hearsay.learning.InitialModel;
import dev.hearsay.learning.Merge;
import dev.hearsay.learning.ModelTooLargeException;
import dev.hearsay.learning.Models;
import dev.hearsay.learning.RunFinishedException;
import dev.hearsay.learning.SharedModel;
import dev.hearsay.learning.Tensors;
import dev.hearsay.learning.TooFewMembersException;
import dev.hearsay.learning.Trust;
import dev.hearsay.learning.WirePrecision;
import dev.hearsay.node.file.FileErrors;
import dev.hearsay.node.text.Durations;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts, averages, finishes, fetches and scores models. Their bodies are safetensors, and have the limit of {@link ModelRoom}. */
final class ModelRoutes {
    private static final String MODEL = "/v1/models/{name}";
    private static final Duration DEFAULT_WAIT = Duration.ofHours(1);
    private static final int CLIENT_CHECK_MILLIS = 250;

    private final Cluster cluster;
    private final ModelRoom room;
    private final int maxBytes;
    private final @Nullable FinalModelFiles files;

    ModelRoutes(Cluster cluster, AgentSettings settings) {
        this.maxBytes = settings.number(Setting.MODEL_MAX_BYTES);
        this.files = settings.has(Setting.DATA_DIR) ? new FinalModelFiles(settings.file(Setting.DATA_DIR)) : null;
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
                posting("/start", "Waits for the other trainers, and returns the model to train", this::start)
                        .parameter("wait", "how long to wait for the other trainers; 1h by default")
                        .parameter("min", "how many members must take part; 1 by default"),
                posting("/average", "Offers a safetensors file, and averages it with peers'", this::average)
                        .required("samples", "how many samples it was trained on since the last call")
                        .parameter("wire", "exact, the default, or bf16: how peers send F32 values")
                        .parameter(
                                "pace",
                                "how long to wait until every other trainer has posted again, such as 10m; 0s by default"),
                posting("/finish", "Waits for the other trainers, and gives all the same final model", this::finish)
                        .parameter("samples", "how many samples it was trained on since the last call; 0 by default")
                        .parameter("wait", "how long to wait for the other trainers; 1h by default")
                        .parameter("min", "how many members must take part; 1 by default"),
                Route.of(
                                GET,
                                MODEL + "/final",
                                "The final model, from memory or from the data folder",
                                this::fetchFinal)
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

    private static Route posting(String path, String summary, Route.Action action) {
        return Route.of(POST, MODEL + path, summary, action)
                .takesStream()
                .parameter("smooth", "true, in all calls, to finish with a running mean of the posts; false by default")
                .parameter("trust", "none, samples (the default) or all: what to believe of other members")
                .answers(Route.BYTES);
    }

    private void list(Call call) throws Problem, IOException {
        boolean history = call.is("history", "true", "false");
        call.reply(200, ModelsBody.of(models(), call.parameter("name"), history));
    }

    private void start(Call call) throws Problem, IOException {
        SharedModel model = configuredModel(call);
        Duration wait = limit(call, "wait", DEFAULT_WAIT);
        int min = call.number("min", 1, 1, SharedModel.MAX_FINAL_MEMBERS);
        InitialModel first = awaitTrainers(call, postToWait(call, tensors -> model.start(tensors, wait, min)));
        call.response().header("Hearsay-Calls", first.calls()).header("Hearsay-Members", names(first.members()));
        first.source().ifPresent(source -> call.response().header("Hearsay-Source", names(List.of(source))));
        reply(call, first.tensors());
    }

    private void average(Call call) throws Problem, IOException {
        SharedModel model = configuredModel(call).withPace(limit(call, "pace", Duration.ZERO));
        long samples = samples(call);
        WirePrecision precision = call.is("wire", "bf16", "exact") ? WirePrecision.BF16 : WirePrecision.EXACT;
        ModelRoom.Reservation reserved = reserveBody(call);
        try {
            CompletableFuture<Merge> merging = post(call, tensors -> model.merge(tensors, samples, precision));
            Merge merge = call.parameter("pace") == null ? await(call, merging) : awaitTrainers(call, merging);
            call.response()
                    .header("Hearsay-Age", merge.age())
                    .header("Hearsay-Peers", names(merge.peers()))
                    .header("Hearsay-Skipped", causes(merge.skipped()));
            merge.warning().ifPresent(warning -> call.response().header("Hearsay-Warning", escape(warning, "")));
            reply(call, merge.tensors());
        } finally {
            reserved.release();
        }
    }

    private void finish(Call call) throws Problem, IOException {
        SharedModel model = configuredModel(call);
        long samples = samples(call);
        Duration wait = limit(call, "wait", DEFAULT_WAIT);
        int min = call.number("min", 1, 1, SharedModel.MAX_FINAL_MEMBERS);
        CompletableFuture<FinalModel> finishing =
                postToWait(call, tensors -> model.finish(tensors, samples, wait, min));
        FinalModel made;
        try {
            made = awaitTrainers(call, finishing);
        } finally {
            // Also if the client has hung up while others fetched the result.
            keepFinal(model);
        }
        reply(call, made);
    }

    private void keepFinal(SharedModel model) throws Problem {
        FinalModel made = model.finalModel().orElse(null);
        if (files == null || made == null) {
            return;
        }
        try {
            files.save(model.name(), made.tensors());
        } catch (IOException e) {
            throw new Problem(
                    507,
                    "not_stored",
                    "cannot write " + files.path(model.name()) + ": " + FileErrors.reason(e, "its folder is missing")
                            + ". The final model is in memory: repeat the call, or get it from " + MODEL + "/final");
        }
    }

    private void fetchFinal(Call call) throws Problem, IOException {
        SharedModel model = model(call);
        FinalModel made = model.finalModel().orElse(null);
        if (made != null) {
            reply(call, made);
        } else if (files != null && Files.exists(files.path(model.name()))) {
            try (FileChannel file = FileChannel.open(files.path(model.name()))) {
                call.response().header("Content-Length", file.size());
                Channels.newInputStream(file).transferTo(call.replyStream(Route.BYTES));
            }
        } else {
            throw new Problem(404, "not_found", "this member has no final model '" + model.name() + "'");
        }
    }

    private SharedModel configuredModel(Call call) throws Problem {
        String word = requireNonNullElse(call.parameter("trust"), Trust.SAMPLES.name());
        Trust trust = Stream.of(Trust.values())
                .filter(each -> each.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> Problem.invalid("trust", "must be none, samples or all"));
        return model(call).withTrust(trust).withSmoothing(smooths(call));
    }

    private static boolean smooths(Call call) throws Problem {
        return call.is("smooth", "true", "false");
    }

    private static long samples(Call call) throws Problem {
        String samples = requireNonNullElse(call.parameter("samples"), "0");
        if (!samples.matches("[0-9]{1,18}")) {
            throw Problem.invalid("samples", "must be a whole number, 0 or more");
        }
        return Long.parseLong(samples);
    }

    private static Duration limit(Call call, String parameter, Duration otherwise) throws Problem {
        String text = call.parameter(parameter);
        return text == null
                ? otherwise
                : Durations.read(text)
                        .filter(time -> !time.isNegative() && time.compareTo(SharedModel.LONGEST_WAIT) <= 0)
                        .orElseThrow(() -> Problem.invalid(parameter, "must be a time from 0s to 720h, such as 10m"));
    }

    private int bodyLimit(Call call) throws Problem {
        Models models = models();
        room.retain(name -> models.model(name).isOffered());
        return Math.min(maxBytes, room.limitFor(call.path("name"), smooths(call)));
    }

    private ModelRoom.Reservation reserveBody(Call call) throws Problem {
        int limit = bodyLimit(call);
        String length = call.header("Content-Length");
        return reserve(() -> room.reserve(length == null ? limit : Math.min(limit, Long.parseLong(length))));
    }

    /** Reserves no room for the wait, which would block other calls. Once posted, the model has its room as an offer. */
    private <T> CompletableFuture<T> postToWait(Call call, Function<Tensors, CompletableFuture<T>> offer)
            throws Problem {
        ModelRoom.Reservation reserved = reserveBody(call);
        try {
            return post(call, offer);
        } finally {
            reserved.release();
        }
    }

    private <T> CompletableFuture<T> post(Call call, Function<Tensors, CompletableFuture<T>> offer) throws Problem {
        try {
            Tensors tensors = Tensors.read(call.bodyStream(), bodyLimit(call));
            CompletableFuture<T> result = offer.apply(tensors);
            room.onOffered(call.path("name"), tensors.size(), smooths(call));
            return result;
        } catch (RunFinishedException e) {
            throw Problem.unchanged(409, "run_finished", e.getMessage());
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

    /** Waits for as long as the client does. A trainer that has hung up must be able to call again. */
    private static <T> T awaitTrainers(Call call, CompletableFuture<T> result) throws Problem, IOException {
        CountDownLatch ended = new CountDownLatch(1);
        var _ = result.whenComplete((value, failure) -> ended.countDown());
        try {
            while (!ended.await(CLIENT_CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                call.response().checkClient();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Problem(503, "shutting_down", "the agent is shutting down");
        } finally {
            result.cancel(false);
        }
        return await(call, result);
    }

    /** Waits without a limit: silence ends a transfer. */
    private static <T> T await(Call call, CompletableFuture<T> transfer) throws Problem {
        transfer.handle((result, failure) -> true).join();
        return call.await(transfer, ModelRoutes::problem);
    }

    private static Problem problem(Throwable cause) {
        if (cause instanceof NoSuchElementException) {
            return new Problem(404, "not_found", cause);
        }
        if (cause instanceof TooFewMembersException) {
            return new Problem(409, "too_few_members", cause);
        }
        return cause instanceof RunFinishedException
                ? new Problem(409, "run_finished", cause)
                : new Problem(502, "failed", cause);
    }

    private static ModelRoom.Reservation reserve(Supplier<ModelRoom.Reservation> attempt) throws Problem {
        try {
            return attempt.get();
        } catch (IllegalStateException e) {
            throw new Problem(507, "no_memory", e);
        }
    }

    private static String names(List<String> members) {
        return members.stream().map(member -> escape(member, ",;: ")).collect(joining(", "));
    }

    private static String causes(Map<String, String> skipped) {
        return skipped.entrySet().stream()
                .map(entry -> escape(entry.getKey(), ",;: ") + ": " + escape(entry.getValue(), ";"))
                .collect(joining("; "));
    }

    private static void reply(Call call, FinalModel made) throws IOException {
        call.response()
                .header("Hearsay-Members", names(made.members()))
                .header("Hearsay-Skipped", causes(made.skipped()));
        reply(call, made.tensors());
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
