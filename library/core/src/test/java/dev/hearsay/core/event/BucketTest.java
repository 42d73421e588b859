package dev.hearsay.core.event;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Message;
import dev.hearsay.core.Prng;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class BucketTest {
    @Property(tries = 50)
    void it_holds_each_event_once_with_and_without_its_index(@ForAll long seed) {
        Prng random = new Prng(seed);
        Bucket bucket = new Bucket();
        Set<Message.UserEvent> expected = new LinkedHashSet<>();
        for (int step = 0; step < 10 * Bucket.FEW; step++) {
            // Both names have the same hash code.
            String name = random.below(2) == 0 ? "Aa" : "BB";
            Bytes payload = Bytes.of(Integer.toString(random.below(2 * Bucket.FEW)));
            Message.UserEvent event = new Message.UserEvent(7, name, payload, false);
            assertEquals(expected.add(event), bucket.add(event));
        }
        assertEquals(List.copyOf(expected), bucket.events());
    }
}
