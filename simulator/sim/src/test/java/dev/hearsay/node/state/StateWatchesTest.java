package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberFact;
import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Watchers see what readers see: expiries, the current contents, and the facts of live members. */
class StateWatchesTest implements OneSeed {
    private final SimulatedClusters pool =
            SimulatedClusters.of(3).seed(seed()).seeds(0).start().run(ofSeconds(5));
    private final List<String> heard = new ArrayList<>();

    private State at(int node) {
        return pool.cluster(node).state();
    }

    private State.SharedMap<String> map(int node) {
        return at(node).map("m", Codec.TEXT);
    }

    private void await(CompletableFuture<?> future) {
        pool.await(future, ofSeconds(60));
    }

    private void hear(StateChange change) {
        heard.add(change.type().text()
                + (change.after() == null ? " -" : change.before() == null ? " +" : " ~")
                + change.key().text());
    }

    private void assertHeardWithin(Duration time, String... expected) {
        pool.run(time);
        assertEquals(List.of(expected), heard);
        heard.clear();
    }

    @Test
    void expiryIsReportedOnceWhenReadersSeeIt() {
        await(map(1).put("k", "v", ofSeconds(30)));
        pool.run(ofSeconds(1));
        at(0).watch(this::hear);
        assertHeardWithin(ofMillis(28_997));
        assertEquals("v", map(0).get("k"));
        assertHeardWithin(ofMillis(6), "map -k");
        assertNull(map(0).get("k"));
        assertHeardWithin(ofMinutes(70));
    }

    @Test
    void renewalPostponesTheExpiryAndALaterPutIsNew() {
        at(0).watch(this::hear);
        await(map(0).put("k", "v", ofSeconds(2)));
        await(map(0).put("k", "v", ofSeconds(4)));
        assertHeardWithin(ofSeconds(3), "map +k", "map ~k");
        assertHeardWithin(ofSeconds(2), "map -k");
        await(map(0).put("k", "v"));
        assertHeardWithin(ofSeconds(1), "map +k");
    }

    @Test
    void elementExpiresWithItsLastAddition() {
        at(0).watch(this::hear);
        for (int node = 0; node < 3; node++) {
            await(at(node).set("s", Codec.TEXT).add("e", ofSeconds(node == 0 ? 2 : 4)));
        }
        assertHeardWithin(ofSeconds(3), "set +e");
        assertHeardWithin(ofSeconds(2), "set -e");
    }

    @Test
    void valueThatExpiresOnItsWayIsNotReported() {
        at(0).watch(this::hear);
        pool.isolate(0);
        await(map(1).put("k", "v", ofSeconds(1)));
        pool.run(ofSeconds(2)).heal();
        assertHeardWithin(ofSeconds(30));
    }

    @Test
    void watcherFollowsAClockThatStepsForwardAndBack() {
        at(0).watch(this::hear);
        await(map(0).put("k", "v", ofMinutes(10)));
        IntStream.range(0, 3).forEach(node -> pool.setClock(node, ofMinutes(15)));
        assertHeardWithin(ofMinutes(2), "map +k", "map -k");
        IntStream.range(0, 3).forEach(node -> pool.setClock(node, Duration.ZERO));
        assertHeardWithin(ofMinutes(2), "map +k");
        assertEquals("v", map(0).get("k"));
    }

    @Test
    void contentsComeOnceAndBeforeChanges() {
        await(at(1).fact("f", new byte[0]));
        await(map(1).put("old", "v"));
        await(map(1).put("expired", "v", ofMillis(500)));
        await(at(1).set("s", Codec.TEXT).add("e"));
        await(at(2).set("s", Codec.TEXT).add("e"));
        await(at(2).counter("c").add(1, ofSeconds(3)));
        pool.run(ofSeconds(1));
        at(0).watchWithContents(this::hear);
        at(0).watchWithContents(this::hear).close();
        await(map(0).remove("old"));
        assertHeardWithin(ofSeconds(3), "fact +f", "map +old", "set +e", "counter +", "map -old", "counter -");
    }

    @Test
    void mirrorOfALargeMapFillsAndEmpties() {
        await(map(0).putAll(
                        IntStream.range(0, 5000).boxed().collect(Collectors.toMap(i -> "k" + i, i -> "v")),
                        ofSeconds(5)));
        Map<String, String> mirror = new TreeMap<>();
        map(0).watchWithContents((key, value) -> mirror.compute(key, (any, old) -> value.orElse(null)));
        pool.run(ofMillis(1));
        assertEquals(5000, mirror.size());
        pool.run(ofSeconds(5));
        assertEquals(Map.of(), mirror);
    }

    @Test
    void presenceListFollowsFactsAndMembers() {
        await(at(1).confirmedByAll().fact("user/ann", new byte[0]));
        at(0).watchLiveFacts(
                        "user/",
                        facts -> heard.add(facts.stream().map(MemberFact::key).collect(Collectors.joining(" "))));
        assertHeardWithin(ofSeconds(1), "user/ann");
        await(at(2).fact("other", new byte[0]));
        await(at(2).fact("user/bob", new byte[0]));
        assertHeardWithin(ofSeconds(1), "user/ann user/bob");
        pool.pause(1);
        assertHeardWithin(ofSeconds(30), "user/bob");
        pool.resume(1);
        assertHeardWithin(ofSeconds(30), "user/ann user/bob");
        pool.crash(1);
        assertHeardWithin(ofSeconds(30), "user/bob");
        pool.restart(1);
        assertHeardWithin(ofSeconds(10));
        await(pool.cluster(2).leave());
        assertHeardWithin(ofSeconds(1), "");
    }
}
