package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.TransportMode;
import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.core.Config;
import dev.hearsay.net.Await;
import dev.hearsay.net.Ports;
import dev.hearsay.net.TestCa;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Whether systemd may take the start of a cluster's only seed for complete. No seed can refuse that agent. */
@Tag("slow")
class SoleSeedTest {
    private static final String KEY = "cg8StVXbQJ0gPvMd9o7yrg==";
    private static final String OTHER_KEY = "pUqJrVyVRj5jsiYEkM/tFQ==";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    enum Mistake {
        NONE,
        KEY,
        LABEL,
        DATACENTER,
        /** The seed has named none so far. */
        FIRST_DATACENTER,
        TLS_ON,
        TLS_OFF,
        OTHER_CA,
        TCP_ON,
        TCP_OFF
    }

    enum Stop {
        LEAVE,
        ANNOUNCED_RESTART,
        CRASH
    }

    enum Keeps {
        NOTHING,
        STATE,
        STATE_AND_SNAPSHOT
    }

    @TempDir
    Path folder;

    private final int port = Ports.free();
    private final List<Cluster> started = new ArrayList<>();
    private boolean encrypts = true;

    static Stream<Arguments> table() {
        return Stream.of(Mistake.values())
                .flatMap(mistake -> Stream.of(Stop.values())
                        .flatMap(stop -> Stream.of(Keeps.values()).map(keeps -> Arguments.of(mistake, stop, keeps))));
    }

    @ParameterizedTest(name = "{0} after {1}, keeps {2}")
    @MethodSource("table")
    void aRestartCompletesOnlyInTheRunningCluster(Mistake mistake, Stop stop, Keeps keeps) throws IOException {
        // With a key, the bytes of that transport would pass for a mismatch of keys.
        encrypts = mistake != Mistake.TCP_OFF;
        Hearsay.Builder before = seed(keeps).datacenter("east");
        Hearsay.Builder after = seed(keeps).datacenter("east");
        Hearsay.Builder other = member("other").datacenter("east");
        switch (mistake) {
            case NONE -> {}
            case KEY -> after.encrypt(OTHER_KEY);
            case LABEL -> after.label("other");
            case DATACENTER -> after.datacenter("west");
            case FIRST_DATACENTER -> {
                before = seed(keeps);
                after.datacenter("west");
            }
            case TLS_ON -> certify(after);
            case TLS_OFF -> certify(before, other);
            case TCP_ON -> after.transport(TransportMode.TCP);
            case TCP_OFF -> Stream.of(before, other).forEach(member -> member.transport(TransportMode.TCP));
            case OTHER_CA -> {
                certify(before, other);
                certify(after);
            }
        }
        Cluster first = start(before.bootstrap(Bootstrap.ALWAYS));
        Cluster running = start(other);
        running.seeds(Seeds.of("127.0.0.1:" + port));
        running.ready().join();
        Await.until("they have met", () -> first.liveMembers().size() == 2);
        stop(first, stop);

        Cluster restarted = start(after);
        JoinGate gate = gate(restarted);
        Await.until("it has decided", MINUTE, () -> gate.isOpen() || gate.isShutOut());
        assertEquals(mistake == Mistake.NONE, gate.completesStart(true), gate::reason);
        assertEquals(mistake == Mistake.NONE ? 2 : 1, restarted.liveMembers().size());
    }

    @Test
    void aWrongKeyStopsTheRollout() throws IOException {
        aRestartCompletesOnlyInTheRunningCluster(Mistake.KEY, Stop.LEAVE, Keeps.NOTHING);
    }

    @Test
    void itStartsAloneAtItsInstallationAndAfterAnOutage() {
        for (int life = 0; life < 2; life++) {
            Cluster seed = start(seed(Keeps.STATE_AND_SNAPSHOT));
            JoinGate gate = gate(seed);
            Await.until("it is ready", MINUTE, () -> gate.completesStart(false));
            Cluster other = start(member("other"));
            JoinGate second = gate(other);
            Await.until("the second is ready", MINUTE, () -> second.completesStart(false));
            seed.close();
            other.close();
        }
    }

    @Test
    void aCallerWithAWrongKeyHoldsItOnlyWhileItIsAlone() {
        start(member("wrong").encrypt(OTHER_KEY).bootstrap(Bootstrap.MAJORITY)).seeds(Seeds.of("127.0.0.1:" + port));
        JoinGate gate = gate(start(seed(Keeps.NOTHING)));
        Await.until("it waits", MINUTE, gate::isShutOut);
        gate(start(member("right")));
        Await.until("it is ready", MINUTE, () -> gate.completesStart(false));
    }

    @Test
    void aCallerWithAWrongKeyDoesNotHoldASeedWhoseSnapshotNamesNobody() {
        Cluster first = start(seed(Keeps.STATE_AND_SNAPSHOT));
        Await.until("it is ready alone", MINUTE, gate(first)::isOpen);
        stop(first, Stop.ANNOUNCED_RESTART);
        start(member("wrong").encrypt(OTHER_KEY).bootstrap(Bootstrap.MAJORITY)).seeds(Seeds.of("127.0.0.1:" + port));
        for (Stop stop : List.of(Stop.CRASH, Stop.LEAVE, Stop.CRASH)) {
            Cluster seed = start(seed(Keeps.STATE_AND_SNAPSHOT));
            JoinGate gate = gate(seed);
            start(member("stray").encrypt(OTHER_KEY)).join("127.0.0.1:" + port).join();
            Await.until("it has decided", MINUTE, () -> gate.isOpen() || gate.isShutOut());
            assertTrue(gate.completesStart(false), gate::reason);
            stop(seed, stop);
        }
    }

    @ParameterizedTest
    @EnumSource(Stop.class)
    void aWrongKeyStillStopsTheRolloutWhenSystemdTriesAgain(Stop stop) throws IOException {
        aRestartCompletesOnlyInTheRunningCluster(Mistake.KEY, stop, Keeps.STATE_AND_SNAPSHOT);
        stop(started.get(started.size() - 1), stop);
        JoinGate gate = gate(start(seed(Keeps.STATE_AND_SNAPSHOT).encrypt(OTHER_KEY)));
        Await.until("it has decided", MINUTE, () -> gate.isOpen() || gate.isShutOut());
        assertFalse(gate.completesStart(true));
    }

    @ParameterizedTest
    @EnumSource(Stop.class)
    void aWrongKeyStopsTheRolloutOfASeedWhoseFolderWasEmptied(Stop stop) {
        start(member("cluster").encrypt(OTHER_KEY).bootstrap(Bootstrap.MAJORITY))
                .seeds(Seeds.of("127.0.0.1:" + port));
        for (int attempt = 0; attempt < 2; attempt++) {
            Cluster seed = start(seed(Keeps.STATE_AND_SNAPSHOT));
            JoinGate gate = gate(seed);
            Await.until("it has decided", MINUTE, () -> gate.isOpen() || gate.isShutOut());
            assertFalse(gate.completesStart(true));
            stop(seed, stop);
        }
    }

    @Test
    void aStrayCallOnlyDelaysIt() {
        Cluster seed = start(seed(Keeps.NOTHING));
        JoinGate gate = gate(seed);
        start(member("stray").encrypt(OTHER_KEY)).join("127.0.0.1:" + port).join();
        Await.until("it waits", MINUTE, gate::isShutOut);
        assertFalse(gate.completesStart(true));
        assertEquals("this agent and a caller differ in key or settings", gate.reason());
        assertTrue(seed.lifecycle().reason().contains("from 127.0.0.1:"), seed.lifecycle()::reason);
        Await.until("it is ready", MINUTE, () -> gate.completesStart(false));
    }

    private static void stop(Cluster member, Stop stop) {
        switch (stop) {
            case LEAVE -> member.leave().join();
            case ANNOUNCED_RESTART -> member.announceRestart(MINUTE).join();
            case CRASH -> {}
        }
        member.close();
    }

    private Hearsay.Builder member(String name) {
        Hearsay.Builder member =
                Hearsay.builder().name(name).bind("127.0.0.1", 0).config(Config.local());
        return encrypts ? member.encrypt(KEY) : member;
    }

    private Hearsay.Builder seed(Keeps keeps) {
        Hearsay.Builder seed = member("seed").bind("127.0.0.1", port);
        return switch (keeps) {
            case NOTHING -> seed;
            case STATE -> seed.stateStore(folder.resolve("state"));
            case STATE_AND_SNAPSHOT ->
                seed.stateStore(folder.resolve("state")).snapshotFile(folder.resolve("snapshot"), false);
        };
    }

    private void certify(Hearsay.Builder... members) throws IOException {
        Path issued = new TestCa(folder).issue("member");
        Stream.of(members).forEach(member -> member.tls(TestCa.config(issued)));
    }

    private Cluster start(Hearsay.Builder builder) {
        started.add(builder.start());
        return started.get(started.size() - 1);
    }

    /** Goes through an agent's start. */
    private JoinGate gate(Cluster cluster) {
        JoinGate gate = new JoinGate(cluster, Bootstrap.AUTO, true, Duration.ofSeconds(5), () -> false);
        cluster.seeds(Seeds.of("127.0.0.1:" + port));
        gate.onSeeded();
        return gate;
    }

    @AfterEach
    void close() {
        started.forEach(Cluster::close);
    }
}
