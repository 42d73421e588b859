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
import dev.hearsay.api.StateView;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The sets that all members share. */
record SetRoutes(Cluster cluster) {
    /** A part of a set. */
    record SetBody(
            @Field("The set") String set,
            @Field("How many elements it has in all") int size,
            @Field("Elements, by their bytes") List<ElementBody> elements,

            @Field(value = "The parameter 'cursor' of the next part; absent if there is none", optional = true)
            @Nullable String next) {}

    /** An element. */
    record ElementBody(
            @Field(value = "The element, if it is UTF-8", optional = true) @Nullable String element,

            @Field("The element in Base64") String elementBase64,

            @Field(value = StateCall.TTL_SECONDS, optional = true) @Nullable Double ttlSeconds) {
        static ElementBody of(StateView view, Place at) {
            return new ElementBody(
                    JsonBytes.text(at.key()), JsonBytes.base64(at.key()), StateCall.ttlSeconds(view, at));
        }
    }

    /** An element to add. */
    record AddElement(
            @Field(value = "The element as text", optional = true) @Nullable String element,

            @Field(value = "The element in Base64, instead", optional = true) @Nullable String elementBase64,

            @Field(value = "For how long, as 10m or 1h30m; no expiry by default", optional = true) @Nullable String ttl) {}

    /** An element to remove. */
    record RemoveElement(
            @Field(value = "The element as text", optional = true) @Nullable String element,

            @Field(value = "The element in Base64, instead", optional = true) @Nullable String elementBase64) {}

    List<Route> routes() {
        return List.of(
                Route.of(GET, "/v1/state/sets/{set}", "The elements of a set", this::all)
                        .parameter("prefix", "only elements with this prefix")
                        .parameter("limit", "most elements, 1 to 1000; 100 by default")
                        .parameter("cursor", "'next' of the previous answer")
                        .answers(200, SetBody.class),
                Route.of(DELETE, "/v1/state/sets/{set}", "Deletes a whole set, as far as it is known here", this::clear)
                        .answers(200, WrittenBody.class),
                Route.of(POST, "/v1/state/sets/{set}/add", "Adds an element of any bytes to a set", this::addAny)
                        .takes(AddElement.class)
                        .answers(200, WrittenBody.class),
                Route.of(
                                POST,
                                "/v1/state/sets/{set}/remove",
                                "Removes an element of any bytes from a set",
                                this::removeAny)
                        .takes(RemoveElement.class)
                        .answers(200, WrittenBody.class),
                Route.of(
                                GET,
                                "/v1/state/sets/{set}/{element}",
                                "Whether an element is in a set; if not, 404",
                                this::get)
                        .answers(200, ElementBody.class),
                Route.of(PUT, "/v1/state/sets/{set}/{element}", "Adds an element to a set", this::put)
                        .parameter("ttl", "for how long, as 10m or 1h30m; no expiry by default")
                        .answers(200, WrittenBody.class),
                Route.of(DELETE, "/v1/state/sets/{set}/{element}", "Removes an element from a set", this::delete)
                        .answers(200, WrittenBody.class));
    }

    private void all(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        State state = asked.state();
        String set = asked.name("set");
        StateView view = state.snapshot();
        StatePage page = StatePage.read(view, StateType.SET, set, call);
        List<ElementBody> elements = page.items().stream()
                .map(item -> ElementBody.of(view, new Place(StateType.SET, set, item.key())))
                .toList();
        call.reply(200, new SetBody(set, state.set(set, Codec.BYTES).size(), elements, page.next()));
    }

    private void get(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        Place at = element(asked);
        asked.values(at);
        call.reply(200, ElementBody.of(asked.state().snapshot(), at));
    }

    private void put(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        asked.add(element(asked), call.parameter("ttl"));
    }

    private void addAny(Call call) throws Problem, IOException {
        AddElement body = call.body(AddElement.class);
        StateCall asked = new StateCall(cluster, call);
        asked.add(asked.element(body.element(), body.elementBase64()), body.ttl());
    }

    private void clear(Call call) throws Problem, IOException {
        new StateCall(cluster, call).clear(StateType.SET, "set");
    }

    private void delete(Call call) throws Problem, IOException {
        StateCall asked = new StateCall(cluster, call);
        asked.remove(element(asked));
    }

    private void removeAny(Call call) throws Problem, IOException {
        RemoveElement body = call.body(RemoveElement.class);
        StateCall asked = new StateCall(cluster, call);
        asked.remove(asked.element(body.element(), body.elementBase64()));
    }

    private static Place element(StateCall asked) throws Problem {
        return asked.place(StateType.SET, "set", "element");
    }
}
