package dev.hearsay.node.state.room;

import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateVitals;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.state.transfer.LocalReplica;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Grants room to the {@link RoomCredit}s of all members, as long as this member's state and the writes that it still
 * expects fit into the limits together. On the loop.
 *
 * <p>It can expect too much: two members may write one key, or an advance may go unspent. So before it refuses, it
 * <i>settles</i>: it catches up with everybody who has asked, after which it expects nothing.
 */
public final class RoomLedger {
    /** A constant, so that a start need not load this class. */
    public static final String REQUEST_NAME = "hearsay.room";

    /** A reply waits while the ledger settles. */
    static final RequestType<byte[], byte[]> REQUEST =
            RequestType.of(REQUEST_NAME).withTimeout(Duration.ofSeconds(30));

    /** How long a member may spend an advance: a few round trips between continents. */
    static final long ADVANCE_NANOS = 1_000_000_000;

    /** An advance is this part of the free room, so that a load is not paced by the round trips to here. A guess. */
    private static final int ADVANCE_DIVISOR = 8;

    private record Open(String member, RoomRequest request, Consumer<@Nullable Room> reply) {}

    private final FeatureContext context;
    private final LocalReplica state;

    /** A member asks again only when it has given its last request up. */
    private final Deque<Open> open = new ArrayDeque<>();

    /** The members whose writes are expected. */
    private final SequencedSet<String> writers = new LinkedHashSet<>();

    private Room expected = Room.NONE;
    private long advancesEndAt;
    private boolean settling;

    public RoomLedger(FeatureContext context, LocalReplica state) {
        this.context = context;
        this.state = state;
        this.advancesEndAt = context.loop().nanoTime();
    }

    /** Notes that an entry has entered the table. */
    public void onPut(Entry after, @Nullable Entry before) {
        expected = expected.minus(Room.takenBy(after, before)).orNone();
    }

    /** Answers another member's request. */
    public CompletableFuture<byte[]> onRequest(String from, byte[] bytes) {
        RoomRequest request = RoomRequest.decode(bytes);
        if (request == null) {
            throw new IllegalArgumentException("the payload is not a request for room");
        }
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        ask(from, request, grant -> reply.complete(RoomRequest.encodeGrant(grant)));
        return reply;
    }

    /** @param reply gets the room that the member may take beyond its share; null if the state is full */
    void ask(String member, RoomRequest request, Consumer<@Nullable Room> reply) {
        expect(member, request.spent());
        open.add(new Open(member, request, reply));
        answer();
    }

    private void expect(String member, Room more) {
        expected = expected.plus(more).orNone();
        if (writers.add(member)) {
            writers.removeIf(name -> context.members().find(name).isEmpty());
        }
    }

    private void answer() {
        while (!settling && !open.isEmpty()) {
            RoomRequest request = open.element().request;
            StateVitals size = state.core().vitals();
            Room free = request.limit()
                    .minus(new Room(size.entries(), size.bytes()))
                    .minus(expected);
            if (request.needed().fitsInto(free)) {
                grant(open.remove(), request.wantsAdvance() ? free.minus(request.needed()) : Room.NONE);
            } else if (writers.isEmpty()) {
                open.remove().reply.accept(null);
            } else {
                settling = true;
                context.loop()
                        .schedule(
                                this::settle,
                                Math.max(0, advancesEndAt - context.loop().nanoTime()));
            }
        }
    }

    private void grant(Open to, Room forAdvances) {
        Room grant = to.request.needed().plus(forAdvances.dividedBy(ADVANCE_DIVISOR));
        if (to.request.wantsAdvance()) {
            advancesEndAt = context.loop().nanoTime() + ADVANCE_NANOS;
        }
        expect(to.member, grant);
        to.reply.accept(grant);
    }

    /** A member with which this one cannot catch up has gone, or has higher limits. */
    private void settle() {
        writers.remove(context.name());
        if (writers.isEmpty()) {
            expected = Room.NONE;
            settling = false;
            answer();
        } else {
            context.whenDone(state.caughtUp(writers.removeFirst()), (done, failure) -> settle());
        }
    }
}
