package dev.hearsay.node.feature;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Named.named;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.State;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The timeout of a write or a publish begins when the member has found its cluster. */
class EarlyWritesTest implements OneSeed {
    private final SimulatedClusters clusters =
            SimulatedClusters.of(3).seed(seed()).start();
    private final Cluster elder = clusters.cluster(0);
    private final Cluster newcomer = clusters.cluster(1);
    private final List<String> heard = new ArrayList<>();

    interface Write extends Function<Cluster, CompletableFuture<?>> {}

    EarlyWritesTest() {
        elder.topic("news", Codec.TEXT).subscribe(message -> heard.add(message.payload()));
        clusters.isolate(1);
        newcomer.lifecycle().bootstrap(Bootstrap.NEVER);
        newcomer.seeds(Seeds.of("n0"));
    }

    private static State.SharedMap<String> map(State state) {
        return state.map("map", Codec.TEXT);
    }

    static Stream<Named<Write>> writes() {
        return Stream.of(
                named("put", m -> map(m.state()).put("k", "v")),
                named("putAll", m -> map(m.state()).putAll(Map.of("k", "v"))),
                named("element", m -> m.state().set("set", Codec.TEXT).add("v")),
                named(
                        "register",
                        m -> m.state().register("register", Codec.TEXT).set("v")),
                named("addition", m -> m.state().counter("starts").add(1)),
                named(
                        "unconfirmed addition",
                        m -> m.state().confirmedBy(0).counter("starts").add(1)),
                named("confirmed by one", m -> map(m.state().confirmedBy(1)).put("k", "v")),
                named("confirmed by all", m -> map(m.state().confirmedByAll()).put("k", "v")),
                named("publish", m -> m.topic("news", Codec.TEXT).publish("hello")));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void writeWaitsForTheCluster(Write write) {
        var result = write.apply(newcomer);
        clusters.run(ofMinutes(5));
        assertFalse(result.isDone(), result::toString);

        clusters.heal().await(result, ofMinutes(1));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void shutdownEndsTheWait(Write write) {
        var result = write.apply(newcomer);
        clusters.run(ofMinutes(1));

        clusters.await(newcomer.shutdown(), ofSeconds(26));
        clusters.run(ofMillis(100));

        assertTrue(result.isCompletedExceptionally());
    }

    @ParameterizedTest
    @MethodSource("writes")
    void writeAtAnAgentTimesOut(Write write) {
        newcomer.feature(NodeLifecycle.class).limitEarlyWrites();
        assertTimesOut(write);
    }

    @ParameterizedTest
    @MethodSource("writes")
    void writeDuringAHoldTimesOut(Write write) {
        var _ = newcomer.lifecycle().hold();
        assertTimesOut(write);
    }

    @ParameterizedTest
    @MethodSource("writes")
    void writeAtARefusedMemberTimesOut(Write write) {
        clusters.wrongKey(1, true);
        clusters.heal().run(ofSeconds(30));
        assertTimesOut(write);
    }

    private void assertTimesOut(Write write) {
        var result = write.apply(newcomer);
        clusters.run(ofSeconds(41));
        assertTrue(result.isCompletedExceptionally());
    }

    @Test
    void messageThatHasWaitedArrives() {
        var publish = newcomer.topic("news", Codec.TEXT).publish("hello");
        clusters.run(ofMinutes(30));

        clusters.heal().await(publish, ofMinutes(1));

        clusters.run(ofSeconds(1));
        assertEquals(List.of("hello"), heard);
    }

    @Test
    void writesThatQueueBehindOthersGetTheirWholeTimeout() {
        List<CompletableFuture<Void>> writes = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            writes.add(map(newcomer.state().confirmedBy(1, ofSeconds(2))).put("k" + i, "v"));
            clusters.run(ofSeconds(1));
        }

        clusters.heal().await(CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new)), ofMinutes(1));

        assertEquals(40, map(elder.state()).size());
    }

    @Test
    void anotherStartingMemberDoesNotFailAWriteThatNeedsMore() {
        Cluster other = clusters.cluster(2);
        clusters.pause(0).heal();
        other.lifecycle().bootstrap(Bootstrap.NEVER);
        other.seeds(Seeds.of("n0", "n1"));
        var write = map(newcomer.state().confirmedBy(2)).put("k", "v");
        clusters.run(ofMinutes(1));
        assertFalse(write.isDone(), write::toString);

        clusters.resume(0).await(write, ofMinutes(1));
    }

    @Test
    void bootstrapEndsTheWait() {
        var write = map(newcomer.state().confirmedByAll(ofSeconds(5))).put("k", "v");
        clusters.run(ofMinutes(1));
        newcomer.lifecycle().bootstrap(Bootstrap.ALWAYS);

        clusters.await(newcomer.ready(), ofMinutes(1));

        clusters.await(write::isDone, ofSeconds(6));
    }
}
