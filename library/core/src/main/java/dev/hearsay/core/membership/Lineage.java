package dev.hearsay.core.membership;

import dev.hearsay.core.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member says in a push/pull about the cluster that it comes from. Seeds are hashes of their configured names,
 * because the addresses behind a name are reused.
 *
 * @param horizon the stamp up to which it has dropped tombstones
 * @param ids of the clusters that have merged into its own
 * @param seeds its own
 * @param home those of them that are known to lead to its cluster: all, unless it has moved and not bootstrapped as one
 */
record Lineage(Stage stage, long horizon, Marks ids, Call call, Marks seeds, Marks home, Downtime downtime) {
    /** By their numbers on the wire. Only release 0.10.0 sends the last of each. */
    private static final List<Stage> STAGES = List.of(Stage.NEW, Stage.SETTLED, Stage.MOVED, Stage.STARTING, Stage.NEW);

    private static final List<Call> CALLS = List.of(Call.ROUTINE, Call.SEED, Call.OPERATOR, Call.SEED);

    /** The order is part of the wire format. */
    enum Stage {
        /** Neither the process nor its state file has met another member. */
        NEW,
        SETTLED,
        /** It has a cluster's state file, but none of the seeds that the file knows, and has met nobody yet. */
        MOVED,
        /** It is new, still looks for its cluster, and has met at most members that do the same. */
        STARTING;

        boolean isNew() {
            return this != SETTLED && this != MOVED;
        }
    }

    /**
     * Returns whether two members that do not know each other may merge. Both come to the same answer. A seed says where
     * the cluster is, so only a state file that has moved overrules a call to one.
     */
    static boolean mayMerge(Lineage caller, Lineage callee) {
        if (caller.call == Call.OPERATOR || caller.home.overlaps(callee.home)) {
            return true;
        }
        boolean viaSeed = caller.call == Call.SEED;
        boolean related = caller.ids.overlaps(callee.ids);
        if (caller.stage == Stage.MOVED || callee.stage == Stage.MOVED) {
            // Only the new seeds can show that the file is still in its cluster.
            return viaSeed && related && (callee.stage != Stage.MOVED || caller.seeds.overlaps(callee.seeds));
        }
        return viaSeed || related || caller.takesAny(callee) || callee.takesAny(caller);
    }

    /** Without seeds, there is nothing to compare. */
    private boolean takesAny(Lineage other) {
        return seeds.isEmpty() && (stage.isNew() || other.seeds.isEmpty());
    }

    /** Returns whether a refusal stands. Otherwise a call to a seed follows, which may well lead to the same cluster. */
    static boolean isFinal(Lineage caller, Lineage callee) {
        return caller.call == Call.SEED || (caller.stage == Stage.SETTLED && callee.stage == Stage.SETTLED);
    }

    /** Repeats the seeds where release 0.10.0 expects those of all members. */
    Bytes encode() {
        ByteBuffer out = ByteBuffer.allocate(2 + 3 * Long.BYTES + ids.bytes() + 2 * seeds.bytes() + home.bytes());
        ids.write(out.put((byte) stage.ordinal()).putLong(horizon));
        seeds.write(out.put((byte) call.ordinal()));
        home.write(out);
        seeds.write(out);
        return Bytes.adopt(
                out.putLong(downtime.from()).putLong(downtime.until()).array());
    }

    /** Returns null if there is none, or it cannot be read. Later releases may append fields. */
    static @Nullable Lineage decode(Bytes bytes) {
        if (bytes.length() == 0) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes.toArray());
        try {
            int stage = in.get() & 0xFF;
            long horizon = in.getLong();
            Marks ids = Marks.read(in);
            int call = in.get() & 0xFF;
            Marks seeds = Marks.read(in);
            Marks home = Marks.read(in);
            var _ = Marks.read(in);
            Downtime downtime = new Downtime(in.getLong(), in.getLong());
            return stage < STAGES.size() && call < CALLS.size()
                    ? new Lineage(STAGES.get(stage), horizon, ids, CALLS.get(call), seeds, home, downtime)
                    : null;
        } catch (BufferUnderflowException e) {
            return null;
        }
    }
}
