package dev.hearsay.core.membership;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Fnv;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Lineage.Stage;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node's {@link Lineage}. A new process draws an id, and gives it up for those of the cluster that it joins.
 * Clusters that merge keep the ids of both. Until {@link #begin} the node has no lineage, like a member of Serf.
 */
public final class OwnLineage implements MergeRule {
    /** A digest does not cover the lineage, so a change is passed on in so many exchanges. That reaches most members. */
    private static final int NEWS_ROUNDS = 3;

    /** The node's shared state. */
    public interface State {
        /** Returns the stamp up to which tombstones have been dropped. */
        long horizon();

        Downtime downtime();

        /**
         * Called when the node merges with a member that has a lineage.
         *
         * @param related whether both come from one cluster
         */
        void onMet(boolean related, long horizon, Downtime downtime, long now);
    }

    /**
     * What a state file keeps; no ids if it has always been alone. The lowest three bits of each number are 0, and
     * the file may use them.
     */
    public record Stored(List<Long> ids, List<Long> seeds) {}

    private final NodeContext node;
    private @Nullable State state;
    private Stored opened = new Stored(List.of(), List.of());
    private Stored stored = opened;
    private boolean searching;
    private boolean founded;
    private boolean hasMetStarters;
    private boolean hasMet;
    private boolean hasRefusedOwnCluster;
    private Marks ids = Marks.NONE;
    private Marks seeds = Marks.NONE;
    private int newsRounds;

    public OwnLineage(NodeContext node) {
        this.node = node;
    }

    /** Begins with the lineage of the state file, or else with that random id. */
    public void begin(State shared, Stored file, long random) {
        state = shared;
        opened = file;
        stored = file;
        ids = Marks.of(file.ids().isEmpty() ? List.of(random & ~7L) : file.ids());
    }

    /** Takes that id, as if the node had joined a cluster that has it. */
    public void assume(long id) {
        ids = Marks.of(List.of(id & ~7L));
        settle();
    }

    /** Gives the lineage up. The node then merges whole with any cluster. */
    public void end() {
        state = null;
    }

    /** Adds configured seeds, by names that are equal at all members. */
    public void addSeeds(Collection<String> names) {
        seeds = seeds.union(Marks.of(names.stream()
                .map(name -> Prng.mix(Fnv.text(Fnv.START, name)) & ~7L)
                .toList()));
    }

    @Override
    public boolean hasSeeds() {
        return state != null && !seeds.isEmpty();
    }

    /** Notes that the node begins to look for its cluster. */
    public void onSearching() {
        searching = true;
    }

    /**
     * Notes that the search is over.
     *
     * @param asSeed whether the node has bootstrapped, and is one of its own seeds. They then lead to its cluster
     */
    public void onReady(boolean asSeed) {
        searching = false;
        founded = asSeed;
        if (hasMetStarters) {
            settle();
        } else if (founded && stage() == Stage.NEW) {
            stored = new Stored(List.of(), seeds.values());
        }
    }

    private Stage stage() {
        if (stored.ids().isEmpty() && stored.seeds().isEmpty()) {
            return searching ? Stage.STARTING : Stage.NEW;
        }
        if (!hasMet && hasOtherSeedsThan(stored)) {
            return Stage.MOVED;
        }
        return stored.ids().isEmpty() ? Stage.NEW : Stage.SETTLED;
    }

    private boolean hasOtherSeedsThan(Stored file) {
        return !seeds.isEmpty() && seeds.values().stream().noneMatch(file.seeds()::contains);
    }

    /** Returns whether the node has started with its cluster's state file: one that has met a member, and has not moved. */
    public boolean hasClusterFile() {
        return !opened.ids().isEmpty() && !hasOtherSeedsThan(opened);
    }

    @Override
    public boolean hasMoved() {
        return stage() == Stage.MOVED;
    }

    private Lineage own(Call call) {
        Stage stage = stage();
        return new Lineage(
                stage,
                state == null ? 0 : state.horizon(),
                ids,
                call,
                seeds,
                stage == Stage.MOVED && !founded ? Marks.NONE : seeds,
                state == null ? Downtime.NONE : state.downtime());
    }

    /** Returns what the state file should keep. */
    public Stored stored() {
        return stored;
    }

    @Override
    public Bytes encode(Call call) {
        return state == null ? Bytes.EMPTY : own(call).encode();
    }

    @Override
    public boolean takeNews() {
        if (stage() == Stage.STARTING && hasMetStarters) {
            // Its lineage matters only if it bootstraps. Otherwise it takes that of a ready member.
            return false;
        }
        boolean news = state != null && (!hasMet || newsRounds > 0);
        newsRounds = Math.max(0, newsRounds - 1);
        return news;
    }

    @Override
    public @Nullable Refusal refuse(List<MemberClaim> claims, Bytes encoded, @Nullable Call call) {
        Lineage theirs = state == null ? null : Lineage.decode(encoded);
        if (theirs == null) {
            return null;
        }
        Lineage caller = call == null ? theirs : own(call);
        Lineage callee = call == null ? own(Call.ROUTINE) : theirs;
        if (Lineage.mayMerge(caller, callee) || haveMerged(claims)) {
            return null;
        }
        hasRefusedOwnCluster |= theirs.stage() == Stage.SETTLED && ids.overlaps(theirs.ids());
        return new Refusal(reason(theirs), Lineage.isFinal(caller, callee));
    }

    /**
     * Returns whether the state file's cluster has answered, although the changed seeds have not led to it. Only the
     * operator knows whether the host has left that cluster.
     */
    public boolean isBetweenClusters() {
        return hasRefusedOwnCluster && hasMoved();
    }

    private String reason(Lineage theirs) {
        if (stage() == Stage.MOVED || theirs.stage() == Stage.MOVED) {
            return (stage() == Stage.MOVED ? "this" : "that")
                    + " member's seeds have changed, and have not led to the cluster that its state file is from."
                    + " To take the file's data along, use 'hearsay join'. Otherwise correct its seeds, keeping one of"
                    + " the old ones until all members have the new ones, or start it with a new state file";
        }
        return "the members are from different clusters, and no seed leads from one to the other. A host may have"
                + " moved, or its address may be reused. To merge the clusters, use 'hearsay join'";
    }

    /**
     * Returns whether the two lists show one cluster. One process in both is not enough, because its seeds may have led it
     * to two. But a live member that announces no process has no lineage either, and connects all who list it.
     */
    private boolean haveMerged(List<MemberClaim> claims) {
        int shared = 0;
        for (MemberClaim claim : claims) {
            Member known = node.table().find(claim.node());
            int process = node.peers().process(claim.meta());
            if (known == null || process != node.peers().process(known.meta())) {
                continue;
            }
            if (process != 0) {
                shared++;
            } else if (claim.state().live()
                    && known.claimed().live()
                    && claim.address().equals(known.address())) {
                return true;
            }
        }
        return shared >= 2;
    }

    @Override
    public void merge(List<MemberClaim> claims, Bytes encoded, long now) {
        if (state == null || claims.stream().allMatch(claim -> claim.node().equals(node.name()))) {
            return;
        }
        Lineage own = own(Call.ROUTINE);
        Lineage theirs = Lineage.decode(encoded);
        if (theirs == null) {
            // That member passes nothing on, so others that have joined through it have ids of their own.
            newsRounds = NEWS_ROUNDS;
        } else {
            state.onMet(ids.overlaps(theirs.ids()), theirs.horizon(), theirs.downtime(), now);
            if (state.downtime().isOpen() != own.downtime().isOpen()) {
                newsRounds = NEWS_ROUNDS;
            }
            merge(own, theirs);
        }
        if (theirs != null && own.stage() == Stage.STARTING && theirs.stage() == Stage.STARTING) {
            hasMetStarters = true;
        } else {
            settle();
        }
    }

    private void merge(Lineage own, Lineage theirs) {
        boolean joins = isNewTo(own, theirs) && !isNewTo(theirs, own);
        boolean admits = isNewTo(theirs, own) && !isNewTo(own, theirs);
        newsRounds = joins && hasMetStarters && !hasMet ? 0 : newsRounds;
        Lineage first = joins ? theirs : own;
        Lineage second = admits ? own : theirs;
        ids = first.ids().union(second.ids());
        if (!ids.equals(first.ids())) {
            newsRounds = NEWS_ROUNDS;
        }
    }

    /** Returns whether a member gives its lineage up for the other's. A moved host would otherwise connect two clusters. */
    private static boolean isNewTo(Lineage member, Lineage other) {
        return member.stage().isNew()
                ? other.stage() != Stage.MOVED
                : member.stage() == Stage.MOVED && !member.ids().overlaps(other.ids());
    }

    private void settle() {
        hasMet = true;
        stored = new Stored(ids.values(), seeds.values());
    }
}
