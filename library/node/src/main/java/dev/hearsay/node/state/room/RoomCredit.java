package dev.hearsay.node.state.room;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.RequestTimeoutException;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.wire.Capability;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets this member add data only on credit. A writer sees the others' writes late, so its own state does not tell it
 * how much room is left. But every member takes a tenth more than the limits from others, and each may spend an equal
 * <i>share</i> of that tenth without asking. One member, the <i>keeper</i>, renews all shares from its
 * {@link RoomLedger} until the limits are reached. So all writes together fit, whether or not their callers wait.
 *
 * <p>A member asks when half of its share is spent. A write that exceeds the share waits unapplied, and so do the
 * writes behind it, to keep their order. On the loop.
 */
public final class RoomCredit {
    /** The part of the limits that {@code Merging} keeps for writes in flight. */
    private static final int SPARE_DIVISOR = 10;

    /** How often an open request looks whether there is another keeper. */
    private static final long TICK_NANOS = 250_000_000;

    /** So many waiting writes go on before the loop reads its sockets again. */
    private static final int WRITES_AT_ONCE = 256;

    private final FeatureContext context;
    private final Supplier<RoomLedger> ownLedger;
    private final Room limit;

    /** The call limiter bounds these. Each returns false if it has to wait on. */
    private final Deque<BooleanSupplier> waiting = new ArrayDeque<>(0);

    /** Makes a leave wait for them. */
    private RunningWork.@Nullable Task work;

    /** The version of the member list from which the next two are derived. */
    private List<ClusterMember> members = List.of();

    private int sharers;
    private String keeper = "";

    /** What was written beyond the last grant; negative while an advance lasts. */
    private Room spent = Room.NONE;

    private long grantedAt;

    /** What the first waiting write takes. */
    private Room needed = Room.NONE;

    private boolean hasWaited;
    private @Nullable Asking asking;

    /** Whether the keeper has refused the writes that wait. */
    private boolean refused;

    /** An open request. */
    private record Asking(String keeper, RoomRequest request) {}

    public RoomCredit(FeatureContext context, Supplier<RoomLedger> ownLedger) {
        StateConfig config = context.setup().state();
        this.context = context;
        this.ownLedger = ownLedger;
        this.limit = new Room(config.maxEntries(), config.maxBytes());
        this.grantedAt = context.loop().nanoTime();
    }

    /** Runs a write in its turn. It returns false if it was not {@linkplain #admits admitted}, and then runs again. */
    public void enqueue(BooleanSupplier write) {
        if (!waiting.isEmpty() || !write.getAsBoolean()) {
            waiting.add(write);
            work = work == null ? context.callbacks().work().open(RunningWork.Kind.WRITE) : work;
        }
    }

    /** Charges for a write's entries, or returns false if it has to wait. Throws if the keeper has no room for it. */
    public boolean admits(List<Entry> entries, SharedState core, long now, Outbox out) {
        followMembers();
        if (sharers <= 1) {
            return true;
        }
        Room taken = Room.NONE;
        for (Entry entry : entries) {
            taken = taken.plus(Room.takenBy(entry, core.find(entry.id())));
        }
        if (taken.equals(Room.NONE)) {
            return true;
        }
        spent = isGrantFresh() ? spent : spent.orNone();
        Room share = limit.dividedBy((long) SPARE_DIVISOR * sharers);
        boolean fits = spent.plus(taken).fitsInto(share);
        if (fits) {
            spent = spent.plus(taken);
        } else if (refused) {
            throw core.refuse(entries.getFirst(), now, out);
        } else {
            needed = taken;
            hasWaited = true;
        }
        if (asking == null && !refused && !(fits && spent.fitsInto(share.dividedBy(2)))) {
            ask();
        }
        return fits;
    }

    private boolean isGrantFresh() {
        return context.loop().nanoTime() - grantedAt <= RoomLedger.ADVANCE_NANOS;
    }

    /** All members choose the same keeper: the first by name that shares state and is not suspected. */
    @SuppressWarnings("ReferenceEquality") // Each version of the member list is one object.
    private void followMembers() {
        if (members != context.members().all()) {
            members = context.members().all();
            List<ClusterMember> sharing = members.stream()
                    .filter(each -> each.status().live() && each.capabilities().contains(Capability.STATE))
                    .toList();
            sharers = sharing.size();
            keeper = sharing.stream()
                    .filter(each -> each.status() == ClusterMember.Status.ALIVE && !each.restarting())
                    .map(ClusterMember::name)
                    .findFirst()
                    .orElse(context.name());
        }
    }

    private String keeper() {
        followMembers();
        return context.loop().conditions().has(ConditionKind.CUT_OFF) ? context.name() : keeper;
    }

    private void ask() {
        // A value may still grow in a state that has too many entries.
        boolean onlyGrows = needed.entries() == 0 && needed.bytes() > 0;
        Room bound = onlyGrows ? new Room(Integer.MAX_VALUE, limit.bytes()) : limit;
        Asking open = new Asking(keeper(), new RoomRequest(spent, needed, bound, hasWaited && isGrantFresh()));
        asking = open;
        hasWaited = false;
        spent = spent.orNone();
        context.loop().command(() -> send(open));
        context.loop().schedule(() -> watch(open), TICK_NANOS);
    }

    /** If the keeper cannot answer, as one of an earlier release, this member goes by what it has itself. */
    private void send(Asking open) {
        Runnable askSelf = () -> ownLedger.get().ask(context.name(), open.request, grant -> {
            context.loop().command(() -> onReply(open, grant));
        });
        if (open.keeper.equals(context.name())) {
            askSelf.run();
            return;
        }
        context.whenDone(context.request(open.keeper, RoomLedger.REQUEST, open.request.encode()), (reply, failure) -> {
            if (failure == null) {
                onReply(open, RoomRequest.decodeGrant(reply));
            } else if (Promises.cause(failure) instanceof RequestTimeoutException) {
                // The keeper still settles, so the writes on their way may fill the state.
                onReply(open, null);
            } else if (isOpen(open)) {
                askSelf.run();
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // A later request may be equal.
    private boolean isOpen(Asking request) {
        return asking == request && !context.loop().stopped();
    }

    private void watch(Asking open) {
        if (isOpen(open) && open.keeper.equals(keeper())) {
            context.loop().schedule(() -> watch(open), TICK_NANOS);
        } else if (isOpen(open)) {
            ask();
        }
    }

    private void onReply(Asking open, @Nullable Room grant) {
        if (isOpen(open)) {
            asking = null;
            refused = grant == null;
            if (grant != null) {
                spent = spent.minus(open.request.spent().orNone()).minus(grant);
                grantedAt = context.loop().nanoTime();
            }
            needed = Room.NONE;
            resume();
        }
    }

    private void resume() {
        for (int count = 0; !waiting.isEmpty(); count++) {
            if (!needed.equals(Room.NONE)) {
                return;
            } else if (count == WRITES_AT_ONCE) {
                context.loop().schedule(this::resume, 0);
                return;
            } else if (waiting.element().getAsBoolean()) {
                waiting.remove();
            }
        }
        refused = false;
        if (work != null) {
            work.close();
            work = null;
        }
    }
}
