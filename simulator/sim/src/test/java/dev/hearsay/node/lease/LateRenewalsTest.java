package dev.hearsay.node.lease;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The renewals of n0, one of three voters, have no quorum for a while. That costs neither the lease nor a call. */
class LateRenewalsTest implements OneSeed {
    private final SimulatedClusters pool = SimulatedClusters.of(5)
            .seed(seed())
            .seeds(0)
            .voters(0, 1, 2)
            .together()
            .start()
            .run(ofSeconds(15));
    private final Lease lease = pool.await(pool.cluster(0).leases().hold("job"), ofSeconds(30));
    private final List<CompletableFuture<?>> calls = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"paused voters", "short cut", "full uplink"})
    void callsInBothDirectionsOutlastADelay(String delay) {
        callFor(2);
        switch (delay) {
            case "paused voters" ->
                pool.pause(1)
                        .pause(2)
                        .after(ofMillis(2500), () -> pool.resume(1).resume(2));
            case "short cut" -> pool.isolate(0).after(ofMillis(2200), pool::heal);
            default -> {
                pool.network(Network.lan().withBandwidth(250_000));
                calls.add(map(0).putAll(values(40_000, 20)));
            }
        }
        callFor(30);
        assertNothingFailed();
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "5, 2"})
    void leaseOutlastsNewcomersThatFetchTheState(int megabits, int newcomers) {
        IntStream.range(3, 3 + newcomers).forEach(member -> pool.await(pool.terminate(member), ofMinutes(1)));
        pool.await(map(0).putAll(values(3_000, 1_000)), ofMinutes(1));
        pool.run(ofSeconds(10)).network(Network.lan().withBandwidth(megabits * 125_000L));
        IntStream.range(3, 3 + newcomers).forEach(pool::restart);
        callFor(30);
        assertEquals(3_000, map(3).size());
        assertNothingFailed();
    }

    /** n2 cannot vote, and n1 is within reach only through another member. */
    @ParameterizedTest
    @ValueSource(strings = {"the voter is the relay", "another relay fails", "the link breaks last"})
    void leaseFindsARelayInTime(String order) {
        switch (order) {
            case "the voter is the relay" -> relayThrough(2).powerOff(2);
            case "another relay fails" ->
                relayThrough(3).powerOff(2).run(ofSeconds(20)).powerOff(3);
            default -> pool.powerOff(2).run(ofSeconds(20)).cutLink(0, 1);
        }
        pool.run(ofSeconds(30));
        assertTrue(lease.isHeld());
    }

    private SimulatedClusters relayThrough(int relay) {
        IntStream.range(1, 5).filter(member -> member != relay).forEach(member -> pool.cutLink(0, member));
        pool.run(ofSeconds(20));
        assertTrue(lease.isHeld());
        return pool.heal().cutLink(0, 1).run(ofSeconds(20));
    }

    private void callFor(int seconds) {
        for (int i = 0; i < 4 * seconds; i++, pool.run(ofMillis(250))) {
            calls.add(pool.cluster(0).request("n1", RequestType.ECHO, new byte[1]));
            calls.add(pool.cluster(2).request("n0", RequestType.ECHO, new byte[1]));
        }
    }

    private void assertNothingFailed() {
        assertTrue(lease.isHeld());
        calls.forEach(call -> pool.await(call, ofMinutes(1)));
    }

    private Map<String, byte[]> values(int count, int bytes) {
        Random random = new Random(seed());
        Map<String, byte[]> values = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            byte[] value = new byte[bytes];
            random.nextBytes(value);
            values.put("k" + i, value);
        }
        return values;
    }

    private State.SharedMap<byte[]> map(int member) {
        return pool.cluster(member).state().map("m", Codec.BYTES);
    }
}
