package dev.hearsay.agent.consul.http;

import dev.hearsay.agent.access.RouteScopes;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the handler of a request. Paths are given without {@code /v1/}. One that ends with a slash takes the rest of the
 * request's path as {@link Request#name}. The longest match wins. Handlers run on the event loop and must not block.
 */
public final class Routes {
    private static final String PREFIX = "/v1/";

    /** By path and method. In reverse order a path comes before its own prefixes. */
    private final Map<String, Map<String, Handler>> handlers = new TreeMap<>(Comparator.reverseOrder());

    private final Executor loop;
    private final BlockingQueries queries;
    private final Consumer<Request> precondition;
    private final BooleanSupplier ready;
    private final Supplier<@Nullable Duration> cutOffFor;

    /**
     * Makes an empty table.
     *
     * @param precondition sees every request first, and may throw {@link Refusal}
     * @param ready whether the node knows enough for the reads that can block
     * @param cutOffFor for how long the node has been cut off; null if it is not
     */
    public Routes(
            Executor loop,
            BlockingQueries queries,
            Consumer<Request> precondition,
            BooleanSupplier ready,
            Supplier<@Nullable Duration> cutOffFor) {
        this.cutOffFor = cutOffFor;
        this.loop = loop;
        this.queries = queries;
        this.precondition = precondition;
        this.ready = ready;
    }

    /** Adds a read that is answered at once, without an index. */
    public void get(String path, Function<Request, Reply> handler) {
        add("GET", path, (request, answer) -> answer.complete(handler.apply(request)));
    }

    /** Adds a read that can block. */
    public void watch(String path, Function<Request, Lookup<?>> handler) {
        add("GET", path, (request, answer) -> ask(request, handler.apply(request), answer));
    }

    /** Adds a read that can block, and that first needs something from another thread. */
    public <T> void watch(
            String path, Function<Request, CompletableFuture<T>> first, BiFunction<Request, T, Lookup<?>> handler) {
        add(
                "GET",
                path,
                (request, answer) -> resume(
                        first.apply(request), answer, value -> ask(request, handler.apply(request, value), answer)));
    }

    /** Adds a write. Its future may complete on any thread. */
    public void command(String method, String path, Function<Request, CompletableFuture<Reply>> handler) {
        add(method, path, (request, answer) -> resume(handler.apply(request), answer, answer::complete));
    }

    /** Returns the answer, which completes on the event loop. */
    CompletableFuture<Reply> answer(Request request) {
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        try {
            dispatch(request, answer);
        } catch (RuntimeException e) {
            answer.completeExceptionally(e);
        }
        return answer;
    }

    /** Returns each route as its method, a blank and its path. */
    public List<String> list() {
        return handlers.entrySet().stream()
                .flatMap(route -> route.getValue().keySet().stream().map(method -> method + " " + route.getKey()))
                .toList();
    }

    /** Returns whether the node has the cluster's data. */
    public boolean ready() {
        return ready.getAsBoolean();
    }

    /** Returns whether the node has that data, and hears of its changes. Consul's clients ask for a leader to learn that. */
    public boolean knowsLeader() {
        return ready() && cutOffFor.get() == null;
    }

    /** Adds to an answer with an index how stale it may be at this moment. */
    Reply withContact(Reply reply) {
        if (reply.index() == 0) {
            return reply;
        }
        Duration cutOff = cutOffFor.get();
        return reply.withHeader("X-Consul-KnownLeader", String.valueOf(cutOff == null))
                .withHeader("X-Consul-LastContact", String.valueOf(cutOff == null ? 0 : cutOff.toMillis()));
    }

    /** Throws a {@link Refusal} until the node is {@link #ready}. A client keeps its instances after an error, and drops them after an empty list. */
    public void requireReady() {
        if (!ready()) {
            throw new Refusal(503, "The agent is still joining: try again");
        }
    }

    private void ask(Request request, Lookup<?> lookup, CompletableFuture<Reply> answer) {
        requireReady();
        queries.ask(request, lookup, answer);
    }

    private void dispatch(Request request, CompletableFuture<Reply> answer) {
        precondition.accept(request);
        for (Map.Entry<String, Map<String, Handler>> route : handlers.entrySet()) {
            String path = route.getKey();
            if (path.endsWith("/")
                    ? request.path().startsWith(path)
                    : request.path().equals(path)) {
                Handler handler = route.getValue().get(request.method());
                if (handler == null) {
                    answer.complete(Reply.text(405, "method " + request.method() + " not allowed")
                            .withHeader(
                                    "Allow", String.join(",", route.getValue().keySet())));
                } else {
                    RouteScopes.CONSUL.authorize(request.token(), request.method(), path);
                    handler.handle(request.withName(request.path().substring(path.length())), answer);
                }
                return;
            }
        }
        if (request.path().contains("//")) {
            // Consul redirects to the clean path. An address with a final slash leads here. A key keeps its slashes.
            dispatch(request.withPath(request.path().replaceFirst("//+", "/")), answer);
            return;
        }
        throw new Refusal(
                404,
                "Invalid URL path: Hearsay has Consul's agent, catalog, coordinate, event, health, kv and status routes below /v1/, but not "
                        + request.path());
    }

    private <T> void resume(CompletableFuture<T> pending, CompletableFuture<Reply> answer, Consumer<T> next) {
        var _ = pending.whenCompleteAsync(
                (value, failure) -> {
                    try {
                        if (failure != null) {
                            answer.completeExceptionally(failure);
                        } else {
                            next.accept(value);
                        }
                    } catch (RuntimeException e) {
                        answer.completeExceptionally(e);
                    }
                },
                loop);
    }

    private void add(String method, String path, Handler handler) {
        handlers.computeIfAbsent(PREFIX + path, absent -> new TreeMap<>()).put(method, handler);
    }

    private interface Handler {
        void handle(Request request, CompletableFuture<Reply> answer);
    }
}
