package dev.hearsay.agent.http.figures;

import dev.hearsay.agent.http.json.Field;
import java.util.List;
import java.util.Map;

/**
 * The agent's metrics over about a second.
 *
 * @param at when it ended
 */
public record FigureSample(
        @Field("When this sample was taken, RFC 3339") String at,

        @Field("How long it took, in seconds: since the one before it, or since the agent began to sample")
        double seconds,

        @Field("Members as this agent believes") MemberFigures members,
        @Field("The agent itself") LocalFigures local,
        @Field("What waits") QueueFigures queues,

        @Field("What happened, each per second: see docs/reference/http-api.md")
        Map<String, Double> rates,

        @Field("How many events about members this agent heard, by kind; none of a kind that did not happen")
        Map<String, Integer> heard,

        @Field(
                "How many writes of others to the shared state became readable here, by how long they took: a number for each of propagation_bounds_seconds, and one for what took longer; empty without shared state")
        List<Long> propagation) {

    /** Members by status. */
    record MemberFigures(int alive, int suspect, int leaving, int left, int failed) {}

    /** The agent's own health. */
    record LocalFigures(
            @Field("Lifeguard's local health score: 0 is well, 7 is worst")
            long healthScore,

            @Field("What the score comes from") String healthReason,

            @Field("Longest time that the member's event loop was late, within a minute, in seconds")
            double lagWorstMinuteSeconds,

            @Field("Last pause of the process, in seconds; 0 if there was none")
            double lastPauseSeconds,

            @Field("How much of that was garbage collection, in seconds")
            double lastPauseCollectionSeconds,

            @Field("Memory in use on the heap, in bytes") long heapBytes,
            @Field("Members under suspicion") long suspicions,
            @Field("Guard streams") long guards) {}

    /** The lengths of the queues. */
    record QueueFigures(
            @Field("Updates still being spread, among them the next three")
            long updates,

            @Field("Join and leave intents, and news of members")
            long intents,

            @Field("User events") long events,
            @Field("Queries") long queries,

            @Field("Entries of shared state still being spread")
            long stateTelling,

            @Field("Bytes of shared state that wait to be pushed")
            long stateBacklog,

            @Field("Entries of shared state that were asked for")
            long stateAsked) {}
}
