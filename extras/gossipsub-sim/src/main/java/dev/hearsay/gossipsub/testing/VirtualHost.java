package dev.hearsay.gossipsub.testing;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerException;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.node.Host;
import dev.hearsay.gossipsub.node.HostSettings;
import dev.hearsay.gossipsub.node.Reply;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.wire.Call;
import dev.hearsay.gossipsub.wire.LocalPeer;
import dev.hearsay.gossipsub.wire.PlainConnection;
import dev.hearsay.gossipsub.wire.Session;
import dev.hearsay.sim.cluster.VirtualFuture;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The driver of one peer in virtual time. It runs the sessions that sockets run, and delays their bytes. */
final class VirtualHost implements Host {
    /** The virtual clock starts on 1 January 2030. */
    private static final long EPOCH_NANOS = TimeUnit.SECONDS.toNanos(1_893_456_000L);

    /** A worker starts after a random delay up to this, so that seeds try different orders. */
    private static final long WORKER_DELAY_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

    private static final int FIRST_FREE_PORT = 32_768;
    private static final String UNKNOWN_NAME = "the name is unknown";

    final PeerId id;
    private final VirtualNetwork network;
    private final HostSettings settings;
    private final int machine;
    private final Multiaddr ownAddress;
    private final List<Multiaddr> bound = new ArrayList<>();
    private final LocalPeer local;
    private final Map<PeerId, End> connections = new LinkedHashMap<>();
    private @Nullable Events events;
    private boolean closed;

    /** Without an IP address, the host gets one of its own. */
    VirtualHost(VirtualNetwork network, HostSettings settings, @Nullable String sharedIp) {
        this.network = network;
        this.settings = settings;
        id = settings.identity().peerId();
        machine = network.newMachine();
        String ip = "10." + (machine >> 16) + "." + (machine >> 8 & 0xFF) + "." + (machine & 0xFF);
        ownAddress = VirtualNetwork.address(sharedIp == null ? ip : sharedIp, FIRST_FREE_PORT);
        settings.listen().forEach(this::bind);
        bound.forEach(address -> network.listeners.put(address, this));
        local = new LocalPeer(settings, addresses(), epochNanos(), network.random::nextLong);
    }

    private void bind(Multiaddr wanted) {
        Multiaddr address = wanted.isWildcard() ? ownAddress.withPort(wanted.port()) : wanted;
        if (wanted.port() == 0) {
            address = address.withPort(FIRST_FREE_PORT);
            while (isTaken(address)) {
                address = address.withPort(address.port() + 1);
            }
        } else if (isTaken(address)) {
            throw new PeerException(
                    "cannot listen on " + wanted + ": the address is already in use", null, false, true);
        }
        bound.add(address);
    }

    private boolean isTaken(Multiaddr address) {
        return network.listeners.containsKey(address) || bound.contains(address);
    }

    @Override
    public void start(Events events) {
        this.events = events;
        tick();
    }

    private void tick() {
        schedule(TimeUnit.SECONDS.toNanos(1), this::tick);
        List.copyOf(connections.values()).forEach(End::tick);
    }

    /** Resets or closes each neighbor's GossipSub stream, and keeps the connections. */
    void endStreams(boolean reset) {
        connections.values().forEach(end -> end.connection.endInbound(reset));
    }

    @Override
    public List<Multiaddr> addresses() {
        return settings.announce().isEmpty() ? List.copyOf(bound) : settings.announce();
    }

    @Override
    public void execute(Runnable task) {
        schedule(0, task);
    }

    @Override
    public boolean inLoop() {
        return true;
    }

    @Override
    public Executor workers() {
        return task -> network.after(network.random.delayBelow(WORKER_DELAY_NANOS), task);
    }

    @Override
    public <T> CompletableFuture<T> future() {
        return new VirtualFuture<>();
    }

    @Override
    public long now() {
        return network.now();
    }

    @Override
    public long epochNanos() {
        return EPOCH_NANOS + network.now();
    }

    @Override
    public long randomSeed() {
        return network.random.nextLong();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        network.after(delayNanos, () -> {
            if (!closed) {
                task.run();
            }
        });
    }

    @Override
    public void dial(Multiaddr address, Reply<PeerId> reply) {
        List<Multiaddr> places = network.resolve(address);
        Multiaddr place = places.stream()
                .filter(network.listeners::containsKey)
                .findFirst()
                .orElse(address);
        VirtualHost other = network.listeners.get(place);
        schedule(2 * network.latency(machine, other == null ? 0 : other.machine), () -> {
            PeerId wanted = address.peerId().orElse(null);
            if (wanted != null && isOpen(wanted)) {
                reply.done(wanted);
            } else if (other == null || other.closed) {
                reply.failed(places.isEmpty() ? UNKNOWN_NAME : "connection refused");
            } else if (wanted != null && !wanted.equals(other.id)) {
                reply.failed("the peer there is " + other.id + ", not " + wanted);
            } else if (other.id.equals(id)) {
                reply.failed("that is this peer itself");
            } else if (isOpen(other.id) || connect(other, place)) {
                reply.done(other.id);
            } else {
                reply.failed("there are too many connections");
            }
        });
    }

    @Override
    public void resolve(Multiaddr name, Reply<List<Multiaddr>> reply) {
        answer(network.resolve(name), reply);
    }

    @Override
    public void lookUpText(String name, Reply<List<String>> reply) {
        answer(network.names.getOrDefault(name, List.of()), reply);
    }

    private <T> void answer(List<T> records, Reply<List<T>> reply) {
        schedule(
                network.latency(machine, 0),
                records.isEmpty() ? () -> reply.failed(UNKNOWN_NAME) : () -> reply.done(records));
    }

    private boolean isOpen(PeerId peer) {
        return connections.containsKey(peer);
    }

    private boolean connect(VirtualHost other, Multiaddr place) {
        endStale(other.id);
        other.endStale(id);
        Multiaddr source = place.isLoopback() ? place.withPort(FIRST_FREE_PORT) : ownAddress;
        if (connections.size() >= settings.maxConnections() || !other.admits(source)) {
            return false;
        }
        End near = new End(other, place, true);
        End far = other.new End(this, source, false);
        near.far = far;
        far.far = near;
        near.begin();
        far.begin();
        return true;
    }

    private boolean admits(Multiaddr source) {
        List<End> inbound =
                connections.values().stream().filter(end -> !end.outbound).toList();
        boolean admitted = settings.hasInboundRoom(connections.size(), inbound.size())
                && !settings.perAddress().isCrowded(source, inbound.stream().map(end -> end.remote.network()));
        if (!admitted) {
            events().dropped(null, DropReason.CONNECTION_LIMIT);
        }
        return admitted;
    }

    /** Ends a connection of which the other side has let go, before news of that has arrived. */
    private void endStale(PeerId peer) {
        End stale = connections.get(peer);
        if (stale != null) {
            stale.end("the peer closed the connection");
        }
    }

    @Override
    public void disconnect(PeerId peer, String reason) {
        End end = connections.get(peer);
        if (end != null) {
            execute(() -> end.abort(reason));
        }
    }

    @Override
    public boolean send(PeerId peer, Rpc rpc) {
        End end = connections.get(peer);
        return end != null && end.session.send(rpc);
    }

    @Override
    public boolean send(PeerId peer, MessageId id, Rpc.Message message, @Nullable Reply<Void> written) {
        End end = connections.get(peer);
        return end != null && end.session.send(id, message, written);
    }

    @Override
    public void cancel(PeerId peer, String topic, MessageId id) {
        End end = connections.get(peer);
        if (end != null) {
            end.session.cancel(topic, id);
        }
    }

    @Override
    public void serve(String protocol) {
        local.serve(protocol);
    }

    @Override
    public void request(PeerId peer, String protocol, Bytes body, long timeoutNanos, Reply<Bytes> reply) {
        End end = connections.get(peer);
        Call call = end == null ? null : end.session.request(protocol, body, reply);
        if (call == null) {
            execute(() -> reply.failed(
                    Verdict.NOT_NOW, end == null ? "it is not connected" : "too many requests wait for that peer"));
        } else {
            schedule(timeoutNanos, () -> call.fail("no answer came in time"));
        }
    }

    @Override
    public void ping(PeerId peer, Reply<Long> reply) {
        End end = connections.get(peer);
        if (end == null) {
            execute(() -> reply.failed("it is not connected"));
        } else {
            end.session.ping(Reply.of(echo -> reply.done(2 * end.latency), reply::failed));
        }
    }

    @Override
    public void pauseReading(boolean paused) {
        local.pause(paused);
        if (!paused) {
            execute(() -> {
                List<End> ends = new ArrayList<>(connections.values());
                Collections.rotate(ends, network.random.below(ends.size() + 1));
                ends.forEach(end -> end.session.resume());
            });
        }
    }

    @Override
    public void close() {
        closed = true;
        bound.forEach(address -> network.listeners.remove(address, this));
        connections.values().forEach(End::hangUp);
        connections.clear();
    }

    private Events events() {
        return requireNonNull(events, "the host has not been started");
    }

    /** This host's end of a connection. */
    private final class End {
        final VirtualHost other;
        final boolean outbound;
        final long latency;
        final Multiaddr remote;
        final PlainConnection connection;
        final Session session;
        End far = this;
        private boolean flushing;

        End(VirtualHost other, Multiaddr remote, boolean outbound) {
            this.other = other;
            this.remote = remote;
            this.outbound = outbound;
            latency = network.latency(machine, other.machine);
            connection = new PlainConnection(local, other.id, remote, outbound, this::flushSoon, events());
            session = connection.session();
        }

        void begin() {
            connections.put(other.id, this);
            connection.start();
            events().connected(other.id, remote, outbound);
        }

        void tick() {
            try {
                connection.tick(now());
            } catch (IOException e) {
                abort(String.valueOf(e.getMessage()));
            }
        }

        void abort(String cause) {
            if (connections.get(other.id) == this) {
                hangUp();
                end(cause);
            }
        }

        /** Tells the other side, after all that its windows have room for. */
        void hangUp() {
            flush();
            far.whileOpen(latency, () -> {
                far.session.readRest();
                far.end("the peer closed the connection");
            });
        }

        void end(String cause) {
            if (connections.remove(other.id, this)) {
                connection.close(cause);
                events().disconnected(other.id, cause);
            }
        }

        private void flushSoon() {
            if (!flushing) {
                flushing = true;
                whileOpen(0, this::flush);
            }
        }

        private void flush() {
            flushing = false;
            byte[] bytes = connection.output();
            if (bytes.length > 0) {
                far.whileOpen(latency, () -> far.receive(bytes));
            }
            session.takeSent().forEach(reply -> reply.done(null));
        }

        private void receive(byte[] bytes) {
            try {
                connection.receive(bytes);
            } catch (IOException e) {
                abort(String.valueOf(e.getMessage()));
            }
        }

        private void whileOpen(long delayNanos, Runnable action) {
            schedule(delayNanos, () -> {
                if (connections.get(other.id) == this) {
                    action.run();
                }
            });
        }
    }
}
