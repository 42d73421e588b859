package dev.hearsay.node.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.node.partition.HandoverOutbox.Question;
import dev.hearsay.node.partition.Inventory.Item;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlierHandoversTest {
    private static Item copy(long origin, long handovers, boolean active) {
        return new Item(0, new History(new Lineage(origin, handovers), 0, List.of()), active, false, active);
    }

    /** Returns the inventory as release 0.{@code minor} sends it. */
    private static Inventory from(int minor, Item item) {
        long unmoved = minor >= 5 ? 7 : Inventory.UNTOLD;
        return new Inventory(
                1, 1, List.of(item), List.of(), "a", List.of(), minor >= 4, unmoved, 0, List.of(), MemberDigest.NONE);
    }

    @ParameterizedTest
    @CsvSource({"3, 9, true", "3, 10, true", "3, 11, false", "4, 9, false", "5, 9, false"})
    void onlyAnOwnerBefore04ReplacesAYoungerCopyWithoutSayingSo(int minor, long ownersOrigin, boolean replaces) {
        Item ours = copy(10, 0, false);
        Question offer = new Question(1, Question.Purpose.OFFER, "a", List.of(ours));

        Inventory answer = EarlierHandovers.readAnswer(offer, from(minor, copy(ownersOrigin, 0, true)));

        assertEquals(replaces, answer.items().get(0).history().replaces(ours.history()));
        assertEquals(minor >= 5 ? 7 : Long.MAX_VALUE, answer.unmovedNanos());
    }

    @ParameterizedTest
    @CsvSource({"3, true, true", "3, false, false", "4, false, true"})
    void takerBefore04CountsOnlyOnAnActiveCopy(int minor, boolean active, boolean sole) {
        Inventory take = EarlierHandovers.readTake(from(minor, copy(10, 0, active)));

        assertEquals(sole, take.items().get(0).isSoleCopy());
    }
}
