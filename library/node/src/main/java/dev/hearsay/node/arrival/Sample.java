package dev.hearsay.node.arrival;

import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.runtime.PublishedView;
import dev.hearsay.node.runtime.SeedAnswer;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The members whose status and state a bootstrap needs. In a large pool, those are the seeds and the oldest processes, which
 * are the most likely to be ready, and which later arrivals do not change. Those of the oldest that are older than this
 * member are its <em>elders</em>.
 *
 * <p>A young member may be the only one that is ready. So each member also has a <em>neighbor</em>, the next member on a
 * ring of hashes, and readiness travels around that ring until it reaches an elder. On the loop.
 */
final class Sample {
    /** The size of the sample. A newcomer that has found a ready member says so, which makes a miss unlikely. */
    static final int MAX_MEMBERS = 32;

    /** The most seeds that displace elders. A guess. */
    private static final int MAX_SEEDS = 16;

    /** A waiting member's pause between two draws, for each member, because a draw reads the whole list: 10 s among 1,000. */
    private static final long PACE_NANOS = 10_000_000;

    /**
     * A listed member, decoded once, because a mass start changes the list a thousand times.
     *
     * @param birth the first incarnation that was seen of its process. Refutations must not make a busy elder look young, or
     *     ever more members would gather the answers
     * @param place on the ring, which is the same for all members
     * @param rank in this member's own order, so that many newcomers do not ask the same members
     */
    private record Candidate(Member member, String address, boolean sharesState, long birth, long place, long rank) {
        /** Incarnations begin at a process's start time, and are compared around a circle. */
        int bornAfter(Candidate other) {
            return (int) (birth - other.birth);
        }
    }

    private final FeatureContext context;
    private Map<String, Candidate> decoded = new HashMap<>();
    private long version = -1;
    private long drawnAt;
    private Set<String> joined = Collections.emptySet();

    /** The addresses of the seeds that count as answered. Those that were members already have had no join. */
    private Set<String> answering = Collections.emptySet();

    private List<Member> members = List.of();
    private List<Member> elders = List.of();
    private @Nullable Member neighbor;
    private int older;

    Sample(FeatureContext context) {
        this.context = context;
    }

    /**
     * Follows the member list, and returns whether that list or the seeds have changed.
     *
     * @param waiting whether this member only waits for others, so that changes beyond its sample are not urgent
     */
    boolean update(List<SeedOutcome> seeds, boolean waiting) {
        Set<String> admitting = joinedAddresses(seeds.stream().filter(SeedOutcome::tried));
        Set<String> known = joinedAddresses(seeds.stream());
        PublishedView view = context.loop().snapshot();
        long now = context.loop().nanoTime();
        boolean recent = waiting && older == MAX_MEMBERS && now - drawnAt < PACE_NANOS * view.live() && isCurrent();
        if ((recent || version == view.version()) && admitting.equals(joined) && known.equals(answering)) {
            return false;
        }
        drawnAt = now;
        version = view.version();
        joined = admitting;
        answering = known;
        draw(candidates(view), decode(view.self()));
        return true;
    }

    /** Returns whether all processes that this member may ask still run. Each announces its readiness, which changes no draw. */
    private boolean isCurrent() {
        return withNeighbor(members).allMatch(drawn -> {
            Member listed = context.loop().member(drawn.name());
            return listed != null
                    && listed.state().live()
                    && listed.address().equals(drawn.address())
                    && !context.feature(NodePresence.class).hasRestarted(drawn);
        });
    }

    Stream<Member> withNeighbor(List<Member> some) {
        return Stream.concat(some.stream(), Stream.ofNullable(neighbor));
    }

    private static Set<String> joinedAddresses(Stream<SeedOutcome> seeds) {
        return seeds.filter(seed -> seed.kind() == SeedAnswer.JOINED)
                .map(seed -> seed.result().address())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** If any member has state for this one, only those count. */
    private List<Candidate> candidates(PublishedView view) {
        if (decoded.size() > 2 * view.live()) {
            decoded = new HashMap<>();
        }
        List<Candidate> others = new ArrayList<>(view.live());
        for (Member member : view.members()) {
            if (member.state().live() && !member.name().equals(context.name())) {
                others.add(decode(member));
            }
        }
        if (others.stream().anyMatch(Candidate::sharesState)) {
            others.removeIf(each -> !each.sharesState);
        }
        return others;
    }

    private Candidate decode(Member member) {
        Candidate known = decoded.get(member.name());
        if (known == null || !known.member.equals(member)) {
            int hash = member.name().hashCode();
            known = new Candidate(
                    member,
                    member.address().toString(),
                    context.setup().state().enabled()
                            && Trailer.decode(member.meta()).capabilities().contains(Capability.STATE),
                    known == null || context.feature(NodePresence.class).hasRestarted(known.member)
                            ? member.incarnation()
                            : known.birth,
                    Prng.mix(hash),
                    Prng.mix(((long) context.name().hashCode() << 32) + hash));
            decoded.put(member.name(), known);
        }
        return known;
    }

    private void draw(List<Candidate> candidates, Candidate self) {
        Comparator<Candidate> byAge = (a, b) -> compare(a.bornAfter(self), b.bornAfter(self), a, b);
        Comparator<Candidate> byRank = (a, b) -> compare(a.rank, b.rank, a, b);
        Comparator<Candidate> byPlace = (a, b) -> compare(a.place, b.place, a, b);

        List<Candidate> oldest = least(MAX_MEMBERS, candidates, byAge);
        older = (int)
                oldest.stream().filter(each -> byAge.compare(each, self) < 0).count();
        oldest.sort(byRank);
        List<Candidate> seeds = candidates.stream()
                .filter(each -> answering.contains(each.address))
                .toList();
        Set<String> taken = new HashSet<>();
        members = Stream.of(
                        seeds.stream().filter(each -> joined.contains(each.address)),
                        least(MAX_SEEDS, seeds, byRank).stream(),
                        oldest.stream())
                .flatMap(part -> part)
                .map(Candidate::member)
                .filter(member -> taken.size() < MAX_MEMBERS && taken.add(member.name()))
                .toList();
        elders = oldest.stream()
                .filter(each -> byAge.compare(each, self) < 0 && taken.contains(each.member.name()))
                .sorted(Comparator.comparing(each -> answering.contains(each.address)))
                .map(Candidate::member)
                .toList();
        neighbor = candidates.stream()
                .filter(each -> byPlace.compare(each, self) > 0)
                .min(byPlace)
                .or(() -> candidates.stream().min(byPlace))
                .map(Candidate::member)
                .orElse(null);
    }

    /** Compares two keys, and then the names. A chain of comparators would take most of a draw's time. */
    private static int compare(long first, long second, Candidate a, Candidate b) {
        return first == second ? a.member.name().compareTo(b.member.name()) : Long.compare(first, second);
    }

    /** Returns the first so many in that order, without sorting the rest. */
    private static List<Candidate> least(int count, List<Candidate> all, Comparator<Candidate> order) {
        List<Candidate> kept = new ArrayList<>(count + 1);
        for (Candidate each : all) {
            if (kept.size() < count || order.compare(each, kept.get(count - 1)) < 0) {
                kept.add(-Collections.binarySearch(kept, each, order) - 1, each);
                if (kept.size() > count) {
                    kept.remove(count);
                }
            }
        }
        return kept;
    }

    /** Returns them in the order in which to ask: first the seeds that this member has joined. */
    List<Member> members() {
        return members;
    }

    /** Returns those of the {@link #members} that are elders. Seeds come last, because they have the joins to answer. */
    List<Member> elders() {
        return elders;
    }

    @Nullable Member neighbor() {
        return neighbor;
    }

    /** Returns how many members are older than this one, up to {@link #MAX_MEMBERS}. */
    int older() {
        return older;
    }

    boolean hasJoinedAny() {
        return !joined.isEmpty();
    }

    /** Returns whether this member's own join through that member has succeeded. */
    boolean hasJoined(Member member) {
        return joined.contains(member.address().toString());
    }
}
