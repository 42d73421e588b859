package dev.hearsay.examples.dynamo;

import static dev.hearsay.examples.dynamo.Versions.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.message.QuorumException;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DynamoTest {
    private static final String CART = "cart";

    private final Nodes nodes = new Nodes(1);
    /** The cart's three owners, then its two stand-ins. */
    private final int[] at = nodes.preferenceList(CART);

    @Test
    void writesFromTheSameReadAreSiblingsUntilAClientMergesThem() {
        Versions read = nodes.put(0, CART, NONE, "tea");
        nodes.put(1, CART, read, "tea milk");
        nodes.put(1, CART, read, "tea jam");
        assertOnlyOwnersHold(nodes, "tea jam", "tea milk");
        nodes.put(2, CART, nodes.get(3, CART), "tea jam milk");
        assertOnlyOwnersHold(nodes, "tea jam milk");
    }

    @Test
    void standInsTakeWritesForAllOwnersAndHandThemOff() {
        // The second write would look old if the stand-in reused its writer id.
        for (String item : List.of("jam", "tea")) {
            nodes.net.isolate(at[3], at[4]);
            nodes.put(at[4], CART, NONE, item);
            assertEquals(List.of(item), nodes.replicas[at[3]].read(CART).values());
            nodes.net.run(Duration.ofMinutes(2));
            nodes.heal();
            nodes.repair();
        }
        assertOnlyOwnersHold(nodes, "jam", "tea");
    }

    @Test
    void aReadRepairsAnOwnerThatLostItsCopy() {
        nodes.put(0, CART, NONE, "tea");
        nodes.restartEmpty(at[0]);
        assertEquals(NONE, nodes.replicas[at[0]].read(CART));
        assertEquals(List.of("tea"), nodes.get(at[0], CART).values());
        assertOnlyOwnersHold(nodes, "tea");
    }

    @Test
    void comparisonRefillsAnOwnerWithoutARead() {
        nodes.put(0, CART, NONE, "tea");
        nodes.restartEmpty(at[0]);
        nodes.repair();
        assertOnlyOwnersHold(nodes, "tea");
    }

    @Test
    void bothSidesOfASplitWriteAndNeitherWriteIsLost() {
        Versions read = nodes.put(0, CART, NONE, "tea");
        nodes.net.isolate(at[0], at[3]).run(Duration.ofMinutes(2));
        nodes.put(at[0], CART, read, "tea jam");
        nodes.put(at[1], CART, read, "tea milk");
        nodes.heal();
        nodes.repair();
        assertOnlyOwnersHold(nodes, "tea jam", "tea milk");
    }

    @Test
    void aLoneOwnerHasNoQuorumAndDoesNotReviveADeletedValue() {
        Versions read = nodes.put(0, CART, NONE, "tea");
        nodes.net.isolate(at[0]).run(Duration.ofMinutes(2));
        var refused = assertThrows(CompletionException.class, () -> nodes.get(at[0], CART));
        assertInstanceOf(QuorumException.class, refused.getCause());
        nodes.put(at[1], CART, read);
        nodes.heal();
        nodes.repair();
        assertOnlyOwnersHold(nodes);
    }

    @Test
    void aKeyWithTooManySiblingsNeedsAContext() {
        for (int i = 0; i < Replica.MAX_SIBLINGS; i++) {
            nodes.put(0, CART, NONE, "item" + i);
        }
        var refused = assertThrows(CompletionException.class, () -> nodes.put(0, CART, NONE, "more"));
        assertTrue(refused.getMessage().contains("32 siblings"), refused.getMessage());
        nodes.put(0, CART, nodes.get(0, CART), "all");
        assertOnlyOwnersHold(nodes, "all");
    }

    @Seeded(5)
    void noAcknowledgedItemIsLostUnderLossAndSplits(long seed) {
        Nodes troubled = new Nodes(seed);
        Set<String> acknowledged = new TreeSet<>();
        for (int round = 0; round < 12; round++) {
            if (troubled.random.nextInt(3) == 0) {
                int[] side = troubled.random.ints(2, 0, Nodes.COUNT).distinct().toArray();
                troubled.net.heal().loss(0.05).isolate(side);
            }
            for (Coordinator store : troubled.stores) {
                String item = store.cluster().self().name() + "/" + round;
                var _ = store.get(CART)
                        .thenCompose(read ->
                                store.put(CART, read.clock(), List.of(String.join(" ", items(read, item)))))
                        .thenRun(() -> acknowledged.add(item));
            }
            troubled.repair();
        }
        troubled.heal();
        troubled.repair();
        troubled.repair();

        Versions cart = troubled.replicas[at[0]].read(CART);
        assertOnlyOwnersHold(troubled, cart.values().toArray(String[]::new));
        assertTrue(acknowledged.size() >= 20, "acknowledged: " + acknowledged);
        acknowledged.removeAll(items(cart));
        assertEquals(Set.of(), acknowledged, "lost");
    }

    private static Set<String> items(Versions cart, String... more) {
        Set<String> items = new TreeSet<>(List.of(more));
        cart.values().forEach(value -> items.addAll(List.of(value.split(" "))));
        return items;
    }

    private void assertOnlyOwnersHold(Nodes cluster, String... values) {
        Versions first = cluster.replicas[at[0]].read(CART);
        assertEquals(List.of(values), first.values());
        for (int i = 1; i < at.length; i++) {
            assertEquals(i < Dynamo.N ? first : NONE, cluster.replicas[at[i]].read(CART), "preference " + i);
        }
    }
}
