package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.POST;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.JsonBytes;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.http.stream.Feed;
import dev.hearsay.api.QueryListener;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.QueryResult;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.text.Durations;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The route for queries. It returns all answers at the end, or streams each as it comes. */
record QueryRoutes(HttpContext context) {
    /** The longest timeout of a query, because the HTTP request waits for it. */
    static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);

    /** A query to send; see {@link QueryRequest}. */
    record QueryBody(
            @Field("What is asked, as 'load'") String name,

            @Field(value = "The payload, as text", optional = true) @Nullable String payload,

            @Field(value = "The payload in Base64, if it is not text", optional = true) @Nullable String payloadBase64,

            @Field(value = "Who shall answer, by name; everybody by default", optional = true) @Nullable List<String> nodes,

            @Field(value = "Who shall answer, by expressions (RE2) found in their tags", optional = true) @Nullable Map<String, String> tags,

            @Field(value = "Whether members acknowledge it at once", optional = true)
            boolean ack,

            @Field(value = "How long to wait, as '5s', at most '60s'; by default Serf's formula", optional = true)
            @Nullable String timeout,

            @Field(value = "Over how many other members each answer comes, too: 0 to 255", optional = true)
            int relayFactor) {}

    /** An answer. In a stream, the data of {@code answer}. */
    record AnswerBody(
            @Field("Who answers") String from,

            @Field(value = "The answer, if it is UTF-8", optional = true) @Nullable String payload,

            @Field("The answer in Base64") String payloadBase64) {
        static AnswerBody of(String from, Bytes payload) {
            return new AnswerBody(from, JsonBytes.text(payload), JsonBytes.base64(payload));
        }
    }

    /** In a stream, the data of {@code ack}. */
    record AckBody(@Field("Who has heard it") String from) {}

    /** The result of a query. In a stream, the data of {@code done}, which comes last. */
    record QueryResultBody(
            @Field("Who heard it, if acks were asked for") List<String> acks,
            @Field("Who answered what") List<AnswerBody> answers,

            @Field("Live members that were to answer and did not")
            List<String> silent,

            @Field("Members that the query names or matches, and that could not answer")
            List<Addressees.Absent> absent,

            @Field("Whether every live member has responded; also true if nobody was asked")
            boolean complete,

            @Field("From the question to the end, in seconds")
            double tookSeconds) {
        static QueryResultBody of(QueryResult result, Addressees asked) {
            return new QueryResultBody(
                    List.copyOf(result.acks()),
                    result.answers().entrySet().stream()
                            .map(each -> AnswerBody.of(each.getKey(), each.getValue()))
                            .toList(),
                    List.copyOf(result.silent()),
                    asked.absent(result),
                    result.complete(),
                    result.took().toNanos() / 1e9);
        }
    }

    List<Route> routes() {
        return List.of(Route.of(
                        POST,
                        "/v1/queries",
                        "Asks the members something; with Accept: text/event-stream, answers come as they arrive, as the events "
                                + "ack, answer, and at the end done or error",
                        this::ask)
                .takes(QueryBody.class)
                .answers(200, QueryResultBody.class)
                .answers(Route.EVENT_STREAM));
    }

    private void ask(Call call) throws IOException, Problem, InterruptedException {
        QueryRequest request = request(call.body(QueryBody.class));
        Addressees asked = addressees(request);
        if (!call.wantsStream()) {
            call.reply(200, QueryResultBody.of(call.await(context.cluster().query(request)), asked));
            return;
        }
        Feed feed = new Feed("answer");
        CompletableFuture<QueryResult> outcome = context.cluster().query(request, new QueryListener() {
            @Override
            public void onAck(String from) {
                feed.publish("ack", new AckBody(from));
            }

            @Override
            public void onAnswer(String from, Bytes payload) {
                feed.publish("answer", AnswerBody.of(from, payload));
            }
        });
        if (outcome.isCompletedExceptionally()) {
            call.await(outcome);
        }
        var _ = outcome.handle((result, failure) -> {
            if (failure == null) {
                feed.publish("done", QueryResultBody.of(result, asked));
            } else {
                feed.publish("error", Call.refusal(failure).body());
            }
            feed.end();
            return feed;
        });
        try {
            context.streams().run(call, feed, any -> true, 0, null);
        } finally {
            // The client is gone, or could not be served: nobody waits for the rest.
            outcome.cancel(false);
        }
    }

    private Addressees addressees(QueryRequest request) throws Problem {
        try {
            return new Addressees(context.cluster(), request);
        } catch (IllegalArgumentException e) {
            throw new Problem(400, "refused", e);
        }
    }

    private static QueryRequest request(QueryBody wanted) throws Problem {
        byte[] payload = JsonBytes.read("payload", wanted.payload(), wanted.payloadBase64());
        List<String> nodes = wanted.nodes();
        Map<String, String> tags = wanted.tags();
        try {
            return new QueryRequest(
                    wanted.name(),
                    Bytes.of(payload),
                    nodes == null ? List.of() : nodes,
                    tags == null ? new TreeMap<>() : new TreeMap<>(tags),
                    wanted.ack(),
                    timeout(wanted.timeout()),
                    wanted.relayFactor());
        } catch (IllegalArgumentException e) {
            throw new Problem(400, "refused", e);
        }
    }

    private static Duration timeout(@Nullable String text) throws Problem {
        Duration timeout = text == null ? Duration.ZERO : Problem.parse("timeout", () -> Durations.parse(text));
        if (timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw Problem.invalid("timeout", "must be at most " + Durations.text(MAX_TIMEOUT));
        }
        return timeout;
    }
}
