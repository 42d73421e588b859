package dev.hearsay.lab.spread;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Event;
import dev.hearsay.core.LocalHealth;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Prng;
import dev.hearsay.core.StreamFailure;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.Timer;
import dev.hearsay.core.membership.AdmissionCheck;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.SummedTable;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateConfig.Mode;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.StateVitals;
import dev.hearsay.core.state.Write;
import dev.hearsay.lab.spread.SpreadListener.Standing;
import dev.hearsay.wire.MemberlistSizes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Spreads one entry of the shared state with the production code. {@link EntrySpread} starts it. */
public final class EntryRun extends SpreadRun {
    private static final long WALL_START_MILLIS = 1_700_000_000_000L;
    private static final String MAP = "map";
    private static final Bytes KEY = Bytes.of("rumor".getBytes(StandardCharsets.UTF_8));

    private final EntrySpread settings;
    private final RememberedTable table;
    private final MemberlistSizes sizes = new MemberlistSizes();

    // All nodes together have one of each: 600 bytes of counters alone would be a good part of what a node takes.
    private final Counters counters = new Counters();
    private final SummedTable members;
    private final LocalHealth health;

    private final Out out = new Out();

    /** A request over a stream, or the reply to it. */
    private record OnStream(long stream, StateFrame frame, boolean reply) {}

    /** The timeout of a stream's request. */
    private record StreamLimit(long stream) {}

    // By node.
    private final @Nullable SharedState[] states;
    private final boolean[] busy;
    private int working;

    EntryRun(EntrySpread settings, SpreadListener listener) {
        super(settings.seed, settings.nodes, settings.network.latency(), settings.network.loss(), listener);
        this.settings = settings;
        table = new RememberedTable(settings.nodes);
        members = new SummedTable(table);
        health = new LocalHealth(settings.config, counters);
        states = new @Nullable SharedState[settings.nodes];
        busy = new boolean[settings.nodes];
    }

    /** Starts all processes, and has node 0 write the entry. */
    void write() {
        beginAll();
        out.node = 0;
        out.source = SpreadListener.NOBODY;
        Bytes value = Bytes.of(new byte[settings.entryBytes]);
        state(0).write(new Write.MapPut(MAP, KEY, value, 0), now(), out);
        look(0);
    }

    @Override
    void begin(int node) {
        long seed = Prng.mix(settings.seed * 31 + node) + starts(node);
        NodeContext context = new NodeContext(
                table.at(node).name(),
                settings.config,
                members,
                sizes,
                (member, ability) -> true,
                AdmissionCheck.ANYBODY,
                health,
                counters,
                new Prng(Prng.mix(seed + 3)));
        SharedState state = new SharedState(context, settings.state);
        states[node] = state;
        state.onClock(WALL_START_MILLIS + now() / 1_000_000, now());
        out.node = node;
        state.start(now(), out);
    }

    @Override
    void end(int node) {
        states[node] = null;
        busy(node, false);
    }

    @Override
    int digest(Object what) {
        if (what instanceof OnStream on) {
            return FrameDigest.of(on.frame());
        }
        return what instanceof StateFrame frame
                ? FrameDigest.of(frame)
                : what instanceof Timer.StateRound round ? round.number() : 0;
    }

    @Override
    void take(int node, int source, Object what) {
        SharedState state = state(node);
        long now = now();
        out.node = node;
        out.source = source;
        switch (what) {
            case StateFrame frame -> state.onPacket(table.at(source).address(), frame, now, out);
            case OnStream on -> {
                if (on.reply()) {
                    state.onReply(on.stream(), on.frame(), now, out);
                } else {
                    state.onRequest(on.stream(), on.frame(), now, out);
                }
            }
            case StreamLimit limit -> state.onStreamFailed(limit.stream(), StreamFailure.TIMEOUT, now, out);
            case Timer.StateRound round -> state.onRound(round, now, out);
            default -> state.onExchangeTick(now, out);
        }
        look(node);
    }

    private SharedState state(int node) {
        SharedState state = states[node];
        if (state == null) {
            throw new IllegalStateException("node " + node + " is down");
        }
        return state;
    }

    /** Updates the node's {@link Standing} after an input. */
    private void look(int node) {
        StateVitals vitals = state(node).vitals();
        busy(node, vitals.telling() > 0 || vitals.wanted() > 0);
        Standing standing = vitals.telling() > 0 ? Standing.TELLS : Standing.QUIET;
        stands(node, vitals.live() == 0 ? Standing.HAS_NOT : standing, out.source);
    }

    private void busy(int node, boolean works) {
        if (busy[node] != works) {
            busy[node] = works;
            working += works ? 1 : -1;
        }
    }

    @Override
    boolean works() {
        return working > 0;
    }

    @Override
    boolean idles(Duration patience) {
        boolean pushed = settings.state.mode() == Mode.PUSH || settings.state.mode() == Mode.PUSH_THEN_PULL;
        return pushed && settings.state.exchangeNanos() > patience.toNanos();
    }

    /** Turns a node's output into events of the simulation. */
    private final class Out implements Outbox {
        private int node;
        private int source;

        @Override
        public void send(Address to, Message message) {
            if (!(message instanceof Message.State state)) {
                throw new IllegalStateException("a node that only shares state sends something else: " + message);
            }
            StateFrame frame = state.frame();
            boolean entry =
                    frame instanceof StateFrame.News news && !news.entries().isEmpty();
            EntryRun.this.send(node, table.indexOf(to), frame, sizes.packet(message), entry);
        }

        @Override
        public void schedule(long delayNanos, Timer timer) {
            EntryRun.this.schedule(node, (double) delayNanos, timer);
        }

        @Override
        public void emit(Event event) {
            // What has become of the entry is seen after each input.
        }

        @Override
        public void open(long stream, Address to, StreamMessage request) {
            stream(table.indexOf(to), new OnStream(stream, frame(request), false), request, 3);
            EntryRun.this.schedule(node, (double) settings.config.streamTimeoutNanos(), new StreamLimit(stream));
        }

        /** Replies to the sender of the request that is being handled. */
        @Override
        public void reply(long stream, StreamMessage reply) {
            stream(source, new OnStream(stream, frame(reply), true), reply, 1);
        }

        private void stream(int to, OnStream what, StreamMessage message, int legs) {
            boolean entry = what.frame() instanceof StateFrame.Chunk chunk
                    && !chunk.entries().isEmpty();
            EntryRun.this.stream(node, to, what, sizes.of(message), legs, entry);
        }

        private static StateFrame frame(StreamMessage message) {
            if (message instanceof StreamMessage.StateExchange exchange) {
                return exchange.frame();
            }
            throw new IllegalStateException("a node that only shares state sends something else: " + message);
        }

        @Override
        public void close(long stream) {
            throw new IllegalStateException("stream " + stream + " was never opened");
        }
    }
}
