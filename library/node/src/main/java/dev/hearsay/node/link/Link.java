package dev.hearsay.node.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Address;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.ProcessId;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.wire.Trailer;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import dev.hearsay.wire.binary.MalformedException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frames to and from one member. Each arrives once and in the order of its kind, or the link goes down. On the loop.
 *
 * <p>An idle link closes by agreement, so that no frame is lost. One side stops sending, and says how many chunks it has received. The other
 * agrees only if it has sent no more. Frames that were queued meanwhile go over a new connection.
 *
 * <p>A proposal with a count that cannot be right serves as a ping ({@link Liveness}), because every release declines it.
 */
public final class Link {
    private static final Frame.Kind[] KINDS = Frame.Kind.values();
    private static final Logger log = LoggerFactory.getLogger(Link.class);

    private static final byte[] PING = new BinaryWriter().i64(-1).toArray();

    /** A member that was only paused answers on its old link about as soon as on a new one. A guess. */
    static final long PREDECESSOR_NANOS = 200_000_000;

    /** The idle timeout of a link that only shared state has used. Enough for the next batch of a load. A guess. */
    private static final long BRIEF_NANOS = 2_000_000_000L;

    /** How long a hello may stay unanswered before {@link #introduce}. Gossip about a new member is usually faster. */
    private static final long INTRODUCE_NANOS = 1_000_000_000;

    private enum Phase {
        DIALING,
        AWAITING_WELCOME,
        AWAITING_HELLO,
        AWAITING_ADMISSION,
        OPEN,
        RETIRING,
        CLOSED
    }

    final Connection.Listener listener = new Events();

    private final Links links;
    private final FrameQueue[] queues = new FrameQueue[KINDS.length];
    private final FrameAssembler[] assemblers = new FrameAssembler[KINDS.length];
    private final Liveness liveness;
    private final Runnable onUplinkFree = this::pump;
    private @Nullable Connection connection;
    private @Nullable Address address;
    private String member = "";

    /** All links to that member. Null until the hello, if the other side has dialed. */
    private @Nullable MemberLinks siblings;

    /** The member's process as it was listed when the connection began. */
    private ProcessId process = ApiConversion.process(null);

    private Phase phase = Phase.CLOSED;
    private Runnable cancelTimer = () -> {};
    private Runnable cancelIntroduction = () -> {};
    private int turn;
    private int holds;
    private int answersOwed;
    private int passengers;
    private long chunksOut;
    private long chunksIn;
    private long lastUse;
    private long signsOfProgress;

    /** Orders this node's connections by the end of their handshakes. A member changes links in that order. */
    private long number;

    /** The member has opened the connection, so it need not lead to {@link #address}. */
    private boolean inbound;

    /** The kinds of ordered frames that have arrived on this connection. */
    private final Set<Frame.Kind> carried = EnumSet.noneOf(Frame.Kind.class);

    /** The kinds of ordered frames that have moved on to a later link. */
    private final Set<Frame.Kind> superseded = EnumSet.noneOf(Frame.Kind.class);

    /** The member has failed, left or announced a restart since this link began. */
    private boolean listedAbsent;

    /** Nothing has arrived since the member was declared failed. */
    private boolean silentSinceVerdict;

    /** Frames wait until a doubted link has answered or failed, so that they cannot overtake its frames. */
    private boolean awaitsPredecessor;

    /** Frames wait while it runs. */
    private @Nullable HalfOpenCheck check;

    private boolean replaced;
    private boolean timedOut;

    /** A second link to the member, until this one answers again. */
    private @Nullable Link bypass;

    /** A capability has asked for the link, so it is more than the carrier of a {@link Tunnel}. */
    private boolean wanted;

    /** It serves more than shared state, whose partners are random and seldom come again. Only a dialer can know that it does not. */
    private boolean lasting;

    Link(Links links) {
        this.links = links;
        this.liveness = new Liveness(links, this);
        Arrays.setAll(queues, kind -> new FrameQueue(links, KINDS[kind]));
        Arrays.setAll(assemblers, kind -> new FrameAssembler(links, this, KINDS[kind]));
    }

    /** Returns the name of the member at the other end. */
    public String member() {
        return member;
    }

    /** Queues a frame. Returns false if the link is closed or its queue is full. Never calls a receiver. */
    public boolean send(Frame frame) {
        if (phase == Phase.CLOSED || !queues[frame.kind().ordinal()].offer(frame)) {
            return false;
        }
        pump();
        return true;
    }

    /**
     * Makes further frames wait for a sign of life, if the connection may be {@linkplain HalfOpenCheck half-open}. Call it
     * before sending a frame that must not be repeated, or cannot wait for the link to fail.
     */
    public void checkIfQuiet() {
        if (check == null && mayBeHalfOpen()) {
            check = HalfOpenCheck.start(links, this, holds + answersOwed > 0);
            // A proposal to close is answered like a ping.
            probe();
        }
    }

    boolean mayBeHalfOpen() {
        return (isOpen() || phase == Phase.RETIRING) && isQuiet();
    }

    /** Returns whether the member has yet to answer this node's dial, while no call waits for that. */
    public boolean isDialingWithoutCalls() {
        return (phase == Phase.DIALING || phase == Phase.AWAITING_WELCOME) && holds == 0;
    }

    /** Returns the {@linkplain Links#bypass bypass}; null if the link has none, or has answered since. */
    public @Nullable Link bypass() {
        return bypass == null || bypass.phase == Phase.CLOSED ? null : bypass;
    }

    void openBypass() {
        // A new dial is faster than TCP's retries.
        if (bypass != null) {
            bypass.abortUnusedDial();
        }
        abortUnusedDial();
        if (phase != Phase.CLOSED) {
            bypass = siblings().dialBeside(requireNonNull(address));
        }
        probe();
    }

    private void abortUnusedDial() {
        if (phase == Phase.DIALING && holds == 0) {
            fail("it has not answered the dial");
        }
    }

    /** Returns whether the link has gone down in that check, and its unsent frames keep their order on the next link. */
    public boolean isReplaced() {
        return replaced;
    }

    private void endCheck() {
        if (check != null) {
            check.cancel();
            check = null;
        }
    }

    /** Returns how many bytes of this kind wait for the connection. */
    public long queuedBytes(Frame.Kind kind) {
        return queues[kind.ordinal()].bytes();
    }

    /** Aborts the link and drops all that has not arrived. Receivers on both sides hear that it is down. */
    public void fail(String reason) {
        if (phase != Phase.CLOSED) {
            requireNonNull(connection).abort();
            goDown(reason);
        }
    }

    void timeOut(String reason) {
        timedOut = true;
        fail(reason);
    }

    /** Returns whether the link has gone down because its member was silent. */
    public boolean hasTimedOut() {
        return timedOut;
    }

    /**
     * Counts the signs that a transfer can go on: answers, and arriving state. The member's own calls and pings are none,
     * because they also cross a one-way cut.
     */
    public long signsOfProgress() {
        return signsOfProgress;
    }

    /** Asks for a sign of life, if the link is open and awaits none. */
    public void probe() {
        if (isOpen()) {
            liveness.probe();
        }
    }

    private void goDown(String reason) {
        log.debug("the connection to '{}' is down: {}", member, reason);
        replaced = check != null && check.handOver();
        discard();
        links.onDown(this, reason);
    }

    /** Takes back a frame. Returns false if its transfer has begun. */
    public boolean withdraw(Frame frame) {
        return queues[frame.kind().ordinal()].withdraw(frame);
    }

    /** Keeps the link open while a reply is due. */
    public void hold() {
        holds++;
        liveness.watch();
    }

    public void release() {
        holds--;
    }

    /** Counts the member's unanswered requests. It would not agree to close while there are any. */
    public void owe(int answers) {
        answersOwed += answers;
    }

    /** Counts the tunnels and transfers that the link carries. They keep it open, but unlike calls they can begin again on another. */
    public void carry(int more) {
        passengers += more;
        liveness.watch();
    }

    Link want() {
        lasting = true;
        return wantBriefly();
    }

    Link wantBriefly() {
        wanted = true;
        return this;
    }

    boolean isWanted() {
        return wanted;
    }

    /** Returns the member through which the link leads; null if it is direct or not connected. */
    @Nullable String relay() {
        return connection == null ? null : connection.relay();
    }

    boolean awaitsHello() {
        return phase == Phase.AWAITING_HELLO;
    }

    long lastUse() {
        return lastUse;
    }

    MemberLinks siblings() {
        return requireNonNull(siblings);
    }

    private void join(MemberLinks others) {
        member = others.name();
        siblings = others;
        others.add(this);
    }

    void dial(MemberLinks others, Address to) {
        join(others);
        dial(to);
    }

    private void dial(Address to) {
        address = to;
        inbound = false;
        process = ApiConversion.process(links.loop.member(member));
        chunksIn = 0;
        chunksOut = 0;
        begin();
        enter(Phase.DIALING);
        connection = member.equals(links.self()) ? links.dial(member, to, listener) : DialedPath.dial(links, this, to);
    }

    void accept(Connection accepted) {
        connection = accepted;
        inbound = true;
        lasting = true;
        begin();
        enter(Phase.AWAITING_HELLO);
    }

    private void begin() {
        number = Long.MAX_VALUE;
        carried.clear();
        superseded.clear();
        endCheck();
        liveness.reset();
    }

    /** Returns whether this link's handshake has ended first. */
    boolean precedes(Link other) {
        return number < other.number;
    }

    boolean isSilentSinceVerdict() {
        return silentSinceVerdict;
    }

    boolean isQuiet() {
        return liveness.isQuiet();
    }

    boolean isOpen() {
        return phase == Phase.OPEN;
    }

    /** Returns whether all that was sent has arrived and been answered, so that the next frame may take another link. */
    boolean drained() {
        return isOpen() && !needed() && liveness.confirmed();
    }

    /** Returns whether the other side has dialed, so that only its hello says who it is. */
    boolean isInbound() {
        return inbound;
    }

    void ping() {
        control(ChunkTypes.IDLE, PING);
    }

    /** Compares the link with the member list. */
    void onMemberChanged() {
        Member known = links.loop.member(member);
        if (phase == Phase.AWAITING_ADMISSION) {
            if (known != null) {
                address = known.address();
                process = ApiConversion.process(known);
                control(ChunkTypes.WELCOME, Frame.EMPTY);
                enter(Phase.OPEN);
                siblings().onAdmitted(this);
            }
        } else if (known == null || (known.claimed() == MemberState.DEAD && !isOpen())) {
            fail("it has failed");
        } else if (mayLeadToSuccessor(known)) {
            address = known.address();
            process = ApiConversion.process(known);
            // It is not failed, because the new process may have connected ahead of the news. One that is still
            // connecting stays in use, or later messages would overtake those that wait in it.
            if (isOpen()) {
                siblings().stopSendingOn(this);
            }
        } else if (!known.address().equals(requireNonNull(address))) {
            fail("it has moved to " + known.address());
        } else {
            listedAbsent = absence(known) != null;
            if (known.claimed() == MemberState.DEAD) {
                // It may only be paused, so open calls go on until the link itself finds it silent.
                silentSinceVerdict = true;
                liveness.probe();
            }
        }
    }

    /** Returns whether the member has a new process, which may be the one at the other end. */
    private boolean mayLeadToSuccessor(Member known) {
        return process.isAnnounced()
                && ApiConversion.process(known).restartedSince(process)
                && ((inbound && isOpen()) || known.address().equals(requireNonNull(address)));
    }

    /** Returns why the member list forbids new calls on this link, or null if it does not. */
    @Nullable String absence() {
        Member known = listedAbsent ? links.loop.member(member) : null;
        String reason = known == null ? null : absence(known);
        listedAbsent = reason != null;
        return reason;
    }

    static @Nullable String absence(Member known) {
        return switch (known.claimed()) {
            case DEAD -> "it has failed";
            case LEFT -> "it has left";
            case ALIVE, SUSPECT -> Trailer.decode(known.meta()).restartSeconds() > 0 ? "it is restarting" : null;
        };
    }

    boolean mayRetire() {
        return phase == Phase.OPEN && answersOwed == 0 && !needed();
    }

    /** Proposes to close. */
    void retire() {
        control(ChunkTypes.IDLE, new BinaryWriter().i64(chunksIn).toArray());
        enter(Phase.RETIRING);
    }

    void close() {
        // No answer will open the window, and the connection delivers what it takes.
        pump(true);
        requireNonNull(connection).close();
        discard();
    }

    private void discard() {
        phase = Phase.CLOSED;
        cancelTimer.run();
        endCheck();
        liveness.reset();
        Arrays.stream(queues).forEach(FrameQueue::clear);
        Arrays.stream(assemblers).forEach(FrameAssembler::clear);
        if (siblings != null) {
            siblings.onClosed(this);
        }
        cancelIntroduction.run();
        links.onClosed(this);
    }

    /** Returns whether a reply is due, a frame is under way, or a tunnel or transfer is open. */
    boolean needed() {
        return holds > 0 || carries();
    }

    /** Returns whether a frame is under way, or a tunnel or transfer is open. */
    boolean carries() {
        return passengers > 0 || transferring();
    }

    private boolean transferring() {
        for (int kind = 0; kind < KINDS.length; kind++) {
            if (queues[kind].bytes() > 0 || assemblers[kind].busy()) {
                return true;
            }
        }
        return false;
    }

    private void enter(Phase next) {
        enter(next, 0);
    }

    /** @param idleNanos for how long no chunk has passed */
    private void enter(Phase next, long idleNanos) {
        phase = next;
        if (next == Phase.OPEN && number == Long.MAX_VALUE) {
            number = links.nextUse();
        }
        long delay = switch (next) {
            case OPEN -> idleLimit();
            // The opener must still be there to hear the refusal.
            case AWAITING_ADMISSION -> links.handshakeNanos / 2;
            default -> links.handshakeNanos;
        };
        long chunks = chunksIn + chunksOut;
        cancelTimer.run();
        // Frames that wait for a check have not stalled, and Liveness bounds their wait.
        cancelTimer = links.loop.schedule(
                () -> onTimer(chunks != chunksIn + chunksOut || check != null ? 0 : idleNanos + delay), delay);
        liveness.watch();
    }

    /** A link through a relay lasts, because the next one would need the relay again. */
    private long idleLimit() {
        long nanos = links.config.idleTimeout().toNanos();
        return lasting || relay() != null ? nanos : Math.min(nanos, BRIEF_NANOS);
    }

    private void onTimer(long idleNanos) {
        if (phase == Phase.AWAITING_ADMISSION) {
            refuse("'" + member + "' is not among its members");
        } else if (phase != Phase.OPEN) {
            timeOut("it did not answer within " + links.handshakeNanos / 1_000_000 + " ms");
        } else if (idleNanos >= links.config.idleTimeout().toNanos() && transferring()) {
            timeOut("a transfer stalled for " + links.config.idleTimeout().toMillis() + " ms");
        } else if (idleNanos < idleLimit() || needed()) {
            enter(Phase.OPEN, idleNanos);
        } else {
            retire();
        }
    }

    private void pump() {
        pump(false);
    }

    private void pump(boolean closing) {
        Connection open = requireNonNull(connection);
        while (phase == Phase.OPEN
                && !awaitsPredecessor
                && (closing || (check == null && !liveness.windowFull()))
                && nextTurn(open, closing)) {
            chunksOut++;
            lastUse = links.nextUse();
            Frame.Kind kind = KINDS[turn];
            lasting |= kind != Frame.Kind.STATE;
            boolean paced = queues[turn].needsUplink();
            liveness.onWritten(kind, queues[turn].writeChunk(open, liveness.pieceBytes(kind)), paced);
        }
        if (isOpen() && awaitsUplink(Frame.Kind.STATE.ordinal())) {
            links.uplink.await(onUplinkFree);
            liveness.probe();
        }
    }

    /** Passes the turn to the next kind that has a frame. Returns false if there is none, or no room for it. */
    private boolean nextTurn(Connection open, boolean closing) {
        int next = turn;
        do {
            next = next + 1 == queues.length ? 0 : next + 1;
        } while (next != turn && !mayWrite(next, closing));
        if (!mayWrite(next, closing) || !open.writable()) {
            return false;
        }
        turn = next;
        return true;
    }

    private boolean mayWrite(int kind, boolean closing) {
        return queues[kind].bytes() > 0 && (closing || !(liveness.holdsBack(KINDS[kind]) || awaitsUplink(kind)));
    }

    private boolean awaitsUplink(int kind) {
        return queues[kind].needsUplink() && links.uplink.isFull();
    }

    private void resume() {
        pump();
        links.onWritable(this);
    }

    private void control(byte type, byte[] content) {
        requireNonNull(connection).write(new byte[] {type}, content, 0, content.length);
    }

    private void refuse(String reason) {
        control(ChunkTypes.REFUSE, reason.getBytes(UTF_8));
        requireNonNull(connection).close();
        goDown(reason);
    }

    private void read(BinaryReader chunk) {
        int type = chunk.u8();
        boolean open = phase == Phase.OPEN || phase == Phase.RETIRING;
        liveness.onHeard(true);
        silentSinceVerdict = false;
        boolean waiting = check != null
                || liveness.windowFull()
                || liveness.holdsBack(Frame.Kind.TOPIC)
                || queuedBytes(Frame.Kind.STATE) > 0;
        signsOfProgress += type == ChunkTypes.STAY || type == ChunkTypes.WELCOME ? 1 : 0;
        if (type == ChunkTypes.STAY) {
            endCheck();
            bypass = null;
        }
        if (type == ChunkTypes.STAY && liveness.onAnswer()) {
            if (waiting) {
                resume();
            }
            return;
        }
        if (open && (type == ChunkTypes.FIRST || type == ChunkTypes.MORE)) {
            onPiece(type, chunk);
        } else if (open && type == ChunkTypes.IDLE) {
            onIdle(chunk.i64());
        } else if (phase == Phase.AWAITING_HELLO && type == ChunkTypes.HELLO) {
            onHello(chunk.text(), chunk.restAsText());
        } else if ((phase == Phase.AWAITING_WELCOME && type == ChunkTypes.WELCOME)
                || (phase == Phase.RETIRING && type == ChunkTypes.STAY)) {
            onOpened();
        } else if (phase == Phase.RETIRING && type == ChunkTypes.BYE) {
            onRetired();
        } else if (type == ChunkTypes.REFUSE) {
            fail("it refused to connect: " + chunk.restAsText());
        } else {
            fail("it sent an unexpected chunk of type " + type);
        }
    }

    private void onOpened() {
        cancelIntroduction.run();
        enter(Phase.OPEN);
        List<Link> earlier = siblings().before(this);
        for (Link old : earlier) {
            if (old.check != null) {
                old.check.onOpened(this);
            }
        }
        if (earlier.stream().anyMatch(Link::isSilentSinceVerdict)) {
            awaitsPredecessor = true;
            links.loop.schedule(this::replaceDoubted, PREDECESSOR_NANOS);
        }
        resume();
    }

    /**
     * Compares member lists with a member that leaves the hello unanswered, because it admits only those that it lists.
     * After a restart it may not have heard of this node, which sees nothing wrong: its probes are answered. The
     * periodic push/pull would take up to half a minute. The member may also just be late, so each wait is twice as long.
     */
    private void introduce(long waitedNanos) {
        Member known = links.loop.member(member);
        if (known != null && !links.loop.stopped()) {
            if (absence(known) == null) {
                links.loop.compareMembers(member);
            }
            cancelIntroduction = links.loop.schedule(() -> introduce(2 * waitedNanos), 2 * waitedNanos);
        }
    }

    private void replaceDoubted() {
        siblings().before(this).stream()
                .filter(Link::isSilentSinceVerdict)
                .forEach(old -> old.fail("it answers only on a new connection"));
        awaitsPredecessor = false;
        if (isOpen()) {
            resume();
        }
    }

    private void onHello(String from, String to) {
        if (!to.equals(links.self())) {
            refuse("another member has that address");
        } else if (!requireNonNull(connection).mayBe(from)) {
            refuse("the certificate does not name '" + from + "'");
        } else if (links.size() > links.config.maxLinks()) {
            refuse("its maxLinks is " + links.config.maxLinks());
        } else {
            // A new member's first request can be faster than the gossip about it.
            join(links.of(from));
            enter(Phase.AWAITING_ADMISSION);
            onMemberChanged();
        }
    }

    private void onPiece(int type, BinaryReader chunk) {
        chunksIn++;
        lastUse = links.nextUse();
        links.counters.add(LinkCount.LINK_BYTES_IN, chunk.remaining() + 1L);
        int kind = chunk.u8();
        if (kind == Frame.Kind.STATE.ordinal()) {
            signsOfProgress++;
        } else {
            lasting = true;
        }
        if (kind == Frame.Kind.MESSAGE.ordinal() && !admitInOrder(Frame.Kind.MESSAGE)) {
            return;
        }
        if (kind >= KINDS.length) {
            links.counters.add(LinkCount.LINK_FRAMES_DROPPED, type == ChunkTypes.FIRST ? 1 : 0);
        } else if (type == ChunkTypes.FIRST) {
            assemblers[kind].onFirst(chunk);
        } else {
            assemblers[kind].onMore(chunk);
        }
    }

    /**
     * Admits a frame that must stay in order across connections. A member sends those on one link at a time, so what arrives
     * on an earlier one is late. That fails the link, and returns false.
     */
    public boolean admitInOrder(Frame.Kind kind) {
        if (carried.add(kind)) {
            siblings().before(this).forEach(earlier -> earlier.superseded.add(kind));
        }
        if (superseded.contains(kind)) {
            fail("it has moved on to another connection");
            return false;
        }
        return true;
    }

    private void onIdle(long received) {
        if (received != chunksOut || needed() || liveness.pinging()) {
            control(ChunkTypes.STAY, Frame.EMPTY);
        } else {
            control(ChunkTypes.BYE, Frame.EMPTY);
            close();
        }
    }

    private void onRetired() {
        if (transferring()) {
            requireNonNull(connection).close();
            dial(requireNonNull(address));
        } else {
            close();
        }
    }

    private final class Events implements Connection.Listener {
        @Override
        public void onChunk(ByteBuffer chunk) {
            try {
                read(new BinaryReader("a chunk", chunk));
            } catch (MalformedException e) {
                fail("it sent a malformed chunk");
            }
        }

        @Override
        public void onBytes() {
            signsOfProgress++;
            liveness.onHeard(false);
        }

        @Override
        public void onWritable() {
            if (phase == Phase.DIALING && !requireNonNull(connection).mayBe(member)) {
                fail("its certificate does not name '" + member + "'");
            } else if (phase == Phase.DIALING) {
                phase = Phase.AWAITING_WELCOME;
                control(ChunkTypes.HELLO, ChunkTypes.hello(links.self(), member));
                cancelIntroduction = links.loop.schedule(() -> introduce(INTRODUCE_NANOS), INTRODUCE_NANOS);
            } else if (phase == Phase.OPEN) {
                resume();
            }
        }

        @Override
        public void onClosed(String reason) {
            if (check != null) {
                check.onReset();
            }
            fail(reason);
        }
    }
}
