package dev.hearsay.core.dissemination;

import dev.hearsay.core.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Updates in the order in which they are due: those sent least often first, among these the newest first. One update a
 * subject: a newer one takes the place of the older (memberlist {@code TransmitLimitedQueue}).
 */
final class TransmitQueue {
    /** How many updates that do not fit are skipped in search of one that does, before a packet counts as full. */
    private static final int MAX_MISFITS = 8;

    private final int perPart;

    /** Only the updates that can be replaced. */
    private final Map<Update.Subject, Update> updates = new HashMap<>();

    private final List<Update.Tier> tiers = new ArrayList<>();
    private final List<Update> taken = new ArrayList<>();
    private final int[] ofKind = new int[Update.Kind.values().length];

    private int size;

    /** At least this many of the lowest tiers are empty. */
    private int empty;

    /** Creates an empty queue in which each update costs {@code perPart} bytes besides itself. */
    TransmitQueue(int perPart) {
        this.perPart = perPart;
    }

    int size() {
        return size;
    }

    int size(Update.Kind kind) {
        return ofKind[kind.ordinal()];
    }

    boolean holds(Update.Subject subject) {
        return find(subject) != null;
    }

    /** Adds an update in place of the one with its subject. Returns false for the same message again: it changes nothing. */
    boolean put(Update update) {
        Update older = find(update.subject);
        if (older != null && older.message.equals(update.message)) {
            return false;
        }
        if (older != null) {
            remove(older);
        }
        if (update.subject.about() != null) {
            updates.put(update.subject, update);
        }
        size++;
        ofKind[update.subject.kind().ordinal()]++;
        add(update);
        return true;
    }

    @Nullable Update find(Update.Subject subject) {
        return subject.about() == null ? null : updates.get(subject);
    }

    /** Returns the update that is due next, or null. */
    @Nullable Update first() {
        return size == 0 ? null : tiers.get(lowest()).newest;
    }

    /** Removes a queued update. */
    void remove(Update update) {
        tier(update.transmits).remove(update);
        forget(update);
    }

    /** Removes the update with that subject, if there is one. */
    void remove(Update.Subject subject) {
        Update update = find(subject);
        if (update != null) {
            remove(update);
        }
    }

    /** Sets how often a queued update has been sent. */
    void recount(Update update, int transmits) {
        tier(update.transmits).remove(update);
        update.transmits = transmits;
        add(update);
    }

    /** Returns whether any update has been sent fewer than that many times. */
    boolean sentLessThan(int times) {
        int lowest = lowest();
        return lowest < tiers.size() && lowest < times;
    }

    /** Returns whether the updates sent fewer than {@code times} times take more than {@code bytes}. */
    boolean bytesExceed(int bytes, int times) {
        int left = bytes;
        for (int t = lowest(); t < Math.min(times, tiers.size()); t++) {
            for (@Nullable Update u = tiers.get(t).newest; u != null && left >= 0; u = u.older) {
                left -= u.bytes + perPart;
            }
        }
        return left < 0;
    }

    /**
     * Takes updates out for a packet; {@link #putBack} follows when the packet is complete.
     *
     * @param budget bytes that are left
     * @param enough stops when that many have been used
     * @param below takes only updates sent fewer times than this, or than {@code briefBelow} if they are brief
     * @return bytes used, at most the budget
     */
    int take(int budget, int enough, int below, int briefBelow, List<Message> into) {
        int used = 0;
        int misfits = 0;
        for (int t = lowest(); t < tiers.size() && t < below && misfits < MAX_MISFITS; t++) {
            Update next = tiers.get(t).newest;
            while (next != null && misfits < MAX_MISFITS && used < enough && into.size() < Dissemination.MAX_PARTS) {
                Update update = next;
                next = update.older;
                int cost = update.bytes + perPart;
                if (cost > budget - used || (update.brief && t >= briefBelow)) {
                    misfits++;
                    continue;
                }
                used += cost;
                takeOut(update, into);
            }
        }
        return used;
    }

    /** Takes only the update with that subject, in the same way. */
    int take(Update.Subject subject, int budget, int below, List<Message> into) {
        Update update = find(subject);
        if (update == null || update.transmits >= below || update.bytes + perPart > budget) {
            return 0;
        }
        takeOut(update, into);
        return update.bytes + perPart;
    }

    private void takeOut(Update update, List<Message> into) {
        into.add(update.message);
        tier(update.transmits).remove(update);
        taken.add(update);
    }

    /**
     * Counts what was taken as sent once, and puts back what has not been sent often enough. Doing that last ensures
     * that no update is taken twice for the same packet.
     *
     * @return how many were sent for the last time
     */
    int putBack(int limit, int briefLimit) {
        int done = 0;
        for (int i = 0; i < taken.size(); i++) {
            Update update = taken.get(i);
            update.transmits++;
            if (update.transmits >= (update.brief ? briefLimit : limit)) {
                forget(update);
                done++;
            } else {
                add(update);
            }
        }
        taken.clear();
        return done;
    }

    /** Drops the update of that kind that was sent most often, the oldest of these. */
    boolean dropOne(Update.Kind kind) {
        for (int t = tiers.size() - 1; t >= 0; t--) {
            for (@Nullable Update u = tiers.get(t).oldest; u != null; u = u.newer) {
                if (u.subject.kind() == kind) {
                    remove(u);
                    return true;
                }
            }
        }
        return false;
    }

    private void forget(Update update) {
        if (update.subject.about() != null) {
            updates.remove(update.subject);
        }
        size--;
        ofKind[update.subject.kind().ordinal()]--;
    }

    private void add(Update update) {
        tier(update.transmits).add(update);
        empty = Math.min(empty, update.transmits);
    }

    /** Returns the lowest tier that is not empty, or the number of tiers if all are. */
    private int lowest() {
        while (empty < tiers.size() && tiers.get(empty).newest == null) {
            empty++;
        }
        return empty;
    }

    private Update.Tier tier(int transmits) {
        while (tiers.size() <= transmits) {
            tiers.add(new Update.Tier());
        }
        return tiers.get(transmits);
    }
}
