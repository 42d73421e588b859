package dev.hearsay.node.state;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.StateVitals;
import dev.hearsay.node.feature.FeatureContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.DoubleAdder;
import org.jspecify.annotations.Nullable;

/**
 * Keeps simultaneous loads from overfilling the state. A loader sees the others' writes late, so it assumes that each
 * rival has as much on its way as it has written itself. If that would not fit, its writes complete only when the
 * others' have stopped arriving, and a comparison has brought no more. The rivals pause too, so all then see how much
 * room is left.
 *
 * <p>Until its first tick, a loader takes all members for rivals. If it has heard no other load by then, it has none.
 * A paused write has taken effect. A loader that does not wait for its writes gets further ones {@linkplain HeldWrites
 * held}, so that it behaves like one that does. Sizes are fractions of the limits. On the loop.
 */
final class RoomShare {
    /** Long enough for the first batch of a load to reach all members. A guess, like the other constants. */
    private static final long TICK_NANOS = 250_000_000;

    /** Growth by more than this in one tick is a load. The room for writes in flight holds 25 s of a slower flow. */
    private static final double LOAD = 0.001;

    /** What the loaders share of the room for writes in flight. The rest is a margin. */
    private static final double SPARE = 0.02;

    /** What they share of it if they do not wait for their writes. */
    private static final double MOST_SPARE = 0.03;

    /** What one slice of each loader may take of the margin. */
    private static final double SLICES = 0.05;

    /** What a tick leaves of the own growth that counts as unseen. Otherwise a steady flow would pause in the end. */
    private static final double FADE = 0.9;

    /** What sums of sizes may be off by. */
    private static final double ROUNDING = 1e-9;

    private static final int QUIET_TICKS = 2;

    /** Ends a pause after 10 s, even if another load goes on. */
    private static final int MAX_IDLE_TICKS = 40;

    /** How long a starting member's load waits for it to find its cluster: a second, once. */
    private static final int MAX_LONELY_TICKS = 4;

    private static final int MAX_RIVALS = 32;

    private final FeatureContext context;
    private final StateConfig config;
    private final HeldWrites held;
    private final Runnable compare;

    /** The other writers that have taken room during this load, up to {@link #MAX_RIVALS}. */
    private final Set<Long> heard = new HashSet<>();

    private Phase phase = Phase.IDLE;
    private int partners;

    /** The own growth that others may not have seen yet. */
    private double unsettled;

    /** The growth in this tick. */
    private double own;

    private double theirs;

    /** For how many ticks the others, and this member, have not loaded. */
    private int quietTicks;

    private int idleTicks;

    /** The ticks of all loads in which the member had no partner. */
    private int lonelyTicks;

    /** The ticks since a new rival was heard. */
    private int steadyTicks;

    /** Whether a comparison with another member has ended in the quiet ticks. */
    private boolean compared;

    /** The room that own values have taken since the last {@link #onWritten}. */
    private double written;

    /** The room that own writes have taken which still wait to be sent, saved or confirmed. */
    private final DoubleAdder unfinished = new DoubleAdder();

    /** The part of that which paused writes have taken. */
    private double pausedRoom;

    /** A small part of the room, because a rival that begins now mistakes the unfinished writes' room for free. */
    private double mostUnfinished;

    /** Whether a loader has written on during the pause, until its share was used up. */
    private boolean beyondShare;

    /** What ends each paused write, in their order. Each has taken room, so the limits bound them. */
    private final List<Runnable> paused = new ArrayList<>(0);

    /** A load begins as LISTENING, is ALONE from its first tick, and CONTESTED once it has heard another. */
    private enum Phase {
        IDLE,
        LISTENING,
        ALONE,
        CONTESTED
    }

    /** @param compare begins a comparison with another member */
    RoomShare(FeatureContext context, Runnable compare) {
        this.compare = compare;
        this.context = context;
        this.config = context.setup().state();
        this.held = new HeldWrites(context, this::isFarAhead);
    }

    /** Returns whether the write will run later, because this member is too far ahead of the others. */
    boolean defers(Runnable write, long contentBytes) {
        return held.defers(write, contentBytes);
    }

    private boolean isFarAhead() {
        return beyondShare || (phase != Phase.IDLE && partners > 0 && unfinished.sum() > mostUnfinished);
    }

    /** Returns whether the member is about to fetch the cluster's data. One that is offline may never do so. */
    private boolean awaitsData() {
        return !context.lifecycle().reads().isOpen() && (partners > 0 || lonelyTicks < MAX_LONELY_TICKS);
    }

    /** Notes that an entry has entered the table. Facts have a reserve of their own. */
    void onPut(@Nullable Entry before, Entry after, boolean isOwn) {
        if (after.id().kind() == StateKind.FACT) {
            return;
        }
        double growth = before == null
                ? fraction(1, after.bytes())
                : (double) (after.bytes() - before.bytes()) / config.maxBytes();
        if (isOwn) {
            unsettled = Math.max(0, unsettled + growth);
            own += growth;
            written += after.deleted() ? 0 : growth;
        } else if (phase != Phase.IDLE) {
            theirs += growth;
            phase = theirs > LOAD ? Phase.CONTESTED : phase;
            if (growth > 0 && heard.size() < MAX_RIVALS && heard.add(after.writer())) {
                steadyTicks = 0;
            }
        }
    }

    /** Returns whether a slice of a load is so large that the margin just holds one of each rival. Any thread. */
    boolean isFullSlice(int entries, long bytes) {
        double size = fraction(entries, bytes);
        return size > LOAD && size * Math.min(context.members().all().size(), MAX_RIVALS) > SLICES;
    }

    private double fraction(int entries, long bytes) {
        return Math.max((double) entries / config.maxEntries(), (double) bytes / config.maxBytes());
    }

    /** Returns the room that the write that was just applied has taken. Give it to {@link #onEnded} later. */
    double onWritten() {
        double size = Math.max(0, written);
        written = 0;
        unfinished.add(size);
        return size;
    }

    /** Notes that a write of that size has completed or failed. Any thread. */
    void onEnded(double size) {
        unfinished.add(-size);
    }

    /** Returns whether the caller of the last write has to {@link #pause}. */
    boolean pausesAfter(double size, SharedState core) {
        if (size == 0 || unsettled <= LOAD) {
            return false;
        }
        if (phase == Phase.IDLE) {
            phase = Phase.LISTENING;
            partners = core.partners(MAX_RIVALS);
            context.loop().schedule(() -> onTick(core), TICK_NANOS);
        }
        StateVitals now = core.vitals();
        // The data that a starting member has yet to fetch may take all the room.
        double room = awaitsData() ? LOAD : 1 - fraction(now.entries(), now.bytes());
        if (room <= 0) {
            // The next write is refused anyway.
            return false;
        }
        beyondShare |= unsettled * rivals() > room + MOST_SPARE;
        mostUnfinished = size + room / 16 + SPARE / 2;
        // The pause comes before the write that would exceed the share.
        boolean pauses = (unsettled + size) * rivals() > room + SPARE;
        pausedRoom += pauses ? size : 0;
        return pauses;
    }

    /** Runs the action when the writer may go on. */
    void pause(Runnable then) {
        paused.add(then);
    }

    /** Notes that this member has fetched all that another one had. */
    void onSynced() {
        compared = true;
    }

    private int rivals() {
        if (awaitsData()) {
            return MAX_RIVALS;
        }
        return switch (phase) {
            case IDLE, ALONE -> 0;
            case LISTENING -> partners;
            // The batches of further rivals may still wait behind those of the first.
            case CONTESTED -> steadyTicks < QUIET_TICKS ? partners : Math.min(partners, 2 * heard.size());
        };
    }

    private void onTick(SharedState core) {
        partners = core.partners(MAX_RIVALS);
        lonelyTicks += partners == 0 ? 1 : 0;
        // While the network lags, time shows neither that others have seen the own writes nor that they have none.
        boolean isSent = unfinished.sum() < pausedRoom + ROUNDING && fraction(0, core.backlog()) <= LOAD;
        boolean caughtUp = !awaitsData() && (isSent || partners == 0);
        quietTicks = theirs > LOAD || !caughtUp ? 0 : quietTicks + 1;
        idleTicks = own > LOAD ? 0 : idleTicks + 1;
        compared &= quietTicks > 0;
        steadyTicks++;
        unsettled *= caughtUp ? FADE : 1;
        own = 0;
        theirs = 0;
        phase = phase == Phase.LISTENING && caughtUp ? Phase.ALONE : phase;
        if (quietTicks == 1 && phase == Phase.CONTESTED && !paused.isEmpty()) {
            // A crowded relay leaves batches to the comparisons, so quiet alone proves nothing.
            compare.run();
        }
        boolean settled = (rivals() == 0 && caughtUp) || (quietTicks >= QUIET_TICKS && compared);
        if (settled || idleTicks >= MAX_IDLE_TICKS) {
            unsettled = 0;
            if (idleTicks > 0 && paused.isEmpty()) {
                phase = Phase.IDLE;
                heard.clear();
                quietTicks = 0;
            }
            idleTicks = 0;
            release();
        }
        if (phase != Phase.IDLE && !context.loop().stopped()) {
            context.loop().schedule(() -> onTick(core), TICK_NANOS);
        }
    }

    /** Ends the pause, if there is one. */
    void release() {
        List<Runnable> ended = List.copyOf(paused);
        paused.clear();
        ended.forEach(Runnable::run);
        pausedRoom = 0;
        beyondShare = false;
    }
}
