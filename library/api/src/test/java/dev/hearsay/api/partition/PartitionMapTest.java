package dev.hearsay.api.partition;

import static dev.hearsay.api.partition.PartitionSettings.DEFAULT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Versions;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class PartitionMapTest {
    private static final PartitionSettings TAGGED = DEFAULT.withZoneTag("zone").withWeightTag("weight");

    private static ClusterMember member(String name, Status status, Map<String, String> tags) {
        return new ClusterMember(
                name,
                InetSocketAddress.createUnresolved(name, 7946),
                tags,
                Bytes.of(""),
                status,
                0,
                Versions.SERF,
                Set.of(),
                false,
                name.equals("restarting"));
    }

    /** A name ends with its zone. */
    private static List<ClusterMember> members(long seed, int size, int zones) {
        Random random = new Random(seed);
        List<ClusterMember> members = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            String zone = "" + (char) ('a' + random.nextInt(zones));
            members.add(member(
                    seed + "-" + i + zone, Status.ALIVE, Map.of("zone", zone, "weight", "" + (1 + random.nextInt(4)))));
        }
        return members;
    }

    private static long zones(List<String> names) {
        return names.stream()
                .map(name -> name.charAt(name.length() - 1))
                .distinct()
                .count();
    }

    private static int weight(ClusterMember member) {
        return Integer.parseInt(member.tags().getOrDefault("weight", "1"));
    }

    private static int limit(double share) {
        return (int) Math.max(Math.ceil(share), 1.25 * share + 1e-9);
    }

    /** A change here gives keys two owners during a rolling upgrade. */
    @Test
    void theMapIsTheSameInEveryRelease() {
        PartitionMap plain = PartitionMap.of(members(1, 1000, 1), DEFAULT);
        PartitionMap tagged =
                PartitionMap.of(members(2, 7, 3), TAGGED.withCount(271).withReplicas(4));
        assertEquals(
                List.of(
                        "1024 partitions on 1000 members, version 268ab864813d7e35",
                        "271 partitions on 7 members, version b482644558d24075",
                        "353",
                        "762",
                        "[2-4b, 2-5c, 2-3a, 2-6b, 2-0b, 2-2a, 2-1c]",
                        "[2-0b, 2-2a, 2-5c, 2-6b]"),
                List.of(
                                plain,
                                tagged,
                                plain.partition("order-42"),
                                plain.partition("größe"),
                                tagged.preferenceList("k"),
                                tagged.subset("acme", 4))
                        .stream()
                        .map(String::valueOf)
                        .toList());
    }

    @Property(tries = 100, edgeCases = EdgeCasesMode.NONE)
    void replicasAreDistinctAndSpreadOverZonesInAnyOrderOfMembers(
            @ForAll long seed,
            @ForAll @IntRange(max = 30) int size,
            @ForAll @IntRange(min = 1, max = 5) int zones,
            @ForAll @IntRange(min = 1, max = 6) int replicas,
            @ForAll @IntRange(min = 1, max = 300) int count) {
        List<ClusterMember> members = members(seed, size, zones);
        PartitionSettings settings =
                TAGGED.withCount(count).withReplicas(replicas).withLoad(seed % 2 == 0 ? 1 : 1.25);
        PartitionMap map = PartitionMap.of(members, settings);
        long spread = Math.min(replicas, zones(map.members()));
        for (int partition = 0; partition < count; partition++) {
            assertEquals(
                    Math.min(replicas, size),
                    Set.copyOf(map.ownersOf(partition)).size());
            assertEquals(spread, zones(map.ownersOf(partition)));
        }
        assertEquals(spread, zones(map.subset("t", replicas)));
        assertEquals(map.members(), map.preferenceList("k").stream().sorted().toList());
        Collections.shuffle(members, new Random(seed));
        assertEquals(List.of(), new PartitionChange(map, PartitionMap.of(members, settings)).changed());
        assertEquals(List.of(), new PartitionChange(map, PartitionMap.of(members, settings.withReplicas(1))).moved());
        assertSame(map, map.withMembers(members));
    }

    @Property(tries = 60)
    void noShareExceedsTheLimit(@ForAll long seed, @ForAll @IntRange(min = 20, max = 200) int size) {
        List<ClusterMember> members = members(seed, size, 1);
        PartitionMap map =
                PartitionMap.of(members, DEFAULT.withWeightTag("weight").withReplicas(2));
        double total = members.stream().mapToInt(PartitionMapTest::weight).sum();
        for (ClusterMember member : members) {
            assertTrue(map.ownedBy(member.name()).size() <= limit(1024 * weight(member) / total));
            assertTrue(map.replicatedBy(member.name()).size() <= limit(2048 * weight(member) / total));
        }
    }

    @Property(tries = 60)
    void onlyTheLimitMovesAPartitionBetweenMembersThatStay(
            @ForAll long seed, @ForAll @IntRange(min = 2, max = 200) int size) {
        List<ClusterMember> members = members(seed, size, 1);
        PartitionMap before = PartitionMap.of(members, DEFAULT);
        String gone = members.remove(0).name();
        PartitionMap after = before.withMembers(members);
        for (int partition : new PartitionChange(before, after).moved()) {
            String from = before.ownersOf(partition).get(0);
            String to = after.ownersOf(partition).get(0);
            assertTrue(
                    from.equals(gone)
                            || after.ownedBy(from).size() == limit(1024.0 / (size - 1))
                            || before.ownedBy(to).size() == limit(1024.0 / size),
                    partition + " from " + from + " to " + to);
        }
    }

    @Property(tries = 50)
    void withoutTheLimitTheNextInThePreferenceListSucceeds(@ForAll long seed, @ForAll String key) {
        List<ClusterMember> members = members(seed, 8, 1);
        PartitionMap before = PartitionMap.of(
                members,
                DEFAULT.withCount(271).withWeightTag("weight").withReplicas(2).withLoad(100));
        members.removeIf(member -> member.name().equals(before.owner(key)));
        PartitionMap after = before.withMembers(members);
        assertEquals(before.preferenceList(key).subList(1, 3), after.owners(key));
        PartitionChange change = new PartitionChange(before, after);
        assertEquals(change.lostBy(before.owner(key)), change.moved());
        assertTrue(change.gainedBy(after.owner(key)).contains(before.partition(key.getBytes(UTF_8))));
    }

    @Property(tries = 30)
    void withoutTheLimitADepartureReplacesAtMostOneReplica(@ForAll long seed) {
        Random random = new Random(seed);
        List<ClusterMember> members = members(seed, 4 + random.nextInt(20), 1 + random.nextInt(5));
        PartitionMap before = PartitionMap.of(
                members,
                TAGGED.withCount(64).withReplicas(2 + random.nextInt(4)).withLoad(PartitionSettings.NO_LOAD_LIMIT));
        for (ClusterMember gone : members) {
            PartitionMap after = before.withMembers(
                    members.stream().filter(each -> !each.equals(gone)).toList());
            for (int partition = 0; partition < before.count(); partition++) {
                List<String> replaced = new ArrayList<>(before.ownersOf(partition));
                replaced.removeAll(after.ownersOf(partition));
                replaced.remove(gone.name());
                assertEquals(List.of(), replaced, "without " + gone.name() + ", partition " + partition);
            }
        }
    }

    @Test
    void zonesIgnoreLetterCase() {
        List<ClusterMember> members = List.of(
                member("a", Status.ALIVE, Map.of("zone", "eu-1a")),
                member("b", Status.ALIVE, Map.of("zone", "EU-1A")),
                member("c", Status.ALIVE, Map.of("zone", "eu-1b")));
        PartitionMap map = PartitionMap.of(members, TAGGED.withReplicas(2));
        assertEquals(map.count(), map.replicatedBy("c").size());
    }

    @Test
    void growingToFortyMembersMovesAtMostATenthMoreThanNecessary() {
        List<ClusterMember> members = members(3, 40, 1);
        PartitionMap map = PartitionMap.of(members.subList(0, 3), DEFAULT);
        double moved = 0;
        double least = 0;
        for (int size = 4; size <= members.size(); size++) {
            PartitionMap next = map.withMembers(members.subList(0, size));
            moved += new PartitionChange(map, next).moved().size();
            least += 1024.0 / size;
            map = next;
        }
        assertEquals(1, moved / least, 0.1);
    }

    @Test
    void sharesFollowWeightsInAnySpelling() {
        List<ClusterMember> members = Stream.of("0", "1", " 2.0\r\n", "+4e0", "heavy")
                .map(weight -> member(weight, Status.ALIVE, Map.of("weight", weight)))
                .toList();
        PartitionMap map = PartitionMap.of(members, DEFAULT.withCount(8000).withWeightTag("weight"));
        assertEquals(
                List.of(0, 5, 10, 20, 5),
                members.stream()
                        .map(member -> (map.ownedBy(member.name()).size() + 100) / 200)
                        .toList());
        assertEquals(
                List.of("tag 'weight' of heavy is 'heavy': must be 0, or 0.001 to 1000000. It counts as 1"),
                map.warnings());
    }

    @Test
    void matchingMembersTakePartWhileAliveSuspectedOrRestarting() {
        Map<String, String> orders = Map.of("role", "orders");
        List<ClusterMember> members = members(1, 2, 1);
        Arrays.stream(Status.values()).forEach(status -> members.add(member(status.text(), status, orders)));
        members.add(member("restarting", Status.LEAVING, orders));
        members.add(member("draining", Status.ALIVE, Map.of("role", "orders", Partitions.LEAVING_TAG, "1")));
        assertEquals(
                List.of("alive", "restarting", "suspect"),
                PartitionMap.of(members, DEFAULT.withAmong("role", "^orders$")).members());
    }

    @Test
    void badInputGetsAMessageThatNamesTheRule() {
        assertRefused("among role must be a regular expression (RE2)", () -> DEFAULT.withAmong("role", "*orders"));
        assertRefused("must name a tag", () -> DEFAULT.withAmong("", "x"));
        assertRefused("count is 0: must be 1 to 65536", () -> DEFAULT.withCount(0));
        assertRefused("replicas is 17: must be 1 to 16", () -> DEFAULT.withReplicas(17));
        assertRefused("load is NaN: must be 1 to 100", () -> DEFAULT.withLoad(Double.NaN));
        assertRefused("1 to 16384", () -> DEFAULT.withKeyHash(KeyHash.REDIS).withCount(20_000));
        PartitionMap map = PartitionMap.of(members(1, 2, 1), DEFAULT.withReplicas(3));
        assertTrue(map.warnings().get(0).startsWith("replicas is 3: must be at most the number of members"));
        assertRefused("partition is 1024: must be 0 to 1023", () -> map.ownersOf(1024));
        assertRefused("size is 0: must be 1 or more", () -> map.subset("t", 0));
        assertRefused("no member takes part", () -> map.withMembers(List.of()).owner("k"));
        assertRefused("at least one server", () -> Ring.ketama().build());
        assertRefused("must be host", () -> Ring.ketama().server("a:80 weight=2;"));
        assertRefused("add it once", () -> Ring.ketama().server("a").server("a"));
        assertRefused("at most 10000", () -> Ring.ketama().server("a", 10_001));
    }

    private static void assertRefused(String rule, Runnable call) {
        String message =
                String.valueOf(assertThrows(RuntimeException.class, call::run).getMessage());
        assertTrue(message.contains(rule), message);
    }
}
