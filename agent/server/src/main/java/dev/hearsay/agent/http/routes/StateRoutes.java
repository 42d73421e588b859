package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.DELETE;
import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.PUT;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.JsonBytes;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.routes.StateCall.WrittenBody;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.remote.StateService;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.State;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The routes for the overview of shared state, the members' facts and the quarantine. */
record StateRoutes(Cluster cluster) {
    /** The overview of shared state. */
    record StateBody(
            @Field("fact, map, set, counter and register") List<TypeBody> types,

            @Field("The metrics of shared state, by name; see docs/reference/metrics.md")
            Map<String, String> stats,

            @Field("What there may be") StateLimits limits) {}

    /** The collections of a type. */
    record TypeBody(
            @Field("fact, map, set, counter or register") String type,

            @Field("How many collections there are; of facts, members")
            int total,

            @Field("The first of them, by name") List<CollectionBody> collections) {}

    /** A collection. */
    record CollectionBody(
            @Field("Its name; of facts, the member's") String name,

            @Field("How many facts, keys, elements or values it has; a counter has one")
            int size) {}

    /** Limits; those that can be set are the agent's own. */
    record StateLimits(
            @Field("Longest name of a collection, in bytes") int nameBytes,
            @Field("Longest key or element, in bytes") int keyBytes,
            @Field("Longest value, in bytes") int valueBytes,

            @Field("Most entries, deleted ones that are remembered included")
            int entries,

            @Field("Most memory for entries, in bytes") long bytes,

            @Field("Most of this agent's own writes that may wait to be sent, in bytes")
            long backlogBytes) {}

    /** The members that have facts. */
    record FactMembers(
            @Field("Members, by name") List<CollectionBody> members,

            @Field(value = "The parameter 'cursor' of the next part; absent if there is none", optional = true)
            @Nullable String next) {}

    /** A member's facts. */
    record FactsBody(
            @Field("The member") String member,
            @Field("Facts, by the bytes of their keys") List<EntryBody> facts,

            @Field(value = "The parameter 'cursor' of the next part; absent if there is none", optional = true)
            @Nullable String next) {}

    /** The quarantined entries. */
    record QuarantineBody(
            @Field("The last of them, the oldest first") List<QuarantinedBody> entries) {}

    /** A quarantined entry. Any of its fields may be wrong. */
    record QuarantinedBody(
            @Field("fact, map, set, counter, register, or the number of another type")
            String type,

            @Field("Where it belongs") String collection,

            @Field(value = "The key, if it is UTF-8", optional = true) @Nullable String key,

            @Field("The key in Base64") String keyBase64,

            @Field("When it was written, as it says, RFC 3339")
            String written,

            @Field("What is wrong with it") String reason) {}

    List<Route> routes() {
        return List.of(
                Route.of(GET, "/v1/state", "The shared state: collections, metrics, limits", this::state)
                        .parameter("limit", "most collections of each type, 1 to 1000; 100 by default")
                        .answers(200, StateBody.class),
                Route.of(GET, "/v1/state/quarantine", "The last quarantined entries", this::quarantine)
                        .answers(200, QuarantineBody.class),
                Route.of(GET, "/v1/state/facts", "The members that have facts", this::members)
                        .parameter("limit", "most members, 1 to 1000; 100 by default")
                        .parameter("cursor", "'next' of the previous answer")
                        .answers(200, FactMembers.class),
                Route.of(GET, "/v1/state/facts/{name}", "The facts of the member of that name", this::facts)
                        .parameter("prefix", "only keys with this prefix")
                        .parameter("limit", "most facts, 1 to 1000; 100 by default")
                        .parameter("cursor", "'next' of the previous answer")
                        .answers(200, FactsBody.class),
                Route.of(PUT, "/v1/state/facts/{name}", "Sets a fact of this agent", this::put)
                        .takesValue(StateCall.ValueBody.class)
                        .answers(200, WrittenBody.class),
                Route.of(DELETE, "/v1/state/facts/{name}", "Deletes a fact of this agent", this::delete)
                        .answers(200, WrittenBody.class));
    }

    private void state(Call call) throws Problem, IOException {
        State state = new StateCall(cluster, call).state();
        int limit = call.number("limit", StateCall.KEYS, 1, StateCall.MAX_KEYS);
        StateView view = state.snapshot();
        List<TypeBody> types = new ArrayList<>();
        for (StateType type : StateType.values()) {
            types.add(new TypeBody(
                    type.text(),
                    StateService.countNames(view, type),
                    StateService.names(view, type)
                            .limit(limit)
                            .map(name -> new CollectionBody(name, StateService.size(view, type, name)))
                            .toList()));
        }
        StateConfig config = state.config();
        call.reply(
                200,
                new StateBody(
                        types,
                        new TreeMap<>(state.stats()),
                        new StateLimits(
                                EntryId.MAX_COLLECTION_BYTES,
                                EntryId.MAX_KEY_BYTES,
                                config.maxValueBytes(),
                                config.maxEntries(),
                                config.maxBytes(),
                                config.maxBacklogBytes())));
    }

    private void quarantine(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        List<QuarantinedBody> entries = asked.await(asked.state().quarantine()).stream()
                .map(each -> new QuarantinedBody(
                        each.type(),
                        each.collection(),
                        JsonBytes.text(each.key()),
                        JsonBytes.base64(each.key()),
                        each.written().toString(),
                        each.reason()))
                .toList();
        call.reply(200, new QuarantineBody(entries));
    }

    private void members(Call call) throws Problem, IOException {
        StateView view = new StateCall(cluster, call).state().snapshot();
        int limit = call.number("limit", StateCall.KEYS, 1, StateCall.MAX_KEYS);
        String cursor = call.parameter("cursor");
        SortedSet<String> names = view.names(StateType.FACT);
        // No name sorts between a name and the same name with a zero appended.
        Iterator<String> rest = (cursor == null ? names : names.tailSet(cursor + '\0')).iterator();
        List<CollectionBody> members = new ArrayList<>();
        String last = null;
        while (rest.hasNext() && members.size() < limit) {
            last = rest.next();
            members.add(new CollectionBody(last, view.facts(last).size()));
        }
        call.reply(200, new FactMembers(members, rest.hasNext() ? last : null));
    }

    private void facts(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        StateView view = asked.state().snapshot();
        String member = asked.name("name");
        if (view.page(StateType.FACT, member, Bytes.EMPTY, null, 1).isEmpty()
                && cluster.member(member).isEmpty()) {
            throw new Problem(404, "not_found", "there is no member '" + member + "', and no fact of it");
        }
        StatePage page = StatePage.read(view, StateType.FACT, member, call);
        call.reply(200, new FactsBody(member, EntryBody.of(view, StateType.FACT, member, page), page.next()));
    }

    private void put(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        asked.put(asked.ownFact("name"));
    }

    private void delete(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        asked.remove(asked.ownFact("name"));
    }
}
