package dev.hearsay.peers;

/** A running member of some system. */
interface Peer extends AutoCloseable {
    /** Sends a short text to all members, itself included, the way the system's users would. */
    void say(String text) throws Exception;

    /** Tells the witness each value that is put into the map of which all members have a copy, if the system has one. */
    default void watchMap(Witness witness) {}

    /** Puts a new key into that map. */
    default void put(String key, String value) {
        throw new UnsupportedOperationException("this system has no map");
    }

    @Override
    void close();

    /** Starts member n<i>number</i>, which joins n<i>seed</i>, and returns once it has. */
    interface Starter {
        Peer start(int number, int seed, Witness witness) throws Exception;
    }
}
