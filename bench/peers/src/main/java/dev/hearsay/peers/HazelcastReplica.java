package dev.hearsay.peers;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import dev.hearsay.bench.map.Replica;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Hazelcast's {@code ReplicatedMap} with its defaults: it keeps values as objects, so a read decodes nothing. */
public final class HazelcastReplica implements Replica {
    private final HazelcastInstance instance;
    private final Map<String, String> map;

    /** By default it has one synchronous backup. */
    private final IMap<String, String> partitioned;

    /** Starts the member. */
    public HazelcastReplica(int number) {
        instance = Hazelcast.newHazelcastInstance(HazelcastMember.config(number, 0)
                .setProperty("hazelcast.logging.type", "none")
                .setProperty("hazelcast.wait.seconds.before.join", "0"));
        map = instance.getReplicatedMap("m");
        partitioned = instance.getMap("p");
    }

    @Override
    public void put(String key, String value) {
        map.put(key, value);
    }

    @Override
    public void putWithCopy(String key, String value) {
        partitioned.set(key, value);
    }

    @Override
    public void putAll(Map<String, String> values) {
        map.putAll(values);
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
        return instance.getCluster().getMembers().size();
    }
}
