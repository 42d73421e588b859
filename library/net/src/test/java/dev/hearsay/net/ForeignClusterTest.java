package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.core.Address;
import dev.hearsay.core.Config;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.Versions;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.wire.StreamCodec;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters with the same key and label stay apart when an address is reused, or a seed is wrong. */
@Tag("slow")
class ForeignClusterTest {
    private static final Config RECONNECTS =
            Nodes.FAST.toBuilder().reconnectInterval(Duration.ofMillis(100)).build();

    private final Nodes nodes = Nodes.onOneLoop();
    private final int port = Ports.free();

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void strangerAtAFailedMembersAddressIsNotMergedByReconnectOrGossip() throws Exception {
        Cluster prod = nodes.start(builder("prod-1"));
        fail(prod, joined(atPort("prod-2"), prod));
        Cluster staging = nodes.start(atPort("staging-1"));
        awaitCondition(prod, "foreign_cluster");
        assertAlone(staging);

        prod.tag("news", "spreads to the failed member's address").join();
        Await.until("the gossip arrives", () -> Nodes.stat(staging, "hearsay.pings_misdirected") > 0);
        assertAlone(staging);
        assertTrue(prod.member("staging-1").isEmpty());
    }

    @Test
    void failedMemberThatRestartsWithoutSeedsIsReconnected() throws Exception {
        Cluster first = nodes.start(builder("a"));
        fail(first, joined(atPort("b"), first));
        Nodes.awaitAlive(List.of(first, nodes.start(atPort("b"))), 2);
    }

    @Test
    void splitHealsAfterOneSideWasReplacedMemberByMember() throws Exception {
        Cluster kept = nodes.start(builder("kept"));
        int otherPort = Ports.free();
        Cluster first = joined(atPort("old-1"), kept);
        fail(kept, joined(builder("old-2").bind("127.0.0.1", otherPort), kept));
        fail(kept, first);
        kept.wire(wire -> wire.toBuilder().label("split").build());

        Cluster second = nodes.start(builder("old-2").bind("127.0.0.1", otherPort));
        Cluster successor = joined(atPort("new-1"), second);
        fail(successor, second);
        Cluster last = joined(builder("new-2"), successor);
        assertTrue(kept.member("new-1").isEmpty());

        kept.wire(wire -> wire.toBuilder().label("").build());
        Nodes.awaitAlive(List.of(kept, successor, last), 3);
    }

    @Test
    void snapshotDoesNotLeadIntoAnotherCluster(@TempDir Path folder) throws Exception {
        Path snapshot = Files.writeString(folder.resolve("snapshot"), "alive: prod-2 127.0.0.1:" + port + "\n");
        Cluster staging = nodes.start(atPort("staging-1"));
        Cluster prod = nodes.start(builder("prod-1").snapshotFile(snapshot, false));
        awaitCondition(prod, "foreign_cluster");
        awaitCondition(prod, "cut_off");
        assertAlone(prod);
        assertAlone(staging);

        Crash.now(staging);
        Nodes.awaitAlive(List.of(prod, nodes.start(atPort("prod-2"))), 2);
        Await.until("it is no longer cut off", () -> Nodes.stat(prod, "hearsay.condition_cut_off") == 0);
    }

    @Test
    void otherDatacenterIsRefusedEvenThroughAMemberThatNamesNone() throws Exception {
        Cluster prod = nodes.start(builder("prod-1").datacenter("prod"));
        joined(builder("prod-2").datacenter("PROD"), prod);
        Cluster application = joined(builder("application"), prod);
        Cluster staging = nodes.start(builder("staging-1").datacenter("staging"));
        staging.tag("keeps", "its datacenter").join();
        for (Cluster seed : List.of(prod, application)) {
            String failures = staging.join(Nodes.address(seed)).join().failures();
            assertTrue(failures.contains("wrong datacenter 'staging', not of 'prod'"), failures);
            awaitCondition(seed, "foreign_cluster");
            assertTrue(seed.member("staging-1").isEmpty());
        }
        assertAlone(staging);
    }

    @Test
    void memberThatMovesToAnotherDatacenterIsNotReconnected() throws Exception {
        Cluster prod = nodes.start(builder("a").datacenter("prod"));
        fail(prod, joined(atPort("b").datacenter("prod"), prod));
        Cluster moved = nodes.start(atPort("b").datacenter("staging"));
        prod.tag("news", "spreads to the failed member's address").join();
        awaitCondition(prod, "foreign_cluster");
        awaitCondition(moved, "foreign_cluster");
        assertAlone(moved);
    }

    @ParameterizedTest(name = "a {0}, then {1} with eu")
    @CsvSource({"left, a", "left, b", "failed, a", "restarts, a"})
    void departedOrReplacedRecordIsNotTheClustersDatacenter(String end, String next) throws Exception {
        Cluster plain = nodes.start(builder("plain"));
        Cluster typo = joined(atPort("a").datacenter("ue"), plain);
        switch (end) {
            case "left" -> {
                typo.leave().join();
                Nodes.awaitStatus(plain, "a", ClusterMember.Status.LEFT);
            }
            case "failed" -> fail(plain, typo);
            default -> typo.announceRestart(Duration.ofMinutes(1)).join();
        }
        Crash.now(typo);
        Cluster corrected = nodes.start(atPort(next).datacenter("eu"));
        assertEquals("", corrected.join(Nodes.address(plain)).join().failures());
        Nodes.awaitAlive(List.of(plain, corrected), 2);
    }

    @Test
    void failedMemberStillNamesTheDatacenterAgainstAnotherCluster() throws Exception {
        Cluster plain = nodes.start(builder("plain"));
        fail(plain, joined(atPort("a").datacenter("prod"), plain));
        Cluster staging = nodes.start(builder("staging-1").datacenter("staging"));
        String failures = staging.join(Nodes.address(plain)).join().failures();
        assertTrue(failures.contains("wrong datacenter 'staging', not of 'prod'"), failures);
    }

    @Test
    void formerMemberDoesNotReturnToAnotherDatacenter() throws Exception {
        Cluster plain = nodes.start(builder("plain"));
        joined(atPort("a").datacenter("us"), plain).close();
        Nodes.awaitStatus(plain, "a", ClusterMember.Status.LEFT);
        joined(builder("b").datacenter("eu"), plain);

        Cluster us = nodes.start(atPort("a").datacenter("us"));

        String failures = us.join(Nodes.address(plain)).join().failures();
        assertTrue(failures.contains("wrong datacenter 'us', not of 'eu'"), failures);
    }

    /** Serf knows no datacenters, and lists the members of both. */
    @Test
    void poolThatIsMixedAlreadyIsReportedUntilOneDatacenterIsGone() throws Exception {
        Cluster us = nodes.start(builder("a").datacenter("us"));
        Cluster eu = nodes.start(builder("b").datacenter("eu"));
        List<MemberClaim> both = Stream.of(us.self(), eu.self())
                .map(each -> new MemberClaim(
                        each.name(),
                        each.incarnation(),
                        Address.of(
                                each.address().getAddress().getAddress(),
                                each.address().getPort()),
                        each.meta(),
                        Versions.SERF,
                        MemberState.ALIVE))
                .toList();
        try (ServerSocket serf = Nodes.silent()) {
            serf.setSoTimeout(20_000);
            for (Cluster member : List.of(us, eu)) {
                var joined = member.join(serf.getInetAddress().getHostAddress() + ":" + serf.getLocalPort());
                try (Socket stream = serf.accept()) {
                    stream.getOutputStream().write(StreamCodec.encode(new StreamMessage.PushPull(true, both, null)));
                    assertEquals("", joined.get(20, TimeUnit.SECONDS).failures());
                }
            }
        }

        awaitCondition(us, "datacenters_mixed");
        awaitCondition(eu, "datacenters_mixed");
        us.close();
        Await.until("the condition ends", () -> Nodes.stat(eu, "hearsay.condition_datacenters_mixed") == 0);
    }

    @Test
    void nodeThatAdvertisesItsSeedsAddressIsNoClusterOfOne() {
        String seed = Nodes.address(nodes.start(builder("seed")));
        awaitCondition(nodes.start(builder("copy").advertise(seed).seeds(seed)), "cut_off");
    }

    @Test
    void onlySeedThatRunsOnALaptopIsNotCutOff() {
        Cluster first = nodes.start(atPort("first").seeds("127.0.0.1:" + port, "127.0.0.1:" + Ports.free()));
        Await.until("it is ready", first.ready()::isDone);
        assertEquals(List.of(), first.conditions().current());
    }

    @Test
    void longestTagsKeepOtherDatacentersOut() {
        assertThrows(
                IllegalArgumentException.class,
                () -> nodes.start(builder("a").tag("k", "v".repeat(473)).datacenter("prod")));
        Cluster prod = nodes.start(builder("a").tag("k", "v".repeat(472)).datacenter("prod"));
        Cluster staging = nodes.start(builder("b").datacenter("staging"));
        String failures = staging.join(Nodes.address(prod)).join().failures();
        assertTrue(failures.contains("wrong datacenter"), failures);
    }

    private static Hearsay.Builder builder(String name) {
        return Nodes.builder(name).config(RECONNECTS);
    }

    private Hearsay.Builder atPort(String name) {
        return builder(name).bind("127.0.0.1", port);
    }

    private Cluster joined(Hearsay.Builder builder, Cluster seed) throws Exception {
        Cluster node = nodes.start(builder);
        Nodes.join(node, seed);
        Nodes.awaitStatus(seed, node.self().name(), ClusterMember.Status.ALIVE);
        return node;
    }

    private static void fail(Cluster observer, Cluster node) {
        Crash.now(node);
        Nodes.awaitStatus(observer, node.self().name(), ClusterMember.Status.FAILED);
    }

    private static void assertAlone(Cluster node) {
        assertEquals(1, node.members().size(), node.members()::toString);
    }

    private static void awaitCondition(Cluster node, String name) {
        Await.until(node + " has " + name, () -> Nodes.stat(node, "hearsay.condition_" + name) == 1);
    }
}
