package dev.hearsay.sim;

import dev.hearsay.core.Address;
import dev.hearsay.core.Node;
import dev.hearsay.core.membership.Incarnation;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.sim.digest.Digest;
import dev.hearsay.sim.time.MachineClock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A simulated machine with a name, an address and a process that is running, paused or down. Change it through {@link
 * Simulation}, and read it between those calls.
 */
public final class SimNode {
    /**
     * The number of packets that the socket of a paused or slow process buffers before it drops more. By default, Linux grants
     * the real driver at most 416 KiB, of which a small packet takes 832 bytes.
     */
    public static final int SOCKET_PACKETS = 512;

    /** The most packets that a driver reads in a row, as the real one does. */
    static final int READ_BATCH = 64;

    private static final int SHOWN_MEMBERS = 5;

    private final int index;
    private String name;
    private final MachineClock clock;
    private final int[] sentOfKind = new int[Digest.KINDS];
    private final Inbox inbox = new Inbox();
    private final Optional<Disk> disk;
    private @Nullable Processor processor;
    private Address address;
    private @Nullable SimProcess process;
    private final Deque<Runnable> unsent = new ArrayDeque<>();
    private boolean paused;
    private boolean blocked;
    private long pausedAt;
    private boolean off;
    private long unsentSince;
    private boolean leaving;
    private boolean left;
    private long sequence;

    long packetsSent;
    long bytesSent;
    long packetsReceived;
    long bytesReceived;
    long streamBytesSent;
    long bytesToOtherZones;
    long streamBytesReceived;
    long lastIncarnation;
    int starts;

    /** Where its UDP packets come from; null for its address. */
    @Nullable Address packetSource;

    SimNode(int index, Address address, long clockOrigin, boolean durable) {
        this.disk = durable ? Optional.of(new Disk()) : Optional.empty();
        this.index = index;
        this.name = nameOf(index);
        this.address = address;
        this.clock = new MachineClock(clockOrigin);
    }

    static String nameOf(int index) {
        return "n" + index;
    }

    /** Returns its index, from 0. */
    public int index() {
        return index;
    }

    /** Returns its name: {@code n0}, {@code n1} and so on. */
    public String name() {
        return name;
    }

    /** Returns its current address. */
    public Address address() {
        return address;
    }

    /** Returns whether its process runs, paused or not. */
    public boolean isUp() {
        return process != null;
    }

    /** Returns whether its process is paused. */
    public boolean isPaused() {
        return paused;
    }

    /** Returns whether the machine has no power: nothing answers there. */
    public boolean isOff() {
        return off;
    }

    /** Returns whether it left gracefully, and has not been restarted since. */
    public boolean hasLeft() {
        return left;
    }

    /**
     * Returns the running state machine, for reading.
     *
     * @throws IllegalStateException if no process runs
     */
    public Node core() {
        return running().core();
    }

    /** Returns the members it knows, including itself. */
    public MemberTable members() {
        return core().members();
    }

    /** Returns its view of the named member, or null if the member is unknown. */
    public @Nullable Member sees(String member) {
        return members().find(member);
    }

    /** Returns packets handed to the network since the beginning, lost ones included. */
    public long packetsSent() {
        return packetsSent;
    }

    /** Returns uDP payload bytes of the packets sent, exactly as the wire format has them. */
    public long bytesSent() {
        return bytesSent;
    }

    /** Returns packets that reached its process. */
    public long packetsReceived() {
        return packetsReceived;
    }

    /** Returns uDP payload bytes of the packets that reached its process. */
    public long bytesReceived() {
        return bytesReceived;
    }

    /**
     * Returns bytes of the requests and replies that it sent over streams, whether or not they got there; 0 unless
     * {@linkplain SimulationBuilder#countStreams counted}.
     */
    public long streamBytesSent() {
        return streamBytesSent;
    }

    /**
     * Returns the bytes of packets, streams and connections that it has sent to other {@link Zones}, without IP's
     * headers.
     */
    public long bytesToOtherZones() {
        return bytesToOtherZones;
    }

    /**
     * Returns bytes of the requests and replies that its process took from streams; 0 unless
     * {@linkplain SimulationBuilder#countStreams counted}.
     */
    public long streamBytesReceived() {
        return streamBytesReceived;
    }

    /** Returns the number of inputs queued for a paused, blocked or slow process. */
    public int inputsWaiting() {
        return inbox.size();
    }

    /** Returns whether each input takes its process a while: see {@link Simulation#slow}. */
    public boolean isSlow() {
        return processor != null;
    }

    /** Returns the clock's drift in parts per million. A slow clock has a negative drift. */
    public double drift() {
        return clock.ppm();
    }

    @Override
    public String toString() {
        return name + " at " + address;
    }

    /** Summarizes its view of the members. */
    String view() {
        MemberTable table = members();
        StringBuilder text = new StringBuilder().append(table.live()).append(" live");
        int shown = 0;
        for (int i = 0; i < table.size() && shown < SHOWN_MEMBERS; i++) {
            Member member = table.at(i);
            if (member.state() != MemberState.ALIVE) {
                text.append(", ").append(member.name()).append(' ').append(member.state());
                shown++;
            }
        }
        return text.toString();
    }

    /** Returns its store of shared state, if it has one. */
    Optional<Disk> disk() {
        return disk;
    }

    @Nullable SimProcess process() {
        return process;
    }

    SimProcess running() {
        SimProcess current = process;
        if (current == null) {
            throw new IllegalStateException(name + " is down");
        }
        return current;
    }

    boolean isLeaving() {
        return leaving;
    }

    /** Returns this machine's monotonic clock at a virtual time. Each machine has its own origin. */
    long localTime(long now) {
        return clock.local(now);
    }

    MachineClock clock() {
        return clock;
    }

    Inbox inbox() {
        return inbox;
    }

    @Nullable Processor processor() {
        return processor;
    }

    void processor(@Nullable Processor next) {
        processor = next;
    }

    /** Ends the pause, and returns the inputs that have waited. */
    Deque<Input> unpause() {
        paused = false;
        return inbox.takeAll();
    }

    long nextSequence() {
        return sequence++;
    }

    int nextOfKind(int kind) {
        return sentOfKind[kind]++;
    }

    void rename(String next) {
        name = next;
    }

    void moveTo(Address next) {
        address = next;
    }

    void begin(SimProcess started) {
        process = started;
        paused = false;
        off = false;
        leaving = false;
        left = false;
        starts++;
    }

    void end(boolean gracefully) {
        SimProcess ended = running();
        stop();
        left = gracefully;
        ended.closeStreams();
    }

    /** Cuts the power, so that no stream is closed. */
    void powerOff() {
        stop();
        off = true;
    }

    private void stop() {
        hasHad(running().core().self().incarnation());
        process = null;
        paused = false;
        left = false;
        blocked = false;
        unsent.clear();
        inbox.clear();
        if (processor != null) {
            processor.drop();
        }
    }

    /** Remembers the newest incarnation it has had, for its next start. */
    void hasHad(long incarnation) {
        lastIncarnation = Incarnation.newer(incarnation, lastIncarnation) ? incarnation : lastIncarnation;
    }

    void pause(long now) {
        pausedAt = paused ? pausedAt : now;
        paused = true;
    }

    /** Returns when the process was paused, if it is. */
    long pausedAt() {
        return pausedAt;
    }

    /** Returns whether its network is blocked in both directions, while its timers run. */
    public boolean isBlocked() {
        return blocked;
    }

    void block() {
        blocked = true;
    }

    /** Keeps what is to be sent until the process can send again. Returns false if there is no room: it is lost. */
    boolean hold(Runnable sending, long now) {
        if (unsent.size() == SOCKET_PACKETS) {
            return false;
        }
        unsentSince = unsent.isEmpty() ? now : unsentSince;
        return unsent.add(sending);
    }

    /** Returns how long the oldest unsent packet has waited; 0 if there is none. */
    long unsentFor(long now) {
        return !blocked || unsent.isEmpty() ? 0 : now - unsentSince;
    }

    /** Ends the block, and returns the unsent packets in order. */
    Deque<Runnable> unblock() {
        blocked = false;
        Deque<Runnable> held = new ArrayDeque<>(unsent);
        unsent.clear();
        return held;
    }

    void startLeaving() {
        leaving = true;
    }
}
