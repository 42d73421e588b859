package dev.hearsay.agent.http.json;

import dev.hearsay.api.partition.PartitionMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A partition map, as HTTP and the command line show it. */
public record PartitionsBody(
        @Field("A hash of the map, equal on all agents that agree")
        String version,

        @Field("How many partitions there are") int count,

        @Field("How many members should have each partition")
        int replicas,

        @Field("Where the members do not fit the settings") List<String> warnings,
        @Field("The members that take part, by name") List<PartitionShare> members,
        @Field("The requested keys") List<KeyOwners> keys,

        @Field(
                value = "If detailed: each partition's replicas as indexes into members, the owner first",
                optional = true)
        @Nullable List<List<Integer>> partitions) {

    /** What one member has. */
    public record PartitionShare(
            @Field("The member") String name,
            @Field("How many partitions it owns") int owns,

            @Field("Of how many it is any replica, the owner included")
            int holds) {}

    /** Where one key belongs. */
    public record KeyOwners(
            @Field("The key") String key,
            @Field("Its partition, from 0") int partition,
            @Field("Its replicas, the owner first") List<String> owners) {}

    /** Describes a map and some keys. */
    public static PartitionsBody of(PartitionMap map, List<String> keys, boolean detailed) {
        List<List<Integer>> partitions = indexes(map);
        return new PartitionsBody(
                HexFormat.of().toHexDigits(map.version()),
                map.count(),
                map.settings().replicas(),
                map.warnings(),
                shares(map.members(), partitions),
                keys.stream()
                        .map(key -> new KeyOwners(key, map.partition(key), map.owners(key)))
                        .toList(),
                detailed ? partitions : null);
    }

    private static List<List<Integer>> indexes(PartitionMap map) {
        Map<String, Integer> indexes = new HashMap<>();
        map.members().forEach(name -> indexes.put(name, indexes.size()));
        List<List<Integer>> partitions = new ArrayList<>();
        for (int partition = 0; partition < map.count(); partition++) {
            partitions.add(map.ownersOf(partition).stream().map(indexes::get).toList());
        }
        return partitions;
    }

    private static List<PartitionShare> shares(List<String> members, List<List<Integer>> partitions) {
        int[] owns = new int[members.size()];
        int[] holds = new int[members.size()];
        for (List<Integer> replicas : partitions) {
            if (!replicas.isEmpty()) {
                owns[replicas.get(0)]++;
            }
            replicas.forEach(member -> holds[member]++);
        }
        return IntStream.range(0, members.size())
                .mapToObj(i -> new PartitionShare(members.get(i), owns[i], holds[i]))
                .toList();
    }
}
