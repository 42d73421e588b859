package dev.hearsay.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.node.lease.LeaseFrames;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.partition.HandoffCalls;
import dev.hearsay.node.text.Durations;
import dev.hearsay.node.topic.TopicFrames;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Runs the commands of a transcript on whole nodes, over a network with a fixed delay of 1 ms. It reports the frames
 * on links as {@code n0 > n1}, and the calls of an application as {@code n1:}. Only {@code run} lets time pass.
 *
 * <pre>
 * nodes 3             starts n0 to n2, and lets them join
 * nodes 3 voters      the same, and all vote on leases
 * hold, claim n0      waits for the one lease, or claim
 * release n0          closes what it has got
 * run 1s              lets the time pass; with "calls" behind it, frames are not shown
 * subscribe n1 [2]    listens to the one topic, with that much history
 * publish n0 TEXT     publishes to it
 * partitions n0       starts a handoff of two partitions. A release adds the node's name to the state
 * cut n0 n1           cuts the link between two
 * heal                mends all cuts
 * isolate, pause, resume, crash, leave n0
 * restart n0 n1       starts another process, which joins n1
 * </pre>
 */
final class Story {
    /** The bytes that library/wire/design/wire-format.md gives to a frame's first chunk, and to a request and its reply. */
    private static final int FIRST_CHUNK = 4;

    private static final int REQUEST = 0;
    private static final int REPLY = 3;

    private final List<String> effects = new ArrayList<>();
    private final Map<String, Function<byte[], String>> replies = new HashMap<>();
    private final Map<String, Grant> grants = new HashMap<>();
    private final LeaseFrames leaseFrames = new LeaseFrames();
    private SimulatedClusters pool;
    private boolean showsFrames;

    /** Runs a command, and returns what happened meanwhile. */
    List<String> run(String command) {
        String[] words = command.split(" ");
        switch (words[0]) {
            case "nodes" -> start(Integer.parseInt(words[1]), words.length > 2);
            case "hold" -> await(words[1], cluster(words[1]).leases().hold("job"));
            case "claim" -> await(words[1], cluster(words[1]).leases().claim(List.of("job")));
            case "release" -> grants.get(words[1]).close();
            case "run" -> {
                showsFrames = words.length == 2;
                pool.run(Durations.parse(words[1]));
            }
            case "subscribe" -> subscribe(words[1], words.length > 2 ? Integer.parseInt(words[2]) : 0);
            case "publish" ->
                report(words[1], "publish \"" + words[2] + "\"", topic(words[1]).publish(words[2]));
            case "partitions" -> partitions(words[1]);
            case "cut" -> pool.cutLink(index(words[1]), index(words[2]));
            case "heal" -> pool.heal();
            case "isolate" -> pool.isolate(index(words[1]));
            case "pause" -> pool.pause(index(words[1]));
            case "resume" -> pool.resume(index(words[1]));
            case "crash" -> pool.crash(index(words[1]));
            case "leave" -> report(words[1], "leave", cluster(words[1]).leave());
            case "restart" ->
                report(words[1], "join", pool.restart(index(words[1])).join(words[2]));
            default -> throw new IllegalArgumentException("unknown command: " + command);
        }
        List<String> happened = List.copyOf(effects);
        effects.clear();
        return happened;
    }

    private void start(int nodes, boolean vote) {
        pool = SimulatedClusters.of(nodes)
                .voters(IntStream.range(0, vote ? nodes : 0).toArray())
                .seed(1)
                .network(Network.fixed(Duration.ofMillis(1)))
                .start();
        pool.joinAll(Duration.ofMinutes(1));
        LinkAccess.tap(pool, this::onChunk);
    }

    private void await(String node, CompletableFuture<? extends Grant> request) {
        var _ = request.thenCompose(grant -> {
                    grants.put(node, grant);
                    effects.add(node + ": holds it with " + leaseFrames.token(grant.token()));
                    return grant.ended();
                })
                .thenRun(() -> effects.add(node + ": holds it no longer"));
    }

    private void subscribe(String node, int history) {
        topic(node).subscribe(history, new TopicListener<>() {
            @Override
            public void onMessage(TopicMessage<String> message) {
                effects.add(node + ": onMessage " + message.publisher() + "#" + message.sequence() + " \""
                        + message.payload() + "\"");
            }

            @Override
            public void onGap(Gap gap) {
                effects.add(node + ": onGap " + gap.publisher() + "#" + gap.first() + "-" + gap.last());
            }
        });
    }

    private void partitions(String node) {
        Map<Integer, String> states = new HashMap<>();
        cluster(node)
                .partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(2)
                .onAcquire((partition, state) -> {
                    states.put(partition, new String(state, UTF_8));
                    effects.add(node + ": onAcquire p" + partition + " \"" + states.get(partition) + "\"");
                })
                .onRelease(partition -> {
                    effects.add(node + ": onRelease p" + partition);
                    return (states.remove(partition) + " " + node).strip().getBytes(UTF_8);
                })
                .build();
    }

    private void report(String node, String what, CompletableFuture<?> future) {
        var _ = future.whenComplete((value, failure) ->
                effects.add(node + ": " + what + (failure == null ? " is done" : " fails: " + failure.getMessage())));
    }

    private void onChunk(SimNode from, SimNode to, ByteBuffer written) {
        ByteBuffer chunk = written.duplicate();
        if (chunk.get() == FIRST_CHUNK) {
            Frame.Kind kind = Frame.Kind.values()[chunk.get()];
            byte[] body = new byte[chunk.getInt()];
            byte[] head = new byte[chunk.getShort()];
            chunk.get(head).get(body);
            String text = switch (kind) {
                case TOPIC -> TopicFrames.describe(head, body);
                case LEASE -> showsFrames ? leaseFrames.describe(body) : null;
                default -> call(from.name(), to.name(), head, body);
            };
            if (showsFrames && text != null) {
                effects.add(from.name() + " > " + to.name() + " " + text);
            }
        }
    }

    private String call(String from, String to, byte[] head, byte[] body) {
        ByteBuffer in = ByteBuffer.wrap(head);
        int type = in.get();
        long id = in.getLong();
        if (type != REQUEST) {
            Function<byte[], String> reply = replies.remove(to + " " + id);
            return reply == null ? null : type == REPLY ? reply.apply(body) : "runs no handoff";
        }
        HandoffCalls.Described call = HandoffCalls.describe(UTF_8.decode(in).toString(), body);
        replies.put(from + " " + id, call == null ? null : call.reply());
        return call == null ? null : call.text();
    }

    private Topic<String> topic(String node) {
        return cluster(node).topic("news", Codec.TEXT);
    }

    private Cluster cluster(String node) {
        return pool.cluster(index(node));
    }

    private static int index(String node) {
        return Integer.parseInt(node.substring(1));
    }
}
