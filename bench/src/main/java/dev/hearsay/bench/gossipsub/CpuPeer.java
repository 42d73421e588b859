package dev.hearsay.bench.gossipsub;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerTopic;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Hearsay's side of a {@link CpuTrial}; {@code bench.mjs} in tests/libp2p is the same for js-libp2p. Commands:
 *
 * <pre>
 * runtime                             says what it runs on
 * addresses                           says where it listens
 * dial ADDRESS...                     connects to the other process
 * send signed|unsigned BYTES COUNT    publishes
 * await COUNT                         waits for that many more messages
 * </pre>
 */
public final class CpuPeer {
    private final Peer peer = Peer.builder().listen("/ip4/127.0.0.1/tcp/0").start();
    private final PeerTopic signed = peer.topic("signed").join();
    private final PeerTopic unsigned =
            peer.topic("unsigned").unsigned(MessageIds.SHA_256).join();
    private final Semaphore received = new Semaphore(0);
    private long sent;

    private CpuPeer() {}

    /** Answers commands until its input ends. */
    public static void main(String[] args) throws IOException, InterruptedException {
        CpuPeer side = new CpuPeer();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line; (line = in.readLine()) != null; ) {
            System.out.println("= " + side.answer(line.split(" ")));
        }
    }

    private Object answer(String[] words) throws InterruptedException {
        return switch (words[0]) {
            case "runtime" -> "Java " + Runtime.version();
            case "addresses" -> listen();
            case "dial" -> peer.connect(Multiaddr.parse(words[1])).join();
            case "send" ->
                send(
                        words[1].equals("signed") ? signed : unsigned,
                        Integer.parseInt(words[2]),
                        Integer.parseInt(words[3]));
            default -> await(Integer.parseInt(words[1]));
        };
    }

    private Multiaddr listen() {
        signed.subscribe(message -> received.release(Integer.signum(message.data().length)));
        unsigned.subscribe(message -> received.release(Integer.signum(message.data().length)));
        return peer.addresses().get(0);
    }

    private int send(PeerTopic topic, int bytes, int count) {
        CompletableFuture<?>[] written = new CompletableFuture<?>[count];
        for (int i = 0; i < count; i++) {
            written[i] =
                    topic.publish(ByteBuffer.allocate(bytes).putLong(sent++).array());
        }
        CompletableFuture.allOf(written).join();
        return count;
    }

    private int await(int count) throws InterruptedException {
        if (!received.tryAcquire(count, 1, TimeUnit.MINUTES)) {
            throw new IllegalStateException("messages were lost: " + peer.stats());
        }
        return count;
    }
}
