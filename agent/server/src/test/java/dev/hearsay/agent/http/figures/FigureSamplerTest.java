package dev.hearsay.agent.http.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.FakeCluster;
import dev.hearsay.agent.http.Site;
import dev.hearsay.agent.http.Site.Answer;
import dev.hearsay.agent.http.Sse;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Health;
import dev.hearsay.core.HealthReason;
import dev.hearsay.core.Reach;
import dev.hearsay.core.Vitals;
import dev.hearsay.core.state.StateVitals;
import dev.hearsay.node.NodeCluster;
import dev.hearsay.node.runtime.Figures;
import dev.hearsay.node.runtime.Reading;
import dev.hearsay.node.runtime.Traffic;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.wire.DropCounters;
import dev.hearsay.wire.DropReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a sample says, how many are kept, and how they are told. */
class FigureSamplerTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private final Counters counters = new Counters();
    private final DropCounters drops = new DropCounters();
    private final Traffic traffic = new Traffic();
    private final FigureSampler sampler = new FigureSampler(FakeCluster.captured(), sample -> {});
    private List<Long> delays = List.of(5L, 0L, 1L);
    private int suspicions = 4;

    @BeforeEach
    void begin() {
        traffic.add(Traffic.Kind.PACKETS_OUT, 1000);
        sampler.onReading(reading(7 * SECOND));
    }

    private Reading reading(long nanos) {
        Health health = new Health(HealthReason.LAG, 3 * SECOND, SECOND / 2, SECOND / 4);
        Vitals vitals = new Vitals(1, health, Reach.REACHED, 10, 2, 3, suspicions, 6, 0, 0, 0, 0);
        StateVitals state = new StateVitals(0, 0, 0, 7, 8, 9, 0, 0, false);
        return new Reading(
                nanos,
                NOON.toEpochMilli(),
                new Figures(vitals, state, counters, drops, traffic),
                Map.of(Status.ALIVE, 2),
                delays);
    }

    private FigureSample sample(long nanos) {
        sampler.onReading(reading(nanos));
        return sampler.newest(1).get(0);
    }

    @Test
    void ratesAreGrowthPerSecondOfTheTimeThatReallyPassed() {
        traffic.add(Traffic.Kind.PACKETS_OUT, 30);
        counters.add(Counters.Counter.PROBES_FAILED, 6);
        drops.count(DropReason.MALFORMED);
        drops.count(DropReason.UNKNOWN_TRAILER);
        FigureSample first = sample(9 * SECOND);
        assertEquals(2.0, first.seconds());
        assertEquals(15.0, first.rates().get("packets_out"));
        assertEquals(3.0, first.rates().get("probes_failed"));
        assertEquals(1.0, first.rates().get("packets_dropped"));
        assertEquals(0.0, sample(10 * SECOND).rates().get("packets_out"));
        assertEquals(first, sampler.newest(2).get(0));
    }

    @Test
    void healthAndQueuesAreThoseAtTheEnd() {
        FigureSample sample = sample(8 * SECOND);
        assertEquals(NOON.toString(), sample.at());
        assertEquals(
                new FigureSample.LocalFigures(
                        1, "lag", 3, 0.5, 0.25, sample.local().heapBytes(), 4, 6),
                sample.local());
        assertEquals(new FigureSample.QueueFigures(10, 5, 2, 3, 7, 8, 9), sample.queues());
    }

    @Test
    void aNodeIsSampledEachSecondUntilTheSubscriptionEnds() {
        SimulatedClusters pool = SimulatedClusters.of(3).seed(1).together().start();
        NodeCluster<?> node = (NodeCluster<?>) pool.cluster(0);
        FigureSampler samples = new FigureSampler(node, sample -> {});
        Cluster.Subscription readings = node.readEachSecond(samples::onReading);
        pool.run(Duration.ofMillis(1_500));
        pool.crash(2);
        pool.run(Duration.ofSeconds(19));
        readings.close();
        pool.run(Duration.ofSeconds(5));

        List<FigureSample> all = samples.newest(100);
        assertEquals(20, all.size());
        assertEquals(new FigureSample.MemberFigures(3, 0, 0, 0, 0), all.get(0).members());
        assertEquals(new FigureSample.MemberFigures(2, 0, 0, 0, 1), all.get(19).members());
        assertEquals(1.0, all.get(19).rates().get("probes"));
        assertEquals(List.of(0.001, 0.002), samples.boundsSeconds().subList(0, 2));
        assertEquals(
                samples.boundsSeconds().size() + 1, all.get(0).propagation().size());
    }

    @Test
    void eventsAboutMembersAreCountedByKind() {
        var member = FakeCluster.captured().self();
        sampler.onEvent(new MemberEvent(MemberEvent.Kind.SUSPECTED, member, ""));
        sampler.onEvent(new MemberEvent(MemberEvent.Kind.SUSPECTED, member, ""));
        sampler.onEvent(new MemberEvent(MemberEvent.Kind.FAILED, member, ""));
        assertEquals(Map.of("suspected", 2, "failed", 1), sample(8 * SECOND).heard());
        assertEquals(Map.of(), sample(9 * SECOND).heard(), "each is told once");
    }

    @Test
    void delaysAreThoseOfThisSampleOnly() {
        delays = List.of(7L, 4L, 1L);
        assertEquals(List.of(2L, 4L, 0L), sample(8 * SECOND).propagation());
        assertEquals(List.of(0L, 0L, 0L), sample(9 * SECOND).propagation());
    }

    @Test
    void withoutSharedStateThereAreNoBounds() {
        assertEquals(List.of(), sampler.boundsSeconds());
    }

    @Test
    void theOldestIsForgottenAndTheNewestAreLast() {
        for (suspicions = 1; suspicions <= FigureSampler.KEPT + 5; suspicions++) {
            sample((7 + suspicions) * SECOND);
        }
        List<FigureSample> all = sampler.newest(Integer.MAX_VALUE);
        assertEquals(FigureSampler.KEPT, all.size());
        assertEquals(6, all.get(0).local().suspicions());
        assertEquals(
                List.of(FigureSampler.KEPT + 4L, FigureSampler.KEPT + 5L),
                sampler.newest(2).stream().map(s -> s.local().suspicions()).toList());
    }

    @Test
    void aReadingThatFailsIsFollowedByTheNext() throws Exception {
        CountDownLatch readings = new CountDownLatch(2);
        try (Cluster node = Hearsay.builder().name("x").bind("127.0.0.1", 0).start()) {
            ((NodeCluster<?>) node).readEachSecond(reading -> {
                readings.countDown();
                throw new IllegalStateException("thrown by the test");
            });
            assertTrue(readings.await(30, TimeUnit.SECONDS));
        }
    }

    @Test
    void overHttpTheLastMinutesAreThereAndEachFurtherSampleIsTold() throws Exception {
        try (Site site = new Site()) {
            try (Sse stream = Sse.open(site.client, site.request("/v1/stream?kind=figures"))) {
                site.host.reader.accept(reading(0));
                site.host.reader.accept(reading(SECOND));
                Sse.Told told = stream.next();
                assertEquals("figures", told.kind());
                assertTrue(told.id().contains(".figures-"), told.id());
                assertEquals(2, told.data().at("/members/alive").asInt());
            }
            Answer past = site.get("/v1/figures?limit=1");
            assertEquals(1, past.json().get("samples").size());
            assertEquals(1, past.json().get("interval_seconds").asInt());
            assertEquals("invalid_field", site.get("/v1/figures?limit=901").error());
            Answer both = site.get("/v1/stream?kind=figures&kind=member");
            assertEquals("figures goes alone", both.message().replaceAll("^kind: |:[^:]*$", ""));
        }
    }
}
