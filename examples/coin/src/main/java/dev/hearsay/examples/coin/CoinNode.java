package dev.hearsay.examples.coin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.PeerMessage;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.gossipsub.Verdict;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * An honest node. Transactions travel whole. Of a block only the header travels: the validator fetches the rest from
 * whoever announced it, and accepts after that. So every honest announcer can serve the block.
 */
final class CoinNode {
    static final String TRANSACTIONS = "tx";
    static final String HEADERS = "header";
    static final String GET_BLOCK = "/coin/block/1";

    private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(5);

    /** How often a validator pauses for another announcer when all so far have failed. */
    private static final int PAUSES = 5;

    /** The most missing ancestors that one header can make this node fetch. */
    private static final int MAX_DEPTH = 100;

    final Peer peer;
    final Chain chain;
    private final Executor afterPause;
    private final PeerTopic transactions;
    private final PeerTopic headers;

    /** Joins the topics. {@code afterPause} runs a task about a second later. */
    CoinNode(Peer peer, Chain chain, Executor afterPause) {
        this.peer = peer;
        this.chain = chain;
        this.afterPause = afterPause;
        peer.serve(
                GET_BLOCK,
                (from, hash) -> chain.block(Bytes.of(hash)).map(Block::bytes).orElse(null));
        transactions = peer.topic(TRANSACTIONS)
                .unsigned(MessageIds.SHA_256)
                .validate(this::checkTransaction)
                .join();
        headers = peer.topic(HEADERS)
                .unsigned(MessageIds.SHA_256)
                .validateAsync(this::checkHeader)
                .validationTimeout(Duration.ofSeconds(30))
                .join();
        transactions.subscribe(message -> chain.offer(Transaction.read(ByteBuffer.wrap(message.data()))));
        // The validator has added the block already.
        headers.subscribe(message -> {});
    }

    CompletableFuture<MessageId> send(Transaction transaction) {
        return transactions.publish(transaction.bytes());
    }

    CompletableFuture<MessageId> mine() {
        return headers.publish(chain.mine().header().bytes());
    }

    private Verdict checkTransaction(PeerMessage message) {
        byte[] data = message.data();
        if (data.length != Transaction.BYTES) {
            return Verdict.REJECT;
        }
        Transaction transaction = Transaction.read(ByteBuffer.wrap(data));
        if (!transaction.isSigned()) {
            return Verdict.REJECT;
        }
        // An honest neighbor may be a block ahead or behind, so an unknown or spent coin is no lie.
        return chain.isSpendable(transaction) ? Verdict.ACCEPT : Verdict.IGNORE;
    }

    private CompletableFuture<Verdict> checkHeader(PeerMessage message) {
        byte[] data = message.data();
        if (data.length != Header.BYTES || !Header.read(ByteBuffer.wrap(data)).hasWork()) {
            return completedFuture(Verdict.REJECT);
        }
        return askAnnouncers(message, new ArrayList<>(), PAUSES);
    }

    /** The header counts as seen and will not come again, so giving up on the first announcer would lose the block. */
    private CompletableFuture<Verdict> askAnnouncers(PeerMessage header, List<PeerId> asked, int pauses) {
        Optional<PeerId> next = header.forwarders().stream()
                .filter(each -> !asked.contains(each))
                .findFirst();
        if (next.isEmpty()) {
            return pauses == 0
                    ? completedFuture(Verdict.IGNORE)
                    : completedFuture(pauses - 1)
                            .thenComposeAsync(left -> askAnnouncers(header, asked, left), afterPause);
        }
        PeerId announcer = next.get();
        asked.add(announcer);
        return fetch(announcer, header.id().bytes(), MAX_DEPTH).exceptionallyCompose(failure -> {
            peer.report(announcer, "withheld a block that it announced");
            return askAnnouncers(header, asked, pauses);
        });
    }

    /** Fetches a block and its missing ancestors, and adds them. Fails if the announcer does not hand them over. */
    private CompletableFuture<Verdict> fetch(PeerId announcer, Bytes hash, int depth) {
        if (chain.has(hash)) {
            return completedFuture(Verdict.ACCEPT);
        }
        if (depth == 0) {
            return completedFuture(Verdict.IGNORE);
        }
        return peer.request(announcer, GET_BLOCK, hash.toArray(), FETCH_TIMEOUT).thenCompose(bytes -> {
            Block block = Block.parse(bytes, hash).orElseThrow();
            return fetch(announcer, block.header().parent(), depth - 1)
                    .thenApply(parent -> parent != Verdict.ACCEPT || chain.add(block) ? parent : Verdict.REJECT);
        });
    }
}
