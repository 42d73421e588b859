package dev.hearsay.net.store;

import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Looks at a store's file, and reports what is wrong with it. On the writing thread, except for {@link #reportTo}. */
final class StoreConditions {
    private final String name;
    private final @Nullable WatchedFile watched;
    private final BooleanSupplier taken;
    private final String damage;

    /** Null until the member has its list. A fault that lasts is found again. */
    private volatile @Nullable ConditionList list;

    private long missingBytes;

    /**
     * Reports nothing yet.
     *
     * @param watched null for a store that is no file
     * @param taken whether another process has taken the file over
     * @param damage what the file was at the start, such as "damaged"; empty if it was intact
     */
    StoreConditions(String name, @Nullable WatchedFile watched, BooleanSupplier taken, String damage) {
        this.name = name;
        this.watched = watched;
        this.taken = taken;
        this.damage = damage;
    }

    /** Reports what was wrong with the file when it was opened, and later faults as they occur. */
    void reportTo(ConditionList conditions) {
        list = conditions;
        reportRoom();
        if (!damage.isEmpty()) {
            raise(
                    ConditionKind.STORE_DAMAGED,
                    "the state store " + name + " was " + damage + " at the start",
                    "check the disk, and import a backup if no other member has the entries. A restart clears this");
        }
        if (watched != null && watched.isWorldReadable()) {
            raise(
                    ConditionKind.STORE_EXPOSED,
                    "the mode of the state store " + name + " lets every user read it",
                    "restrict it with chmod 600");
        }
    }

    boolean isTaken() {
        return taken.getAsBoolean();
    }

    /** Returns why the file no longer is this member's, or null. */
    @Nullable IOException checkFile() {
        if (watched == null) {
            return null;
        }
        if (has(ConditionKind.STORE_EXPOSED) && !watched.isWorldReadable()) {
            clear(ConditionKind.STORE_EXPOSED);
        }
        if (!isTaken() && !watched.isMissing()) {
            clear(ConditionKind.STORE_MISSING);
            return null;
        }
        String why = "the state store " + name
                + (isTaken() ? " was taken over by another process" : " was deleted or replaced");
        raise(
                ConditionKind.STORE_MISSING,
                why + ", so nothing is saved",
                "export the state unless another member has it, and then restart this member");
        return new IOException(why);
    }

    void onSaved() {
        clear(ConditionKind.STORE_FAILING);
    }

    void onRefused(int changes, IOException refusal) {
        raise(
                ConditionKind.STORE_FAILING,
                changes + " changes wait, as the disk refuses them (" + refusal.getMessage() + ")",
                "free some space, or repair the disk. The member keeps trying");
        reportRoom();
    }

    /** Takes {@link EntryStore#missingBytes}. */
    synchronized void onRoomChecked(long missing) {
        missingBytes = missing;
        reportRoom();
    }

    /** A failing store names its own amount, which includes the changes that wait. */
    private synchronized void reportRoom() {
        if (missingBytes > 0 && !has(ConditionKind.STORE_FAILING)) {
            raise(
                    ConditionKind.STORE_NEARLY_FULL,
                    "the disk of the state store " + name + " has little room for more entries",
                    "free " + StoreErrors.megabytes(missingBytes) + " on that disk, or delete entries");
        } else {
            clear(ConditionKind.STORE_NEARLY_FULL);
        }
    }

    private boolean has(ConditionKind kind) {
        ConditionList conditions = list;
        return conditions != null && conditions.has(kind);
    }

    private void raise(ConditionKind kind, String detail, String remedy) {
        ConditionList conditions = list;
        if (conditions != null) {
            conditions.raise(kind, detail, remedy);
        }
    }

    private void clear(ConditionKind kind) {
        ConditionList conditions = list;
        if (conditions != null) {
            conditions.clear(kind);
        }
    }
}
