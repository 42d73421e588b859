package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.GET;

import dev.hearsay.agent.http.json.LeasesBody;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.lease.Leases;
import java.io.IOException;
import java.util.List;

/** Shows who holds leases and claims. */
record LeaseRoutes(Cluster cluster) {
    List<Route> routes() {
        return List.of(Route.of(GET, "/v1/leases", "The voters, and who holds leases and claims", this::leases)
                .answers(200, LeasesBody.class));
    }

    private void leases(Call call) throws IOException, Problem {
        Leases leases = cluster.leases();
        call.reply(200, LeasesBody.of(call.await(leases.status()), leases.claims()));
    }
}
