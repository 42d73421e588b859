package dev.hearsay.bench.sharding;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The cart service on one system. A process either serves or connects. With entities, a server can also call. */
public interface Carts {
    /** The threads and the database connections of each member. */
    int CONCURRENCY = Integer.getInteger("concurrency", 16);

    /** Starts a member on loopback, and waits until it is ready. Returns its graceful shutdown. */
    Runnable serve(int port, List<String> seeds) throws InterruptedException;

    /** Starts a caller, which holds no carts. */
    void connect(List<String> seeds);

    /** Waits that long for the database, adds an item, and returns the number of items. With 0 it only counts them. */
    CompletableFuture<Integer> add(int cart, int millis);

    /** Names the member that owns the cart. Only {@link CartTrial} asks. */
    default String owner(int cart) {
        throw new UnsupportedOperationException("this system does not name owners");
    }
}
