package dev.hearsay.examples.coin;

import dev.hearsay.core.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One node's blocks and waiting transactions. The longest chain wins, and of two the lower hash. Thread-safe. */
final class Chain {
    private static final Bytes GENESIS = Bytes.adopt(new byte[Hashes.BYTES]);

    /** The unspent coins and their owners after a block. */
    private record State(Bytes hash, int height, Map<Bytes, Bytes> owners) {}

    private final Map<Bytes, Block> blocks = new HashMap<>();
    private final Map<Bytes, State> states = new HashMap<>();

    /** By the coin that they spend. */
    private final Map<Bytes, Transaction> pool = new LinkedHashMap<>();

    private State best;

    /** Starts a chain in which each founder owns one coin, named as its owner. */
    Chain(List<Bytes> founders) {
        best = new State(GENESIS, 0, new LinkedHashMap<>());
        founders.forEach(founder -> best.owners().put(founder, founder));
        states.put(GENESIS, best);
    }

    synchronized Bytes tip() {
        return best.hash();
    }

    synchronized int height() {
        return best.height();
    }

    synchronized boolean has(Bytes hash) {
        return states.containsKey(hash);
    }

    synchronized Optional<Block> block(Bytes hash) {
        return Optional.ofNullable(blocks.get(hash));
    }

    synchronized List<Transaction> pool() {
        return new ArrayList<>(pool.values());
    }

    synchronized Optional<Bytes> coinOf(Bytes owner) {
        return best.owners().keySet().stream()
                .filter(coin -> owns(best.owners(), owner, coin) && !pool.containsKey(coin))
                .findFirst();
    }

    /** Returns whether the payer owns the coin, and has not spent it, as far as this node knows. */
    synchronized boolean isSpendable(Transaction transaction) {
        return owns(best.owners(), transaction.from(), transaction.coin()) && !pool.containsKey(transaction.coin());
    }

    /** Keeps a signed transaction for the next block. */
    synchronized void offer(Transaction transaction) {
        if (isSpendable(transaction)) {
            pool.put(transaction.coin(), transaction);
        }
    }

    synchronized Block mine() {
        Block block = Block.mine(tip(), pool());
        add(block);
        return block;
    }

    /** Adds a block whose parent is known. Returns false if it breaks a rule. */
    synchronized boolean add(Block block) {
        State parent = states.get(block.header().parent());
        if (parent == null || !block.header().hasWork()) {
            return false;
        }
        Map<Bytes, Bytes> owners = new LinkedHashMap<>(parent.owners());
        for (Transaction transaction : block.transactions()) {
            // What is in the pool has been verified on arrival.
            boolean signed = transaction.equals(pool.get(transaction.coin())) || transaction.isSigned();
            if (!signed || !owns(owners, transaction.from(), transaction.coin())) {
                return false;
            }
            owners.remove(transaction.coin());
            owners.put(transaction.hash(), transaction.to());
        }
        State state = new State(block.header().hash(), parent.height() + 1, owners);
        blocks.put(state.hash(), block);
        states.put(state.hash(), state);
        if (state.height() > best.height()
                || (state.height() == best.height()
                        && state.hash().hex().compareTo(best.hash().hex()) < 0)) {
            best = state;
            pool.keySet().retainAll(owners.keySet());
        }
        return true;
    }

    private static boolean owns(Map<Bytes, Bytes> owners, Bytes owner, Bytes coin) {
        return owners.getOrDefault(coin, Bytes.EMPTY).equals(owner);
    }
}
