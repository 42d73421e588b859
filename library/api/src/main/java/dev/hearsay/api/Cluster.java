package dev.hearsay.api;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.lease.Cooldowns;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.api.message.RequestHandler;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Services;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.core.Reach;
import dev.hearsay.core.Suspected;
import dev.hearsay.core.coordinate.Coordinate;
import dev.hearsay.wire.WireConfig;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A running member of a cluster: its view of the other members, and what an application can do with them.
 *
 * <pre>{@code
 * try (Cluster cluster = Hearsay.builder()
 *         .name("orders-0")
 *         .encrypt(System.getenv("GOSSIP_KEY"))
 *         .seeds("10.0.0.1", "10.0.0.2", "10.0.0.3")
 *         .open()) {
 *     cluster.liveMembers().forEach(member -> System.out.println(member.name()));
 *
 *     State.SharedMap<String> flags = cluster.state().map("flags", Codec.TEXT);
 *     try (Claim lock = cluster.leases().claim("flags").join()) {
 *         flags.put("checkout", "on").join();
 *     }
 *
 *     RequestType<String, String> flag = RequestType.of("flag", Codec.TEXT, Codec.TEXT);
 *     cluster.onRequest(flag, request -> flags.get(request.payload())); // null arrives as ""
 *     System.out.println(cluster.request("orders-0", flag, "checkout").join());
 * }
 * }</pre>
 *
 * <p>{@code open()} returns a member that is {@linkplain #ready ready}. Every member shuts down gracefully at {@link #close}
 * or SIGTERM. Most programs need only these methods:
 *
 * <table class="striped">
 *   <caption>The everyday methods</caption>
 *   <thead><tr><th scope="col">To</th><th scope="col">Call</th></tr></thead>
 *   <tbody>
 *   <tr><td>list the members</td><td>{@link #liveMembers}</td></tr>
 *   <tr><td>hear of joins and failures</td><td>{@link #listen}</td></tr>
 *   <tr><td>share maps, sets and counters</td><td>{@link #state}</td></tr>
 *   <tr><td>take a lock, elect a leader, schedule a job</td><td>{@link #leases}</td></tr>
 *   <tr><td>call one member</td><td>{@link #request(String, RequestType, Object) request}</td></tr>
 *   <tr><td>answer such calls</td><td>{@link #onRequest(RequestType, RequestHandler) onRequest}</td></tr>
 *   <tr><td>publish and subscribe</td><td>{@link #topic(String, Codec) topic}</td></tr>
 *   <tr><td>register and find services</td><td>{@link #services}</td></tr>
 *   <tr><td>give each key one owner</td><td>{@link #entities(String, Entities.Loader) entities}</td></tr>
 *   <tr><td>stop</td><td>{@link #close}</td></tr>
 *   </tbody>
 * </table>
 *
 * <h2>Failures</h2>
 *
 * <p>Each failure that Hearsay reports is a {@link HearsayFailure}, which says whether the call may have taken effect, and
 * whether a retry can help. A null argument throws {@link NullPointerException} at the call, unless null is allowed.
 *
 * <h2>Threads</h2>
 *
 * <p>Any thread may call any method, also inside a {@link Listener}. Only {@link #close()} and backups wait for their result.
 * A burst of writes, events or the like slows its caller while too many calls wait for the member. Reads come from an
 * immutable snapshot, which the member publishes after each change.
 *
 * <p>{@code get} and {@code join} on a returned future go on as soon as the member knows the result, even if all threads
 * of the application's executor are busy. A listener may therefore wait for a future. Functions chained to a future
 * ({@code thenApply} and the like) run on the application's executor. If a callback waits there and no thread is free
 * for them, they run on a thread of the library after a moment. Waiting throws {@link IllegalStateException} on a
 * thread that runs members. Only {@link Admission}, {@link Delegate#localState} and the callbacks of a direct executor
 * run there.
 */
public interface Cluster extends AutoCloseable {
    /**
     * How many Lamport times the cluster remembers user events for members that join later (Serf's
     * {@code EventBuffer}).
     */
    int MAX_REMEMBERED_EVENTS = 512;

    /** Returns this member, as {@link #members()} lists it. */
    ClusterMember self();

    /**
     * Returns all members that this member knows, ordered by name: itself, live, failed and departed ones. Immutable.
     * Most programs want {@link #liveMembers}.
     */
    List<ClusterMember> members();

    /**
     * Returns the members that have neither failed nor left, ordered by name. This member is among them until it has
     * left. Immutable.
     */
    default List<ClusterMember> liveMembers() {
        return members().stream().filter(member -> member.status().live()).toList();
    }

    /** Returns the member with this name, if this member knows it. */
    Optional<ClusterMember> member(String name);

    /**
     * Joins a cluster through seeds. The member tries all seeds at once, and each has a result of its own. A seed is
     * {@code host}, {@code host:port}, {@code [ipv6]:port} or {@code ipv6}. A DNS name stands for all its addresses.
     * Without a port, a seed has this member's port. One string may have several seeds, with commas between them.
     *
     * <p>The future completes normally when every seed has answered or failed, even if all have failed: see
     * {@link JoinResult#orThrow()}. Each attempt has the stream timeout, and each lookup of a name at least 5 s. If
     * this member's name belongs to a member that is not responding, the join waits up to a minute until the others
     * have declared the old member failed. Cancelling the future ends the attempts.
     *
     * @throws IllegalArgumentException if a seed is malformed, or is not on loopback while this member must stay there
     *     for lack of a key or TLS; the message names it
     */
    default CompletableFuture<JoinResult> join(Collection<String> seeds) {
        return join(seeds, false);
    }

    /**
     * Joins a cluster through seeds; see {@link #join(Collection)}.
     *
     * @param replay whether to hear user events from before the join, as far as the cluster remembers them
     */
    CompletableFuture<JoinResult> join(Collection<String> seeds, boolean replay);

    /** Joins a cluster through seeds; see {@link #join(Collection)}. */
    default CompletableFuture<JoinResult> join(String... seeds) {
        return join(Arrays.asList(requireNonNull(seeds, "seeds is null")));
    }

    /**
     * Searches for other members through these seeds from now on, in place of any earlier ones. This member asks them
     * {@link Seeds#WHILE_ALONE every 5 s} while it is alone, and {@link Seeds#IN_COMPANY every 60 s} afterwards. Each
     * time it looks their names up again, past the JVM's cache, and joins the addresses at which there is no live
     * member; in a running cluster of more than 32, one for each seed. The seeds may include this member, and any member may start first. Parts of a cluster that have
     * forgotten each other meet again.
     *
     * <p>The log says whom the member has found, and once that it has been alone for a while.
     *
     * @param seeds an empty list ends the search
     * @throws IllegalArgumentException if a seed is malformed, or is not on loopback while this member must stay there
     *     for lack of a key or TLS; the message names it
     */
    void seeds(Seeds seeds);

    /**
     * Subscribes a listener to all events from now on. It hears them one at a time, in order, on the application's
     * executor. A slow listener delays only itself: up to {@value Listener#MAX_PENDING} events wait for it, or two for
     * each member if that is more. Then this member drops the oldest, and calls {@link Listener#onMissed}.
     *
     * @return ends the subscription when closed; no call begins after that
     */
    Subscription listen(Listener listener);

    /** Subscribes to all user events from now on; see {@link #listen}. */
    default Subscription onUserEvent(Consumer<? super UserEvent> action) {
        requireNonNull(action, "action is null");
        return listen(new Listener() {
            @Override
            public void onEvent(MemberEvent event) {}

            @Override
            public void onUserEvent(UserEvent event) {
                action.accept(event);
            }
        });
    }

    /** Subscribes to the payloads of the user events with this name. One that the codec cannot read is logged and skipped. */
    default <T> Subscription onUserEvent(String name, Codec<T> codec, Consumer<? super T> action) {
        requireNonNull(name, "name is null");
        requireNonNull(codec, "codec is null");
        requireNonNull(action, "action is null");
        return onUserEvent(event -> {
            if (event.name().equals(name)) {
                action.accept(codec.decode(event.payload().toArray()));
            }
        });
    }

    /**
     * Answers the queries with this name. A handler that returns null gives no answer. Neither does a member whose handler or codec
     * throws, or whose answer is {@linkplain IncomingQuery#respond too long}; it logs the cause.
     */
    default <Q, R> Subscription onQuery(
            String name, Codec<Q> question, Codec<R> answer, Function<? super Q, ? extends @Nullable R> handler) {
        requireNonNull(question, "question is null");
        requireNonNull(answer, "answer is null");
        requireNonNull(handler, "handler is null");
        return onQuery(name, query -> {
            R reply = handler.apply(question.decode(query.payload().toArray()));
            if (reply != null) {
                var _ = query.respond(answer.encode(reply));
            }
        });
    }

    /** Subscribes to all queries with this name from now on; see {@link #listen}. */
    default Subscription onQuery(String name, Consumer<? super IncomingQuery> action) {
        requireNonNull(name, "name is null");
        requireNonNull(action, "action is null");
        return listen(new Listener() {
            @Override
            public void onEvent(MemberEvent event) {}

            @Override
            public void onQuery(IncomingQuery query) {
                if (query.name().equals(name)) {
                    action.accept(query);
                }
            }
        });
    }

    /**
     * Subscribes to changes in how this member reaches the others, and they it: see {@link Reach} and {@link #listen}.
     * {@link #stats()} has the present value under {@code hearsay.reach}.
     */
    default Subscription onReach(Consumer<? super Reach> action) {
        requireNonNull(action, "action is null");
        return listen(new Listener() {
            @Override
            public void onEvent(MemberEvent event) {}

            @Override
            public void onReach(Reach reach) {
                action.accept(reach);
            }
        });
    }

    /**
     * Replaces all tags of this member and tells the others. {@link #tag} changes one. Only
     * {@link Partitions#HOLDS_TAG} stays, and the future fails if the new tags do not fit beside the room that partitions and entities have reserved.
     *
     * @throws IllegalArgumentException if the encoded tags exceed 487 bytes, or less with a datacenter, voters or
     *     TCP; the message has the limit and the excess
     */
    CompletableFuture<Void> tags(Map<String, String> tags);

    /**
     * Removes some tags and sets others, in one step. All other tags stay, also those that another thread sets meanwhile. A class that
     * wraps a cluster forwards this call.
     *
     * @return fails with {@link IllegalArgumentException} above the limit of {@link #tags}
     */
    CompletableFuture<Void> changeTags(Map<String, String> set, Collection<String> remove);

    /** Sets one tag; see {@link #changeTags}. */
    default CompletableFuture<Void> tag(String key, String value) {
        return changeTags(
                Map.of(requireNonNull(key, "key is null"), requireNonNull(value, "value is null")), List.of());
    }

    /** Removes one tag, if this member has it; see {@link #changeTags}. */
    default CompletableFuture<Void> removeTag(String key) {
        return changeTags(Map.of(), List.of(requireNonNull(key, "key is null")));
    }

    /**
     * Leaves the cluster: the others see this member as left, not as failed. Completes when the news has had time to
     * reach all. First the member refuses new requests, lets running handlers, listeners and jobs finish, and hands its
     * {@link Partitions} over. Then it refuses writes with {@link NodeLeavingException}, and hands the shared state off.
     * A callback that calls this method gets one second to finish. {@link GracefulLeave} limits the time.
     * The future completes normally even if the handoff fails: {@link #shutdown} reports that.
     * Most applications need only {@link #close}.
     */
    CompletableFuture<Void> leave();

    /**
     * Shuts down gracefully without blocking: drains, {@linkplain #leave leaves} and closes the member. The future completes
     * normally even if data was lost, so check {@link ShutdownReport#lostData}. It fails with
     * {@link IllegalStateException} if the member is closed before it has left.
     */
    default CompletableFuture<ShutdownReport> shutdown() {
        GracefulLeave controls = gracefulLeave();
        return leave().thenApply(left -> {
            close();
            return controls.report().orElseThrow();
        });
    }

    /**
     * Registers the application's server, so that the shutdown closes it after the drain period, while requests and
     * writes still work. The server's {@code close} runs on a thread of the library, and should block until its open
     * calls have ended. Several servers are closed in reverse order. An exception is logged.
     *
     * @return cancels the registration when closed
     */
    default Subscription onShutdown(AutoCloseable server) {
        return gracefulLeave().onShutdown(server);
    }

    /**
     * Runs an action when this member is about to say goodbye, by {@link #leave}, {@link #announceRestart} or a {@link #close} that
     * leaves, after partitions are handed over. The leave waits for the action's writes to shared state as for earlier ones.
     * The action runs on the member's thread and must not block. An exception is logged.
     */
    Subscription beforeLeave(Runnable action);

    /**
     * Announces that this member stops and will be back within this time. The others see it as
     * {@link ClusterMember#restarting} at once, and as failed only if it is late. Completes when the news has had time
     * to reach all. {@link #close()} the member then. The next member with its name ends the wait
     * when it joins. The announcement follows the same steps as a {@link #leave}.
     *
     * <p>Serf agents do not understand the announcement. They see a member that fails.
     *
     * @param within more than zero, at most an hour; rounded up to whole seconds
     * @return fails with {@link IllegalStateException} on bare memberlist
     * @throws IllegalArgumentException if the time is out of range
     */
    CompletableFuture<Void> announceRestart(Duration within);

    /**
     * Declares a failed member as left, so that nobody tries to reach it again (Serf's force-leave). A live member
     * refutes this, unless it is cut off. So make sure that its process has stopped: the others take your word. Completes with whether the name was known.
     *
     * @param prune whether to forget the member at once
     */
    CompletableFuture<Boolean> forceLeave(String name, boolean prune);

    /**
     * Sends an event to all members (Serf's user event). Each member hears it once, this one included. Among up to 128
     * members it goes straight to all, unless these copies exceed 8 MiB a second, which is logged. Gossip reaches
     * nearly all others. The rest get the event with their next push/pull, unless
     * {@link #MAX_REMEMBERED_EVENTS} later ones have come in between.
     *
     * @param name what has happened; an event has at most 512 bytes by default. Its encoding takes 30 to 40 of
     *     them, so a name and a payload of 472 bytes together always fit
     * @param coalesce whether only the last of several events with this name in quick succession matters
     * @return completes when the member has accepted the event; fails with {@link IllegalArgumentException} above a
     *     limit, and with {@link IllegalStateException} on bare memberlist
     */
    CompletableFuture<Void> event(String name, byte[] payload, boolean coalesce);

    /** Sends an event to all members, who hear of each one; see {@link #event(String, byte[], boolean)}. */
    default CompletableFuture<Void> event(String name, byte[] payload) {
        return event(name, payload, false);
    }

    /** Sends an event whose payload a codec encodes; see {@link #event(String, byte[], boolean)}. */
    default <T> CompletableFuture<Void> event(String name, Codec<T> codec, T payload) {
        return event(name, requireNonNull(codec, "codec is null").encode(requireNonNull(payload, "payload is null")));
    }

    /**
     * Asks the members a question (Serf's query). Every member that is asked and {@linkplain Listener#onQuery listens}
     * may answer once, this one included. The query ends when all of them have answered, or with its timeout.
     *
     * @param listener hears the answers as they come
     * @return completes when the query has ended, also without answers; fails with {@link IllegalArgumentException}
     *     above a limit or for a malformed expression, and with {@link IllegalStateException} on bare memberlist.
     *     Cancelling it ends the query
     */
    CompletableFuture<QueryResult> query(QueryRequest request, QueryListener listener);

    /** Asks the members a question; see {@link #query(QueryRequest, QueryListener)}. */
    default CompletableFuture<QueryResult> query(QueryRequest request) {
        return query(request, QueryListener.SILENT);
    }

    /**
     * Looks up a capability of the member by its interface, and starts it on first use. Methods such as
     * {@link #leases} call this one. A class that wraps a cluster forwards this call.
     *
     * @throws UnsupportedOperationException if the member has no such capability
     * @throws IllegalStateException on bare memberlist
     */
    default <T> T feature(Class<T> type) {
        throw new UnsupportedOperationException("this cluster has no feature "
                + requireNonNull(type, "type is null").getName());
    }

    /**
     * Completes when this member can serve: it has the cluster's data or has bootstrapped a new cluster, and a voter
     * may vote. See {@link Lifecycle#ready}. A member from {@code open()} is ready already.
     */
    default CompletableFuture<Void> ready() {
        return lifecycle().ready();
    }

    /** Returns this member's phase, and why it is not ready. */
    default Lifecycle lifecycle() {
        return feature(Lifecycle.class);
    }

    /** Returns distributed locks, leader election and scheduled jobs. */
    default Leases leases() {
        return feature(Leases.class);
    }

    /** Returns the cooldowns, which keep a job from repeating too soon. */
    default Cooldowns cooldowns() {
        return new Cooldowns(this);
    }

    /** Returns what is wrong with this member. */
    default Conditions conditions() {
        return feature(Conditions.class);
    }

    /** Returns the controls of this member's search for others. */
    default Pool pool() {
        return feature(Pool.class);
    }

    /** Returns the controls of this member's shutdown, which frameworks need. */
    default GracefulLeave gracefulLeave() {
        return feature(GracefulLeave.class);
    }

    /** Begins to build a partition map, for sharding. A class that wraps a cluster forwards this call. */
    Partitions.Builder partitions();

    /**
     * Begins to build a type of entities, of which this member will own a share. A class that wraps a cluster forwards
     * this call.
     *
     * @param name the same on all members: 1 to {@value Entities#MAX_NAME_BYTES} bytes of UTF-8
     */
    <E> Entities.Builder<E> entities(String name, Entities.Loader<E> loader);

    /**
     * Returns a type of entities for a member that only sends requests, and owns no keys. The result follows the members
     * until it is closed, so keep it. A class that wraps a cluster forwards this call.
     */
    Entities<?> entities(String name);

    /** Returns the operations that change the encryption keys of all members. */
    Keys keys();

    /**
     * Sends a request to a member, which may be this one, and completes with the reply. The handler runs at most
     * once. The future fails with a {@link dev.hearsay.api.message.RequestException}, or with
     * {@link IllegalStateException} if this member closes. Nothing is retried: {@link HearsayFailure} shows how to do that.
     * Cancelling the future tells the handler.
     *
     * @param payload at most 16 MiB. It is not copied, and must not change after the call
     * @throws IllegalArgumentException if the payload is too long, or the name is not 1 to 255 bytes
     * @throws IllegalStateException on bare memberlist
     */
    default CompletableFuture<byte[]> request(String member, String name, byte[] payload) {
        return request(member, RequestType.of(name), payload);
    }

    /**
     * Sends a request with the codecs and timeout of a type; see {@link #request(String, String, byte[])}. If the
     * request's codec throws, so does this call, and nothing is sent. If the reply's codec throws, the handler has run,
     * and the future fails with that exception.
     */
    <Q, R> CompletableFuture<R> request(String member, RequestType<Q, R> type, Q payload);

    /**
     * Sends one request to several members at once, and completes with the first {@code needed} replies, by member and
     * in the order of their arrival. The other requests go on within their timeout, so a write still reaches slow members.
     * The future fails with a {@link dev.hearsay.api.message.QuorumException} as soon as too few members are left to
     * reply. Cancelling it tells all handlers. Otherwise like {@link #request(String, RequestType, Object)}.
     *
     * @param members may include this one. A repeated name counts once. If they are fewer than needed, none is asked
     * @throws IllegalArgumentException if {@code needed} is less than 1, or the payload is too long
     */
    <Q, R> CompletableFuture<Map<String, R>> request(
            Collection<String> members, int needed, RequestType<Q, R> type, Q payload);

    /**
     * Sends a one-way message to a handler of requests. The member handles one sender's messages of one name in order,
     * one at a time. The future completes when the message's turn has come, without waiting for the handler. Limits
     * and failures are those of {@link #request(String, String, byte[])}.
     */
    default CompletableFuture<Void> send(String member, String name, byte[] payload) {
        return send(member, RequestType.of(name), payload);
    }

    /** Sends a one-way message with the codec and timeout of a type. */
    <Q> CompletableFuture<Void> send(String member, RequestType<Q, ?> type, Q payload);

    /**
     * Handles the requests and messages of a name until the subscription is closed. The handler runs on the
     * application's executor, for several requests at once. A returned array must not change afterwards.
     *
     * @throws IllegalStateException if the name has a handler, or on bare memberlist
     */
    default Subscription onRequest(String name, RequestHandler<byte[], byte[]> handler) {
        return onRequest(RequestType.of(name), handler);
    }

    /** Handles requests and messages with the codecs of a type. */
    default <Q, R> Subscription onRequest(RequestType<Q, R> type, RequestHandler<Q, R> handler) {
        requireNonNull(handler, "handler is null");
        return onRequestAsync(type, request -> CompletableFuture.completedFuture(handler.handle(request)));
    }

    /** Registers a handler that replies later. A request counts as in flight until the handler's stage completes. */
    <Q, R> Subscription onRequestAsync(RequestType<Q, R> type, RequestHandler<Q, CompletionStage<R>> handler);

    /**
     * Returns a topic, to publish or subscribe. Nothing is sent before that.
     *
     * @param name case-sensitive
     * @throws IllegalArgumentException if the name is not 1 to 255 bytes of UTF-8
     * @throws IllegalStateException without shared state, as on bare memberlist
     */
    default Topic<byte[]> topic(String name) {
        return topic(name, Codec.BYTES);
    }

    /** Returns a topic whose payloads a codec converts. */
    <T> Topic<T> topic(String name, Codec<T> codec);

    /**
     * Returns the data that all members share.
     *
     * @throws IllegalStateException on bare memberlist
     */
    State state();

    /**
     * Returns the services that the members offer.
     *
     * @throws IllegalStateException on bare memberlist
     */
    Services services();

    /**
     * Completes with the network coordinate of a member, as the member told it when it last answered a ping of this
     * member. It is empty before that, and if either side has disabled coordinates.
     */
    CompletableFuture<Optional<Coordinate>> coordinate(String member);

    /**
     * Completes with all coordinates that this member knows, keyed and sorted by the members' names; see
     * {@link #coordinate}.
     */
    CompletableFuture<Map<String, Coordinate>> coordinates();

    /**
     * Completes with the estimated round trip between two members, from their coordinates. It is empty if one has none.
     */
    default CompletableFuture<Optional<Duration>> roundTrip(String one, String other) {
        requireNonNull(one, "one is null");
        requireNonNull(other, "other is null");
        return coordinate(one)
                .thenCombine(
                        coordinate(other),
                        (from, to) -> from.flatMap(start ->
                                to.filter(start::compatible).map(end -> Duration.ofNanos(start.distanceNanos(end)))));
    }

    /**
     * Completes with the members under suspicion: who accuses each, and how long it still has to refute. In no
     * particular order.
     */
    CompletableFuture<List<Suspected>> suspicions();

    /**
     * Completes with phi for each member that this member judges by its heartbeats
     * ({@link dev.hearsay.core.HeartbeatConfig}), sorted by name. Phi is 0 or more: a suspicion at that value is wrong
     * once in 10^phi times ({@link dev.hearsay.core.detector.PhiAccrual}). The map is empty where members are probed.
     */
    CompletableFuture<Map<String, Double>> phi();

    /**
     * Completes with phi of one member. It is empty if this member does not judge it by heartbeats; see {@link #phi()}.
     */
    default CompletableFuture<OptionalDouble> phi(String member) {
        requireNonNull(member, "member is null");
        return phi().thenApply(all -> {
            Double phi = all.get(member);
            return phi == null ? OptionalDouble.empty() : OptionalDouble.of(phi);
        });
    }

    /** Returns the keys, the label and the compression that this member uses for its messages. */
    WireConfig wire();

    /**
     * Changes keys, label or compression from the next packet and stream on. To rotate a key while members run, install
     * the new key on all members, then use it on all, then remove the old one.
     *
     * @param change called once with the present value; concurrent changes run one after the other
     * @throws IllegalArgumentException if the change turns the Serf layer on or off
     */
    void wire(UnaryOperator<WireConfig> change);

    /** Returns the member's counters and gauges by name, as {@code hearsay info} prints them under "serf". */
    Map<String, String> stats();

    /**
     * Completes when this member has stopped for whatever reason, its ports and files are free, and its threads have
     * ended. Fails if a broken invariant has stopped the member. Threads that other members use go on. The member waits at
     * most 2 seconds for a thread that still runs code of the application.
     */
    CompletableFuture<Void> closed();

    /**
     * Shuts down gracefully: the member drains, hands its data over and {@linkplain #leave leaves}, unless it has left
     * or {@linkplain #announceRestart announced a restart}. The {@linkplain GracefulLeave#timeout timeout} limits that.
     * Returns when the member's ports and files are free, so that another member can use them. If they are not free
     * 10 to 20 seconds after the timeout and the shutdown's last step, it gives up. On a thread that runs members, such as
     * in a listener on a direct executor, it returns at once. An interrupt from the application does not end the wait,
     * and stays set. Repeating the call has no effect.
     */
    @Override
    void close();

    /** Hears what happens in the cluster. The member logs and otherwise ignores exceptions of a listener. */
    @FunctionalInterface
    interface Listener {
        /** How many events wait for a slow listener before the oldest is dropped; in a large cluster, two per member. */
        int MAX_PENDING = 4096;

        /** Called when the state of a member has changed. */
        void onEvent(MemberEvent event);

        /** Called for each user event, also of this member. */
        default void onUserEvent(UserEvent event) {}

        /** Called for each query, also of this member. A listener without an answer does nothing. */
        default void onQuery(IncomingQuery query) {}

        /**
         * Called when this member notices that it is alone or that others do not reach it, and when that is over
         * ({@link Reach#REACHED}).
         */
        default void onReach(Reach reach) {}

        /**
         * Called when this listener was so slow that events of any kind were dropped. Read {@link Cluster#members()} again.
         * The default logs a warning.
         */
        default void onMissed(long events) {
            LoggerFactory.getLogger(Listener.class)
                    .warn(
                            "the slow listener {} has missed {} events",
                            getClass().getName(),
                            events);
        }
    }

    /** Ends a subscription when closed. */
    @FunctionalInterface
    interface Subscription extends AutoCloseable {
        @Override
        void close();
    }
}
