package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.POST;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.JsonBytes;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.api.Cluster;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** User events. */
record EventRoutes(Cluster cluster) {
    /** A user event to send. */
    record EventBody(
            @Field("What happened, as 'deploy'") String name,

            @Field(value = "The payload, as text", optional = true) @Nullable String payload,

            @Field(value = "The payload in Base64, if it is not text", optional = true) @Nullable String payloadBase64,

            @Field(value = "Whether of several in quick succession only the last matters", optional = true)
            boolean coalesce) {}

    /** An event that this agent has taken and spreads. */
    record EventTakenBody(
            @Field("As it was given") String name,
            @Field("How many bytes the payload has") int payloadBytes) {}

    List<Route> routes() {
        return List.of(Route.of(POST, "/v1/events", "Sends an event to all members", this::fire)
                .takes(EventBody.class)
                .answers(202, EventTakenBody.class));
    }

    private void fire(Call call) throws IOException, Problem {
        EventBody wanted = call.body(EventBody.class);
        byte[] payload = JsonBytes.read("payload", wanted.payload(), wanted.payloadBase64());
        call.await(cluster.event(wanted.name(), payload, wanted.coalesce()));
        call.reply(202, new EventTakenBody(wanted.name(), payload.length));
    }
}
