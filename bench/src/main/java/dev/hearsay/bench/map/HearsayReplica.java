package dev.hearsay.bench.map;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.core.state.StateConfig;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Hearsay's shared map. Settings are the defaults, but for room for a million keys, and {@code -Drate} if it is given. */
public final class HearsayReplica implements Replica {
    private static final int PORTS = 25_600;
    private static final @Nullable Long RATE = Long.getLong("rate");

    private final Cluster cluster;
    private final State.SharedMap<String> map;

    /** Starts the member. */
    public HearsayReplica(int number) {
        cluster = builder(number).start();
        if (number > 0) {
            cluster.join("127.0.0.1:" + PORTS).join().orThrow();
            cluster.ready().join();
        }
        map = cluster.state().map("m", Codec.TEXT);
    }

    Cluster cluster() {
        return cluster;
    }

    static Hearsay.Builder builder(int number) {
        return Hearsay.builder()
                .name("n" + number)
                .bind("127.0.0.1", PORTS + number)
                .state((RATE == null ? StateConfig.DEFAULTS : StateConfig.DEFAULTS.withRate(RATE)).with(config -> {
                    config.maxEntries = 2_000_000;
                    config.maxBytes = 1L << 30;
                }));
    }

    @Override
    public void put(String key, String value) {
        map.put(key, value).join();
    }

    @Override
    public void putWithCopy(String key, String value) {
        put(key, value);
    }

    /** Writes a value, and waits until all members have it. */
    void putAtAll(String key, String value) {
        cluster.state().confirmedByAll().map("m", Codec.TEXT).put(key, value).join();
    }

    @Override
    public void putAll(Map<String, String> values) {
        map.putAll(values).join();
    }

    @Override
    public @Nullable String get(String key) {
        return map.get(key);
    }

    @Override
    public int size() {
        return map.size();
    }

    @Override
    public int members() {
        return cluster.members().size();
    }
}
