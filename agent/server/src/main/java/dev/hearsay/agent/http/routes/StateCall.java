package dev.hearsay.agent.http.routes;

import dev.hearsay.agent.access.Forbidden;
import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.JsonBytes;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.agent.remote.StateService;
import dev.hearsay.agent.remote.StateService.Place;
import dev.hearsay.agent.service.ServicesUnavailable;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.NodeLeavingException;
import dev.hearsay.api.State;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import dev.hearsay.api.StoreOverrun;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.api.service.Services;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateOverrun;
import dev.hearsay.node.state.CutOffException;
import dev.hearsay.node.text.Durations;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A request about shared state, and its answer: names in the path, the value in the body, and why it is refused. */
final class StateCall {
    /** Most keys in one answer. */
    static final int MAX_KEYS = 1000;
    /** How many keys an answer has by default. */
    static final int KEYS = 100;
    /** When a client should retry if the disk is too slow. */
    private static final int STORE_RETRY_SECONDS = 1;

    /** The time to live that leaves an expiry as it is. */
    private static final String KEEP = "keep";

    /** Describes the field {@code ttl_seconds} of an answer. */
    static final String TTL_SECONDS = "In how many seconds it expires; absent if it does not";

    private final Cluster cluster;
    private final StateService states;
    private final Call call;

    /**
     * Belongs to one request.
     *
     * @throws Problem 409 if this agent takes no part in shared state
     */
    StateCall(Cluster cluster, Call call) throws Problem {
        this.cluster = cluster;
        this.states = new StateService(cluster).with(confirm(call));
        this.call = call;
        try {
            if (!states.takesPart()) {
                throw new IllegalStateException(
                        "this agent takes no part in shared state: it was started with -state=false");
            }
        } catch (IllegalStateException e) {
            throw new Problem(409, "state_off", e);
        }
    }

    /** Declares the parameters of confirmed writes on the routes that write, and returns all routes. */
    static List<Route> confirmable(List<Route> routes) {
        for (Route route : routes) {
            if (!route.method().equals(HttpMethod.GET)) {
                route.parameter(
                                "confirm",
                                "how many other members must have the write: a number, all, or both, such as 1,all; by default one, if there is another member")
                        .parameter("confirm_timeout", "how long to wait for them, at most 1m; 30s by default");
            }
        }
        return routes;
    }

    private static Confirm confirm(Call call) throws Problem {
        String members = call.parameter("confirm");
        String timeout = call.parameter("confirm_timeout");
        Confirm confirm = members == null ? Confirm.AUTO : Problem.parse("confirm", () -> Confirm.parse(members));
        return timeout == null
                ? confirm
                : Problem.parse("confirm_timeout", () -> confirm.within(Durations.parse(timeout)));
    }

    /** A value, or an element of a set. */
    record ValueBody(
            @Field(value = "The value as text", optional = true) @Nullable String value,

            @Field(value = "The value in Base64, instead", optional = true) @Nullable String valueBase64,

            @Field(
                    value = "For how long, as 10m or 1h30m, or keep for the present expiry; no expiry by default",
                    optional = true)
            @Nullable String ttl) {}

    /** A write took place. */
    record WrittenBody(
            @Field("Always true: this agent has it, and so do the members that the write has waited for")
            boolean written) {}

    /** Returns the state itself. */
    State state() {
        return states.state();
    }

    /** Returns the services, which live in shared state and share its refusals. */
    Services services() {
        return cluster.services();
    }

    /** Returns the place in a map or a set that the path names. */
    Place place(StateType type, String collection, String key) throws Problem {
        return new Place(type, name(collection), key(key));
    }

    /** Returns the register that the path names. */
    Place register(String part) throws Problem {
        return new Place(StateType.REGISTER, name(part), Bytes.EMPTY);
    }

    /** Returns the fact of this agent that the path names. */
    Place ownFact(String part) throws Problem {
        return states.ownFact(key(part));
    }

    /** Returns the name of a collection or a member, from the path. */
    String name(String part) throws Problem {
        byte[] bytes = call.pathBytes(part);
        String name = JsonBytes.text(Bytes.of(bytes));
        if (name == null || bytes.length > EntryId.MAX_COLLECTION_BYTES || name.indexOf('\0') >= 0) {
            throw Problem.invalid(
                    part, "must be 1 to " + EntryId.MAX_COLLECTION_BYTES + " bytes of UTF-8, none of them zero");
        }
        return name;
    }

    /** Returns a key, or an element of a set, from the path: any bytes. */
    private Bytes key(String part) throws Problem {
        return shortEnough(part, call.pathBytes(part));
    }

    private static Bytes shortEnough(String field, byte[] key) throws Problem {
        if (key.length > EntryId.MAX_KEY_BYTES) {
            throw Problem.invalid(
                    field, "must have at most " + EntryId.MAX_KEY_BYTES + " bytes, and has " + key.length);
        }
        return Bytes.of(key);
    }

    /**
     * Returns the values at that place.
     *
     * @throws Problem 404 if there are none
     */
    List<byte[]> values(Place at) throws Problem {
        List<byte[]> values = states.values(at);
        if (values.isEmpty()) {
            throw absent(at.type());
        }
        return values;
    }

    /** Puts the value that the request gives there, its body if that is text or bytes, else in JSON; and says so. */
    void put(Place at) throws Problem, IOException {
        Value given = value(at);
        put(at, given.bytes().toArray(), given.timeToLive());
    }

    /** What a request asks to write. */
    record Value(Bytes bytes, Duration timeToLive) {}

    /** Returns the value that the request gives for that place. */
    Value value(Place at) throws Problem, IOException {
        byte[] value = call.rawBody();
        String ttl = call.parameter("ttl");
        if (value == null) {
            if (ttl != null) {
                throw Problem.invalid("ttl", "belongs in the body if that is JSON, not in the query string");
            }
            ValueBody body = call.body(ValueBody.class);
            value = either("value", body.value(), body.valueBase64());
            ttl = body.ttl();
        }
        int most = state().config().maxValueBytes();
        if (value.length > most) {
            throw new Problem(
                    413,
                    "value_too_long",
                    "value: has " + value.length + " bytes and must have at most " + most + ", see -state-max-value",
                    "value");
        }
        Duration timeToLive = timeToLive(at, ttl);
        if (at.type() == StateType.FACT && !timeToLive.isZero()) {
            throw Problem.invalid("ttl", "a fact has none: it holds as long as this process is a member");
        }
        return new Value(Bytes.adopt(value), timeToLive);
    }

    /** Adds an element to a set, and says so. */
    void add(Place at, @Nullable String timeToLive) throws Problem, IOException {
        put(at, new byte[0], timeToLive(at, timeToLive));
    }

    private void put(Place at, byte[] value, Duration timeToLive) throws Problem, IOException {
        await(states.put(at, value, timeToLive));
        call.reply(200, new WrittenBody(true));
    }

    /**
     * Takes out what stands there, and says so.
     *
     * @throws Problem 404 if that is nothing
     */
    void remove(Place at) throws Problem, IOException {
        if (!await(states.remove(at))) {
            throw absent(at.type());
        }
        call.reply(200, new WrittenBody(true));
    }

    /**
     * Deletes the collection that the path names, and says so.
     *
     * @throws Problem 404 if it is empty
     */
    void clear(StateType type, String part) throws Problem, IOException {
        // Routes ignore a last slash, but here it may be a script's empty key.
        if (call.path().endsWith("/")) {
            throw Problem.invalid(
                    part, "is followed by an empty key: leave out the last slash to delete the whole " + type.text());
        }
        if (!await(states.clear(type, name(part)))) {
            throw new Problem(404, "not_found", "the " + type.text() + " is empty");
        }
        call.reply(200, new WrittenBody(true));
    }

    static Problem absent(StateType type) {
        String what = switch (type) {
            case FACT -> "this agent has no fact with that key";
            case MAP -> "the map has no such key";
            case SET -> "the set has no such element";
            case REGISTER -> "the register is empty";
            case COUNTER -> "nobody has counted";
        };
        return new Problem(404, "not_found", what);
    }

    /** Returns the element of a set that the body gives as text or in Base64. */
    Place element(@Nullable String text, @Nullable String base64) throws Problem {
        return new Place(StateType.SET, name("set"), shortEnough("element", either("element", text, base64)));
    }

    private static byte[] either(String field, @Nullable String text, @Nullable String base64) throws Problem {
        if (text == null && base64 == null) {
            throw new Problem(400, "missing_field", field + ": is missing, and " + field + "_base64, too", field);
        }
        return JsonBytes.read(field, text, base64);
    }

    /**
     * Parses the time to live of a write; zero for none.
     *
     * @throws Problem 404 if it keeps the expiry of something that is gone, which the write would bring back for good
     */
    Duration timeToLive(Place at, @Nullable String text) throws Problem {
        if (KEEP.equals(text)) {
            return StateService.timeToLive(state().snapshot(), at).orElseThrow(() -> absent(at.type()));
        }
        return Problem.parse("ttl", () -> text == null ? Duration.ZERO : Durations.parse(text));
    }

    /** Returns the field {@code ttl_seconds} of a place. */
    static @Nullable Double ttlSeconds(StateView view, Place at) {
        Duration left = StateService.timeToLive(view, at).orElse(Duration.ZERO);
        return left.isZero() ? null : left.toMillis() / 1000.0;
    }

    /** Answers with a value in the form that the client wants: the best of those in {@code Accept} that there is. */
    void reply(byte[] value, Record json) throws Problem, IOException {
        for (String type : call.accept().types()) {
            switch (type) {
                case "application/json", "*/*", "application/*" -> {
                    call.reply(200, json);
                    return;
                }
                case Route.BYTES -> {
                    call.reply(Route.BYTES, value);
                    return;
                }
                case Route.TEXT, "text/*" -> {
                    if (JsonBytes.text(Bytes.of(value)) != null) {
                        call.reply("text/plain;charset=utf-8", value);
                        return;
                    }
                }
                default -> {
                    // The client may accept another type.
                }
            }
        }
        throw new Problem(
                406,
                "not_acceptable",
                "this comes as application/json, as " + Route.BYTES + ", and as " + Route.TEXT + " if it is UTF-8");
    }

    /** Returns whether the client wants the value as it is, not JSON. */
    boolean wantsRaw() {
        String best = call.accept().types().stream().findFirst().orElse("");
        return best.equals(Route.BYTES) || best.startsWith("text/");
    }

    /** Waits for a write, and says in the terms of HTTP why it is refused. */
    <T> T await(CompletableFuture<T> write) throws Problem {
        return call.await(write, cause -> problem(cause, "state_full"));
    }

    /** Waits for a change of services, which also fails if the agent cannot save its registrations. */
    <T> T awaitServices(CompletableFuture<T> change) throws Problem {
        return call.await(change, cause -> problem(cause, "not_stored"));
    }

    private @Nullable Problem problem(Throwable cause, String storageCode) {
        String message = String.valueOf(cause.getMessage());
        return switch (cause) {
            case Forbidden forbidden -> Problem.forbidden(forbidden);
            case StateOverrun overrun -> {
                int seconds = (int) Math.min(3600, Math.max(1, (overrun.retryAfterMillis() + 999) / 1000));
                yield new Problem(429, "state_overrun", message).retryAfter(seconds);
            }
            case StoreOverrun _ -> new Problem(429, "store_overrun", message).retryAfter(STORE_RETRY_SECONDS);
            case UnconfirmedWriteException _ -> new Problem(504, "not_confirmed", message);
            case NodeLeavingException _ -> new Problem(503, "shutting_down", message);
            case ServicesUnavailable _, CutOffException _ -> new Problem(503, "unavailable", message);
            case NoSuchElementException _ -> new Problem(404, "not_found", message);
            case IOException _ ->
                new Problem(
                        500,
                        "not_durable",
                        "the write has taken place and spreads, but this agent could not keep it in its file: "
                                + message);
            case IllegalStateException _ ->
                cluster.closed().isDone()
                        ? new Problem(503, "shutting_down", "the agent is shutting down" + call.outcome())
                        : new Problem(507, storageCode, message);
            default -> null;
        };
    }
}
