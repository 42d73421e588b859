package dev.hearsay.node.state;

import static java.util.Objects.requireNonNull;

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
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.Quarantine;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.CallLimiter;
import dev.hearsay.node.state.confirm.Confirmation;
import dev.hearsay.node.state.confirm.Quorum;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The shared state as an application sees it. Each view has its own quorum, for which its writes wait. Any thread. */
public final class NodeState implements State, Feature {
    private static final String FIGURES = "hearsay.state_";

    private final FeatureContext context;
    private final NodeSharedState state;
    private final Supplier<Map<String, String>> nodeStats;
    private final AtomicBoolean importing;
    private final Quorum.Others quorum;
    private final Duration writeTimeout;
    private final StateWriter writer;

    /** A fact ends with its process, so it needs a copy only if the application asks for one. */
    private final StateWriter factWriter;

    /** Makes the view whose writes wait for a second copy. The supplier gives the figures of the whole node. */
    public NodeState(FeatureContext context, Supplier<Map<String, String>> nodeStats) {
        this.context = context;
        this.state = context.feature(NodeSharedState.class);
        this.nodeStats = nodeStats;
        this.importing = new AtomicBoolean();
        this.quorum = new Quorum.Others(0, false);
        this.writeTimeout = CONFIRM_TIMEOUT;
        this.writer = state.writer(Confirmation.SECOND_COPY);
        this.factWriter = state.writer();
    }

    private NodeState(NodeState from, Quorum.Others quorum, Confirmation confirmation) {
        this.context = from.context;
        this.state = from.state;
        this.nodeStats = from.nodeStats;
        this.importing = from.importing;
        this.quorum = quorum;
        this.writeTimeout = confirmation.timeout();
        this.writer = quorum.copies() == 0 && !quorum.all() ? state.writer() : state.writer(confirmation);
        this.factWriter = writer;
    }

    private State confirmed(Quorum.Others by, Duration timeout) {
        return new NodeState(this, by, new Confirmation(by, timeout));
    }

    @Override
    public State confirmedBy(int members) {
        return confirmedBy(members, writeTimeout);
    }

    @Override
    public State confirmedBy(int members, Duration timeout) {
        // Zero asks for unconfirmed writes.
        boolean all = members > 0 && quorum.all();
        return confirmed(new Quorum.Others(members, all), timeout);
    }

    @Override
    public State confirmedByAll() {
        return confirmedByAll(writeTimeout);
    }

    @Override
    public State confirmedByAll(Duration timeout) {
        return confirmed(new Quorum.Others(quorum.copies(), true), timeout);
    }

    @Override
    public CompletableFuture<Void> fact(String key, byte[] value) {
        return factWriter.fact(key, value);
    }

    @Override
    public CompletableFuture<Void> removeFact(String key) {
        return factWriter.removeFact(key);
    }

    @Override
    public <V> MemberValue<V> memberValue(String key, Codec<V> codec) {
        return new SharedTypes.TypedFact<>(state, factWriter, key, codec);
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
        return state.view();
    }

    @Override
    public Subscription watch(StateListener listener) {
        requireNonNull(listener, "listener is null");
        return state.watchers().add(change -> true, listener);
    }

    @Override
    public Subscription watchWithContents(StateListener listener) {
        requireNonNull(listener, "listener is null");
        return state.watchers().addWithContents(listener);
    }

    @Override
    public List<MemberFact> liveFacts(String prefix) {
        return state.liveFacts(LiveFacts.Keys.startingWith(prefix));
    }

    @Override
    public Subscription watchLiveFacts(String prefix, Consumer<List<MemberFact>> listener) {
        return state.facts().watch(LiveFacts.Keys.startingWith(prefix), requireNonNull(listener, "listener is null"));
    }

    @Override
    public CompletableFuture<Void> caughtUp() {
        return admit(() -> untilReadable(state.caughtUp()));
    }

    @Override
    public CompletableFuture<Void> caughtUp(String member) {
        requireNonNull(member, "member is null");
        return admit(() -> untilReadable(state.caughtUp(member)));
    }

    /** The caller reads next, and a member has caught up a moment before it is ready. */
    private CompletableFuture<Void> untilReadable(CompletableFuture<Void> caughtUp) {
        return state.isReadable()
                ? caughtUp
                : state.<@Nullable Void>onceReadable(
                        caughtUp, context.promises().make(failure -> caughtUp.cancel(false)), () -> null);
    }

    /** Only the application's waits can be refused. The node's own fetches must go on during a flood. */
    private CompletableFuture<Void> admit(Supplier<CompletableFuture<Void>> wait) {
        return context.promises()
                .admit(CallLimiter.Kind.WAIT, 0, wait, reason -> new HearsayStateException(Verdict.NOT_NOW, reason));
    }

    @Override
    public StateBackup backup() {
        return new NodeBackup(context, state, writer, this::stats, importing, false, false);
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
        return context.promises()
                .ask((node, now) -> node.state().quarantine().kept().stream()
                        .map(NodeState::shown)
                        .toList());
    }

    private static QuarantinedEntry shown(Quarantine.Quarantined what) {
        Entry entry = what.entry();
        return new QuarantinedEntry(
                StateKind.text(entry.id().kind()),
                entry.id().collection(),
                entry.id().key(),
                Instant.ofEpochMilli(HybridClock.millis(entry.time())),
                what.reason().text());
    }

    @Override
    public Map<String, String> stats() {
        Map<String, String> figures = new TreeMap<>();
        nodeStats.get().forEach((name, value) -> {
            if (name.startsWith(FIGURES)) {
                figures.put(name.substring(FIGURES.length()), value);
            }
        });
        return figures;
    }
}
