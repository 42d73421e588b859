package dev.hearsay.api.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.JsonFields;
import dev.hearsay.api.internal.Require;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.Prng;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which members have each partition. The same members and settings give the same map, in any order and in every
 * release. Members appear by name. The map and its lists are immutable, and nothing may be null.
 *
 * <p>Members take part while they are alive, suspected, suppressed for flapping or restarting. Partitions are numbered
 * from 0, and a number out of range throws {@link IllegalArgumentException}.
 */
public final class PartitionMap {
    private final PartitionSettings settings;
    private final UnaryOperator<Collection<ClusterMember>> selection;
    private final Participants participants;
    private final List<String> members;
    private final List<List<String>> owners;
    private final long version;

    private PartitionMap(
            PartitionSettings settings, UnaryOperator<Collection<ClusterMember>> selection, Participants participants) {
        this.settings = settings;
        this.selection = selection;
        this.participants = participants;
        this.members = participants.candidates().stream().map(Participant::name).toList();
        this.owners = Placement.of(participants.candidates(), settings);
        this.version = digest();
    }

    /**
     * Computes the map of a member list, such as {@code cluster.members()}.
     *
     * @throws IllegalArgumentException if two live members have the same name
     */
    public static PartitionMap of(Collection<ClusterMember> members, PartitionSettings settings) {
        return of(members, settings, UnaryOperator.identity());
    }

    /**
     * Computes the map of those members that the selection returns. {@link #withMembers} applies the selection again, on
     * its caller's thread.
     */
    public static PartitionMap of(
            Collection<ClusterMember> members,
            PartitionSettings settings,
            UnaryOperator<Collection<ClusterMember>> selection) {
        requireNonNull(members, "members is null");
        requireNonNull(settings, "settings is null");
        requireNonNull(selection, "selection is null");
        return new PartitionMap(settings, selection, Participants.of(selection.apply(members), settings));
    }

    /**
     * Returns the map that {@link Partitions} would have with another member list. That is this object if nothing relevant
     * has changed. Members that have failed or left take no part, and neither do those that lack the service of
     * {@link Partitions.Builder#amongService} now. For the map from before a crash, keep {@link PartitionChange#before}.
     */
    public PartitionMap withMembers(Collection<ClusterMember> members) {
        Participants next = Participants.of(selection.apply(requireNonNull(members, "members is null")), settings);
        return next.equals(participants) ? this : new PartitionMap(settings, selection, next);
    }

    private long digest() {
        long hash = KeyHash.hash(settings.keyHash().name()) + count();
        for (Participant member : participants.candidates()) {
            hash = Prng.mix(hash + member.seed());
        }
        for (List<String> replicas : owners) {
            for (String name : replicas) {
                hash = Prng.mix(hash + KeyHash.hash(name));
            }
        }
        return hash;
    }

    /** Returns the settings. */
    public PartitionSettings settings() {
        return settings;
    }

    /** Returns how many partitions there are. */
    public int count() {
        return settings.count();
    }

    /** Returns the members that take part, ordered by name. */
    public List<String> members() {
        return members;
    }

    /** Returns a hash of the members and their partitions, to compare two members' maps. Versions have no order. */
    public long version() {
        return version;
    }

    /** Returns messages about fewer members than replicas, missing zones and malformed weights. */
    public List<String> warnings() {
        return participants.warnings();
    }

    /** Returns the partition of a key. It does not depend on the members. */
    public int partition(String key) {
        return settings.keyHash().partition(requireNonNull(key, "key is null"), count());
    }

    /** Returns the partition of a binary key. */
    public int partition(byte[] key) {
        return settings.keyHash().partition(requireNonNull(key, "key is null"), count());
    }

    /**
     * Returns the owner of a key.
     *
     * @throws IllegalStateException if no member takes part
     */
    public String owner(String key) {
        List<String> replicas = owners(key);
        if (replicas.isEmpty()) {
            throw new HearsayStateException(Verdict.NOT_NOW, Participants.nobody(settings));
        }
        return replicas.get(0);
    }

    /** Returns the replicas of a key, the owner first. The list is shorter if too few members take part. */
    public List<String> owners(String key) {
        return owners.get(partition(key));
    }

    /** Returns the replicas of a partition, the owner first. */
    public List<String> ownersOf(int partition) {
        Require.range("partition", partition, 0, count() - 1);
        return owners.get(partition);
    }

    /** Returns whether the member is the partition's first replica. */
    public boolean owns(String member, int partition) {
        return ownersOf(partition).indexOf(requireNonNull(member, "member is null")) == 0;
    }

    /** Returns the partitions that the member owns, in order. */
    public List<Integer> ownedBy(String member) {
        return partitions(partition -> owns(member, partition));
    }

    /** Returns the partitions of which the member is any replica, in order. */
    public List<Integer> replicatedBy(String member) {
        requireNonNull(member, "member is null");
        return partitions(partition -> owners.get(partition).contains(member));
    }

    List<Integer> partitions(IntPredicate wanted) {
        return IntStream.range(0, count()).filter(wanted).boxed().toList();
    }

    /**
     * Returns all members in the order to try them for a key: its replicas, then the others as they would succeed
     * them without zones and load limit. Each call sorts the members.
     */
    public List<String> preferenceList(String key) {
        int partition = partition(key);
        List<String> replicas = owners.get(partition);
        Ranking ranking = new Ranking(count());
        Stream<String> others = byScore(member -> ranking.score(member, ranking.rank(member, partition))).stream()
                .map(Participant::name)
                .filter(name -> !replicas.contains(name));
        return Stream.concat(replicas.stream(), others).toList();
    }

    /**
     * Returns a tenant's own few members (a shuffle shard), chosen by weight and spread evenly over the zones. A larger
     * subset begins with the smaller one. Each call sorts the members.
     *
     * @param size 1 or more; the result has all members if there are fewer
     */
    public List<String> subset(String tenant, int size) {
        if (size < 1) {
            throw new IllegalArgumentException("size is " + size + ": must be 1 or more");
        }
        long hash = KeyHash.hash(requireNonNull(tenant, "tenant is null"));
        int[] taken = new int[members.size()];
        Map<Integer, List<String>> rounds = new TreeMap<>();
        for (Participant candidate : byScore(member -> member.score(member.draw(hash)))) {
            rounds.computeIfAbsent(taken[candidate.zone()]++, round -> new ArrayList<>())
                    .add(candidate.name());
        }
        return rounds.values().stream().flatMap(List::stream).limit(size).toList();
    }

    private List<Participant> byScore(ToDoubleFunction<Participant> score) {
        return participants.candidates().stream()
                .map(member -> Map.entry(score.applyAsDouble(member), member))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    /**
     * Returns the same as a map that every JSON library can write: {@code version, count, replicas, warnings, members}, and {@code owners}
     * with the replicas of each partition. Immutable.
     */
    public Map<String, Object> toMap() {
        return new JsonFields()
                .with("version", HexFormat.of().toHexDigits(version))
                .with("count", count())
                .with("replicas", settings.replicas())
                .with("warnings", warnings())
                .with("members", members)
                .with("owners", owners)
                .map();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PartitionMap map
                && settings.equals(map.settings)
                && participants.equals(map.participants);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(version);
    }

    @Override
    public String toString() {
        return count() + " partitions on " + members.size() + " members, version "
                + HexFormat.of().toHexDigits(version);
    }
}
