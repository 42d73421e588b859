package dev.hearsay.node.presence;

import org.pcollections.TreePSet;

/**
 * What a member cannot tell, because it has just lost at least half of its cluster. Immutable.
 *
 * @param members the failed members that may be running. One that is back stays here until the doubt ends
 * @param alone whether no other member answers at present
 * @param fromSeveral whether more than one member was lost. Otherwise a crash is as likely as a cut
 */
public record Doubt(TreePSet<String> members, boolean alone, boolean fromSeveral) {
    /** The member trusts its list. */
    public static final Doubt NONE = new Doubt(TreePSet.empty(), false, false);
}
