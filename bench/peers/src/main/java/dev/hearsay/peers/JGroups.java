package dev.hearsay.peers;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;

/** JGroups with its default stack, {@code udp.xml}: discovery and messages by IP multicast. */
final class JGroups implements Peer {
    private final JChannel channel;

    private JGroups(JChannel channel) {
        this.channel = channel;
    }

    static Peer start(int number, int seed, Witness witness) throws Exception {
        System.setProperty("jgroups.bind_addr", "127.0.0.1");
        JChannel channel = new JChannel("udp.xml").name("n" + number).setReceiver(new Watching(witness));
        return new JGroups(channel.connect("peers"));
    }

    @Override
    public void say(String text) throws Exception {
        channel.send(null, text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        channel.close();
    }

    private static final class Watching implements Receiver {
        private final Witness witness;
        private Set<String> members = Set.of();

        Watching(Witness witness) {
            this.witness = witness;
        }

        @Override
        public synchronized void viewAccepted(View view) {
            Set<String> seen = new HashSet<>();
            view.getMembers().forEach(address -> seen.add(address.toString()));
            seen.stream().filter(each -> !members.contains(each)).forEach(witness::alive);
            members.stream().filter(each -> !seen.contains(each)).forEach(witness::failed);
            members = seen;
        }

        @Override
        public void receive(Message message) {
            witness.heard(
                    new String(message.getArray(), message.getOffset(), message.getLength(), StandardCharsets.UTF_8));
        }
    }
}
