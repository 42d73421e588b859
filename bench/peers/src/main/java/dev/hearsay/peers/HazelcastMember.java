package dev.hearsay.peers;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;

/** Hazelcast with its default configuration, joined by a list of addresses. */
final class HazelcastMember implements Peer {
    private static final int PORTS = 25_700;
    private static final String TOPIC = "news";
    private static final String MAP = "state";

    private final HazelcastInstance instance;

    private HazelcastMember(HazelcastInstance instance) {
        this.instance = instance;
    }

    static Config config(int number, int seed) {
        Config config = new Config().setClusterName("peers").setProperty("hazelcast.phone.home.enabled", "false");
        config.getNetworkConfig()
                .setPort(PORTS + number)
                .setPortAutoIncrement(false)
                .getInterfaces()
                .setEnabled(true)
                .addInterface("127.0.0.1");
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).addMember("127.0.0.1:" + (PORTS + seed));
        return config;
    }

    static Peer start(int number, int seed, Witness witness) {
        Config config = config(number, seed).addListenerConfig(new ListenerConfig(new Watching(witness)));
        HazelcastInstance instance = Hazelcast.newHazelcastInstance(config);
        instance.getCluster().getMembers().forEach(member -> witness.alive(name(member)));
        instance.<String>getTopic(TOPIC).addMessageListener(message -> witness.heard(message.getMessageObject()));
        return new HazelcastMember(instance);
    }

    @Override
    public void say(String text) {
        instance.<String>getTopic(TOPIC).publish(text);
    }

    @Override
    public void watchMap(Witness witness) {
        instance.<String, String>getReplicatedMap(MAP).addEntryListener(new EntryAdapter<>() {
            @Override
            public void entryAdded(EntryEvent<String, String> event) {
                witness.heard(event.getValue());
            }
        });
    }

    @Override
    public void put(String key, String value) {
        instance.getReplicatedMap(MAP).put(key, value);
    }

    @Override
    public void close() {
        instance.getLifecycleService().terminate();
    }

    static String name(Member member) {
        return "n" + (member.getAddress().getPort() - PORTS);
    }

    private record Watching(Witness witness) implements MembershipListener {
        @Override
        public void memberAdded(MembershipEvent event) {
            witness.alive(name(event.getMember()));
        }

        @Override
        public void memberRemoved(MembershipEvent event) {
            witness.failed(name(event.getMember()));
        }
    }
}
