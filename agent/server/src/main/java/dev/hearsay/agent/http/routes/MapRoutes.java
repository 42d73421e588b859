package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.DELETE;
import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.PUT;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.routes.StateCall.WrittenBody;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.remote.StateService.Place;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import dev.hearsay.core.Bytes;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The maps that all members share. */
record MapRoutes(Cluster cluster) {
    /** A part of a map. */
    record MapBody(
            @Field("The map") String map,
            @Field("How many keys it has in all") int size,

            @Field("Keys with their values, by the bytes of the keys")
            List<EntryBody> entries,

            @Field(value = "The parameter 'cursor' of the next part; absent if there is none", optional = true)
            @Nullable String next) {}

    List<Route> routes() {
        return List.of(
                Route.of(GET, "/v1/state/maps/{map}", "The keys of a map with their values", this::all)
                        .parameter("prefix", "only keys with this prefix")
                        .parameter("limit", "most keys, 1 to 1000; 100 by default")
                        .parameter("cursor", "'next' of the previous answer")
                        .answers(200, MapBody.class),
                Route.of(DELETE, "/v1/state/maps/{map}", "Deletes a whole map, as far as it is known here", this::clear)
                        .answers(200, WrittenBody.class),
                Route.of(GET, "/v1/state/maps/{map}/{key}", "The value of a key of a map", this::get)
                        .answers(200, EntryBody.class)
                        .answersRaw(),
                Route.of(PUT, "/v1/state/maps/{map}/{key}", "Writes a key of a map", this::put)
                        .takesValue(StateCall.ValueBody.class)
                        .answers(200, WrittenBody.class),
                Route.of(DELETE, "/v1/state/maps/{map}/{key}", "Deletes a key of a map", this::delete)
                        .answers(200, WrittenBody.class));
    }

    private void all(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        State state = asked.state();
        String map = asked.name("map");
        StateView view = state.snapshot();
        StatePage page = StatePage.read(view, StateType.MAP, map, call);
        call.reply(
                200,
                new MapBody(
                        map,
                        state.map(map, Codec.BYTES).size(),
                        EntryBody.of(view, StateType.MAP, map, page),
                        page.next()));
    }

    private void get(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        Place at = key(asked);
        byte[] value = asked.values(at).get(0);
        asked.reply(value, EntryBody.of(asked.state().snapshot(), at, Bytes.of(value)));
    }

    private void put(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        asked.put(key(asked));
    }

    private void clear(Call call) throws Problem, IOException {
        new StateCall(cluster, call).clear(StateType.MAP, "map");
    }

    private void delete(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        asked.remove(key(asked));
    }

    private static Place key(StateCall asked) throws Problem {
        return asked.place(StateType.MAP, "map", "key");
    }
}
