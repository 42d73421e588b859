package dev.hearsay.examples.coin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.Explanation;
import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.testing.Liar;
import dev.hearsay.gossipsub.testing.SimulatedPeers;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CoinInVirtualTimeTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Wallet ALICE = new Wallet("alice");
    private static final Wallet BOB = new Wallet("bob");

    private final SimulatedPeers network = SimulatedPeers.withSeed(seed());

    @Seeded(2)
    void honestChainsConvergeAndOnlyLiarsLoseScore(long seed) {
        List<String> lines = new ArrayList<>();
        try (Story story = new Story(new Virtual(SimulatedPeers.withSeed(seed)), lines::add)) {
            story.tell();

            for (CoinNode node : story.nodes) {
                assertEquals(3, node.chain.height());
                assertEquals(story.nodes.get(0).chain.tip(), node.chain.tip());
                story.nodes.forEach(
                        other -> assertTrue(node.peer.explain(other.peer.id()).score() >= 0));
            }
        }
        String told = String.join("\n", lines);
        assertTrue(told.contains("invalid messages on \"tx\"") && told.contains("withheld a block"), told);
    }

    @Test
    void noCorruptTransactionOrHeaderGetsPastTheValidators() {
        CoinNode node = node(network.peer());
        byte[] payment = ALICE.pay(ALICE.address, BOB.address).bytes();
        byte[] header = Block.mine(node.chain.tip(), List.of()).header().bytes();
        Liar forger = network.liar(node.peer).unsigned("tx").corrupt("tx", payment);
        Liar idler = network.liar(node.peer).unsigned("header").corrupt("header", header);

        network.await(() -> !forger.isConnectedTo(node.peer) && !idler.isConnectedTo(node.peer), MINUTE);

        assertEquals(0, node.peer.stats().get("delivered"));
        assertEquals(0, node.peer.stats().get("dropped_validator_failed"));
    }

    @Test
    void aSecondSpendIsIgnoredWithoutAPenalty() {
        CoinNode node = node(network.peer());
        Liar spender = network.liar(node.peer)
                .unsigned("tx")
                .publish("tx", ALICE.pay(ALICE.address, BOB.address).bytes());
        network.run(Duration.ofSeconds(1));

        spender.publish("tx", ALICE.pay(ALICE.address, ALICE.address).bytes());

        network.await(() -> node.peer.stats().get("dropped_ignored") == 1, MINUTE);
        assertEquals(Explanation.Standing.GOOD, node.peer.explain(spender.id()).standing());
    }

    @Test
    void aWithholderThatAnnouncesFirstCannotSuppressABlock() {
        CoinNode miner = node(network.peer());
        CoinNode node = node(network.peer().seed(miner.peer.addresses().get(0).toString()));
        Liar withholder = network.liar(node.peer).unsigned("header").withhold("header", CoinNode.GET_BLOCK);
        // Mining is repeatable, so the withholder can know the header before the miner announces it.
        withholder.publish(
                "header", Block.mine(miner.chain.tip(), List.of()).header().bytes());
        network.await(() -> node.peer.stats().get("validating") == 1, MINUTE);

        network.await(miner.mine(), MINUTE);

        network.await(() -> node.chain.height() == 1, MINUTE);
        assertTrue(node.peer.explain(withholder.id()).toString().contains("withheld"));
    }

    @Test
    void aBlockWithWorkButAForgedTransactionIsRejected() {
        CoinNode node = node(network.peer());
        Transaction theft = new Transaction(ALICE.address, ALICE.address, BOB.address, Bytes.of(new byte[64]));
        Block block = Block.mine(node.chain.tip(), List.of(theft));
        Peer thief =
                network.peer().seed(node.peer.addresses().get(0).toString()).start();
        thief.serve(CoinNode.GET_BLOCK, (from, hash) -> block.bytes());

        network.await(
                thief.topic("header")
                        .unsigned(MessageIds.SHA_256)
                        .join()
                        .publish(block.header().bytes()),
                MINUTE);

        network.await(() -> node.peer.stats().get("dropped_rejected") == 1, MINUTE);
        assertFalse(node.chain.has(block.header().hash()));
    }

    private CoinNode node(Peer.Builder builder) {
        return new CoinNode(
                builder.listen("/ip4/0.0.0.0/tcp/4001").start(),
                new Chain(List.of(ALICE.address)),
                task -> network.after(Duration.ofSeconds(1), task));
    }

    private record Virtual(SimulatedPeers network) implements Stage {
        @Override
        public Peer.Builder peer() {
            return network.peer().listen("/ip4/0.0.0.0/tcp/4001");
        }

        @Override
        public void after(Duration delay, Runnable task) {
            network.after(delay, task);
        }

        @Override
        public void await(String what, BooleanSupplier condition) {
            Duration end = network.now().plus(MINUTE);
            while (!condition.getAsBoolean()) {
                assertTrue(network.now().compareTo(end) < 0, "still waiting for " + what);
                network.run(Duration.ofMillis(20));
            }
        }
    }
}
