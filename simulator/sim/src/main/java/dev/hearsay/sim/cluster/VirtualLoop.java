package dev.hearsay.sim.cluster;

import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.WorkBudget.Work;
import dev.hearsay.core.membership.Call;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.NodeHost;
import dev.hearsay.node.runtime.CallQueue;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.node.runtime.Figures;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.PendingJoins;
import dev.hearsay.node.runtime.PublishedView;
import dev.hearsay.node.runtime.SeedAnswer;
import dev.hearsay.node.runtime.Traffic;
import dev.hearsay.node.runtime.ViewPublisher;
import dev.hearsay.node.runtime.WatchedTable;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Timeline;
import dev.hearsay.wire.DropCounters;
import dev.hearsay.wire.WireConfig;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One node's loop in virtual time. Posted tasks run at the same moment, in order. */
final class VirtualLoop implements NodeLoop {
    private final VirtualProcess process;
    private final ConditionList conditions;
    private final CallQueue calls;
    private final NodeHost host;
    private final WatchedTable table;
    private final PendingJoins joins = new PendingJoins();
    private final ViewPublisher publisher;
    private final long packetsBefore;
    private final long bytesBefore;
    private final long receivedBefore;
    private final long bytesReceivedBefore;
    private WireConfig wire;
    private boolean stopped;

    VirtualLoop(VirtualProcess process, NodeHost host, WatchedTable table, DropCounters drops, WireConfig wire) {
        SimNode node = process.node();
        this.process = process;
        this.conditions = new ConditionList(process.node().name(), this::nanoTime);
        this.calls = new Calls();
        this.host = host;
        this.table = table;
        this.publisher =
                new ViewPublisher(table, joins, host::onEvents, () -> Figures.of(node.core(), drops, traffic()));
        this.wire = wire;
        this.packetsBefore = node.packetsSent();
        this.bytesBefore = node.bytesSent();
        this.receivedBefore = node.packetsReceived();
        this.bytesReceivedBefore = node.bytesReceived();
    }

    // ---- what the simulation tells

    /** Takes an event that the node emits during a turn. */
    void emitted(Event event) {
        process.onLoop(() -> take(event));
    }

    private void take(Event event) {
        if (event instanceof Event.SeedFailed failed && failed.detail().equals(Timeline.UNANSWERED)) {
            joins.failsAs(failed.join(), SeedAnswer.STALLED);
        } else if (event instanceof Event.SeedJoined joined) {
            inspect(joined.join(), process.timeline().reply(process.node()));
        }
        if (!host.onState(event)) {
            publisher.add(event);
        }
    }

    private void inspect(long join, Timeline.@Nullable Reply reply) {
        if (reply != null && reply.own()) {
            joins.reachedSelf(join);
        } else if (reply != null) {
            joins.inspect(join, process.node().core().self(), reply.message());
        }
    }

    /** Discards the events of the node's start, which only say that it has joined itself. */
    void begun() {
        publisher.discardEvents();
    }

    /** Ends a turn. */
    void acted() {
        if (!stopped) {
            process.onLoop(() -> {
                host.onTurnEnd();
                publish();
            });
        }
    }

    /** Stops the loop of a killed process. */
    void killed() {
        if (!stopped) {
            stopped = true;
            host.onStopped(null);
        }
    }

    // ---- what the node's cluster asks

    @Override
    public void execute(Runnable action) {
        calls.execute(action);
    }

    @Override
    public void submit(Runnable call) {
        if (calls.isIdle() && !process.node().isSlow()) {
            execute(call);
        } else {
            calls.submit(call);
        }
    }

    @Override
    public boolean isOwnThread() {
        return process.isOnLoop();
    }

    /** On a slow machine, each call takes as long as an input. All threads of the application count as one. */
    private final class Calls extends CallQueue {
        Calls() {
            super(0, VirtualLoop.this.nanoTime());
        }

        @Override
        protected void post(Runnable task) {
            process.later(0, () -> process.onLoop(task));
        }

        @Override
        protected void afterReading(Runnable task) {
            process.timeline().charge(process.node(), task);
        }

        @Override
        protected void runGuarded(Runnable action) {
            process.run(action);
        }

        @Override
        protected long nanoTime() {
            return VirtualLoop.this.nanoTime();
        }

        @Override
        protected Object thread() {
            return process.isOnLoop();
        }
    }

    @Override
    public Runnable schedule(Runnable action, long delayNanos) {
        boolean[] cancelled = new boolean[1];
        Runnable unlessCancelled = () -> {
            if (!cancelled[0]) {
                process.onLoop(action);
            }
        };
        process.later(delayNanos, () -> {
            if (!cancelled[0]) {
                process.timeline().afterReading(process.node(), () -> process.run(unlessCancelled));
            }
        });
        return () -> cancelled[0] = true;
    }

    @Override
    public long nanoTime() {
        return process.nanos();
    }

    @Override
    public long wallMillis() {
        return process.timeline().wallMillis(process.node());
    }

    @Override
    public <T> CompletableFuture<T> promise() {
        return process.newFuture();
    }

    @Override
    public boolean affords(Work work) {
        return !stopped && process.node().core().affords(work, nanoTime());
    }

    @Override
    public boolean stopped() {
        return stopped;
    }

    @Override
    public void turn(Input input) {
        if (!stopped) {
            process.timeline().act(process.node(), input::apply);
        }
    }

    @Override
    public @Nullable Member member(String name) {
        return table.find(name);
    }

    @Override
    public void publish() {
        if (process.node().isUp()) {
            publisher.renewView(process.node().core().self(), nanoTime());
        }
        publisher.deliverEvents();
    }

    @Override
    public void say(Event event) {
        publisher.add(event);
        publish();
    }

    @Override
    public long join(Address seed, Call call, boolean replay, Consumer<PendingJoins.Outcome> onDone) {
        long join = joins.begin(onDone);
        turn((node, now, out) -> node.join(join, seed, call, replay, out));
        return join;
    }

    @Override
    public long rejoin(Address address, boolean replay, Consumer<PendingJoins.Outcome> onDone) {
        long join = joins.begin(onDone);
        turn((node, now, out) -> node.rejoin(join, address, replay, out));
        return join;
    }

    @Override
    public ConditionList conditions() {
        return conditions;
    }

    @Override
    public boolean awaitsJoinReply(Address seed) {
        return process.timeline().awaitsJoinReply(process.node(), seed);
    }

    @Override
    public void abandonJoin(long join) {
        joins.abandon(join);
    }

    @Override
    public void stop(@Nullable Throwable cause) {
        if (!stopped) {
            stopped = true;
            process.close();
            host.onStopped(cause);
        }
    }

    @Override
    public PublishedView snapshot() {
        return publisher.view();
    }

    @Override
    public WireConfig wire() {
        return wire;
    }

    @Override
    public void wire(UnaryOperator<WireConfig> change) {
        wire = NodeLoop.changed(wire, change);
    }

    /** Returns the traffic that the simulation counts. Other kinds are 0. */
    private Traffic traffic() {
        SimNode node = process.node();
        Traffic traffic = new Traffic();
        traffic.add(Traffic.Kind.PACKETS_OUT, node.packetsSent() - packetsBefore);
        traffic.add(Traffic.Kind.BYTES_OUT, node.bytesSent() - bytesBefore);
        traffic.add(Traffic.Kind.PACKETS_IN, node.packetsReceived() - receivedBefore);
        traffic.add(Traffic.Kind.BYTES_IN, node.bytesReceived() - bytesReceivedBefore);
        return traffic;
    }
}
