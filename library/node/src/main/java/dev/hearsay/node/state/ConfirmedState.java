package dev.hearsay.node.state;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberFact;
import dev.hearsay.api.Propagation;
import dev.hearsay.api.QuarantinedEntry;
import dev.hearsay.api.State;
import dev.hearsay.api.State.SharedCounter;
import dev.hearsay.api.State.SharedMap;
import dev.hearsay.api.State.SharedRegister;
import dev.hearsay.api.State.SharedSet;
import dev.hearsay.api.StateBackup;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.StateView;
import dev.hearsay.core.state.StateConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A view of a member's shared state that writes through a writer with a {@link Confirmation}. */
record ConfirmedState(NodeSharedState state, Quorum.Others quorum, Duration writeTimeout, StateWriter writer)
        implements State {
    @Override
    public State confirmedBy(int members) {
        return confirmedBy(members, writeTimeout);
    }

    @Override
    public State confirmedBy(int members, Duration timeout) {
        // Zero asks for unconfirmed writes.
        boolean all = members > 0 && quorum.all();
        return state.confirmed(new Quorum.Others(members, all), timeout);
    }

    @Override
    public State confirmedByAll() {
        return confirmedByAll(writeTimeout);
    }

    @Override
    public State confirmedByAll(Duration timeout) {
        return state.confirmed(new Quorum.Others(quorum.copies(), true), timeout);
    }

    @Override
    public CompletableFuture<Void> fact(String key, byte[] value) {
        return writer.fact(key, value);
    }

    @Override
    public CompletableFuture<Void> removeFact(String key) {
        return writer.removeFact(key);
    }

    @Override
    public <V> MemberValue<V> memberValue(String key, Codec<V> codec) {
        return new SharedTypes.TypedFact<>(state, writer, key, codec);
    }

    @Override
    public <V> SharedMap<V> map(String name, Codec<V> codec) {
        return new SharedTypes.TypedMap<>(state, writer, name, codec);
    }

    @Override
    public <E> SharedSet<E> set(String name, Codec<E> codec) {
        return new SharedTypes.TypedSet<>(state, writer, name, codec);
    }

    @Override
    public SharedCounter counter(String name) {
        return new SharedTypes.TypedCounter(state, writer, name);
    }

    @Override
    public <V> SharedRegister<V> register(String name, Codec<V> codec) {
        return new SharedTypes.TypedRegister<>(state, writer, name, codec);
    }

    @Override
    public StateView snapshot() {
        return state.snapshot();
    }

    @Override
    public Subscription watch(StateListener listener) {
        return state.watch(listener);
    }

    @Override
    public Subscription watchWithContents(StateListener listener) {
        return state.watchWithContents(listener);
    }

    @Override
    public List<MemberFact> liveFacts(String prefix) {
        return state.liveFacts(prefix);
    }

    @Override
    public Subscription watchLiveFacts(String prefix, Consumer<List<MemberFact>> listener) {
        return state.watchLiveFacts(prefix, listener);
    }

    @Override
    public CompletableFuture<Void> caughtUp() {
        return state.caughtUp();
    }

    @Override
    public CompletableFuture<Void> caughtUp(String member) {
        return state.caughtUp(member);
    }

    @Override
    public StateBackup backup() {
        return state.backup();
    }

    @Override
    public Propagation propagation() {
        return state.propagation();
    }

    @Override
    public StateConfig config() {
        return state.config();
    }

    @Override
    public CompletableFuture<List<QuarantinedEntry>> quarantine() {
        return state.quarantine();
    }

    @Override
    public Map<String, String> stats() {
        return state.stats();
    }
}
