package dev.hearsay.core.membership;

import dev.hearsay.core.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What a member says in a push/pull about the cluster that it comes from. Seeds are hashes of their configured names,
 * because the addresses behind a name are reused.
 *
 * @param horizon the stamp up to which it has dropped tombstones
 * @param ids of the clusters that have merged into its own
 * @param seeds its own
 * @param clusterSeeds those that its cluster has bootstrapped from, or that two of its members share
 * @param knownSeeds those of any member. One member's seeds may lead to two clusters, so they only identify a new process
 */
record Lineage(
        Stage stage,
        long horizon,
        Marks ids,
        Call call,
        Marks seeds,
        Marks clusterSeeds,
        Marks knownSeeds,
        Downtime downtime) {
    /** The order is part of the wire format. */
    enum Stage {
        /** Neither the process nor its state file has met another member. */
        NEW,
        SETTLED,
        /** It has a cluster's state file, but none of the seeds that the file knows, and has met nobody yet. */
        MOVED,
        /** It is new, still looks for its cluster, and has met at most members that do the same. */
        STARTING,
        /** It is new, but has bootstrapped as one of its own seeds. The others would know that seed. */
        FOUNDER;

        boolean isNew() {
            return this != SETTLED && this != MOVED;
        }

        /** Returns whether a seed may yet lead it to a cluster. Others can call it before its search has begun. */
        boolean seeks() {
            return this == NEW || this == MOVED || this == STARTING;
        }
    }

    /** Returns whether two members that do not know each other may merge. Both come to the same answer. */
    static boolean mayMerge(Lineage caller, Lineage callee) {
        if (caller.call == Call.OPERATOR || caller.clusterSeeds.overlaps(callee.clusterSeeds)) {
            return true;
        }
        boolean viaSeed = caller.call != Call.ROUTINE;
        if (caller.stage == Stage.MOVED || callee.stage == Stage.MOVED) {
            // Only the new seeds can show that the file is still in its cluster.
            return viaSeed
                    && caller.ids.overlaps(callee.ids)
                    && (callee.stage != Stage.MOVED || caller.seeds.overlaps(callee.seeds));
        }
        // Without seeds, there is nothing to compare.
        return caller.ids.overlaps(callee.ids)
                || caller.mayJoin(callee)
                || callee.mayJoin(caller)
                || (callee.seeds.isEmpty() && (caller.seeds.isEmpty() || (viaSeed && callee.clusterSeeds.isEmpty())));
    }

    private boolean mayJoin(Lineage other) {
        boolean takesAny = seeds.isEmpty() || (call == Call.SEED && stage != Stage.FOUNDER);
        return stage.isNew() && (takesAny || seeds.overlaps(other.knownSeeds));
    }

    /** Returns whether a refusal stands. Otherwise a call to a seed follows, which may well lead to the same cluster. */
    static boolean isFinal(Lineage caller, Lineage callee) {
        return caller.call == Call.SEED
                || (caller.call == Call.ROUTINE && !caller.stage.seeks() && !callee.stage.seeks());
    }

    Bytes encode() {
        ByteBuffer out = ByteBuffer.allocate(2
                + Long.BYTES
                + ids.bytes()
                + seeds.bytes()
                + clusterSeeds.bytes()
                + knownSeeds.bytes()
                + 2 * Long.BYTES);
        ids.write(out.put((byte) stage.ordinal()).putLong(horizon));
        seeds.write(out.put((byte) call.ordinal()));
        clusterSeeds.write(out);
        knownSeeds.write(out);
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
            return stage < Stage.values().length && call < Call.values().length
                    ? new Lineage(
                            Stage.values()[stage],
                            horizon,
                            ids,
                            Call.values()[call],
                            Marks.read(in),
                            Marks.read(in),
                            Marks.read(in),
                            new Downtime(in.getLong(), in.getLong()))
                    : null;
        } catch (BufferUnderflowException e) {
            return null;
        }
    }
}
