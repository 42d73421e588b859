package dev.hearsay.node.join;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.internal.BootstrapWaits;
import dev.hearsay.core.Address;
import dev.hearsay.core.Config;
import dev.hearsay.core.Message;
import dev.hearsay.node.ClusterFacade;
import dev.hearsay.node.NodeCluster;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.StoreCopy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which groups of members merge. All have state files, and forget a failed member after five minutes. */
@Tag("slow")
class ClusterMergesTest implements OneSeed {
    private static final String ALL = "n0 n1 n2 n3: a b";
    private static final String WITH_N5 = "n0 n1 n2 n3 n5: a b";
    private static final String PRODUCTION = "n0 n1: a";
    private static final String STAGING = "n2 n3: b";

    /** What n0 and n2 have in the end: their live members, and their keys. */
    private record Row(String name, String atN0, String atN2, Consumer<Hosts> story) {}

    private static Row merges(String name, Consumer<Hosts> story) {
        return new Row(name, ALL, ALL, story);
    }

    private static Stream<Row> mustMerge() {
        return Stream.of(
                merges(
                        "groups that bootstrapped apart from one list",
                        hosts -> hosts.apart("n0 n2", "n0 n2", "n0 n2", "n0 n2")),
                merges("from one name in DNS", hosts -> hosts.apart("all", "all", "all", "all")),
                merges(
                        "from lists that leave the member out",
                        hosts -> hosts.apart("n1 n2 n3", "n0 n2 n3", "n0 n1 n3", "n0 n1 n2")),
                merges("from seeds that have none themselves", hosts -> hosts.apart("", "n0 n2", "", "n0 n2")),
                merges("from lists that only overlap", hosts -> hosts.apart("n0 n1", "n0 n2", "n2 n3", "n2 n3")),
                merges(
                        "the sides of a split that have forgotten each other",
                        hosts -> hosts.startAll("n0", "n0", "n0", "n0").split(ofMinutes(10))),
                merges(
                        "those of a chain of seeds",
                        hosts -> hosts.startAll("", "n0", "n1", "n2").split(ofMinutes(10))),
                merges("sides that were replaced during the split", hosts -> {
                    hosts.startAll("all", "all", "all", "all").pool.isolate(2, 3);
                    hosts.stop(0, 1, 2, 3).wipe(0, 1, 2, 3).apart("all", "all", "all", "all");
                }),
                merges(
                        "a late pod with the only file",
                        hosts -> hosts.startAll("all", "all", "all", "all")
                                .put(3, "a")
                                .stop(0, 1, 2, 3)
                                .wipe(0, 1, 2)
                                .start("all", 0, 1, 2)
                                .put(0, "b")
                                .start("all", 3)),
                merges(
                        "the same behind a chain of seeds",
                        hosts -> hosts.startAll("", "n0", "n1", "n2")
                                .put(3, "a")
                                .stop(0, 1, 2, 3)
                                .wipe(0, 1, 2)
                                .start("", 0)
                                .start("n0", 1)
                                .start("n1", 2)
                                .put(0, "b")
                                .start("n2", 3)),
                merges("a rolling change of seeds", hosts -> {
                    hosts.startAll("n0", "n0", "n0", "n0").put(0, "a").put(0, "b");
                    IntStream.range(0, 4).forEach(i -> hosts.stop(i).start("all", i));
                }),
                merges(
                        "a change of seeds while all are off",
                        hosts -> hosts.startAll("n0", "n0", "n0", "n0")
                                .put(0, "a")
                                .put(0, "b")
                                .stop(0, 1, 2, 3)
                                .wipe(3)
                                .start("all", 0, 1, 2, 3)),
                merges("from two spellings of one list", hosts -> hosts.apart("n0 n2", "n0 n2", "all", "all")),
                new Row("clusters, if a seed of one is a member of the other", WITH_N5, WITH_N5, Hosts::reuseSeed),
                new Row(
                        "a seed that has always been alone, and the cluster of its other seed",
                        "n0 n2 n3 n4: a b",
                        "n0 n2 n3 n4: a b",
                        hosts -> hosts.bootstrap("n0 n4", 0)
                                .put(0, "a")
                                .start("n2", 2, 3)
                                .put(2, "b")
                                .start("n2", 4)),
                merges("a wiped founder that a newcomer finds first", hosts -> {
                    hosts.start("", 0)
                            .start("n0", 2, 3)
                            .put(0, "b")
                            .stop(0)
                            .wipe(0)
                            .pool
                            .isolate(2, 3);
                    hosts.start("", 0).start("n0", 1).put(0, "a").pool.heal();
                }),
                merges(
                        "a member that ran alone before it got seeds",
                        hosts -> hosts.start("n1", 1, 2, 3)
                                .put(1, "b")
                                .start("", 0)
                                .put(0, "a")
                                .stop(0)
                                .start("n1", 0)),
                merges(
                        "a newcomer with seeds that nobody has",
                        hosts -> hosts.start("n0", 0, 1, 2)
                                .put(0, "a")
                                .put(0, "b")
                                .start("n5 n1 n2", 3)),
                merges("newcomers with other seeds that meet each other first", hosts -> {
                    hosts.start("n0", 0, 1).put(0, "a").put(0, "b").pool.isolate(2, 3);
                    for (int machine : List.of(2, 3)) {
                        Cluster newcomer = hosts.pool.restart(machine);
                        newcomer.lifecycle().bootstrap(Bootstrap.NEVER);
                        newcomer.seeds(Seeds.of("n1", "n2"));
                    }
                    hosts.run(ofSeconds(30)).pool.heal();
                }),
                merges("a wiped member without seeds", hosts -> {
                    hosts.start("n0", 0, 1, 2).put(0, "a").put(0, "b").start("", 3);
                    hosts.join(3, "n0");
                    hosts.run(ofSeconds(20)).stop(3).wipe(3).start("", 3);
                }),
                merges("a member that bootstrapped before its seed ran", hosts -> {
                    hosts.bootstrap("n1", 0).put(0, "a").start("n2", 2, 3).put(2, "b");
                    hosts.start("n2", 1);
                }),
                merges("a change of seeds while all are off, and one bootstraps alone", hosts -> {
                    hosts.start("n0", 0, 1, 2, 3).put(0, "a").put(0, "b").stop(0, 1, 2, 3);
                    hosts.wipe(3).bootstrap("all", 0).start("all", 1, 2, 3);
                }),
                merges("a lone seed that is renamed, and then gets company", hosts -> {
                    hosts.start("n0", 0).put(0, "a").stop(0).bootstrap("all", 0);
                    hosts.start("all", 1, 2, 3).put(2, "b");
                }),
                merges("a seed without seeds, whose cluster has none either", hosts -> {
                    hosts.start("", 2, 3).put(2, "b").pool.isolate(2, 3);
                    hosts.join(3, "n2");
                    hosts.bootstrap("n0 n2", 0)
                            .start("n0 n2", 1)
                            .put(0, "a")
                            .pool
                            .heal();
                }),
                merges("an operator's join", hosts -> hosts.two("n0", "n2").join(1, "n3")),
                merges("a member without a lineage, as of Serf", hosts -> {
                    hosts.two("n0", "n2");
                    ((ClusterFacade) hosts.pool.cluster(1))
                            .feature(NodeSharedState.class)
                            .mergeWithAnyCluster();
                    hosts.pool.cluster(1).seeds(Seeds.of("n3"));
                }));
    }

    private static Stream<Row> mustNotMerge() {
        String joined = "n2 n3 n4: b";
        return Stream.of(
                new Row("a reused address of a member that is no seed", PRODUCTION, "n2 n3 n5: b", hosts -> {
                    hosts.two("n0", "n2").leaveProduction().wipe(4).run(ofSeconds(30));
                    hosts.pool.restartAs(4, 5).seeds(Seeds.of("n2"));
                }),
                new Row(
                        "a moved host",
                        PRODUCTION,
                        STAGING,
                        hosts -> hosts.two("n0", "n2").leaveProduction().start("n2", 4)),
                new Row(
                        "a moved host between founders without seeds",
                        PRODUCTION,
                        STAGING,
                        hosts -> hosts.start("", 0, 2)
                                .start("n0", 1)
                                .start("n2", 3)
                                .put(0, "a")
                                .put(2, "b")
                                .leaveProduction()
                                .start("n2", 4)),
                new Row("a moved host with -join", PRODUCTION, STAGING, hosts -> {
                    Cluster host = hosts.two("n0", "n2").leaveProduction().pool.restart(4);
                    host.seeds(Seeds.of("n2"));
                    var attempt = ((NodeCluster<?>) host).joinSeeds(List.of("n2"), false);
                    assertEquals(0, hosts.pool.await(attempt, ofSeconds(5)).contacted());
                }),
                new Row(
                        "a moved host that is a seed of both",
                        PRODUCTION,
                        STAGING,
                        hosts -> hosts.start("n0 host", 0, 1, 4)
                                .put(0, "a")
                                .stop(4)
                                .start("n2 guest", 2, 3)
                                .put(2, "b")
                                .start("n2 guest", 4)),
                new Row(
                        "a wiped host, at once",
                        PRODUCTION,
                        joined,
                        hosts -> hosts.two("n0", "n2").leaveProduction().wipe(4).start("n2", 4)),
                new Row(
                        "a wiped host, after its failure",
                        PRODUCTION,
                        joined,
                        hosts -> hosts.two("n0", "n2")
                                .leaveProduction()
                                .run(ofSeconds(20))
                                .wipe(4)
                                .start("n2", 4)),
                new Row(
                        "a wiped host, while production changes",
                        PRODUCTION,
                        joined,
                        hosts -> hosts.two("n0", "n2")
                                .leaveProduction()
                                .wipe(4)
                                .start("n2", 4)
                                .stop(1)
                                .start("n0", 1)),
                new Row("a wiped host that production calls first", PRODUCTION, joined, hosts -> {
                    hosts.two("n0", "n2").leaveProduction().wipe(4).pool.partition(List.of(4), List.of(2, 3));
                    hosts.start("n2", 4).run(ofMinutes(1)).pool.heal();
                }),
                new Row("a moved host that was its cluster's only member", "n0: a", STAGING, hosts -> {
                    hosts.bootstrap("n0", 0).put(0, "a").stop(0).pool.isolate(0);
                    hosts.start("n2", 2, 3).put(2, "b").bootstrap("n2", 0).pool.heal();
                }),
                new Row("a moved host that bootstraps alone", PRODUCTION, STAGING, hosts -> {
                    hosts.two("n0", "n2").leaveProduction().pool.isolate(4);
                    hosts.bootstrap("n2", 4).pool.heal();
                }),
                new Row("one that bootstraps as a seed takes its file along", PRODUCTION, "n2 n3 n4: a b", hosts -> {
                    hosts.start("n0", 0, 1).put(0, "a").leaveProduction();
                    hosts.start("n2 n4", 2, 3).put(2, "b").pool.isolate(4);
                    hosts.bootstrap("n2 n4", 4).pool.heal();
                }),
                new Row("a wiped host that production gossips to", PRODUCTION, joined, hosts -> {
                    hosts.two("n0", "n2")
                            .leaveProduction()
                            .wipe(4)
                            .pool
                            .restart(4)
                            .seeds(Seeds.of("n2"));
                    hosts.pool.await(hosts.pool.cluster(1).tag("news", ""), ofSeconds(5));
                }),
                new Row(
                        "an operator takes the file along, and no member",
                        PRODUCTION,
                        "n2 n3 n4: a b",
                        hosts -> hosts.two("n0", "n2")
                                .leaveProduction()
                                .start("n2", 4)
                                .join(4, "n2")));
    }

    @Seeded(2)
    void groupsOfOneClusterMerge(long seed) {
        mustMerge().forEach(row -> check(row, seed));
    }

    @Seeded(value = 2, always = 700001)
    void clustersWhoseSeedsLeadElsewhereStayApart(long seed) {
        mustNotMerge().forEach(row -> check(row, seed));
    }

    /** An answer is at most as long as its question, so the names decide whether a full ack, a bare one, or news would fit. */
    @Test
    void noAnswerToAStrangerCarriesNews() {
        try (SimulatedClusters pool = SimulatedClusters.of(3).seed(seed()).start()) {
            pool.clusters().subList(0, 2).forEach(member -> member.seeds(Seeds.of("n0", "n1")));
            pool.run(ofSeconds(10));
            SimNode stranger = pool.simulation().node(2);
            List<Message> answers = new ArrayList<>();
            pool.simulation().listen(new Simulation.Listener() {
                @Override
                public void onSent(SimNode from, Address to, Message message) {
                    if (to.equals(stranger.address())) {
                        answers.add(message);
                    }
                }
            });
            Address member = pool.simulation().node(0).address();
            for (int length = 1; length <= 120; length++) {
                String name = "x".repeat(length);
                var _ = pool.cluster(0).event("e", new byte[0]);
                pool.simulation().command(2, "asks", (_, _, out) -> {
                    out.send(member, new Message.Ping(1, "n0", name, stranger.address()));
                    out.send(
                            member,
                            new Message.IndirectPing(2, name, stranger.address(), true, name, stranger.address()));
                });
                pool.run(Duration.ofMillis(20));
            }

            assertEquals(240, answers.size());
            assertEquals(
                    List.of(),
                    answers.stream().filter(Message.Compound.class::isInstance).toList());
        }
    }

    private static void check(Row row, long seed) {
        try (SimulatedClusters pool = pool(seed)) {
            Hosts hosts = new Hosts(pool);
            row.story.accept(hosts);
            hosts.run(ofMinutes(3));

            assertEquals(List.of(row.atN0, row.atN2), List.of(hosts.view(0), hosts.view(2)), row.name);
        }
    }

    @Test
    void aMovedHostIsNotReadyAndSaysWhatEndsThat() {
        try (SimulatedClusters pool = pool(seed())) {
            new Hosts(pool).two("n0", "n2").leaveProduction().start("n2", 4).run(ofMinutes(1));

            String reason = pool.cluster(4).lifecycle().reason();
            assertTrue(reason.contains("this member's seeds have changed"), reason);
            assertTrue(reason.contains("use 'hearsay join'"), reason);
        }
    }

    @ParameterizedTest
    @CsvSource({"n1, false", "n1, true", "n1 n4 n5, false", "n1 n4 n5, true"})
    void memberWhoseNewSeedsMissItsRunningClusterWaitsForTheOperator(String seeds, boolean joins) {
        try (SimulatedClusters pool = pool(seed())) {
            Hosts hosts = new Hosts(pool).start("n0", 0, 1, 2).put(0, "a").stop(1);
            Cluster changed = pool.restart(1);
            BootstrapWaits.DEFAULT.applyTo(changed);
            changed.seeds(Seeds.of(seeds.split(" ")));
            var _ = ((NodeCluster<?>) changed).rejoin(List.of("n2"));
            hosts.run(ofMinutes(5));

            String reason = changed.lifecycle().reason();
            assertTrue(reason.contains("do not lead to the running cluster"), reason);

            if (joins) {
                hosts.join(1, "n0");
            } else {
                hosts.stop(1).start("n0 " + seeds, 1).put(1, "a").stop(1).start(seeds, 1);
            }
            hosts.run(ofMinutes(1));
            assertEquals("n0 n1 n2: a", hosts.view(1));
        }
    }

    /** Production's seed n4 has gone to staging with its file, and runs or has just stopped. Then production returns from a power cut. */
    @ParameterizedTest
    @CsvSource({"n0 n1 n4, 2, true", "n0 n1 n4, 2, false", "n0 n4, 1, true"})
    void seedOfAnotherClusterCountsAsAbsent(String seeds, int returning, boolean keepsRunning) {
        try (SimulatedClusters pool = pool(seed())) {
            Hosts hosts = new Hosts(pool).two(seeds, "n2").start(seeds, 4).stop(0, 1, 4);
            hosts.start("n2", 4).start(seeds, IntStream.range(0, returning).toArray());
            if (!keepsRunning) {
                hosts.stop(4).run(ofSeconds(10));
            }

            assertEquals("", pool.cluster(0).lifecycle().reason());
            assertEquals(returning == 2 ? PRODUCTION : "n0: a", hosts.view(0));
        }
    }

    @Test
    void seedOfAnotherClusterDoesNotCompleteAMajority() {
        try (SimulatedClusters pool = pool(seed())) {
            Hosts hosts = new Hosts(pool).two("n0 n1 n4", "n2").start("n0 n1 n4", 4);
            hosts.stop(0, 1, 4).start("n2", 4);
            Cluster first = pool.restart(0);
            BootstrapWaits.DEFAULT.applyTo(first);
            first.seeds(Seeds.of("n0", "n1", "n4"));
            hosts.run(ofMinutes(5));

            String reason = first.lifecycle().reason();
            assertTrue(reason.contains("1 of 3 have") && reason.contains("seeds have changed"), reason);
        }
    }

    /** Its snapshot and pings lead to its cluster before a seed has answered. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestartWithNewSeedsOfTheSameClusterRaisesNoAlarm(boolean wiped) {
        try (SimulatedClusters pool = pool(seed())) {
            Hosts hosts = new Hosts(pool).startAll("", "n0", "n0", "n0").put(0, "a");
            pool.partition(List.of(3), List.of(1));
            Cluster restarted = (wiped ? hosts.stop(3).wipe(3) : hosts.stop(3)).pool.restart(3);
            restarted.lifecycle().bootstrap(Bootstrap.MAJORITY);
            restarted.seeds(Seeds.of("n1"));
            var _ = ((NodeCluster<?>) restarted).rejoin(List.of("n2"));
            hosts.run(ofSeconds(20)).pool.heal();
            hosts.run(ofMinutes(1));

            for (int i = 0; i < 4; i++) {
                assertEquals("n0 n1 n2 n3: a", hosts.view(i));
                assertNull(pool.cluster(i).stats().get("hearsay.condition_foreign_cluster"), "n" + i);
            }
        }
    }

    private static SimulatedClusters pool(long seed) {
        return SimulatedClusters.of(6)
                .seed(seed)
                .config(Config.lan().toBuilder().reapFailedAfter(ofMinutes(5)).build())
                .durable()
                .start();
    }

    /** Six machines that are off at first. */
    private static final class Hosts {
        final SimulatedClusters pool;

        Hosts(SimulatedClusters pool) {
            this.pool = pool;
            pool.dns(name -> name.equals("all") ? List.of(0, 1, 2, 3) : List.of(4));
            stop(0, 1, 2, 3, 4, 5);
        }

        Hosts run(Duration time) {
            pool.run(time);
            return this;
        }

        Hosts start(String seeds, int... machines) {
            for (int machine : machines) {
                pool.restart(machine).seeds(seeds.isEmpty() ? Seeds.of() : Seeds.of(seeds.split(" ")));
            }
            return run(ofSeconds(20));
        }

        Hosts bootstrap(String seeds, int machine) {
            Cluster cluster = pool.restart(machine);
            cluster.lifecycle().bootstrap(Bootstrap.ALWAYS);
            cluster.seeds(Seeds.of(seeds.split(" ")));
            pool.await(cluster.ready(), ofMinutes(1));
            return this;
        }

        Hosts startAll(String... seeds) {
            IntStream.range(0, seeds.length).forEach(i -> start(seeds[i], i));
            return this;
        }

        Hosts stop(int... machines) {
            IntStream.of(machines).forEach(pool::crash);
            return this;
        }

        Hosts wipe(int... machines) {
            IntStream.of(machines).forEach(machine -> pool.restoreStore(machine, StoreCopy.EMPTY));
            return this;
        }

        Hosts put(int machine, String key) {
            pool.await(pool.cluster(machine).state().map("keys", Codec.TEXT).put(key, ""), ofSeconds(10));
            return run(ofSeconds(5));
        }

        void join(int machine, String address) {
            assertEquals(
                    1,
                    pool.await(pool.cluster(machine).join(address), ofSeconds(10))
                            .contacted());
        }

        void apart(String... seeds) {
            pool.isolate(2, 3);
            startAll(seeds).put(0, "a").put(2, "b").pool.heal();
        }

        void split(Duration time) {
            pool.isolate(2, 3);
            put(0, "a").put(2, "b").run(time).pool.heal();
        }

        /** Starts production on n0 and n1, and staging on n2 and n3. */
        Hosts two(String production, String staging) {
            return start(production, 0, 1).start(staging, 2, 3).put(0, "a").put(2, "b");
        }

        Hosts leaveProduction() {
            return start("n0", 4).stop(4);
        }

        /** The address of production's seed n4 goes to staging's n5. */
        Hosts reuseSeed() {
            two("n0 n4", "n2").start("n0 n4", 4).stop(4).wipe(4).run(ofSeconds(30));
            pool.restartAs(4, 5).seeds(Seeds.of("n2"));
            return run(ofSeconds(20));
        }

        String view(int machine) {
            Cluster cluster = pool.cluster(machine);
            return cluster.liveMembers().stream()
                            .map(ClusterMember::name)
                            .sorted()
                            .collect(Collectors.joining(" ")) + ": "
                    + String.join(
                            " ", cluster.state().map("keys", Codec.TEXT).all().keySet());
        }
    }
}
