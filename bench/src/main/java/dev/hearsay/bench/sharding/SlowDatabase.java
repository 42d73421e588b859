package dev.hearsay.bench.sharding;

import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;

/** The connection pool of a process, whose queries only wait. */
public final class SlowDatabase {
    private static final Semaphore CONNECTIONS = new Semaphore(Carts.CONCURRENCY, true);

    private SlowDatabase() {}

    /** Occupies a connection for that long. */
    public static void query(int millis) {
        if (millis == 0) {
            return;
        }
        CONNECTIONS.acquireUninterruptibly();
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("a query was interrupted", e);
        } finally {
            CONNECTIONS.release();
        }
    }

    static int between(int least, int most) {
        return ThreadLocalRandom.current().nextInt(least, most + 1);
    }
}
