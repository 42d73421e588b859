package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import dev.hearsay.agent.BulkOutput;
import dev.hearsay.agent.Causes;
import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.agent.remote.StateService;
import dev.hearsay.agent.remote.StateService.Place;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import dev.hearsay.core.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out our own commands about shared state, beside Serf's 20 over the same connection. All sessions share one
 * instance. Thread-safe; a write blocks until this member has it, durably if it has a store.
 *
 * <p>Requests and replies are maps as Serf's are: a header, a body. Unknown fields are ignored. One that breaks a rule
 * is an error that names it, counted as {@code rpc_state_refused}. Texts may come as {@code str} or {@code bin}.
 *
 * <table>
 * <caption>Commands</caption>
 * <tr><th>command</th><th>fields</th><th>reply</th></tr>
 * <tr><td>{@code state-get}</td> <td>{@code Type}: {@code fact}, {@code map}, {@code set}, {@code counter} or
 * {@code register}. {@code Collection}: its name; of a fact the member, empty for the agent's own. {@code Key}: the
 * key; of a set the element</td> <td>{@code Found}; {@code Values}, a list of bytes; {@code Number} of a
 * counter</td></tr>
 * <tr><td>{@code state-list}</td> <td>{@code Type}, {@code Collection}; either may be empty</td> <td>{@code Items} and
 * {@code More}. Without a collection, items have {@code Type}, {@code Name}, and {@code Count} or, of counters,
 * {@code Number}; with one, {@code Key} and {@code Value} as far as the type has them. While {@code More} is true,
 * another header and body follow. All come from one snapshot</td></tr>
 * <tr><td>{@code state-write}</td> <td>{@code Operation}: {@code fact-put}, {@code fact-delete}, {@code map-put},
 * {@code map-delete}, {@code set-add}, {@code set-remove}, {@code counter-add}, {@code register-set},
 * {@code map-clear}, {@code set-clear}, {@code counter-clear} or
 * {@code register-clear}. {@code Collection}, {@code Key}, {@code Value}, {@code Amount}, {@code TimeToLive} in
 * nanoseconds, as far as it needs them. {@code Confirm}, a text such as {@code 0}, {@code 1}, {@code all} or {@code 1,all}, and {@code ConfirmTimeout} in
 * nanoseconds replace the default wait for a second copy</td> <td>{@code Confirmed}, if they have made it wait;
 * {@code Changed}, false if what was to be removed was not there;
 * {@code Number}, the value of a counter after that</td></tr>
 * <tr><td>{@code state-watch}</td> <td>{@code Type}, {@code Collection}; empty for all</td> <td>nothing; then for each
 * change a header and {@code Type}, {@code Collection}, {@code Key}, {@code Before} and {@code After} as far as there
 * was or is something, {@code Number} of a counter instead, {@code Written} in milliseconds since 1970, {@code Own}.
 * {@code Gap} alone: that many were lost here. {@code stop} ends it</td></tr>
 * </table>
 *
 * <p>A request has at most 1 MiB plus 64 KiB. Above that, the connection ends with the reason, counted as
 * {@code rpc_malformed}. A client has at most 16 streams and watches. 512 changes, and 4 MiB, wait for it; further ones
 * are dropped, told as {@code Gap} and counted as {@code rpc_events_dropped}.
 */
final class RpcState {
    /** Most lists under way at a time, all clients together: each holds a snapshot until the client has read it. */
    static final int MAX_LISTS = 16;
    /** Most items in one part of a list. */
    static final int PART_ITEMS = 1000;
    /** A part of a list ends with the item that reaches this. */
    static final int PART_BYTES = 1 << 18;
    /** The approximate bytes of a change, beside its texts and values. */
    private static final int CHANGE_BYTES = 256;

    private final StateService states;
    private final RpcServer.Figures figures;
    private final Semaphore lists = new Semaphore(MAX_LISTS);

    RpcState(Cluster cluster, RpcServer.Figures figures) {
        this.states = new StateService(cluster);
        this.figures = figures;
    }

    /** Where the parts of a list go; may block. */
    interface Parts {
        void send(Map<String, @Nullable Object> part) throws IOException;

        /** Returns a stream that sends each write at once, in one part or several. */
        default OutputStream download() {
            return new BulkOutput() {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    for (int at = offset; at < offset + length; at += PART_BYTES) {
                        int end = Math.min(offset + length, at + PART_BYTES);
                        send(map("Data", Arrays.copyOfRange(bytes, at, end), "More", true));
                    }
                }
            };
        }
    }

    /** Reads one thing: {@code Found}, {@code Values}, and of a counter {@code Number}. */
    Map<String, @Nullable Object> get(StateRequest request) throws RpcException {
        return refusing(() -> {
            StateType type = request.neededType();
            State state = state();
            if (type == StateType.COUNTER) {
                long number = state.snapshot().counter(request.neededText("Collection"));
                return map("Found", true, "Number", number, "Values", null);
            }
            String member = type == StateType.FACT ? request.text("Collection") : "";
            List<byte[]> values = states.values(place(type, member, request));
            return map("Found", !values.isEmpty(), "Values", type == StateType.SET ? null : values);
        });
    }

    /** Changes one thing: {@code Changed}, and of a counter {@code Number}, its value after that. */
    Map<String, @Nullable Object> write(StateRequest request) throws RpcException {
        return refusing(() -> {
            requireState();
            Confirm confirm = request.confirm();
            Map<String, @Nullable Object> reply = write(request, states.with(confirm));
            if (confirm.waits()) {
                reply.put("Confirmed", true);
            }
            return reply;
        });
    }

    private Map<String, @Nullable Object> write(StateRequest request, StateService target) throws RpcException {
        StateRequest.Operation operation = request.operation();
        StateType type = operation.type();
        if (operation.clears()) {
            return map("Changed", await(target.clear(type, request.neededText("Collection"))));
        }
        if (type == StateType.COUNTER) {
            String name = request.neededText("Collection");
            return map(
                    "Changed",
                    true,
                    "Number",
                    await(target.state().counter(name).add(request.number("Amount"), request.timeToLive())));
        }
        Place at = place(type, "", request);
        if (operation.removes()) {
            return map("Changed", await(target.remove(at)));
        }
        byte[] value = type == StateType.SET ? new byte[0] : request.bytes("Value");
        await(target.put(at, value, type == StateType.FACT ? Duration.ZERO : request.timeToLive()));
        return map("Changed", true);
    }

    /** Returns the place that the request names. A fact without a member is one of this agent's own. */
    private Place place(StateType type, String member, StateRequest request) {
        return switch (type) {
            case FACT -> {
                Place own = states.ownFact(request.neededKey());
                yield member.isEmpty() ? own : new Place(type, member, own.key());
            }
            case MAP, SET -> new Place(type, request.neededText("Collection"), Bytes.of(request.bytes("Key")));
            default -> new Place(type, request.neededText("Collection"), Bytes.EMPTY);
        };
    }

    /**
     * Lists the collections, those of a type, or what is in one: one or more parts with {@code Items} and, but for the
     * last, {@code More}. All parts come from one snapshot.
     */
    void list(StateRequest request, Parts parts) throws RpcException, IOException {
        if (!lists.tryAcquire()) {
            throw new RpcException("Too many lists at a time: at most " + MAX_LISTS + "; try again");
        }
        try {
            Iterator<Map<String, @Nullable Object>> items =
                    refusing(() -> items(request).iterator());
            do {
                parts.send(part(items));
            } while (items.hasNext());
        } finally {
            lists.release();
        }
    }

    private Stream<Map<String, @Nullable Object>> items(StateRequest request) {
        StateType type = request.type();
        String name = request.text("Collection");
        StateView view = state().snapshot();
        if (name.isEmpty()) {
            return Stream.of(StateType.values())
                    .filter(each -> type == null || each == type)
                    .map(each -> StateService.names(view, each).map(of -> collection(view, each, of)))
                    // An iterator over a flatMap would buffer all collections of a type.
                    .reduce(Stream.empty(), Stream::concat);
        }
        return switch (request.neededType()) {
            case FACT, MAP ->
                StateService.items(view, request.neededType(), name, Bytes.EMPTY)
                        .map(item -> map("Key", item.key(), "Value", item.value()));
            case SET ->
                StateService.items(view, StateType.SET, name, Bytes.EMPTY).map(item -> map("Key", item.key()));
            case REGISTER -> view.register(name).stream().map(each -> map("Value", each));
            case COUNTER -> throw StateRequest.invalid("Type", "a counter has no items: state-get has it");
        };
    }

    private static Map<String, @Nullable Object> collection(StateView view, StateType type, String name) {
        return type == StateType.COUNTER
                ? map("Type", type.text(), "Name", name, "Number", view.counter(name))
                : map("Type", type.text(), "Name", name, "Count", StateService.size(view, type, name));
    }

    private static Map<String, @Nullable Object> part(Iterator<Map<String, @Nullable Object>> items) {
        List<Object> part = new ArrayList<>();
        int bytes = 0;
        while (items.hasNext() && part.size() < PART_ITEMS && bytes < PART_BYTES) {
            Map<String, @Nullable Object> item = items.next();
            // Only here, because the stream buffers a page.
            item.replaceAll((name, value) -> value instanceof Bytes shared ? shared.toArray() : value);
            part.add(item);
            for (Object value : item.values()) {
                bytes +=
                        value instanceof byte[] array ? array.length : value instanceof String text ? text.length() : 8;
            }
        }
        return map("Items", part, "More", items.hasNext());
    }

    /**
     * Feeds the changes that the request wants into the queue. The client gets a {@link #gap} in place of changes that
     * were dropped or lost.
     */
    Cluster.Subscription watch(StateRequest request, SendQueue queue) throws RpcException {
        return refusing(() -> {
            State state = state();
            StateType type = request.type();
            String collection = request.text("Collection");
            return state.watch(new StateListener() {
                @Override
                public void onChange(StateChange change) {
                    if ((type == null || type == change.type())
                            && (collection.isEmpty() || collection.equals(change.collection()))) {
                        queue.offer(new SendQueue.Item("", body(change, state), false, bytes(change)));
                    }
                }

                @Override
                public void onGap(long dropped) {
                    queue.drop(dropped);
                }
            });
        });
    }

    /** Returns what exports and imports for one request. */
    RpcBackup backup(Parts replies) throws RpcException {
        return new RpcBackup(refusing(() -> state().backup()), replies);
    }

    /** Returns the item that stands for that many lost changes. */
    static SendQueue.Item gap(long changes) {
        return SendQueue.Item.of(map("Gap", changes));
    }

    private static Map<String, @Nullable Object> body(StateChange change, State state) {
        Map<String, @Nullable Object> body = map(
                "Type", change.type().text(),
                "Collection", change.collection(),
                "Key", change.key().toArray(),
                "Own", change.own(),
                "Written", change.written().toEpochMilli());
        if (change.type() == StateType.COUNTER) {
            // Send the counter's sum, because one member's share says little.
            body.put("Number", state.counter(change.collection()).value());
        } else {
            body.put("Before", arrayOrNull(change.before()));
            body.put("After", arrayOrNull(change.after()));
        }
        return body;
    }

    private static byte @Nullable [] arrayOrNull(@Nullable Bytes bytes) {
        return bytes == null ? null : bytes.toArray();
    }

    private static long bytes(StateChange change) {
        long before = change.before() == null ? 0 : change.before().length();
        long after = change.after() == null ? 0 : change.after().length();
        return CHANGE_BYTES + change.key().length() + 2L * change.collection().length() + before + after;
    }

    private State state() {
        requireState();
        return states.state();
    }

    private void requireState() {
        if (!states.takesPart()) {
            throw new IllegalStateException("this agent takes no part in shared state: it runs with -state=false");
        }
    }

    /** The work for one request. */
    private interface Work<T> {
        T done() throws RpcException;
    }

    /** Does the work. A request that breaks a rule is counted, and the client is told which. */
    private <T> T refusing(Work<T> work) throws RpcException {
        try {
            return work.done();
        } catch (IllegalArgumentException e) {
            figures.stateRefused.incrementAndGet();
            throw new RpcException(String.valueOf(e.getMessage()));
        } catch (IllegalStateException e) {
            throw new RpcException(String.valueOf(e.getMessage()));
        }
    }

    /** Waits until it is done; what breaks a limit is thrown as it is. */
    private static <T> T await(CompletableFuture<T> write) throws RpcException {
        Optional<Throwable> failure;
        try {
            failure = RpcActions.await(write.handle((done, failed) -> Optional.<Throwable>ofNullable(failed)));
        } catch (RpcException gaveUp) {
            throw new RpcException(gaveUp.getMessage() + StateService.MAY_BE_APPLIED);
        }
        if (failure.isEmpty()) {
            return write.join();
        }
        Throwable cause = Causes.unwrap(failure.get());
        if (cause instanceof IllegalArgumentException limit) {
            throw limit;
        }
        throw new RpcException(String.valueOf(cause.getMessage()));
    }
}
