package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.GET;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.api.Cluster;
import dev.hearsay.net.probe.Probes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The routes of the {@link Probes}, for Kubernetes, load balancers and people. Thread-safe. */
public final class ProbeRoutes {
    private final Probes probes;

    /** @param besideMembers whether the same address lists the members. If that needs no token, a probe may name them too */
    public ProbeRoutes(Cluster cluster, RunningAgent agent, boolean besideMembers) {
        this.probes = new Probes(
                cluster, () -> agent.notReady(besideMembers && agent.tokens().isEmpty()));
    }

    /** The answer to a probe. */
    record Probed(
            @Field("Whether it is so") boolean ok,
            @Field("Why not; else empty") String reason) {}

    /** Returns the two routes. */
    public List<Route> routes() {
        return List.of(
                Route.of(
                                GET,
                                "/livez",
                                "Whether the member's event loop responds",
                                call -> answer(call, probes.notLive()))
                        .open()
                        .answersWhether(Probed.class),
                Route.of(
                                GET,
                                "/readyz",
                                "Whether the agent has caught up with its cluster, or has waited long enough, and is not about to end",
                                call -> answer(call, probes.notReady()))
                        .open()
                        .answersWhether(Probed.class));
    }

    private static void answer(Call call, String whyNot) throws IOException {
        int status = Probes.status(whyNot);
        if (call.accept().prefers(Route.JSON, Route.TEXT)) {
            call.reply(status, new Probed(whyNot.isEmpty(), whyNot));
        } else {
            call.response().send(status, Route.TEXT, Probes.text(whyNot).getBytes(StandardCharsets.UTF_8));
        }
    }
}
