package dev.hearsay.sim.cluster;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.JoinResult;
import dev.hearsay.api.QueryListener;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.QueryResult;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.Node;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.membership.DenseMemberTable;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.NodeCluster;
import dev.hearsay.node.NodeHost;
import dev.hearsay.node.feature.NodeSetup;
import dev.hearsay.node.join.Seed;
import dev.hearsay.node.link.Connection;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.WatchedTable;
import dev.hearsay.node.service.CheckRunner;
import dev.hearsay.node.state.store.StateStore;
import dev.hearsay.sim.SimNode;
import dev.hearsay.wire.AnnouncementTable;
import dev.hearsay.wire.DropCounters;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A node in virtual time, as its application sees it. Calls to it are recorded in the trace. */
final class VirtualCluster extends NodeCluster<VirtualLoop> {
    private final VirtualProcess process;
    private final Function<String, List<Address>> names;
    private final WatchedTable table;

    private boolean begun;

    /**
     * Creates the node of a process that is about to start.
     *
     * @param names the addresses of a host name; empty if there is no such name
     */
    static VirtualCluster start(
            VirtualProcess process, FixtureSettings settings, Function<String, List<Address>> names) {
        DropCounters drops = new DropCounters();
        WatchedTable table = new WatchedTable(new AnnouncementTable(
                new DenseMemberTable(settings.seed()), settings.wire().serf(), drops));
        return new VirtualCluster(process, settings, names, table, drops);
    }

    private VirtualCluster(
            VirtualProcess process,
            FixtureSettings settings,
            Function<String, List<Address>> names,
            WatchedTable table,
            DropCounters drops) {
        super(setup(process, settings), new Parts<>() {
            @Override
            public VirtualLoop driver(NodeHost host) {
                return new VirtualLoop(process, host, table, drops, settings.wire());
            }

            @Override
            public @Nullable StateStore store() {
                VirtualStore store = process.machine().store;
                return store == null ? null : store.openedBy(process);
            }
        });
        this.process = process;
        this.names = names;
        this.table = table;
    }

    private static NodeSetup setup(VirtualProcess process, FixtureSettings settings) {
        SimNode node = process.node();
        var callbacks = process.callbacks();
        return new NodeSetup(
                node.name(),
                node.address().port(),
                settings.config(),
                settings.serf(),
                settings.state().apply(node.index()),
                StateConfig.DEFAULTS,
                settings.messages(),
                null,
                settings.voters().apply(node.index()),
                "",
                false,
                settings.capabilities().apply(node.index()),
                settings.bindsNames().test(node.index()),
                false,
                null,
                callbacks,
                callbacks.following());
    }

    MemberTable table() {
        return table;
    }

    VirtualProcess process() {
        return process;
    }

    // ---- what the simulation tells

    void onEvent(Event event) {
        driver.emitted(event);
    }

    /** Gives the node its clock and what its store has, before it starts. */
    void prepare(Node node, long now, Outbox out) {
        shared.begin(node.state(), now, out);
    }

    void onActed() {
        if (!begun) {
            driver.begun();
            begun = true;
        }
        driver.acted();
    }

    /** Reports a refused call, as a member with sockets does. */
    void onWrongKey(Address from) {
        driver.conditions()
                .observe(
                        ConditionKind.KEY_MISMATCH,
                        "dropped a stream from " + from,
                        "the keys differ, so compare the keys of both sides");
    }

    /** Tells the node that the machine's wall clock has been set. */
    void onClockSet() {
        driver.command(() -> driver.turn((node, now, out) -> node.state().onClock(driver.wallMillis(), now)));
    }

    void killed() {
        driver.killed();
    }

    Connection.Listener accept(Connection connection) {
        return context().links().accept(connection);
    }

    // ---- what differs from sockets

    @Override
    protected Connection dial(Address to, Connection.Listener listener) {
        return VirtualConnection.dial(process, to, listener);
    }

    @Override
    protected CompletableFuture<List<Address>> resolve(Seed seed) {
        byte[] literal = seed.literal();
        if (literal != null) {
            return CompletableFuture.completedFuture(List.of(Address.of(literal, seed.port())));
        }
        if (process.machine().lookupsFail) {
            return CompletableFuture.failedFuture(Seed.Unresolved.lookupFailed(seed, "the DNS server does not answer"));
        }
        List<Address> known = names.apply(seed.host());
        return known.isEmpty()
                ? CompletableFuture.failedFuture(new Seed.Unresolved(seed, "unknown host"))
                : CompletableFuture.completedFuture(known);
    }

    @Override
    protected Runnable callSeedSource(Runnable call) {
        process.later(process.machine().seedSourceDelayNanos, call);
        return () -> {};
    }

    @Override
    protected CheckRunner checkRunner() {
        return (target, timeout) -> CompletableFuture.completedFuture(
                new CheckRunner.Result(HealthStatus.PASSING, target.type() + " checks are not run in virtual time"));
    }

    @Override
    protected void onLeave() {
        process.timeline().leaving(process.node());
    }

    // ---- what the trace tells

    private void note(String what) {
        process.enter();
        if (process.alive()) {
            process.timeline().note(process.node(), what);
        }
    }

    @Override
    public CompletableFuture<JoinResult> join(Collection<String> seeds, boolean replay) {
        CompletableFuture<JoinResult> result = super.join(seeds, replay);
        note("join " + String.join(" ", seeds));
        return result;
    }

    @Override
    public <Q, R> CompletableFuture<R> request(String member, RequestType<Q, R> type, Q payload) {
        note("request " + requireNonNull(type, "type is null").name() + " to " + member);
        return super.request(member, type, payload);
    }

    @Override
    public <Q> CompletableFuture<Void> send(String member, RequestType<Q, ?> type, Q payload) {
        note("send " + requireNonNull(type, "type is null").name() + " to " + member);
        return super.send(member, type, payload);
    }

    @Override
    public Subscription listen(Listener listener) {
        process.enter();
        return super.listen(listener);
    }

    @Override
    public CompletableFuture<Void> tags(Map<String, String> tags) {
        note("tags " + new TreeMap<>(requireNonNull(tags, "tags is null")));
        return super.tags(tags);
    }

    @Override
    public CompletableFuture<Void> leave() {
        note("leave");
        return super.leave();
    }

    @Override
    public CompletableFuture<Boolean> forceLeave(String name, boolean prune) {
        note("force-leave " + name);
        return super.forceLeave(name, prune);
    }

    @Override
    public CompletableFuture<Void> event(String name, byte[] payload, boolean coalesce) {
        note("event " + name);
        return super.event(name, payload, coalesce);
    }

    @Override
    public CompletableFuture<QueryResult> query(QueryRequest request, QueryListener listener) {
        note("query " + requireNonNull(request, "request is null").name());
        return super.query(request, listener);
    }
}
