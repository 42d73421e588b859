package dev.hearsay.gossipsub.testing;

import static java.util.Objects.requireNonNull;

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
import dev.hearsay.gossipsub.router.Version;
import dev.hearsay.gossipsub.wire.PeerRecord;
import dev.hearsay.gossipsub.wire.RpcCodec;
import dev.hearsay.sim.cluster.VirtualFuture;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The driver of one peer in virtual time. RPCs cross as values, after the latency of their link. */
final class VirtualHost implements Host {
    /** The virtual clock starts on 1 January 2030. */
    private static final long EPOCH_NANOS = TimeUnit.SECONDS.toNanos(1_893_456_000L);

    /** A worker starts after a random delay up to this, so that seeds try different orders. */
    private static final long WORKER_DELAY_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

    private static final int FIRST_FREE_PORT = 32_768;

    final PeerId id;
    private final VirtualNetwork network;
    private final HostSettings settings;
    private final int machine;
    private final Multiaddr ownAddress;
    private final List<Multiaddr> bound = new ArrayList<>();
    private final Bytes record;
    private final Map<PeerId, End> connections = new LinkedHashMap<>();
    private final List<String> protocols =
            new ArrayList<>(List.of("/ipfs/id/1.0.0", "/ipfs/ping/1.0.0", Version.V1_2.protocol()));
    private final ArrayDeque<Runnable> unread = new ArrayDeque<>();
    private @Nullable Events events;
    private boolean paused;
    private boolean closed;

    VirtualHost(VirtualNetwork network, HostSettings settings) {
        this.network = network;
        this.settings = settings;
        id = settings.identity().peerId();
        machine = network.newMachine();
        String ip = "10." + (machine >> 16) + "." + (machine >> 8 & 0xFF) + "." + (machine & 0xFF);
        ownAddress = Multiaddr.parse("/ip4/" + ip + "/tcp/" + FIRST_FREE_PORT);
        settings.listen().forEach(this::bind);
        bound.forEach(address -> network.listeners.put(address, this));
        record = new PeerRecord(id, epochNanos(), addresses()).seal(settings.identity());
    }

    private void bind(Multiaddr wanted) {
        Multiaddr address = wanted.isWildcard() ? ownAddress.withPort(wanted.port()) : wanted;
        if (wanted.port() == 0) {
            address = address.withPort(FIRST_FREE_PORT);
            while (isTaken(address)) {
                address = address.withPort(address.port() + 1);
            }
        } else if (isTaken(address)) {
            throw new PeerException("cannot listen on " + wanted + ": the address is already in use");
        }
        bound.add(address);
    }

    private boolean isTaken(Multiaddr address) {
        return network.listeners.containsKey(address) || bound.contains(address);
    }

    @Override
    public void start(Events events) {
        this.events = events;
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
        Multiaddr place = address.host().equals("localhost")
                ? Multiaddr.parse("/ip4/127.0.0.1/tcp/" + address.port())
                : address.withoutPeerId();
        VirtualHost other = network.listeners.get(place);
        schedule(3 * network.latency(machine, other == null ? 0 : other.machine), () -> {
            PeerId wanted = address.peerId().orElse(null);
            if (wanted != null && isOpen(wanted)) {
                reply.done(wanted);
            } else if (other == null || other.closed) {
                reply.failed(place.isName() ? "the name is unknown" : "connection refused");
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

    private boolean isOpen(PeerId peer) {
        return open(peer) != null;
    }

    private @Nullable End open(PeerId peer) {
        End end = connections.get(peer);
        return end == null || end.closing ? null : end;
    }

    private boolean connect(VirtualHost other, Multiaddr place) {
        endStale(other.id);
        other.endStale(id);
        // As on sockets, a fifth of the connections is kept for dialing.
        int most = other.settings.maxConnections();
        long inbound =
                other.connections.values().stream().filter(end -> !end.outbound).count();
        if (connections.size() >= settings.maxConnections()
                || other.connections.size() >= most
                || inbound >= most - most / 5) {
            return false;
        }
        End near = new End(other, true);
        End far = other.new End(this, false);
        near.far = far;
        far.far = near;
        near.begin(place);
        far.begin(place.isLoopback() ? place.withPort(FIRST_FREE_PORT) : ownAddress);
        return true;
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
        End end = open(peer);
        if (end != null) {
            end.hangUp();
            execute(() -> end.end(reason));
        }
    }

    @Override
    public boolean send(PeerId peer, Rpc rpc) {
        End end = open(peer);
        if (end != null) {
            end.transmit(far -> far.receive(rpc));
        }
        return end != null;
    }

    @Override
    public boolean send(PeerId peer, MessageId id, Rpc.Message message, @Nullable Reply<Void> written) {
        boolean taken = send(peer, Rpc.of(message));
        if (taken && written != null) {
            execute(() -> written.done(null));
        }
        return taken;
    }

    @Override
    public void cancel(PeerId peer, MessageId id) {
        // Bandwidth has no limit, so no message waits.
    }

    @Override
    public void serve(String protocol) {
        protocols.add(protocol);
    }

    @Override
    public void request(PeerId peer, String protocol, Bytes body, long timeoutNanos, Reply<Bytes> reply) {
        End end = await(peer, reply);
        if (end != null) {
            schedule(timeoutNanos, () -> end.settle(reply, () -> reply.failed("no answer came in time")));
            end.transmit(far -> far.answer(protocol, body, reply));
        }
    }

    @Override
    public void ping(PeerId peer, Reply<Long> reply) {
        End end = await(peer, reply);
        if (end != null) {
            end.transmit(far -> far.transmit(near -> near.settle(reply, () -> reply.done(2 * near.latency))));
        }
    }

    /** Notes that a reply depends on a connection, and returns that. Without one, fails the reply and returns null. */
    private @Nullable End await(PeerId peer, Reply<?> reply) {
        End end = open(peer);
        if (end == null) {
            execute(() -> reply.failed("it is not connected"));
        } else {
            end.awaited.add(reply);
        }
        return end;
    }

    @Override
    public void pauseReading(boolean paused) {
        this.paused = paused;
        execute(this::read);
    }

    private void read() {
        while (!paused && !unread.isEmpty()) {
            unread.remove().run();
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
        final Set<Reply<?>> awaited = new LinkedHashSet<>();
        End far = this;
        boolean closing;

        End(VirtualHost other, boolean outbound) {
            this.other = other;
            this.outbound = outbound;
            latency = network.latency(machine, other.machine);
        }

        void begin(Multiaddr remote) {
            connections.put(other.id, this);
            events().connected(other.id, remote, outbound);
            whileOpen(latency, () -> events().gossips(other.id, Version.V1_2));
            // Identify has a stream of its own, so it may come before or after the first RPC.
            whileOpen(
                    latency + network.random.delayBelow(2 * latency),
                    () -> events().identified(
                                    other.id,
                                    other.settings.agent(),
                                    other.protocols,
                                    other.addresses(),
                                    other.record));
        }

        void transmit(Consumer<End> arrival) {
            far.whileOpen(latency, () -> arrival.accept(far));
        }

        void receive(Rpc rpc) {
            if (rpc.messages().stream().anyMatch(message -> RpcCodec.size(message) > settings.maxMessageBytes())) {
                events().dropped(other.id, DropReason.OVERSIZED);
                return;
            }
            unread.add(() -> {
                if (connections.get(other.id) == this) {
                    events().received(other.id, rpc);
                }
            });
            read();
        }

        void answer(String protocol, Bytes body, Reply<Bytes> asker) {
            Reply<Bytes> answer = new Reply<>() {
                @Override
                public void done(@Nullable Bytes response) {
                    if (requireNonNull(response).length() > other.settings.maxMessageBytes()) {
                        refuse(asker, "the answer is too large");
                    } else {
                        transmit(near -> near.settle(asker, () -> asker.done(response)));
                    }
                }

                @Override
                public void failed(String cause) {
                    refuse(asker, "the peer refused the request");
                }
            };
            if (!protocols.contains(protocol)) {
                refuse(asker, "the peer does not support " + protocol);
            } else if (body.length() > settings.maxMessageBytes()) {
                answer.failed("too large");
            } else {
                events().requested(other.id, protocol, body, answer);
            }
        }

        private void refuse(Reply<Bytes> asker, String cause) {
            transmit(near -> near.settle(asker, () -> asker.failed(cause)));
        }

        void settle(Reply<?> reply, Runnable outcome) {
            if (awaited.remove(reply)) {
                outcome.run();
            }
        }

        /** Tells the other side, after all that has been sent. */
        void hangUp() {
            closing = true;
            transmit(end -> end.end("the peer closed the connection"));
        }

        void end(String cause) {
            if (connections.remove(other.id, this)) {
                List.copyOf(awaited).forEach(reply -> settle(reply, () -> reply.failed(cause)));
                events().disconnected(other.id, cause);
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
