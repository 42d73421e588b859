package dev.hearsay.agent.remote;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.state.view.EntriesView;
import dev.hearsay.node.state.view.KeyText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Reads and writes shared state by type, name and key, in bytes, for clients of the agent. Futures fail as those of {@link State} do.
 * Thread-safe.
 */
public final class StateService {
    /** Ends the error of a write whose outcome is unknown. */
    public static final String MAY_BE_APPLIED = ": the write may have been applied";

    private static final int PAGE_ITEMS = 256;

    private final Cluster cluster;
    private final Confirm confirm;

    public StateService(Cluster cluster) {
        this(cluster, Confirm.AUTO);
    }

    private StateService(Cluster cluster, Confirm confirm) {
        this.cluster = cluster;
        this.confirm = confirm;
    }

    /** Returns a service whose writes wait for other members. */
    public StateService with(Confirm wanted) {
        return new StateService(cluster, wanted);
    }

    /**
     * A place in shared state.
     *
     * @param collection its name; of a fact, the member
     * @param key of a fact or in a map, or the element of a set; empty for a counter and a register
     */
    public record Place(StateType type, String collection, Bytes key) {
        private String keyText() {
            return KeyText.text(key);
        }
    }

    /**
     * Returns whether this agent takes part in shared state; if not, everything would seem empty.
     *
     * @throws IllegalStateException if this cluster has none
     */
    public boolean takesPart() {
        return state().config().enabled();
    }

    /** Returns the state itself, for anything that this class does not offer. */
    public State state() {
        return confirm.applyTo(cluster.state());
    }

    /** Returns the place of a fact of this agent's own member, the only facts that it can write. */
    public Place ownFact(Bytes key) {
        return new Place(StateType.FACT, cluster.self().name(), key);
    }

    /**
     * Returns what is at that place: a key's value, a register's values, or the element of a set itself. A counter has
     * none.
     */
    public List<byte[]> values(Place at) {
        StateView view = state().snapshot();
        return switch (at.type()) {
            case FACT ->
                Stream.ofNullable(view.facts(at.collection()).get(at.keyText())).toList();
            case MAP -> view.mapValue(at.collection(), at.keyText()).stream().toList();
            case SET ->
                view.contains(at.collection(), at.key().toArray())
                        ? List.of(at.key().toArray())
                        : List.of();
            case REGISTER -> view.register(at.collection());
            case COUNTER -> List.of();
        };
    }

    /** Returns the items of a map, a set or a member's facts whose keys have the prefix. It reads one page at a time. */
    public static Stream<StateView.Item> items(StateView view, StateType type, String collection, Bytes prefix) {
        // Each page of facts costs as much as all of them.
        int limit = type == StateType.FACT ? Integer.MAX_VALUE : PAGE_ITEMS;
        return Stream.iterate(
                        view.page(type, collection, prefix, null, limit),
                        page -> !page.isEmpty(),
                        page -> page.size() < limit
                                ? List.of()
                                : view.page(
                                        type,
                                        collection,
                                        prefix,
                                        page.get(limit - 1).key(),
                                        limit))
                .flatMap(List::stream);
    }

    /** Returns the names of the collections of a type, in order. */
    public static Stream<String> names(StateView view, StateType type) {
        return view instanceof EntriesView entries ? entries.eachName(type) : view.names(type).stream();
    }

    /** Returns how many collections of a type there are. */
    public static int countNames(StateView view, StateType type) {
        return view instanceof EntriesView entries
                ? entries.countNames(type)
                : view.names(type).size();
    }

    /** Returns how many facts, keys, elements or values there are in a collection; a counter has one. */
    public static int size(StateView view, StateType type, String collection) {
        return switch (type) {
            case FACT, MAP, SET ->
                type != StateType.FACT && view instanceof EntriesView entries
                        ? entries.size(type.kind(), collection)
                        : (int) items(view, type, collection, Bytes.EMPTY).count();
            case REGISTER -> view.register(collection).size();
            case COUNTER -> 1;
        };
    }

    /** Returns for how long the content of a place stays: zero for good, and empty if there is none. */
    public static Optional<Duration> timeToLive(StateView view, Place at) {
        long millis = at.type() != StateType.FACT && view instanceof EntriesView entries
                ? entries.millisToLive(at.type().kind(), at.collection(), at.key())
                : Long.MAX_VALUE;
        return millis == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(millis == Long.MAX_VALUE ? 0 : millis));
    }

    /**
     * Puts a value there; for a set, the element, whose value does not count.
     *
     * @param timeToLive zero for good; a fact has none
     */
    public CompletableFuture<Void> put(Place at, byte[] value, Duration timeToLive) {
        return switch (at.type()) {
            case FACT -> state().fact(at.keyText(), value);
            case MAP -> state().map(at.collection(), Codec.BYTES).put(at.keyText(), value, timeToLive);
            case SET -> state().set(at.collection(), Codec.BYTES).add(at.key().toArray(), timeToLive);
            case REGISTER -> state().register(at.collection(), Codec.BYTES).set(value, timeToLive);
            case COUNTER -> throw new IllegalArgumentException("a counter is added to");
        };
    }

    /** Deletes a map, set, counter or register; completes with whether it had content. */
    public CompletableFuture<Boolean> clear(StateType type, String name) {
        StateView view = state().snapshot();
        boolean there = view instanceof EntriesView entries
                ? entries.size(type.kind(), name) > 0
                : view.names(type).contains(name);
        CompletableFuture<Void> cleared = switch (type) {
            case MAP -> state().map(name, Codec.BYTES).clear();
            case SET -> state().set(name, Codec.BYTES).clear();
            case COUNTER -> state().counter(name).clear();
            case REGISTER -> state().register(name, Codec.BYTES).clear();
            case FACT -> throw new IllegalArgumentException("facts end with their member");
        };
        return cleared.thenApply(done -> there);
    }

    /** Takes out what stands there; completes with whether there was something. */
    public CompletableFuture<Boolean> remove(Place at) {
        return switch (at.type()) {
            case MAP -> state().map(at.collection(), Codec.BYTES).remove(at.keyText());
            case SET ->
                state().set(at.collection(), Codec.BYTES).remove(at.key().toArray());
            case FACT -> {
                boolean there = !values(at).isEmpty();
                yield state().removeFact(at.keyText()).thenApply(done -> there);
            }
            case COUNTER, REGISTER -> clear(at.type(), at.collection());
        };
    }
}
