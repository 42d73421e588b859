package dev.hearsay.learning;

import static dev.hearsay.learning.Samples.constant;
import static dev.hearsay.learning.Samples.file;
import static dev.hearsay.learning.Samples.vector;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.message.Request;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.Tunnels;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SharedModelTest {
    private SimulatedClusters sim = SimulatedClusters.of(4).together().start();

    private SharedModel model(int node) {
        return Models.of(sim.cluster(node)).model("m");
    }

    private <T> T await(CompletableFuture<T> future) {
        T result = sim.await(future, ofSeconds(60));
        sim.run(ofSeconds(1));
        return result;
    }

    private Merge post(int node, Tensors tensors, long samples) {
        return await(model(node).merge(tensors, samples, WirePrecision.EXACT));
    }

    /** Posts at the same moment, so that nobody sees another yet, and all keep their age. */
    private void postTogether(long[] ages, float... values) {
        for (int i = 0; i < values.length; i++) {
            var _ = model(i + 1).average(vector(values[i]), ages[i]);
        }
        sim.run(ofSeconds(1));
    }

    private static String refusal(Executable call) {
        return assertThrows(IllegalArgumentException.class, call).getMessage();
    }

    @Test
    void aMemberThatIsAloneGetsItsModelBack() {
        Tensors own = vector(1, 2);
        assertSame(own, sim.await(model(0).average(own, 10), ofSeconds(1)));
        assertEquals(List.of("m"), Models.of(sim.cluster(0)).names());
        assertEquals(10, model(0).offers().get(0).age());
    }

    @Test
    void weightsAreCappedAtTheSecondHighestWithoutTrust() {
        postTogether(new long[] {100, 300, 1_000_000}, 8, 8, -8);
        Merge merge = await(model(0).withTrust(Trust.NONE).merge(vector(0), 100, WirePrecision.EXACT));
        assertArrayEquals(
                new float[] {(100 * 8 + 300 * 8 - 300 * 8) / 800f},
                merge.tensors().floats("w"));
        assertEquals(List.of("n1", "n2", "n3"), merge.peers());
        assertEquals(300, merge.age());
    }

    @Test
    void anOutlierCountsAsTheMedian() {
        postTogether(new long[] {1, 1, 1}, 1, 2, -1000);
        assertArrayEquals(
                new float[] {(1 + 2 - 2) / 4f}, post(0, vector(0), 1).tensors().floats("w"));
    }

    @Test
    void ofTwoPeersTheFartherCountsAsTheNearer() {
        postTogether(new long[] {1, 1}, 3, 1e30f);
        assertArrayEquals(new float[] {2}, post(0, vector(0), 1).tensors().floats("w"), 1e-6f);
    }

    @Test
    void anUntrainedModelLearnsFromOthersAndTeachesNothing() {
        post(1, vector(4), 50);
        assertArrayEquals(new float[] {4}, post(0, vector(0), 0).tensors().floats("w"));
        assertArrayEquals(new float[] {4}, post(1, vector(4), 50).tensors().floats("w"));
    }

    @Test
    void halvesAreAveragedWhereverTheyLieInTheFileAndIntegersStay() {
        String header = "{'__metadata__':{'by':'%s'},'h':{'dtype':'F16','shape':[],'data_offsets':%s},"
                + "'b':{'dtype':'BF16','shape':[1],'data_offsets':%s},'n':{'dtype':'U8','shape':[1],'data_offsets':[4,5]}}";
        String own = header.formatted("me", "[0,2]", "[2,4]");
        HexFormat hex = HexFormat.of();
        post(1, Tensors.read(file(header.formatted("other", "[2,4]", "[0,2]"), hex.parseHex("a040004209"))), 1);
        // F16 1 and 3 give 2. BF16 1 and 5 give 3.
        Merge merge = post(0, Tensors.read(file(own, hex.parseHex("003c803f07"))), 1);
        assertArrayEquals(file(own, hex.parseHex("0040404007")), merge.tensors().toBytes());
    }

    @Test
    void bf16OnTheWireHalvesTheBytesAndKeepsValuesThatRoundAlike() {
        HeldVersions peer = Samples.offerUnchecked(sim.cluster(1), vector(1.001f, 3));
        sim.run(ofSeconds(1));
        Merge merge = await(model(0).merge(vector(1.002f, 1), 1, WirePrecision.BF16));
        assertArrayEquals(new float[] {1.002f, 2}, merge.tensors().floats("w"), 1e-6f);
        Pull pull =
                Pull.ofValues("m", WirePrecision.BF16, peer.current().layout().hash());
        assertEquals(4, Piece.decode(peer.answer(pull)).contentBytes());
    }

    @Test
    void aModelLargerThanARequestIsAveragedAndFetched() {
        float[] values = new float[Request.MAX_BYTES / Float.BYTES + 1000];
        float[] halves = new float[values.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = 2 * i;
            halves[i] = i;
        }
        Tensors large = vector(values);
        post(1, large, 1);
        assertEquals(
                vector(halves), post(0, vector(new float[values.length]), 1).tensors());
        assertEquals(large, await(model(2).fetch("n1")));
    }

    @Test
    void aRefusedModelLeavesTheOfferAsItWas() {
        post(0, vector(1, 2), 5);
        Tensors renamed = Tensors.builder().put("v", new float[2], 2).build();
        Tensors complex = Tensors.read(file("{'w':{'dtype':'C64','shape':[1],'data_offsets':[0,8]}}", new byte[8]));
        Map.of(
                        vector(1, Float.NaN),
                        "tensor 'w' contains NaN",
                        vector(Float.NEGATIVE_INFINITY, 1),
                        "tensor 'w' contains -Infinity",
                        vector(1, 2, 3),
                        "tensor 'w' is F32 [3], not F32 [2]",
                        renamed,
                        "tensor 'v' is not expected",
                        complex,
                        "tensor 'w' is C64: convert it",
                        Tensors.builder().build(),
                        "the model has no F32")
                .forEach((bad, start) -> {
                    String message = refusal(() -> model(0).average(bad, 1));
                    assertTrue(message.startsWith(start), message);
                });
        assertEquals(vector(1, 2), await(model(1).fetch("n0")));
        assertEquals(5, model(1).offers().get(0).age());
    }

    @Test
    void aPeerWithOtherShapesOrNaNIsSkippedWithTensorAndCause() {
        post(1, vector(1, 2, 3), 1);
        assertEquals(
                Map.of("n1", "tensor 'w' is F32 [3], not F32 [2]"),
                post(0, vector(0, 0), 1).skipped());
        Samples.offerUnchecked(sim.cluster(2), vector(1, Float.NaN));
        post(3, vector(2, 2), 2);
        Merge merge = post(0, vector(0, 0), 1);
        assertEquals(vector(1, 1), merge.tensors());
        assertEquals("tensor 'w' contains NaN", merge.skipped().get("n2"));
    }

    @Test
    void aPeerThatFailsInALaterBlockCountsInNone() {
        byte[] file = constant(100).toBytes();
        ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).putFloat(file.length - 4, Float.NaN);
        Samples.offerUnchecked(sim.cluster(1), Tensors.read(file));
        post(2, constant(2), 1);
        assertEquals(constant(1), post(0, constant(0), 1).tensors());
    }

    @Test
    void theOfferOfADeadTrainerIsMergedThreeTimes() {
        post(1, vector(0), 1);
        for (int call = 1; call <= 5; call++) {
            assertEquals(
                    call <= 3 ? List.of("n1") : List.of(),
                    post(0, vector(call), 1).peers());
        }
        post(1, vector(0), 1);
        assertEquals(List.of("n1"), post(0, vector(9), 1).peers());
    }

    @Test
    void aPeerThatOnlyThisMemberCannotReachDelaysFewCalls() {
        sim = Tunnels.withheldFrom(SimulatedClusters.of(4)).together().start().cutLink(0, 1);
        int delayed = 0;
        for (int call = 0; call < 32; call++) {
            post(1, vector(call), 1);
            Duration start = sim.now();
            post(0, vector(call), 1);
            delayed += sim.now().minus(start).toSeconds() > 2 ? 1 : 0;
        }
        assertTrue(delayed >= 1 && delayed <= 6, delayed + " calls were delayed");
    }

    @Test
    void withdrawingAllowsOtherShapesAndTakesTheScoresAway() {
        post(0, vector(1), 5);
        await(model(0).score("n0", "loss", 2));
        await(model(0).withdraw());
        assertEquals(List.of(), Models.of(sim.cluster(1)).names());
        for (String member : List.of("n0", "n1", "n3")) {
            Throwable failure = assertThrows(CompletionException.class, () -> await(model(1).fetch(member)));
            assertInstanceOf(NoSuchElementException.class, failure.getCause());
        }
        assertEquals(1, post(0, vector(1, 2), 1).age());
    }

    @Test
    void scoresReachEverybodyWithAThinnedHistory() {
        for (int step = 1; step <= 100; step++) {
            post(1, vector(step), 10);
            await(model(0).score("n1", "top-1 accuracy", step / 100.0));
        }
        Score score = model(2).scores().get(0);
        assertEquals("top-1 accuracy of n1 is 1.0, says n0", score.toString());
        List<Score.Point> history = score.history();
        assertEquals(OwnScores.MAX_POINTS, history.size());
        assertEquals(new Score.Point(10, 0.01), history.get(0));
        for (int i = 1; i < history.size(); i++) {
            assertTrue(history.get(i).age() - history.get(i - 1).age() <= 60, history::toString);
        }
    }

    @Test
    void whatAMemberHoldsIsBounded() {
        for (int i = 0; i <= OwnScores.MAX_SCORES; i++) {
            var _ = model(0).score("n0", "metric " + i, i);
        }
        for (int i = 0; i < Models.MAX_MODELS; i++) {
            var _ = Models.of(sim.cluster(0)).model("model " + i).average(vector(1), 1);
        }
        sim.run(ofSeconds(1));
        assertEquals(OwnScores.MAX_SCORES, model(0).scores().size());
        assertThrows(IllegalStateException.class, () -> model(0).average(vector(1), 1));
    }

    @Test
    void wrongArgumentsAreRefusedAndMalformedFactsIgnored() {
        assertEquals("there is no member 'n9'", refusal(() -> model(0).score("n9", "loss", 1)));
        assertEquals("value is NaN: must be finite", refusal(() -> model(0).score("n1", "loss", Double.NaN)));
        assertEquals("samples is -1: must be 0 or more", refusal(() -> model(0).average(vector(1), -1)));
        assertTrue(refusal(() -> Models.of(sim.cluster(0)).model("a|b")).startsWith("model is 'a|b'"));
        for (String key : List.of("hearsay.model/m", "hearsay.model/", "hearsay.score/m|loss|n1", "hearsay.score/m|")) {
            await(sim.cluster(1).state().fact(key, Codec.TEXT.encode("1:x y z 4")));
        }
        assertEquals(List.of(), post(0, vector(1), 1).peers());
        assertEquals(List.of(), model(0).scores());
        assertEquals(List.of("m"), Models.of(sim.cluster(0)).names());
        var stateless = SimulatedClusters.of(1).state(StateConfig.OFF).start().cluster(0);
        assertThrows(IllegalStateException.class, () -> Models.of(stateless));
    }

    @Test
    void weightsFollowEachMembersOwnSamplesCallAfterCall() {
        for (int call = 0; call < 5; call++) {
            post(1, vector(13), 1200);
            assertEquals(12, post(0, vector(0), 100).tensors().floats("w")[0], 1e-5);
        }
    }

    @Test
    void fullTrustClipsNothing() {
        postTogether(new long[] {1, 1, 1}, 0, 0, 1000);
        assertEquals(vector(250), await(model(0).withTrust(Trust.ALL).average(vector(0), 1)));
    }

    @Test
    void aLiarAboutSamplesMovesTheModelNoFartherThanAnHonestPeerIs() {
        post(1, constant(1), 1);
        post(2, constant(2), 1);
        post(3, constant(-5), 1L << 50);
        assertEquals(-2, post(0, constant(0), 1).tensors().floats("w")[0], 1e-5);
    }

    @Test
    void rowsThatOneMemberTrainsSurviveClipping() {
        int rows = Layout.BLOCK_VALUES;
        for (int node = 1; node <= 3; node++) {
            float[] table = new float[3 * rows];
            Arrays.fill(table, (node - 1) * rows, node * rows, 4);
            post(node, vector(table), 1);
        }
        float[] expected = new float[3 * rows];
        Arrays.fill(expected, 1);
        assertEquals(vector(expected), post(0, vector(new float[3 * rows]), 1).tensors());
    }

    @Test
    void anOutlierIsClippedInEveryBlock() {
        post(1, constant(1), 1);
        post(2, constant(2), 1);
        post(3, constant(-1024), 1);
        assertEquals(constant(0.25f), post(0, constant(0), 1).tensors());
    }

    @ParameterizedTest
    @EnumSource
    void masksStayAsTheyAre(WirePrecision precision) {
        float masked = Float.NEGATIVE_INFINITY;
        post(1, vector(masked, -Float.MAX_VALUE, 3), 2);
        post(2, vector(0, -Float.MAX_VALUE, 3), 2);
        post(0, vector(masked, -Float.MAX_VALUE, 0), 1);
        Merge merge = await(model(0).merge(vector(masked, -Float.MAX_VALUE, 1), 1, precision));
        assertEquals(vector(masked, -Float.MAX_VALUE, 2), merge.tensors());
        assertEquals(Map.of("n2", "tensor 'w' has its infinities in other places"), merge.skipped());
    }

    @Test
    void doublesAreAveragedAndEqualOnesKeepAllDigits() {
        post(1, doubles(Math.PI, 3), 1);
        assertEquals(doubles(Math.PI, 2), post(0, doubles(Math.PI, 1), 1).tensors());
    }

    private static Tensors doubles(double first, double second) {
        ByteBuffer data = ByteBuffer.allocate(16)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putDouble(first)
                .putDouble(second);
        return Tensors.read(file("{'w':{'dtype':'F64','shape':[2],'data_offsets':[0,16]}}", data.array()));
    }

    @Test
    void smallStepsSurviveBf16() {
        float[] weights = {0.0625f, 0.0625f};
        for (int call = 0; call < 20; call++) {
            Tensors trained = vector(weights[call % 2] + 2e-5f);
            weights[call % 2] = await(model(call % 2).merge(trained, 1, WirePrecision.BF16))
                    .tensors()
                    .floats("w")[0];
        }
        assertEquals(0.0625 + 10 * 2e-5, weights[0], 1e-6);
    }

    @Test
    void aPullOverAThinLinkTakesAsLongAsItNeeds() {
        post(1, constant(2), 1);
        sim.network(Network.lan().withBandwidth(25_000));
        Duration start = sim.now();
        assertEquals(constant(1), post(0, constant(0), 1).tensors());
        assertTrue(sim.now().minus(start).toSeconds() > 15);
    }

    @Test
    void aPeerWhoseHandlersAreStuckIsSkipped() {
        post(1, vector(2), 1);
        sim.delayTasks(1, Duration.ofHours(1));
        Merge merge = sim.await(model(0).merge(vector(0), 1, WirePrecision.EXACT), ofSeconds(62));
        assertTrue(merge.skipped().get("n1").contains("got no answer"), merge::toString);
    }

    @Test
    void aPacedCallWaitsForTheSlowestTrainerButOnlyOnceForADeadOne() {
        SharedModel paced = model(0).withPace(ofSeconds(30));
        post(1, vector(0), 1);
        sim.await(paced.average(vector(0), 1), ofSeconds(1));
        var waiting = paced.average(vector(0), 1);
        sim.run(ofSeconds(20));
        post(1, vector(4), 1);
        assertEquals(vector(2), sim.await(waiting, ofSeconds(1)));
        sim.await(paced.average(vector(0), 1), ofSeconds(31));
        sim.await(paced.average(vector(0), 1), ofSeconds(1));
    }

    @Test
    void theThirdCallThatMergesNobodySaysWhy() {
        post(0, vector(0), 1);
        assertEquals(Optional.empty(), post(0, vector(0), 1).warning());
        assertTrue(post(0, vector(0), 1)
                .warning()
                .orElseThrow()
                .endsWith("no other live member offers a model of this name"));
        post(1, Tensors.builder().put("module.w", new float[1], 1).build(), 1);
        assertTrue(post(0, vector(0), 1).warning().orElseThrow().endsWith("n1: tensor 'module.w' is not expected"));
        post(2, vector(0), 1);
        assertEquals(Optional.empty(), post(0, vector(0), 1).warning());
    }

    @Test
    void aScoreTellsWhetherItsJudgeLives() {
        await(model(1).score("n0", "loss", 1));
        await(model(2).score("n0", "loss", 2));
        sim.crash(2).run(ofSeconds(30));
        assertEquals(
                List.of(true, false),
                model(0).scores().stream().map(Score::isJudgeLive).toList());
    }

    /** Members of different releases share a pool, so these only grow at their end. */
    @Test
    void factsAndPullsHaveTheirBytes() {
        post(1, vector(1, -2), 300);
        await(model(1).score("n1", "loss", 0.5));
        Map<String, byte[]> facts = sim.cluster(0).state().snapshot().facts("n1");
        assertEquals(
                "6fc841f51fb4a20d 000000014398d7f2 300 72 300 TRAINING 1",
                Codec.TEXT.decode(facts.get("hearsay.model/m")));
        assertEquals("300:0.5", Codec.TEXT.decode(facts.get("hearsay.score/m|loss|n1")));
        byte[] pull = HexFormat.of().parseHex("02" + "6fc841f51fb4a20d" + "0000000000000000" + "00000000" + "6d");
        byte[] reply = await(sim.cluster(0).request("n1", "hearsay.models.pull", pull));
        assertEquals(
                "00" + "000000014398d7f2" + "000000000000012c" + "00000048" + "803f00c0",
                HexFormat.of().formatHex(reply));
    }
}
