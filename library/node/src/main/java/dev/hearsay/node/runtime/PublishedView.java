package dev.hearsay.node.runtime;

import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberTable;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * What other threads see of a node. It is immutable, and the loop publishes it through one volatile field.
 *
 * <p>Publishing copies only references, and only if a member has changed: a few microseconds for a thousand members. A
 * reader pays for converting them to the API's types, so a node that hears of a thousand joins does not build a
 * thousand lists.
 *
 * @param self this node
 * @param version of the members: equal versions mean equal members
 * @param members everybody known, the live first; unmodifiable
 * @param live how many of them are alive or suspect
 * @param figures counters, at most {@link #FIGURES_NANOS} older than the members
 */
public record PublishedView(Member self, long version, List<Member> members, int live, Figures figures) {
    /** Counters are published at most this often; a node with nothing else to do has a turn per protocol period. */
    public static final long FIGURES_NANOS = 100_000_000;

    /** Returns an unmodifiable copy of a table's members. */
    public static List<Member> copy(MemberTable table) {
        Member[] members = new Member[table.size()];
        for (int i = 0; i < members.length; i++) {
            members[i] = table.at(i);
        }
        return Collections.unmodifiableList(Arrays.asList(members));
    }
}
