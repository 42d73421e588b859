package dev.hearsay.node.presence;

import dev.hearsay.core.Address;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the answers of lists that have every running process, reachable or not. A list speaks only for the addresses that
 * it has had, because a cluster may have members on other platforms. On the loop.
 */
final class CompleteLists {
    private final Absences absences;

    /** The list that last had each address. Bounded by the last answers, the members and the absences. */
    private final Map<Address, String> listOf = new LinkedHashMap<>();

    CompleteLists(Absences absences) {
        this.absences = absences;
    }

    /** Returns the members that the answer drops. An answer without this member may be empty, or another cluster's. */
    List<String> onAnswer(String list, List<Address> answer, Member self, List<Member> members, long now) {
        if (!answer.contains(self.address())) {
            return List.of();
        }
        Set<Address> known = new HashSet<>(absences.addresses());
        Set<Address> listed = new HashSet<>(answer);
        for (Member member : members) {
            known.add(member.address());
            if (member.claimed() == MemberState.ALIVE) {
                // The platform has given the address to this member.
                listed.remove(member.address());
            }
        }
        listOf.entrySet().removeIf(each -> each.getValue().equals(list) && !known.contains(each.getKey()));
        answer.forEach(address -> listOf.put(address, list));
        return absences.onList(address -> list.equals(listOf.get(address)), listed::contains, now);
    }
}
