package dev.hearsay.node.feature;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Named.named;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.State;
import dev.hearsay.api.StateBackup;
import dev.hearsay.api.StateType;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.api.lease.Cooldowns;
import dev.hearsay.api.service.Service;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A member that lacks its cluster's data denies nothing. */
class EarlyReadsTest implements OneSeed {
    private final SimulatedClusters clusters =
            SimulatedClusters.of(2).seed(seed()).start();
    private final Cluster newcomer = clusters.cluster(1);

    interface Read {
        boolean finds(Cluster member) throws IOException;
    }

    /** Fills the cluster, and keeps the newcomer out. */
    EarlyReadsTest() {
        State state = clusters.cluster(0).state();
        flags(clusters.cluster(0)).put("a", "on").join();
        state.map("other", Codec.TEXT).put("b", "on").join();
        state.set("set", Codec.TEXT).add("a").join();
        state.counter("counter").add(1).join();
        state.register("register", Codec.TEXT).set("a").join();
        state.memberValue("load", Codec.TEXT).set("a").join();
        clusters.cluster(0).services().register(Service.of("web", 80)).join();
        clusters.isolate(1);
        newcomer.lifecycle().bootstrap(Bootstrap.NEVER);
        newcomer.seeds(Seeds.of("n0"));
    }

    private static State.SharedMap<String> flags(Cluster member) {
        return member.state().map("flags", Codec.TEXT);
    }

    private void letTheNewcomerIn() {
        clusters.heal().await(newcomer.ready(), ofMinutes(1));
        clusters.run(ofSeconds(1));
    }

    static Stream<Named<Read>> reads() {
        return Stream.of(
                named("get", m -> flags(m).get("a") != null),
                named("all", m -> !flags(m).all().isEmpty()),
                named("size", m -> flags(m).size() == 1),
                named("contains", m -> m.state().set("set", Codec.TEXT).contains("a")),
                named("elements", m -> !m.state().set("set", Codec.TEXT).all().isEmpty()),
                named("set size", m -> m.state().set("set", Codec.TEXT).size() == 1),
                named("counter", m -> m.state().counter("counter").value() == 1),
                named(
                        "values",
                        m -> !m.state()
                                .register("register", Codec.TEXT)
                                .values()
                                .isEmpty()),
                named(
                        "read",
                        m -> !m.state()
                                .register("register", Codec.TEXT)
                                .read()
                                .values()
                                .isEmpty()),
                named(
                        "member values",
                        m -> !m.state().memberValue("load", Codec.TEXT).all().isEmpty()),
                named("live facts", m -> !m.state().liveFacts("load").isEmpty()),
                named("snapshot", m -> m.state().snapshot().counter("counter") == 1),
                named("export", m -> m.state().backup().exportTo(OutputStream.nullOutputStream()) > 0),
                named("names", m -> !m.services().names().isEmpty()),
                named("instances", m -> !m.services().instances("web").isEmpty()),
                named("allInstances", m -> !m.services().allInstances("web").isEmpty()),
                named("instancesOn", m -> !m.services().instancesOn("n0").isEmpty()),
                named("memberChecks", m -> !m.services().memberChecks("n0").isEmpty()),
                named("candidates", m -> !m.services().candidates("web").isEmpty()),
                named("random", m -> m.services().random("web").isPresent()),
                named("roundRobin", m -> m.services().roundRobin("web").isPresent()));
    }

    @ParameterizedTest
    @MethodSource("reads")
    void readIsRefusedUntilTheMemberHasTheData(Read read) throws IOException {
        clusters.run(ofSeconds(30));

        NoDataYet refusal = assertThrows(NoDataYet.class, () -> read.finds(newcomer));

        assertTrue(refusal.retryMayHelp());
        assertFalse(refusal.mayHaveTakenEffect());
        assertTrue(refusal.getMessage().contains(newcomer.lifecycle().reason()), refusal::getMessage);
        letTheNewcomerIn();
        assertTrue(read.finds(newcomer));
    }

    /** A write that needs the data. It returns whether its answer, and the data afterwards, are right. */
    interface Change {
        boolean isRight(State state) throws IOException;
    }

    static Stream<Named<Change>> changes() {
        return Stream.of(
                named("remove key", s -> s.map("flags", Codec.TEXT).remove("a").join()),
                named(
                        "confirmed remove",
                        s -> s.confirmedByAll()
                                .map("flags", Codec.TEXT)
                                .remove("a")
                                .join()),
                named(
                        "remove element",
                        s -> s.set("set", Codec.TEXT).remove("a").join()),
                named("clear map", s -> leavesEmpty(s.map("flags", Codec.TEXT).clear(), s, StateType.MAP, "flags")),
                named("clear set", s -> leavesEmpty(s.set("set", Codec.TEXT).clear(), s, StateType.SET, "set")),
                named("clear counter", s -> leavesEmpty(s.counter("counter").clear(), s, StateType.COUNTER, "counter")),
                named("clear register", s -> leavesEmpty(register(s).clear(), s, StateType.REGISTER, "register")),
                named(
                        "update",
                        s -> register(s).update(values -> values + "b").join().equals("[a]b")));
    }

    private static State.SharedRegister<String> register(State state) {
        return state.register("register", Codec.TEXT);
    }

    private static boolean leavesEmpty(CompletableFuture<Void> clear, State state, StateType type, String name) {
        clear.join();
        return !state.snapshot().names(type).contains(name);
    }

    @ParameterizedTest
    @MethodSource("changes")
    void writeThatNeedsTheDataIsRefusedUntilTheMemberHasIt(Change change) throws IOException {
        assertRefused(() -> change.isRight(newcomer.state()));
        assertEquals("0", newcomer.state().stats().get("writes"));

        letTheNewcomerIn();
        assertTrue(change.isRight(newcomer.state()));
    }

    @Test
    void earlyAdditionAtAnAgentCountsButFailsWithoutItsTotal() {
        newcomer.feature(NodeLifecycle.class).limitEarlyWrites();
        CompletableFuture<Long> total =
                newcomer.state().confirmedBy(0).counter("counter").add(1);
        clusters.run(ofSeconds(9));
        assertFalse(total.isDone());
        clusters.run(ofSeconds(2));
        assertInstanceOf(
                UnconfirmedWriteException.class,
                assertThrows(CompletionException.class, total::join).getCause());

        letTheNewcomerIn();
        assertEquals(2, newcomer.state().counter("counter").value());
        clusters.await(() -> clusters.cluster(0).state().counter("counter").value() == 2, ofMinutes(1));
    }

    @Test
    void replacementOfValuesThatWereReadElsewhereIsRefused() {
        String read = register(clusters.cluster(0).state()).read().context();
        assertRefused(() -> register(newcomer.state()).replace(read, "b").join());

        letTheNewcomerIn();
        register(newcomer.state()).replace(read, "b").join();
        assertEquals(List.of("b"), register(newcomer.state()).values());
    }

    @ParameterizedTest
    @EnumSource
    void importIsRefused(StateBackup.Existing existing) throws IOException {
        ByteArrayOutputStream backup = new ByteArrayOutputStream();
        clusters.cluster(0).state().backup().exportTo(backup);

        assertThrows(
                NoDataYet.class,
                () -> newcomer.state().backup().importFrom(new ByteArrayInputStream(backup.toByteArray()), existing));
    }

    @Test
    void cooldownsAreNeitherDeniedNorChanged() {
        clusters.cluster(0).cooldowns().start("job", ofMinutes(10)).join();
        Cooldowns early = newcomer.cooldowns();

        var calls = List.of(early.isActive("job"), early.start("job", Duration.ZERO), early.start("job", ofSeconds(1)));
        clusters.run(ofMinutes(1));

        assertTrue(calls.stream().allMatch(CompletableFuture::isCompletedExceptionally), calls::toString);
        letTheNewcomerIn();
        assertTrue(early.isActive("job").join());
    }

    @Test
    void plainWritesNeedNoDataAndReachTheCluster() {
        State early = newcomer.state();
        var writes = CompletableFuture.allOf(
                flags(newcomer).put("a", "off"),
                flags(newcomer).putAll(Map.of("b", "off")),
                early.set("set", Codec.TEXT).add("b"),
                register(early).set("b"));
        clusters.run(ofMinutes(1));
        assertFalse(writes.isDone());
        early.memberValue("load", Codec.TEXT).set("b").join();
        early.memberValue("load", Codec.TEXT).remove().join();

        letTheNewcomerIn();

        writes.join();
        State elder = clusters.cluster(0).state();
        assertEquals("off", flags(clusters.cluster(0)).get("b"));
        assertTrue(elder.set("set", Codec.TEXT).contains("b"));
        assertTrue(register(elder).values().contains("b"));
    }

    private void putAlone(String key, String value) {
        newcomer.state().confirmedBy(0).map("flags", Codec.TEXT).put(key, value).join();
    }

    private static void assertRefused(Executable write) {
        Throwable cause = assertThrows(CompletionException.class, write).getCause();
        NoDataYet refusal = assertInstanceOf(NoDataYet.class, cause);
        assertTrue(refusal.retryMayHelp());
        assertFalse(refusal.mayHaveTakenEffect());
    }

    @Test
    void futureThatReadsFails() {
        var nearest = newcomer.services().nearest("web");

        assertTrue(assertThrows(CompletionException.class, nearest::join).getCause() instanceof NoDataYet);
    }

    @Test
    void memberThatStopsWithoutTheDataNeverAnswers() {
        clusters.await(newcomer.shutdown(), ofMinutes(1));

        assertFalse(
                assertThrows(NoDataYet.class, () -> flags(newcomer).get("a")).retryMayHelp());
    }

    @Test
    void ownServicesAndAForcedExportNeedNoCluster() throws IOException {
        newcomer.services().register(Service.of("own", 80)).join();
        putAlone("own", "on");

        assertEquals(1, newcomer.services().instancesOn("n1").size());
        assertTrue(newcomer.state().backup().forced().exportTo(OutputStream.nullOutputStream()) > 0);
    }

    static Stream<Named<BiConsumer<Cluster, Runnable>>> watches() {
        return Stream.of(
                named("state", (m, run) -> m.state().watch(change -> run.run())),
                named("contents", (m, run) -> m.state().watchWithContents(change -> run.run())),
                named("map", (m, run) -> flags(m).watch((key, value) -> run.run())),
                named(
                        "member values",
                        (m, run) -> m.state().memberValue("load", Codec.TEXT).watch(all -> run.run())),
                named("service", (m, run) -> m.services().watch("web", instances -> run.run())),
                named("services", (m, run) -> m.services().watchAll(names -> run.run())));
    }

    @ParameterizedTest
    @MethodSource("watches")
    void watcherIsCalledOnlyWhenItCanRead(BiConsumer<Cluster, Runnable> watch) {
        List<String> seen = new ArrayList<>();
        watch.accept(
                newcomer,
                () -> seen.add(newcomer.state().map("other", Codec.TEXT).get("b")));
        putAlone("own", "on");
        newcomer.services().register(Service.of("web", 81)).join();

        clusters.run(ofSeconds(30));
        assertEquals(List.of(), seen);

        letTheNewcomerIn();
        assertEquals(List.of("on"), seen.stream().distinct().toList());
    }

    @Test
    void watcherHearsTheChangesThatHaveWaited() {
        List<String> heard = new ArrayList<>();
        flags(newcomer).watch((key, value) -> heard.add(key + "=" + value.orElseThrow()));
        putAlone("own", "on");

        letTheNewcomerIn();

        assertEquals(List.of("own=on", "a=on"), heard);
    }
}
