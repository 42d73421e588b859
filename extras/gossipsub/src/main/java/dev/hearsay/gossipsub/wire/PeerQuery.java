package dev.hearsay.gossipsub.wire;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.router.Rpc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Asks a Hearsay peer for the subscribers of some topics. GossipSub's own exchange cannot be asked, and costs a place
 * in the mesh. Question and answer are GossipSub frames: subscriptions, and a PRUNE with suggestions for each. Other
 * parts are skipped. Thread-safe.
 */
public final class PeerQuery {
    public static final String PROTOCOL = "/hearsay/peers/1";

    /** Topics in one question. Further ones get no answer. */
    public static final int MAX_TOPICS = 32;

    /** A question or an answer, whatever the application's limit on requests. */
    static final int MAX_BYTES = MAX_TOPICS * (Bounds.MAX_CONTROL_BYTES + Long.BYTES);

    private PeerQuery() {}

    public static Bytes question(List<String> topics) {
        return write(
                topics.stream().map(topic -> new Rpc.Subscription(topic, true)).toList(), List.of());
    }

    public static Bytes answer(List<Rpc.Prune> offers) {
        return write(List.of(), offers);
    }

    public static List<String> readQuestion(Bytes question) throws IOException {
        return read(question, Rpc::subscriptions).stream()
                .map(Rpc.Subscription::topic)
                .toList();
    }

    public static List<Rpc.Prune> readAnswer(Bytes answer) throws IOException {
        return read(answer, Rpc::prune);
    }

    private static Bytes write(List<Rpc.Subscription> topics, List<Rpc.Prune> offers) {
        Buffer out = new Buffer();
        ControlFrames.write(new Rpc(topics, List.of(), List.of(), List.of(), List.of(), offers, List.of()), out);
        return Bytes.adopt(out.take(out.size()));
    }

    private static <T> List<T> read(Bytes bytes, Function<Rpc, List<T>> part) throws IOException {
        List<T> entries = new ArrayList<>();
        Buffer in = Buffer.wrap(bytes.toArray());
        for (int frames = 0; frames < MAX_TOPICS && !in.isEmpty(); frames++) {
            byte[] frame = in.readFrame(Bounds.MAX_CONTROL_BYTES);
            if (frame == null) {
                throw new WireException("a frame is incomplete");
            }
            entries.addAll(part.apply(new RpcDecoder(new ProtoReader(frame), 0, (reason, cause) -> {}).read()));
        }
        return entries.subList(0, Math.min(entries.size(), MAX_TOPICS));
    }
}
