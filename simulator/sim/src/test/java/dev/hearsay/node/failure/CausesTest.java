package dev.hearsay.node.failure;

import static dev.hearsay.node.failure.Scene.NAME;
import static dev.hearsay.node.failure.Scene.TYPE;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.api.Codec;
import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.NodeLeavingException;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.State;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.api.lease.LeaseException;
import dev.hearsay.api.message.HandlerFailedException;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.RefusedException;
import dev.hearsay.api.message.RequestTimeoutException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Service;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateOverrun;
import dev.hearsay.seeds.OneSeed;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No case states the answers. The test sees whether the call has reached the witness, and whether a later retry succeeds. */
class CausesTest implements OneSeed {
    private static final int MAX_ENTRIES = 200;
    private static final RequestType<String, String> QUICK = TYPE.withTimeout(ofSeconds(1));
    private static final byte[] NOTHING = new byte[0];

    private record Fault(String name, Consumer<Scene> begin, Consumer<Scene> end) {
        Case fails(String what, Class<? extends Exception> type, Function<Scene, CompletableFuture<?>> call) {
            return new Case(this, what, type, call);
        }
    }

    record Case(Fault fault, String name, Class<? extends Exception> type, Function<Scene, CompletableFuture<?>> call) {
        @Override
        public String toString() {
            return fault.name + ": " + name;
        }
    }

    private static final Fault NONE = new Fault("no fault", scene -> {}, scene -> {});
    private static final Fault PAUSED = new Fault(
            "the others pause",
            scene -> scene.clusters.pause(1).pause(2),
            scene -> scene.clusters.resume(1).resume(2));
    private static final Fault LOST_REPLY = new Fault(
            "the witness is slow", scene -> scene.replyDelay = ofSeconds(5), scene -> scene.replyDelay = ofSeconds(0));
    private static final Fault CUT_OFF = new Fault(
            "the caller is cut off",
            scene -> scene.clusters.isolate(0).run(ofSeconds(50)),
            scene -> scene.clusters.heal());
    private static final Fault BUSY = new Fault(
            "the witness's executor is full",
            scene -> scene.clusters.rejectTasks(1, true),
            scene -> scene.clusters.rejectTasks(1, false));
    private static final Fault LEFT = new Fault(
            "the caller has left", scene -> scene.clusters.await(scene.caller.leave(), ofMinutes(1)), scene -> {});
    private static final Fault FULL =
            new Fault("the state is full", CausesTest::fill, scene -> scene.clusters.run(ofMinutes(5)));
    private static final Fault NEARLY_FULL = new Fault(
            "the state fills up",
            scene -> {
                scene.clusters.await(
                        scene.caller.state().map("filler", Codec.TEXT).putAll(keys(100), ofSeconds(30)), ofSeconds(5));
            },
            scene -> scene.clusters.run(ofMinutes(5)));
    private static final Fault FLOODED = new Fault(
            "the caller writes too fast",
            scene -> {
                for (int i = 0; i < 400; i++) {
                    var _ = scene.caller
                            .state()
                            .confirmedBy(0)
                            .map("flood", Codec.BYTES)
                            .put("key" + i % 100, new byte[60_000], ofSeconds(30));
                }
            },
            scene -> {});
    private static final Fault STARTING = new Fault("the application is starting", scene -> {}, scene -> {
        scene.witness.onRequest("late", request -> NOTHING);
        var _ = scene.caller
                .services()
                .register(Service.of("late", 80), Check.ttl(ofMinutes(9)).withId("late"));
    });

    static Stream<Case> cases() {
        return Stream.of(
                LOST_REPLY.fails("request", RequestTimeoutException.class, s -> s.caller.request(NAME, QUICK, "")),
                LOST_REPLY.fails(
                        "request by key", RequestTimeoutException.class, s -> s.partitions.request("k", QUICK, "")),
                LOST_REPLY.fails(
                        "request to an entity", RequestTimeoutException.class, s -> s.entities.request("k", QUICK, "")),
                PAUSED.fails(
                        "publish",
                        TimeoutException.class,
                        s -> s.caller.topic(NAME).publish(NOTHING)),
                PAUSED.fails(
                        "confirmed write",
                        UnconfirmedWriteException.class,
                        s -> s.caller
                                .state()
                                .confirmedByAll(ofSeconds(1))
                                .counter(NAME)
                                .add(1)),
                PAUSED.fails(
                        "tryHold", LeaseException.class, s -> s.caller.leases().tryHold(NAME)),
                PAUSED.fails(
                        "holder", LeaseException.class, s -> s.caller.leases().holder(NAME)),
                CUT_OFF.fails("request", MemberUnreachableException.class, s -> s.caller.request(NAME, TYPE, "")),
                CUT_OFF.fails("message", MemberUnreachableException.class, s -> s.caller.send(NAME, TYPE, "")),
                CUT_OFF.fails(
                        "caughtUp",
                        IllegalStateException.class,
                        s -> s.caller.state().caughtUp(NAME)),
                CUT_OFF.fails(
                        "isActive",
                        LeaseException.class,
                        s -> s.caller.cooldowns().isActive(NAME)),
                CUT_OFF.fails(
                        "cooldown",
                        LeaseException.class,
                        s -> s.caller.cooldowns().start(NAME, ofMinutes(30))),
                BUSY.fails("request", OverloadedException.class, s -> s.caller.request(NAME, TYPE, "")),
                LEFT.fails("put", NodeLeavingException.class, s -> map(s).put("k", "")),
                LEFT.fails(
                        "publish",
                        IllegalStateException.class,
                        s -> s.caller.topic(NAME).publish(NOTHING)),
                LEFT.fails("claim", LeaseException.class, s -> s.caller.leases().tryClaim(NAME)),
                LEFT.fails("loaded", IllegalStateException.class, s -> s.partitions.loaded()),
                FULL.fails("put", IllegalStateException.class, s -> map(s).put("k", "")),
                FULL.fails(
                        "update",
                        IllegalStateException.class,
                        s -> s.caller.state().register(NAME, Codec.TEXT).update(values -> "")),
                NEARLY_FULL.fails("putAll", IllegalStateException.class, s -> map(s).putAll(keys(150))),
                FLOODED.fails("put", StateOverrun.class, s -> map(s).put("k", "")),
                STARTING.fails("request", NoHandlerException.class, s -> s.caller.request(NAME, "late", NOTHING)),
                STARTING.fails(
                        "report",
                        NoSuchElementException.class,
                        s -> s.caller.services().report("late", HealthStatus.PASSING, "")),
                NONE.fails(
                        "handler throws", HandlerFailedException.class, s -> s.caller.request(NAME, TYPE, Scene.THROW)),
                NONE.fails("handler refuses", RefusedException.class, s -> s.caller.request(NAME, TYPE, Scene.REFUSE)),
                NONE.fails("long value", IllegalArgumentException.class, s -> map(s).put("k", "x".repeat(1 << 20))),
                NONE.fails(
                        "long key in putAll",
                        IllegalArgumentException.class,
                        s -> map(s).putAll(new TreeMap<>(Map.of("a", "", "x".repeat(9000), "")))),
                NONE.fails("long event", IllegalArgumentException.class, s -> s.caller.event(NAME, new byte[600])),
                NONE.fails("long tag", IllegalArgumentException.class, s -> s.caller.tag(NAME, "x".repeat(600))),
                NONE.fails(
                        "reserved query",
                        IllegalArgumentException.class,
                        s -> s.caller.query(QueryRequest.named("_serf_x"))),
                NONE.fails(
                        "long answer",
                        IllegalArgumentException.class,
                        s -> s.asked.get(0).respond(new byte[2000])));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void answersMatchWhatHappened(Case given) {
        Scene scene = new Scene(
                seed(),
                builder -> builder.state(StateConfig.DEFAULTS.with(config -> config.maxEntries = MAX_ENTRIES))
                        .tolerate(thrown -> true));
        given.fault.begin.accept(scene);

        HearsayFailure failure = scene.failureOf(given.call.apply(scene));
        given.fault.end.accept(scene);
        scene.clusters.run(ofSeconds(90));
        List<String> effects = scene.effects();
        CompletableFuture<?> retry = given.call.apply(scene);
        scene.clusters.await(retry::isDone, ofMinutes(1));

        assertInstanceOf(given.type, failure);
        assertEquals(!effects.isEmpty(), failure.mayHaveTakenEffect(), failure + ", and the effects are " + effects);
        assertEquals(
                !retry.isCompletedExceptionally(), failure.retryMayHelp(), failure + ", and the retry is " + retry);
    }

    @Test
    void exceptionsOfCodecsStayUnwrapped() {
        Scene scene = new Scene(seed(), builder -> builder);
        IllegalArgumentException own = new IllegalArgumentException("the application's");
        Codec<String> broken = new Codec<>() {
            @Override
            public byte[] encode(String value) {
                throw own;
            }

            @Override
            public String decode(byte[] bytes) {
                throw own;
            }
        };
        State state = scene.caller.state();

        assertSame(
                own, assertThrows(Exception.class, () -> state.map(NAME, broken).put("k", "")));
        assertSame(
                own,
                assertThrows(
                        Exception.class, () -> scene.caller.request(NAME, RequestType.of(NAME, broken, broken), "")));
        assertSame(own, scene.thrownBy(state.register(NAME, broken).update(values -> "")));
        scene.clusters.run(ofSeconds(5));
        assertEquals(List.of(), scene.effects());

        assertSame(own, scene.thrownBy(scene.caller.request(NAME, RequestType.of(NAME, Codec.TEXT, broken), "")));
        assertEquals(List.of("request"), scene.effects());
        assertEquals(Optional.empty(), HearsayFailure.of(own));
    }

    private static State.SharedMap<String> map(Scene scene) {
        return scene.caller.state().map(NAME, Codec.TEXT);
    }

    private static Map<String, String> keys(int count) {
        Map<String, String> keys = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            keys.put("key" + i, "");
        }
        return keys;
    }

    private static void fill(Scene scene) {
        scene.thrownBy(scene.caller.state().map("filler", Codec.TEXT).putAll(keys(MAX_ENTRIES + 1), ofSeconds(30)));
    }
}
