package dev.hearsay.node.request;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Checks that a member which returns answers no caller with what that caller has seen replaced. */
class ReunionsTest {
    private static final RequestType<String, String> LIMIT = RequestType.of("limit", Codec.TEXT, Codec.TEXT);

    private static void serve(Cluster member) {
        member.onRequest(
                LIMIT, request -> member.state().map("limits", Codec.TEXT).get("tenant"));
    }

    private static void write(SimulatedClusters clusters, String value) {
        var limits = clusters.cluster(0).state().confirmedByAll().map("limits", Codec.TEXT);
        clusters.await(limits.put("tenant", value), ofSeconds(30));
    }

    private static void awaitFailed(SimulatedClusters clusters, String name) {
        clusters.await(() -> !isLive(clusters, name), ofSeconds(60));
    }

    private static boolean isLive(SimulatedClusters clusters, String name) {
        return clusters.cluster(0).member(name).orElseThrow().status().live();
    }

    private record Absence(boolean paused, int members, int seconds) {}

    /** After a pause or a short split, the absent member has not given its caller up. */
    private static final List<Absence> ABSENCES = List.of(
            new Absence(false, 5, 60),
            new Absence(false, 2, 60),
            new Absence(false, 16, 10),
            new Absence(true, 5, 60),
            new Absence(true, 16, 10));

    @Seeded(3)
    void returningMemberGivesNoStaleAnswer(long seed) {
        for (Absence absence : ABSENCES) {
            try (var clusters = SimulatedClusters.of(absence.members())
                    .seed(seed)
                    .together()
                    .start()) {
                serve(clusters.cluster(1));
                write(clusters, "old");
                var _ = absence.paused() ? clusters.pause(1) : clusters.isolate(1);
                awaitFailed(clusters, "n1");
                write(clusters, "new");
                clusters.run(ofSeconds(absence.seconds()));
                var _ = absence.paused() ? clusters.resume(1) : clusters.heal();

                clusters.await(() -> isLive(clusters, "n1"), ofSeconds(90));
                Set<String> answers = new TreeSet<>();
                for (int i = 0; i < 200; i++, clusters.run(ofMillis(10))) {
                    var _ = clusters.cluster(0)
                            .request("n1", LIMIT, "")
                            .whenComplete(
                                    (reply, failure) -> answers.add(failure == null ? reply : failure.toString()));
                }
                clusters.run(ofSeconds(11));

                assertEquals(Set.of("new"), answers, absence.toString());
            }
        }
    }

    @Seeded(3)
    void heldMessagesKeepTheirOrder(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed).together().start();
        List<String> heard = new ArrayList<>();
        clusters.cluster(1).onRequest(LIMIT, request -> String.valueOf(heard.add(request.payload())));
        clusters.isolate(1).run(ofSeconds(60)).heal().await(() -> isLive(clusters, "n1"), ofSeconds(90));

        List<String> sent = IntStream.range(0, 100).mapToObj(String::valueOf).toList();
        for (String each : sent) {
            var _ = clusters.cluster(0).send("n1", LIMIT, each);
            clusters.run(ofMillis(1));
        }
        clusters.run(ofSeconds(10));

        assertEquals(sent, heard);
    }

    @Seeded(8)
    void noticeAfterASplitLeavesTheCallersWindowFree(long seed) {
        try (var clusters = SimulatedClusters.of(4)
                .seed(seed)
                .seeds(0, 1, 2)
                .messages(MessageConfig.DEFAULTS.withMaxRequestsInFlight(1))
                .start()) {
            clusters.run(ofSeconds(20)).isolate(2).run(ofSeconds(40)).heal();
            clusters.cluster(2).onRequest(LIMIT, request -> request.payload());
            clusters.run(ofMinutes(4));

            for (int caller : new int[] {0, 1, 3}) {
                var reply = clusters.cluster(caller).request("n2", LIMIT, "tea");
                clusters.run(ofSeconds(12));
                assertEquals("tea", reply.join());
            }
        }
    }

    @Seeded
    void memberThatCannotCatchUpStillAnswers(long seed) {
        List<StateConfig> states =
                List.of(StateConfig.DEFAULTS, StateConfig.DEFAULTS.with(b -> b.maxEntries = 100), StateConfig.OFF);
        try (var clusters = SimulatedClusters.of(3)
                .seed(seed)
                .stateOf(states::get)
                .together()
                .start()) {
            clusters.clusters().forEach(each -> each.onRequest(LIMIT, request -> "here"));
            clusters.isolate(0).run(ofSeconds(60));
            for (int i = 0; i < 300; i++) {
                clusters.await(clusters.cluster(0).state().map("m", Codec.TEXT).put("k" + i, "v"), ofSeconds(1));
            }
            clusters.heal().await(() -> isLive(clusters, "n1") && isLive(clusters, "n2"), ofSeconds(90));

            for (String member : List.of("n1", "n2")) {
                assertEquals("here", clusters.await(clusters.cluster(0).request(member, LIMIT, ""), ofSeconds(10)));
            }
        }
    }

    @Seeded(3)
    void dampedMemberAnswersAndHasACondition(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(6).seed(seed).together().start();
        serve(clusters.cluster(5));
        write(clusters, "new");
        for (int flap = 0;
                flap < 5 && !clusters.cluster(0).member("n5").orElseThrow().damped();
                flap++) {
            assertFalse(hasCondition(clusters.cluster(0)));
            clusters.run(ofSeconds(8)).pause(5).run(ofSeconds(20)).resume(5).run(ofSeconds(2));
        }

        assertTrue(clusters.cluster(0).member("n5").orElseThrow().serving());
        assertEquals("new", clusters.await(clusters.cluster(0).request("n5", LIMIT, ""), ofSeconds(10)));
        clusters.await(() -> hasCondition(clusters.cluster(5)), ofSeconds(6));
        clusters.await(() -> !hasCondition(clusters.cluster(5)), ofMinutes(5));
    }

    private static boolean hasCondition(Cluster member) {
        return member.conditions().current().stream()
                .anyMatch(each -> each.name().equals("damped"));
    }
}
