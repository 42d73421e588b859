package dev.hearsay.agent.http.routes;

import static io.javalin.http.HandlerType.GET;

import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Exchange;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.http.stream.Feed;
import dev.hearsay.agent.http.stream.FeedKind;
import dev.hearsay.api.StateType;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** What happens in the cluster, as it happens. */
final class StreamRoutes {
    private final HttpContext context;

    StreamRoutes(HttpContext context) {
        this.context = context;
    }

    List<Route> routes() {
        return List.of(Route.of(
                        GET,
                        "/v1/stream",
                        "What happens in the cluster, as server-sent events; with Last-Event-ID, what has happened since",
                        this::stream)
                .repeated(
                        "kind",
                        FeedKind.all() + "; any of those given, the first three by default; the others go alone")
                .repeated("type", "of kind state: only fact, map, set, counter or register; any of those given")
                .repeated("collection", "of kind state: only those of that name; of facts, of that member")
                .repeated("service", "of kind service: only services of that name; any of those given")
                .answers(Route.EVENT_STREAM));
    }

    private void stream(Exchange exchange) throws Problem, InterruptedException {
        Set<FeedKind> wanted = EnumSet.noneOf(FeedKind.class);
        for (String name : exchange.parameters("kind")) {
            FeedKind kind = FeedKind.find(name);
            if (kind == null) {
                throw Problem.invalid("kind", "must be one of " + FeedKind.all() + ", not '" + name + "'");
            }
            wanted.add(kind);
        }
        for (FeedKind kind : FeedKind.ALONE) {
            if (wanted.contains(kind) && wanted.size() > 1) {
                throw Problem.invalid(
                        "kind", kind.text() + " goes alone: it is a sequence of its own, with ids of its own");
            }
        }
        if (!wanted.contains(FeedKind.SERVICE)
                && !exchange.parameters("service").isEmpty()) {
            throw Problem.invalid("service", "goes with kind=service only");
        }
        if (wanted.contains(FeedKind.STATE)) {
            streamState(exchange);
            return;
        }
        for (String filter : List.of("type", "collection")) {
            if (!exchange.parameters(filter).isEmpty()) {
                throw Problem.invalid(filter, "goes with kind=state only");
            }
        }
        if (wanted.contains(FeedKind.SERVICE)) {
            streamServices(exchange);
            return;
        }
        if (wanted.contains(FeedKind.FIGURES)) {
            run(exchange, context.figureFeed(), entry -> true);
            return;
        }
        Set<FeedKind> told = wanted.isEmpty() ? EnumSet.complementOf(EnumSet.copyOf(FeedKind.ALONE)) : wanted;
        List<String> names = told.stream().map(FeedKind::text).toList();
        run(exchange, context.feed(), entry -> names.contains(entry.kind()));
    }

    private void streamState(Exchange exchange) throws Problem, InterruptedException {
        List<String> known =
                Arrays.stream(StateType.values()).map(StateType::text).toList();
        List<String> types = exchange.parameters("type");
        for (String type : types) {
            if (!known.contains(type)) {
                throw Problem.invalid("type", "must be one of " + String.join(", ", known) + ", not '" + type + "'");
            }
        }
        List<String> collections = exchange.parameters("collection");
        Feed feed = context.stateFeed().open(new StateExchange(context.cluster(), exchange).state());
        run(exchange, feed, entry -> {
            String[] about = entry.about().split("/", 2);
            return !entry.kind().equals(FeedKind.STATE.text())
                    || ((types.isEmpty() || types.contains(about[0]))
                            && (collections.isEmpty() || collections.contains(about[1])));
        });
    }

    private void streamServices(Exchange exchange) throws Problem, InterruptedException {
        Predicate<String> wanted = ServiceRoutes.serviceNames(exchange);
        Feed feed = context.serviceFeed().open(new StateExchange(context.cluster(), exchange).services());
        run(exchange, feed, entry -> wanted.test(entry.about()));
    }

    private void run(Exchange exchange, Feed feed, Predicate<Feed.Entry> wanted) throws Problem, InterruptedException {
        context.streams().run(exchange, feed, wanted, feed.newest(), exchange.header("Last-Event-ID"));
    }
}
