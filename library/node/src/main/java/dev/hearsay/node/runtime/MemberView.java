package dev.hearsay.node.runtime;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.core.membership.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The members of one snapshot, as the application sees them. Unchanged members are reused from the previous view, so
 * tags are decoded once for each change. Immutable.
 *
 * @param sources what the list was made from, in the order of the snapshot
 * @param ordered all members, by name
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record MemberView(long version, Member[] sources, List<ClusterMember> ordered) {
    private static final MemberView EMPTY = new MemberView(-1, new Member[0], List.of());

    /** Returns the view of a snapshot, which is {@code before} if that is still current. */
    static MemberView of(PublishedView snapshot, @Nullable MemberView before) {
        MemberView last = before == null ? EMPTY : before;
        return last.version == snapshot.version() ? last : last.updated(snapshot);
    }

    /** A change moves few members of a snapshot, so only those are sorted in. */
    private MemberView updated(PublishedView snapshot) {
        Member[] members = snapshot.members().toArray(new Member[0]);
        Map<String, Member> displaced = new LinkedHashMap<>();
        List<Member> placed = new ArrayList<>();
        for (int i = 0; i < Math.max(sources.length, members.length); i++) {
            Member before = i < sources.length ? sources[i] : null;
            Member after = i < members.length ? members[i] : null;
            if (Objects.equals(before, after)) {
                continue;
            }
            if (before != null) {
                displaced.put(before.name(), before);
            }
            if (after != null) {
                placed.add(after);
            }
        }
        placed.sort(Comparator.comparing(Member::name));
        List<ClusterMember> shown = new ArrayList<>(ordered);
        for (Member member : placed) {
            Member before = displaced.remove(member.name());
            if (before == null) {
                shown.add(~search(shown, member.name()), ApiConversion.toApi(member));
            } else if (!before.equals(member)) {
                shown.set(search(shown, member.name()), ApiConversion.toApi(member));
            }
        }
        if (!displaced.isEmpty()) {
            shown.removeIf(member -> displaced.containsKey(member.name()));
        }
        return new MemberView(snapshot.version(), members, List.copyOf(shown));
    }

    /** Returns the member with that name. */
    Optional<ClusterMember> find(String name) {
        int index = search(ordered, name);
        return index < 0 ? Optional.empty() : Optional.of(ordered.get(index));
    }

    /** Returns the index of that name, or else the complement of the index where the name belongs. */
    private static int search(List<ClusterMember> ordered, String name) {
        int from = 0;
        int to = ordered.size();
        while (from < to) {
            int middle = (from + to) >>> 1;
            int order = ordered.get(middle).name().compareTo(name);
            if (order == 0) {
                return middle;
            } else if (order < 0) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return ~from;
    }
}
