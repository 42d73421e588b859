package dev.hearsay.gossipsub.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerMessage;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.gossipsub.Verdict;
import dev.hearsay.seeds.OneSeed;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Each ready-made lie has its effect on a real peer. */
class LiarTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final byte[] VALID = "valid".getBytes(UTF_8);

    private final SimulatedPeers network = SimulatedPeers.withSeed(seed());
    private final Peer victim = network.peer().listen("/ip4/0.0.0.0/tcp/4001").start();

    @Test
    void corruptMessagesGetTheLiarGraylisted() {
        List<PeerMessage> heard = PeerSuite.subscribe(victim.topic("tx")
                .validate(message -> message.text().equals("valid") ? Verdict.ACCEPT : Verdict.REJECT)
                .join());
        Liar liar = network.liar(victim).corrupt("tx", VALID);

        network.await(() -> !liar.isConnectedTo(victim), MINUTE);

        assertEquals(List.of(), heard);
        assertTrue(victim.stats().get("dropped_rejected") <= 5);
    }

    @Test
    void aValidatorThatThrowsLetsTheLiarStay() {
        PeerSuite.subscribe(victim.topic("tx")
                .validate(message -> Verdict.valueOf(message.text()))
                .join());
        Liar liar = network.liar(victim).corrupt("tx", VALID);

        network.run(Duration.ofSeconds(2));

        assertTrue(liar.isConnectedTo(victim));
        assertEquals(20, victim.stats().get("dropped_validator_failed"));
    }

    @Test
    void anImpersonationNeitherArrivesNorShadowsTheGenuineMessage() {
        MessageIds byContent = MessageIds.SHA_256;
        List<PeerMessage> heard =
                PeerSuite.subscribe(victim.topic("tx").ids(byContent).join());
        Peer author = network.peer().seed(PeerSuite.address(victim)).start();
        network.liar(victim).impersonate("tx", author.id(), VALID);
        network.await(() -> victim.stats().get("dropped_bad_signature") == 1, MINUTE);
        assertEquals(List.of(), heard);

        network.await(author.topic("tx").ids(byContent).join().publish(VALID), MINUTE);

        network.await(() -> heard.size() == 1, MINUTE);
        assertEquals(author.id(), heard.get(0).forwarder());
    }

    @Test
    void eachTopicRefusesTheOtherRuleOfSigning() {
        List<PeerMessage> signed = PeerSuite.subscribe(
                victim.topic("signed").ids(MessageIds.SHA_256).join());
        List<PeerMessage> unsigned = PeerSuite.subscribe(
                victim.topic("unsigned").unsigned(MessageIds.SHA_256).join());

        network.liar(victim).unsigned("signed").publish("signed", VALID).publish("unsigned", VALID);

        network.await(() -> victim.stats().get("dropped_bad_signature") == 2, MINUTE);
        assertTrue(signed.isEmpty() && unsigned.isEmpty());
    }

    @Test
    void aFunctionForIdsThatThrowsDropsOnlyThatMessage() {
        MessageIds firstByte = message -> MessageId.of(new byte[] {message.data()[0]});
        List<PeerMessage> heard =
                PeerSuite.subscribe(victim.topic("tx").ids(firstByte).join());

        network.liar(victim).publish("tx", new byte[0]).publish("tx", VALID);

        network.await(() -> heard.size() == 1, MINUTE);
        assertEquals(1, victim.stats().get("dropped_bad_id"));
    }

    @Test
    void aFloodOfUndecidedMessagesIsBounded() {
        PeerSuite.subscribe(victim.topic("tx")
                .unsigned(MessageIds.SHA_256)
                .validateAsync(message -> new CompletableFuture<>())
                .join());
        Liar liar = network.liar(victim).unsigned("tx");

        for (int i = 0; i < 17_000; i++) {
            liar.publish("tx", ("" + i).getBytes(UTF_8));
        }
        network.run(Duration.ofSeconds(1));

        long validating = victim.stats().get("validating");
        assertTrue(validating > 0 && validating <= 16_384, validating + " are pending");
        assertEquals(17_000 - validating, victim.stats().get("dropped_validation_queue_full"));
        network.await(() -> victim.stats().get("validating") == 0, Duration.ofSeconds(6));
    }

    @Test
    void brokenPromisesCostScore() {
        PeerSuite.subscribe(victim.topic("tx").join());
        Liar liar = network.liar(victim).breakPromises("tx");

        network.run(Duration.ofSeconds(20));

        assertTrue(victim.explain(liar.id()).score() < 0, victim.explain(liar.id())::toString);
    }

    @Test
    void aSwallowerLosesItsPlaceOnABusyTopic() {
        PeerSuite.subscribe(victim.topic("tx")
                .unsigned(MessageIds.SHA_256)
                .expectPerSecond(5)
                .join());
        PeerTopic honest = network.peer()
                .seed(PeerSuite.address(victim))
                .start()
                .topic("tx")
                .unsigned(MessageIds.SHA_256)
                .join();
        Liar liar = network.liar(victim).swallow("tx");
        network.await(() -> isInMesh(liar), MINUTE);

        for (int i = 0; i < 1000 && isInMesh(liar); i++) {
            network.await(honest.publish("" + i), MINUTE);
            network.run(Duration.ofMillis(200));
        }

        assertFalse(isInMesh(liar), victim.explain(liar.id())::toString);
    }

    @Test
    void aWithholderAnnouncesAndNeverAnswers() {
        List<PeerMessage> heard = PeerSuite.subscribe(victim.topic("header").join());
        Peer miner = network.peer().listen("/ip4/0.0.0.0/tcp/4001").start();
        Liar liar = network.liar(victim, miner).withhold("header", "/block/1");

        network.await(miner.topic("header").join().publish("1"), MINUTE);
        network.await(() -> heard.size() == 1, MINUTE);

        assertEquals(liar.id(), heard.get(0).forwarder());
        var block = victim.request(liar.id(), "/block/1", VALID, Duration.ofSeconds(2));
        assertEquals(2, network.await(block::isCompletedExceptionally, MINUTE).toSeconds());
    }

    private boolean isInMesh(Liar liar) {
        return victim.peers().stream()
                .anyMatch(each -> each.id().equals(liar.id()) && !each.meshes().isEmpty());
    }
}
