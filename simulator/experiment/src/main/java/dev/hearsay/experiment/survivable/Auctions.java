package dev.hearsay.experiment.survivable;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.RequestType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The entities of one process. A lot's row counts its bids, and that count is the version column. A handler changes the
 * entity before it writes, so an entity that outlives a failure is wrong.
 */
final class Auctions {
    private static final List<String> LOTS =
            IntStream.range(0, 6).mapToObj(number -> "lot-" + number).toList();

    private static final Codec<Long> NUMBER = Application.numbers(0);
    private static final RequestType<Long, Long> BID = RequestType.of("bid", NUMBER, NUMBER);
    private static final RequestType<Long, Long> BID_ASYNC = RequestType.of("bid async", NUMBER, NUMBER);
    private static final RequestType<Long, Long> READ = RequestType.of("read", NUMBER, NUMBER);

    /** Long enough for a move to meet the write. */
    private static final int ASYNC_WRITE_MILLIS = 200;

    private static final class Lot {
        final String key;
        long bids;

        Lot(String key, long bids) {
            this.key = key;
            this.bids = bids;
        }
    }

    private final Application application;
    private final int machine;
    private final World world;
    private final Database database;
    private final EntityLedger ledger;
    private final Entities<Lot> lots;

    /** Chooses the lots in turn. A burst of bids for a single lot would take longer than the request timeout. */
    private int bidsSent;

    Auctions(Application application, Cluster cluster, World world) {
        this.application = application;
        this.machine = application.machine();
        this.world = world;
        this.database = world.database();
        this.ledger = world.ledger().entities();
        this.lots = cluster.entities("lot", this::load)
                .onRequest(BID, this::bid)
                .onRequestAsync(BID_ASYNC, this::bidAsync)
                .onRequest(READ, (lot, nothing) -> lot.bids)
                .onDrop((key, lot) -> {
                    ledger.onDropped(machine, key);
                    world.bugs().maybeThrow("onDrop");
                })
                .build();
    }

    private Lot load(String key) {
        world.bugs().maybeThrow("an entity's loader");
        database.connect();
        ledger.onLoaded(machine, key);
        Lot lot = new Lot(key, database.bids(key));
        application.work(world.script().pace().onAcquire());
        return lot;
    }

    private long bid(Lot lot, long id) {
        begin(lot, id);
        try {
            database.connect();
            application.work(world.script().pace().keyHandler());
            return save(lot);
        } finally {
            ledger.onHandlerEnded(machine, lot.key);
        }
    }

    private CompletionStage<Long> bidAsync(Lot lot, long id) {
        begin(lot, id);
        CompletableFuture<Void> sent = new CompletableFuture<>();
        var _ = world.clusters()
                .scheduler(machine)
                .schedule(() -> sent.complete(null), ASYNC_WRITE_MILLIS, TimeUnit.MILLISECONDS);
        return sent.thenApply(done -> {
            ledger.onHandlerEnded(machine, lot.key);
            return save(lot);
        });
    }

    private void begin(Lot lot, long id) {
        ledger.onHandlerBegun(machine, lot.key, id, lot.bids, database.bids(lot.key));
        lot.bids++;
    }

    private long save(Lot lot) {
        world.bugs().maybeThrow("an entity's handler");
        database.addBid(lot.key, lot.bids - 1);
        world.bugs().maybeThrow("an entity's handler, after its write");
        return lot.bids;
    }

    /** Sends two bids for one lot, so that one of them has to wait. */
    CompletableFuture<?> bid() {
        long id = world.ledger().nextId();
        String key = LOTS.get((machine + bidsSent++) % LOTS.size());
        return CompletableFuture.allOf(
                lots.request(key, BID_ASYNC, id).thenAccept(bids -> ledger.onAcknowledged(machine, key, bids)),
                lots.request(key, BID, -id).thenAccept(bids -> ledger.onAcknowledged(machine, key, bids)));
    }

    /** Asks for each lot, and compares the answer with the database. No write may be under way. */
    CompletableFuture<?> verifyReads() {
        return CompletableFuture.allOf(LOTS.stream()
                .map(key -> lots.request(key, READ, 0L)
                        .thenAccept(
                                read -> world.ledger().verifyAgainstDatabase(machine, key, read, database.bids(key))))
                .toArray(CompletableFuture<?>[]::new));
    }

    void close() {
        lots.close();
    }
}
