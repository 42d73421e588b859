package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.GET;

import dev.hearsay.agent.http.figures.FigureSample;
import dev.hearsay.agent.http.figures.FigureSampler;
import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import java.io.IOException;
import java.util.List;

/** The route for the agent's metrics over the last minutes. */
final class FigureRoutes {
    private final FigureSampler sampler;

    FigureRoutes(HttpContext context) {
        this.sampler = context.recording().sampler();
    }

    /** Samples. */
    record FigureList(
            @Field("How often a sample is taken, in seconds")
            int intervalSeconds,

            @Field("How many are kept; the oldest goes first")
            int kept,

            @Field("Upper bounds of the delays that 'propagation' counts, in seconds")
            List<Double> propagationBoundsSeconds,

            @Field("The newest, the oldest of them first") List<FigureSample> samples) {}

    List<Route> routes() {
        return List.of(Route.of(
                        GET,
                        "/v1/figures",
                        "The agent's metrics over the last minutes, a sample each second",
                        this::figures)
                .parameter("limit", "most samples, 1 to " + FigureSampler.KEPT + "; all by default")
                .answers(200, FigureList.class));
    }

    private void figures(Call call) throws IOException, Problem {
        int limit = call.number("limit", FigureSampler.KEPT, 1, FigureSampler.KEPT);
        call.reply(
                200,
                new FigureList(
                        FigureSampler.INTERVAL_SECONDS,
                        FigureSampler.KEPT,
                        sampler.boundsSeconds(),
                        sampler.newest(limit)));
    }
}
