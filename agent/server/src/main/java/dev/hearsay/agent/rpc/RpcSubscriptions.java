package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;
import static java.util.Objects.requireNonNull;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.EventNames;
import dev.hearsay.agent.log.LogLevel;
import dev.hearsay.agent.log.LogLine;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.UserEvent;
import dev.hearsay.api.service.Services;
import dev.hearsay.node.runtime.LogLimit;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What one client waits for: streams of events and of changes of state, at most one monitor, and answers to its queries, each known by the sequence number
 * of the request that began it. Belongs to the session's thread.
 */
final class RpcSubscriptions implements AutoCloseable {
    /** Most streams of one client; each holds a thread. */
    static final int MAX_STREAMS = 16;
    /** Most queries of one client at a time; each holds a thread until it ends. */
    static final int MAX_QUERIES = 64;

    private static final Logger LOG = LoggerFactory.getLogger(RpcSubscriptions.class);

    private final RpcServer.Context context;
    private final RpcSession.Sender sender;
    private final Map<Long, Runnable> streams = new HashMap<>();
    private final Map<Long, RpcQuery> queries = new ConcurrentHashMap<>();
    private final PendingQueries pending = new PendingQueries();
    private @Nullable Long monitorSeq;
    private @Nullable Runnable monitorStop;
    private boolean following;

    RpcSubscriptions(RpcServer.Context context, RpcSession.Sender sender) {
        this.context = context;
        this.sender = sender;
    }

    /**
     * Begins to collect events for the client; the queue sends them once it is started.
     *
     * @throws RpcException if the filter is unknown, or the client already has such a stream or too many
     */
    SendQueue stream(long seq, RpcMap body) throws RpcException {
        EventFilter filter = EventFilter.parse(body.text("Type"));
        refuseOneMore(seq);
        SendQueue queue = queue(
                "rpc-stream",
                filter.wantsGaps() ? sender(seq) : loggingGaps(sender(seq)),
                lost -> SendQueue.Item.of(map("Event", EventFilter.GAP, "Gap", lost)));
        return register(seq, queue, context.cluster().listen(new Events(filter, queue, pending)));
    }

    /**
     * Begins to collect changes of shared state for the client.
     *
     * @throws RpcException if the filter makes no sense, or the client already has such a stream or too many
     */
    SendQueue watchState(long seq, RpcMap body) throws RpcException {
        refuseOneMore(seq);
        SendQueue queue = queue("rpc-state-watch", sender(seq), RpcState::gap);
        return register(seq, queue, context.state().watch(new StateRequest(body), queue));
    }

    /**
     * Replies, and then tells the client of the instances of a service, or of all services.
     *
     * @throws RpcException if the client already has such a stream or too many
     */
    void watchServices(long seq, RpcMap body) throws RpcException, IOException {
        refuseOneMore(seq);
        Services services = context.cluster().services();
        // The stream begins with all instances. If the agent cannot tell them, the refusal must take the reply's place.
        var _ = services.names();
        ServiceStream stream = new ServiceStream(services, body.text("Name"), sender(seq));
        sender.send(seq, "", null);
        Thread thread = DaemonThreads.named("rpc-services-watch").newThread(stream);
        streams.put(seq, thread::interrupt);
        thread.start();
    }

    /**
     * Replies, and then sends the client a topic's messages.
     *
     * @throws RpcException if the client follows a topic already. A stalled client would hold a callback thread for
     *     each topic
     */
    void followTopic(long seq, RpcMap body) throws RpcException, IOException {
        refuseOneMore(seq);
        if (following) {
            throw new RpcException("A connection follows at most one topic: open another");
        }
        TopicStream stream = new TopicStream(sender(seq));
        Cluster.Subscription subscription = new RpcMessages(context.cluster()).subscribe(body, stream);
        following = true;
        streams.put(seq, () -> {
            subscription.close();
            following = false;
        });
        try {
            sender.send(seq, "", null);
        } finally {
            stream.start();
        }
    }

    private void refuseOneMore(long seq) throws RpcException {
        if (streams.containsKey(seq)) {
            throw new RpcException("Stream with given sequence exists");
        }
        if (streams.size() == MAX_STREAMS) {
            throw new RpcException("Too many streams: at most " + MAX_STREAMS);
        }
    }

    /**
     * Begins to collect log lines of that level and above, the remembered ones first.
     *
     * @throws RpcException if the level is unknown or the client has a monitor already
     */
    SendQueue monitor(long seq, RpcMap body) throws RpcException {
        String name = body.text("LogLevel").toUpperCase(java.util.Locale.ROOT);
        LogLevel least = LogLevel.find(name);
        if (least == null) {
            throw new RpcException("Unknown log level: " + name);
        }
        if (monitorSeq != null) {
            throw new RpcException("Monitor already exists");
        }
        SendQueue queue = queue(
                "rpc-monitor",
                sender(seq),
                lost -> SendQueue.Item.of(
                        map("Log", "[WARN] agent: this monitor is too slow, and has missed " + lost + " lines")));
        Consumer<LogLine> subscriber = line -> {
            if (line.level().compareTo(least) >= 0) {
                queue.offer(SendQueue.Item.of(map("Log", line.text())));
            }
        };
        context.log().subscribe(subscriber);
        monitorSeq = seq;
        monitorStop = () -> {
            context.log().unsubscribe(subscriber);
            queue.stop();
        };
        return queue;
    }

    /**
     * Asks the cluster something; replies and records go to the client as they come.
     *
     * @throws RpcException if the client has too many queries under way
     */
    void query(long seq, QueryRequest request) throws RpcException {
        if (queries.size() >= MAX_QUERIES) {
            throw new RpcException("Too many queries at a time: at most " + MAX_QUERIES);
        }
        RpcQuery query = new RpcQuery(seq, sender, context.figures().dropped);
        if (queries.putIfAbsent(seq, query) != null) {
            throw new RpcException("Query with given sequence exists");
        }
        query.ask(context.cluster(), request, () -> queries.remove(seq, query));
    }

    /** Returns the query that this client was told of under that number, if it can still be answered; else null. */
    @Nullable IncomingQuery pending(long id) {
        return pending.find(id);
    }

    /** Ends the stream or the monitor that the request of that number began; no effect if there is none. */
    void stop(long seq) {
        Runnable stream = streams.remove(seq);
        if (stream != null) {
            stream.run();
        } else if (monitorSeq != null && monitorSeq == seq) {
            stopMonitor();
        }
    }

    /** Ends all. */
    @Override
    public void close() {
        streams.values().forEach(Runnable::run);
        streams.clear();
        queries.values().forEach(RpcQuery::cancel);
        stopMonitor();
    }

    private SendQueue register(long seq, SendQueue queue, Cluster.Subscription source) {
        streams.put(seq, () -> {
            source.close();
            queue.stop();
        });
        return queue;
    }

    private void stopMonitor() {
        if (monitorStop != null) {
            monitorStop.run();
        }
        monitorStop = null;
        monitorSeq = null;
    }

    private SendQueue queue(String name, SendQueue.Sink sink, LongFunction<SendQueue.Item> gap) {
        return new SendQueue(name, sink, context.figures().dropped, gap);
    }

    /** Returns a sink that logs gaps instead of sending them, because Serf's clients know no such event. */
    private static SendQueue.Sink loggingGaps(SendQueue.Sink client) {
        LogLimit lines = new LogLimit();
        return item -> {
            Object lost = requireNonNull(item.body()).get("Gap");
            if (lost == null) {
                client.send(item);
            } else if (lines.pass(System.nanoTime())) {
                LOG.warn("A slow RPC stream has missed {} events{}", lost, lines.takeHeldBack());
            }
        };
    }

    private SendQueue.Sink sender(long seq) {
        return item -> sender.send(seq, item.error(), item.body());
    }

    /** Puts what a stream wants into its queue. */
    private record Events(EventFilter filter, SendQueue queue, PendingQueries pending) implements Cluster.Listener {
        @Override
        public void onEvent(MemberEvent event) {
            String name = filter.nameIfWanted(event);
            if (!name.isEmpty()) {
                Map<String, @Nullable Object> item = filter.extended() ? map("By", event.by()) : map();
                item.put("Event", name);
                item.put("Members", List.<RpcEncoder.Packable>of(RpcMember.of(event.member())::write));
                queue.offer(SendQueue.Item.of(item));
            }
        }

        @Override
        public void onMissed(long events) {
            queue.drop(events);
        }

        @Override
        public void onUserEvent(UserEvent event) {
            if (filter.wants(event)) {
                queue.offer(SendQueue.Item.of(map(
                        "Coalesce", event.coalesce(),
                        "Event", EventNames.USER,
                        "LTime", event.time(),
                        "Name", event.name(),
                        "Payload", RpcEncoder.bytesOrNull(event.payload()))));
            }
        }

        @Override
        public void onQuery(IncomingQuery query) {
            if (filter.wants(query)) {
                long id = pending.add(query);
                boolean queued = queue.offer(SendQueue.Item.of(map(
                        "Event", EventNames.QUERY,
                        "ID", id,
                        "LTime", query.time(),
                        "Name", query.name(),
                        "Payload", RpcEncoder.bytesOrNull(query.payload()))));
                if (!queued) {
                    pending.remove(id);
                }
            }
        }
    }
}
