package dev.hearsay.core.membership;

import dev.hearsay.core.Outbox;

/** Forgets members that have failed or left long enough ago (Serf's reaper; memberlist itself never forgot those that left). */
public final class Reaper {
    /**
     * How many gone members one call checks. The next call continues with the rest. A guess that keeps a turn short.
     */
    static final int MAX_CHECKED = 1_000;

    private final NodeContext node;
    private final MemberTable table;
    private final Membership membership;

    /** The index that was checked last. The scan runs backwards. */
    private int last;

    public Reaper(NodeContext node, Membership membership) {
        this.node = node;
        this.table = node.table();
        this.membership = membership;
    }

    /** Forgets the members that are due. */
    public void reap(long now, Outbox out) {
        for (int looks = Math.min(MAX_CHECKED, table.size() - table.live()); looks > 0; looks--) {
            if (last <= table.live() || last > table.size()) {
                last = table.size();
            }
            // Removing a member fills its place from further back, where the scan has already been.
            Member gone = table.at(--last);
            if (!node.isSelf(gone) && now - gone.since() > retentionNanos(gone.claimed())) {
                membership.forget(gone, out);
            }
        }
    }

    private long retentionNanos(MemberState state) {
        return switch (state) {
            case ALIVE, SUSPECT -> Long.MAX_VALUE;
            case DEAD -> node.config().reapFailedAfterNanos();
            case LEFT -> node.config().reapLeftAfterNanos();
        };
    }
}
