package dev.hearsay.examples.coin;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.Explanation;
import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerInfo;
import dev.hearsay.gossipsub.PeerTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Twelve strangers find each other, pay and mine, drop a forger and a withholder, and take in a latecomer. */
final class Story implements AutoCloseable {
    static final int NODES = 12;
    private static final int LIES = 6;

    final List<CoinNode> nodes = new ArrayList<>();
    final List<Wallet> wallets =
            IntStream.range(0, NODES).mapToObj(i -> new Wallet("wallet " + i)).toList();

    private final Stage stage;
    private final Consumer<String> out;
    private final List<Peer> started = new ArrayList<>();
    private final String seed;

    Story(Stage stage, Consumer<String> out) {
        this.stage = stage;
        this.out = out;
        seed = start(stage.peer().actAsSeed()).addresses().get(0).toString();
    }

    void tell() {
        meet();
        payAndMine(0);
        forge();
        withhold();
        payAndMine(7);
        comeLate();
    }

    void meet() {
        for (int i = 0; i < NODES; i++) {
            addNode();
        }
        awaitAll("meshes", node -> meshNeighbors(node) >= 4);
        out.accept(NODES + " nodes knew one seed, and have found each other.");
    }

    void payAndMine(int miner) {
        for (int i = 0; i < NODES; i++) {
            Wallet wallet = wallets.get(i);
            Bytes coin = nodes.get(i).chain.coinOf(wallet.address).orElseThrow();
            await(nodes.get(i).send(wallet.pay(coin, wallets.get((i + 1) % NODES).address)));
        }
        awaitAll("transactions", node -> node.chain.pool().size() == NODES);
        out.accept("Each node pays the next. All have checked all " + NODES + " transactions.");
        mine(miner);
    }

    private void mine(int miner) {
        Chain chain = nodes.get(miner).chain;
        await(nodes.get(miner).mine());
        awaitAll("the block", node -> node.chain.tip().equals(chain.tip()));
        out.accept("Node " + miner + " announces block " + chain.height() + ". All " + nodes.size()
                + " nodes have fetched and checked it: " + chain.tip().hex().substring(0, 12));
    }

    private void forge() {
        out.accept("A forger spends the coin of node 0, without its key.");
        Bytes victim = wallets.get(0).address;
        Bytes coin = nodes.get(0).chain.coinOf(victim).orElseThrow();
        lie(CoinNode.TRANSACTIONS, attempt -> {
            Wallet thief = new Wallet("thief " + attempt);
            return new Transaction(
                            coin,
                            victim,
                            thief.address,
                            thief.pay(coin, thief.address).signature())
                    .bytes();
        });
    }

    private void withhold() {
        out.accept("A withholder announces blocks, and hands none of them over.");
        Bytes tip = nodes.get(0).chain.tip();
        lie(
                CoinNode.HEADERS,
                attempt -> Header.mine(tip, Hashes.of(new byte[attempt])).bytes());
    }

    /** Starts a peer without validators, which tells its lies to all nodes, and waits until all have dropped it. */
    private void lie(String name, IntFunction<byte[]> lies) {
        Peer liar = start(stage.peer());
        PeerTopic topic = liar.topic(name).unsigned(MessageIds.SHA_256).join();
        nodes.forEach(node -> await(liar.connect(node.peer.addresses().get(0))));
        stage.await(
                "the liar's audience",
                () -> liar.peers().stream().allMatch(each -> each.topics().contains(name)));
        // The last lies may find nobody who still listens.
        IntStream.range(0, LIES).mapToObj(lies).toList().forEach(lie -> {
            var _ = topic.publish(lie);
        });
        awaitAll(
                "the liar's exclusion",
                node -> node.peer.explain(liar.id()).standing() == Explanation.Standing.GRAYLISTED);
        stage.await("the liar's loneliness", () -> liar.peers().isEmpty());
        out.accept("All nodes have hung up on it. Node 0 explains:");
        nodes.get(0).peer.explain(liar.id()).toString().lines().forEach(line -> out.accept("    " + line));
    }

    private void comeLate() {
        CoinNode late = addNode();
        stage.await("the latecomer's mesh", () -> meshNeighbors(late) >= 2);
        out.accept("A latecomer joins with no blocks. The next header makes it fetch the missing parents.");
        mine(3);
    }

    private CoinNode addNode() {
        Chain chain = new Chain(wallets.stream().map(wallet -> wallet.address).toList());
        CoinNode node =
                new CoinNode(start(stage.peer().seed(seed)), chain, task -> stage.after(Duration.ofSeconds(1), task));
        nodes.add(node);
        return node;
    }

    private Peer start(Peer.Builder builder) {
        Peer peer = builder.start();
        started.add(peer);
        return peer;
    }

    private static long meshNeighbors(CoinNode node) {
        List<PeerInfo> peers = node.peer.peers();
        return Math.min(
                peers.stream()
                        .filter(each -> each.meshes().contains(CoinNode.TRANSACTIONS))
                        .count(),
                peers.stream()
                        .filter(each -> each.meshes().contains(CoinNode.HEADERS))
                        .count());
    }

    private void awaitAll(String what, Predicate<CoinNode> condition) {
        stage.await(what, () -> nodes.stream().allMatch(condition));
    }

    private void await(CompletableFuture<?> future) {
        stage.await("an answer", future::isDone);
        future.join();
    }

    @Override
    public void close() {
        // The seed goes last, or the others would warn that they cannot reach it.
        Collections.reverse(started);
        started.forEach(Peer::close);
    }
}
