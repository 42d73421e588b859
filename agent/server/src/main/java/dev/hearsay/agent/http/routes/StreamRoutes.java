package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.GET;

import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.http.stream.Feed;
import dev.hearsay.agent.http.stream.FeedKind;
import dev.hearsay.agent.http.stream.PacketFeed;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.StateType;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** What happens in the cluster, as it happens. */
record StreamRoutes(HttpContext context) {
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
                .parameter(
                        "past",
                        "true: sends the member events, user events and queries that the agent still keeps, and ends")
                .parameter("heartbeat", "seconds without an event until a comment is sent, 1 to 15; 15 by default")
                .answers(Route.EVENT_STREAM));
    }

    private void stream(Call call) throws Problem, IOException, InterruptedException {
        Set<FeedKind> wanted = EnumSet.noneOf(FeedKind.class);
        for (String name : call.parameters("kind")) {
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
        boolean past = call.is("past", "true", "false");
        if (past && !Collections.disjoint(wanted, FeedKind.ALONE)) {
            throw Problem.invalid("past", "goes with the kinds member, user and query only");
        }
        if (!wanted.contains(FeedKind.SERVICE) && !call.parameters("service").isEmpty()) {
            throw Problem.invalid("service", "goes with kind=service only");
        }
        if (wanted.contains(FeedKind.STATE)) {
            call.token().requireAllData();
            streamState(call);
            return;
        }
        for (String filter : List.of("type", "collection")) {
            if (!call.parameters(filter).isEmpty()) {
                throw Problem.invalid(filter, "goes with kind=state only");
            }
        }
        if (wanted.contains(FeedKind.SERVICE)) {
            streamServices(call);
            return;
        }
        if (wanted.contains(FeedKind.FIGURES)) {
            run(call, context.recording().figureFeed(), entry -> true);
            return;
        }
        if (wanted.contains(FeedKind.PACKET)) {
            streamPackets(call);
            return;
        }
        Set<FeedKind> told = wanted.isEmpty() ? EnumSet.complementOf(EnumSet.copyOf(FeedKind.ALONE)) : wanted;
        List<String> names = told.stream().map(FeedKind::text).toList();
        Predicate<Feed.Entry> named = entry -> names.contains(entry.kind());
        if (past) {
            context.streams().replay(call, context.recording().feed(), named);
        } else {
            run(call, context.recording().feed(), named);
        }
    }

    /** Never resumes: nobody has watched the packets of the meantime. */
    private void streamPackets(Call call) throws Problem, InterruptedException {
        PacketFeed packets = context.recording().packetFeed();
        Cluster.Subscription reading = packets.read(context.agent()::watchPackets);
        try (reading) {
            context.streams()
                    .run(call, packets.feed(), entry -> true, packets.feed().newest(), null);
        }
    }

    private void streamState(Call call) throws Problem, InterruptedException {
        List<String> known =
                Arrays.stream(StateType.values()).map(StateType::text).toList();
        List<String> types = call.parameters("type");
        for (String type : types) {
            if (!known.contains(type)) {
                throw Problem.invalid("type", "must be one of " + String.join(", ", known) + ", not '" + type + "'");
            }
        }
        List<String> collections = call.parameters("collection");
        Feed feed = context.recording().stateFeed().open(new StateCall(context.cluster(), call).state());
        run(call, feed, entry -> {
            String[] about = entry.about().split("/", 2);
            return !entry.kind().equals(FeedKind.STATE.text())
                    || ((types.isEmpty() || types.contains(about[0]))
                            && (collections.isEmpty() || collections.contains(about[1])));
        });
    }

    private void streamServices(Call call) throws Problem, InterruptedException {
        Predicate<String> wanted = ServiceRoutes.serviceNames(call);
        Feed feed = context.recording().serviceFeed().open(new StateCall(context.cluster(), call).services());
        run(call, feed, entry -> wanted.test(entry.about()));
    }

    private void run(Call call, Feed feed, Predicate<Feed.Entry> wanted) throws Problem, InterruptedException {
        context.streams().run(call, feed, wanted, feed.newest(), call.header("Last-Event-ID"));
    }
}
