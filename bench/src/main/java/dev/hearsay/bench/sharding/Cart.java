package dev.hearsay.bench.sharding;

/** The entity of every system in {@link EntityBench}. It takes 16 bytes of heap. */
public final class Cart {
    private static final int LOAD_MILLIS = Integer.getInteger("load.millis", 5);

    private int items;

    /** Waits for the database, as a load does. */
    public Cart() {
        SlowDatabase.query(LOAD_MILLIS);
    }

    /** See {@link Carts#add}. */
    public int add(int millis) {
        SlowDatabase.query(millis);
        items += Integer.signum(millis);
        return items;
    }
}
