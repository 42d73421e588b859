package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.DELETE;
import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.POST;
import static io.netty.handler.codec.http.HttpMethod.PUT;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.JsonBytes;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.routes.StateCall.WrittenBody;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.remote.StateService.Place;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.StateType;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.state.RegisterContext;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The counters and registers that all members share. */
record CounterRoutes(Cluster cluster) {
    /** The context of a register that was empty, whose GET has no answer that could carry one. */
    private static final String NO_VALUES = "none";

    /** A counter. */
    record CounterBody(
            @Field("The counter") String counter,

            @Field("What all have counted, as far as this agent knows; 0 if nobody has")
            long value,

            @Field(value = StateCall.TTL_SECONDS, optional = true) @Nullable Double ttlSeconds) {}

    /** What to count. */
    record CountBody(
            @Field("What to add; a negative number subtracts")
            Long amount,

            @Field(
                    value =
                            "All that this agent has counted is forgotten if it does not count again for so long, as 10m or 1h30m; keep for the present expiry",
                    optional = true)
            @Nullable String ttl) {}

    /** A register. */
    record RegisterBody(
            @Field("The register") String register,

            @Field("Its values: none if it is empty, several if they were set without knowledge of each other")
            List<RegisterValue> values,

            @Field("Names these values, for a PUT that replaces them and no others")
            String context,

            @Field(value = StateCall.TTL_SECONDS, optional = true) @Nullable Double ttlSeconds) {}

    /** A value of a register. */
    record RegisterValue(
            @Field(value = "The value, if it is UTF-8", optional = true) @Nullable String value,

            @Field("The value in Base64") String valueBase64) {}

    List<Route> routes() {
        return List.of(
                Route.of(GET, "/v1/state/counters/{name}", "What all have counted", this::count)
                        .answers(200, CounterBody.class),
                Route.of(
                                DELETE,
                                "/v1/state/counters/{name}",
                                "Deletes a whole counter, as far as it is known here",
                                this::clear)
                        .answers(200, WrittenBody.class),
                Route.of(POST, "/v1/state/counters/{name}/add", "Adds to a counter, or subtracts from it", this::add)
                        .takes(CountBody.class)
                        .answers(200, CounterBody.class),
                Route.of(GET, "/v1/state/registers/{name}", "The values of a register", this::get)
                        .answers(200, RegisterBody.class)
                        .answersRaw(),
                Route.of(PUT, "/v1/state/registers/{name}", "Sets a register in place of what is known here", this::put)
                        .parameter(
                                "context",
                                "from a GET: replaces only the values of that answer, and keeps all others; "
                                        + NO_VALUES + " after a 404")
                        .takesValue(StateCall.ValueBody.class)
                        .answers(200, WrittenBody.class),
                Route.of(DELETE, "/v1/state/registers/{name}", "Empties a register of what is known here", this::delete)
                        .answers(200, WrittenBody.class));
    }

    private void count(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        State state = asked.state();
        Place at = new Place(StateType.COUNTER, asked.name("name"), Bytes.EMPTY);
        long value = state.counter(at.collection()).value();
        call.reply(200, new CounterBody(at.collection(), value, StateCall.ttlSeconds(state.snapshot(), at)));
    }

    private void add(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        State state = asked.state();
        Place at = new Place(StateType.COUNTER, asked.name("name"), Bytes.EMPTY);
        CountBody body = call.body(CountBody.class);
        long value = asked.await(state.counter(at.collection()).add(body.amount(), asked.timeToLive(at, body.ttl())));
        call.reply(200, new CounterBody(at.collection(), value, StateCall.ttlSeconds(state.snapshot(), at)));
    }

    private void get(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        Place at = asked.register("name");
        State.RegisterValues<byte[]> read =
                asked.state().register(at.collection(), Codec.BYTES).read();
        List<byte[]> values = read.values();
        if (values.isEmpty()) {
            throw StateCall.absent(at.type());
        }
        if (values.size() > 1 && asked.wantsRaw()) {
            throw new Problem(
                    409,
                    "several_values",
                    "the register has " + values.size()
                            + " values, set without knowledge of each other: read it as application/json, and set it");
        }
        List<RegisterValue> shown = values.stream()
                .map(Bytes::of)
                .map(value -> new RegisterValue(JsonBytes.text(value), JsonBytes.base64(value)))
                .toList();
        asked.reply(
                values.get(0),
                new RegisterBody(
                        at.collection(),
                        shown,
                        read.context(),
                        StateCall.ttlSeconds(asked.state().snapshot(), at)));
    }

    private void put(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        Place at = asked.register("name");
        String given = call.parameter("context");
        if (given == null) {
            asked.put(at);
            return;
        }
        String context = given.equals(NO_VALUES) ? RegisterContext.EMPTY : given;
        Problem.parse("context", () -> RegisterContext.decode(context));
        StateCall.Value value = asked.value(at);
        asked.await(asked.state()
                .register(at.collection(), Codec.BYTES)
                .replace(context, value.bytes().toArray(), value.timeToLive()));
        call.reply(200, new WrittenBody(true));
    }

    private void clear(Call call) throws Problem, IOException {
        new StateCall(cluster, call).clear(StateType.COUNTER, "name");
    }

    private void delete(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        asked.remove(asked.register("name"));
    }
}
