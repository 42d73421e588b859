package dev.hearsay.agent.dns;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.node.presence.PossibleSplit;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Members by their names in lower case. As in Consul, a failed member keeps its name, and one that left does not. One thread. */
final class MemberIndex {
    private final Map<String, ClusterMember> byName = new HashMap<>();
    private final Set<String> parents = new LinkedHashSet<>();
    private List<ClusterMember> indexed = List.of();
    private PossibleSplit indexedDoubt = PossibleSplit.NONE;

    /** Indexes the listed members and the unlisted ones in doubt, unless both arguments are those of the last call. */
    @SuppressWarnings("ReferenceEquality") // Comparing the members would cost as much as indexing them.
    void update(List<ClusterMember> listed, PossibleSplit doubt) {
        if (listed == indexed && doubt == indexedDoubt) {
            return;
        }
        indexed = listed;
        indexedDoubt = doubt;
        List<ClusterMember> members = new ArrayList<>(listed);
        members.addAll(doubt.unlisted().values());
        byName.clear();
        parents.clear();
        for (ClusterMember member : members) {
            String name = member.name().toLowerCase(Locale.ROOT);
            if (member.status() != ClusterMember.Status.LEFT && DnsNames.fits(name + ".")) {
                byName.merge(name, member, (first, second) -> first.status().live() ? first : second);
                for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
                    parents.add(name.substring(dot + 1));
                }
            }
        }
    }

    @Nullable InetAddress address(String name) {
        ClusterMember member = byName.get(name.toLowerCase(Locale.ROOT));
        return member == null ? null : member.address().getAddress();
    }

    /** Returns whether a member's name ends with these labels, as {@code db.example} does with {@code example}. */
    boolean hasNamesBelow(String name) {
        return parents.contains(name);
    }
}
