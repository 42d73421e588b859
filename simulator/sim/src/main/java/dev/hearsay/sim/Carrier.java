package dev.hearsay.sim;

import dev.hearsay.core.Address;
import dev.hearsay.core.Message;
import dev.hearsay.sim.PacketArrival.Packet;
import dev.hearsay.sim.digest.Digest;
import org.jspecify.annotations.Nullable;

/** Carries packets between machines. It decides the fate of each, and counts it. */
final class Carrier {
    private static final long LOST = -1;

    private final Engine engine;
    private final Links links;
    private final NetworkCounters traffic;
    private final Codec codec;
    private final @Nullable Damage damage;
    private final Digest digest = new Digest();

    Carrier(Engine engine, NetworkCounters traffic, SimulationBuilder settings) {
        this.engine = engine;
        this.links = engine.links();
        this.traffic = traffic;
        this.codec = settings.codec;
        this.damage = settings.damage;
    }

    /**
     * Checks that this simulation supports the network.
     *
     * @throws IllegalArgumentException if the network corrupts packets and no {@link Damage} is set
     */
    void check(Network network) {
        if (network.corruption() > 0 && damage == null) {
            throw new IllegalArgumentException("corruption " + network.corruption()
                    + " needs a model of flipped bits: set SimulationBuilder.damage, for example to a new WireCodec()");
        }
    }

    /** Takes a packet of that length from its sender. */
    void carry(SimNode from, SimNode to, Message message, int bytes) {
        Message carried = codec.packet(from, to, message);
        digest.of(carried);
        int kind = digest.kind();
        long hash = digest.hash();
        Path path = links.path(from.index(), to.index());
        long fate = links.fate(from.index(), to.index(), kind, from.nextOfKind(kind));
        boolean limited = path.limited() && !links.refuses(from.index(), to.index());
        long uplink = limited ? uplink(path, from, bytes) : 0;
        if (uplink < 0) {
            engine.carried(from, to, message, LOST);
            return;
        }
        long leaves = engine.now() + uplink;
        if (engine.tcp().enabled()) {
            long takes = engine.tcp().carry(from, to, message, fate);
            engine.carried(from, to, message, takes < 0 ? LOST : uplink + takes);
            if (takes < 0) {
                traffic.packetsLost++;
            } else {
                put(
                        leaves + takes,
                        to,
                        from,
                        new Packet(from.address(), carried, bytes, kind, hash, from.process(), leaves));
            }
            return;
        }
        if (links.stopsPacket(from.index(), to.index(), bytes) || links.lost(path, from.index(), to.index(), fate)) {
            traffic.packetsLost++;
            engine.carried(from, to, message, LOST);
            SimProcess process = from.process();
            if (process != null && links.refuses(from.index(), to.index())) {
                engine.add(new SendFailed(engine.now(), process, from.nextSequence(), to.address()));
            }
            return;
        }
        if (path.corrupted(fate)) {
            Message damaged = damaged(from, to, carried, Path.whichBits(fate));
            if (damaged == null) {
                engine.carried(from, to, message, LOST);
                return;
            }
            carried = damaged;
            digest.of(carried);
            kind = digest.kind();
            hash = digest.hash();
        }
        long latency = path.packetLatency(fate);
        engine.carried(from, to, message, uplink + latency);
        Address source = from.packetSource == null ? from.address() : from.packetSource;
        Packet packet = new Packet(source, carried, bytes, kind, hash, from.process(), leaves);
        put(leaves + latency, to, from, packet);
        if (path.twice(fate)) {
            traffic.packetsDuplicated++;
            put(leaves + path.secondLatency(fate), to, from, packet);
        }
    }

    /** Returns how long the packet takes to leave the sender's uplink; -1 if there is no room for it. */
    private long uplink(Path path, SimNode from, int bytes) {
        long takes = path.uplink(from.index(), bytes, engine.now());
        if (takes < 0) {
            traffic.packetsQueueDropped++;
        }
        Invariants checked = engine.invariants();
        if (checked != null && (takes < 0 || takes > engine.config().probeTimeoutNanos() / 2)) {
            // Nothing that it sends arrives in time, which others cannot tell from silence.
            checked.congested(from, engine.now() + Math.max(takes, 0));
        }
        return takes;
    }

    private @Nullable Message damaged(SimNode from, SimNode to, Message message, long bits) {
        traffic.packetsCorrupted++;
        Damage known = damage;
        Message damaged = known == null ? null : known.packet(from, to, message, bits);
        traffic.packetsRefused += damaged == null ? 1 : 0;
        return damaged;
    }

    private void put(long time, SimNode to, SimNode from, Packet packet) {
        engine.add(new PacketArrival(engine, time, to, from.index(), from.nextSequence(), packet));
    }

    /** Delivers a forged packet to a machine after that delay. */
    void inject(Address source, SimNode to, long sequence, Message message, long delay) {
        int bytes = engine.sizes().of(message) + engine.sizes().packetOverhead();
        Message carried = codec.packet(to, to, message);
        digest.of(carried);
        engine.add(new PacketArrival(
                engine,
                engine.now() + delay,
                to,
                engine.nodes().size(),
                sequence,
                new Packet(source, carried, bytes, digest.kind(), digest.hash(), null, 0)));
    }
}
