package dev.hearsay.node.runtime;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.core.membership.Member;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The members of one snapshot, as the application sees them. Unchanged members are reused from the previous view, so
 * tags are decoded once for each change. Immutable.
 */
final class MemberView {
    private static final MemberView EMPTY = new MemberView(-1, new Member[0], List.of());

    private final long version;
    /** What each of {@link #ordered} was made from. */
    private final Member[] sources;

    private final List<ClusterMember> ordered;

    private MemberView(long version, Member[] sources, List<ClusterMember> ordered) {
        this.version = version;
        this.sources = sources;
        this.ordered = ordered;
    }

    /** Returns the view of a snapshot, which is {@code before} if that is still current. */
    static MemberView of(PublishedView snapshot, @Nullable MemberView before) {
        MemberView last = before == null ? EMPTY : before;
        return last.version == snapshot.version() ? last : last.updated(snapshot);
    }

    private MemberView updated(PublishedView snapshot) {
        Member[] members = snapshot.members().toArray(new Member[0]);
        Arrays.sort(members, Comparator.comparing(Member::name));
        List<ClusterMember> shown = new ArrayList<>(members.length);
        int old = 0;
        for (Member member : members) {
            while (old < sources.length && sources[old].name().compareTo(member.name()) < 0) {
                old++;
            }
            boolean same = old < sources.length && Objects.equals(sources[old], member);
            shown.add(same ? ordered.get(old++) : ApiConversion.toApi(member));
        }
        return new MemberView(snapshot.version(), members, List.copyOf(shown));
    }

    /** Returns all members, ordered by name. */
    List<ClusterMember> ordered() {
        return ordered;
    }

    /** Returns the member with that name. */
    Optional<ClusterMember> find(String name) {
        int from = 0;
        int to = ordered.size();
        while (from < to) {
            int middle = (from + to) >>> 1;
            int order = ordered.get(middle).name().compareTo(name);
            if (order == 0) {
                return Optional.of(ordered.get(middle));
            } else if (order < 0) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return Optional.empty();
    }
}
