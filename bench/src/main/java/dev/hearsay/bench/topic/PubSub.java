package dev.hearsay.bench.topic;

import java.io.IOException;
import java.util.function.Consumer;

/** A system under test, with one publisher. */
interface PubSub extends AutoCloseable {
    /** Starts a subscriber, and returns what ends it without a goodbye. */
    AutoCloseable subscribe(Consumer<byte[]> listener) throws Exception;

    void publish(byte[] payload) throws Exception;

    @Override
    void close() throws IOException;
}
