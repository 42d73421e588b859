package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Seeds that are asked until they have done their job. */
class SeedsTest {
    private final Nodes nodes = new Nodes();

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void nodes_with_the_same_seeds_meet_whoever_starts_first() throws Exception {
        String first = "127.0.0.1:" + Ports.free();
        String second = "127.0.0.1:" + Ports.free();

        Cluster one = nodes.start(at("one", first).seeds(first, second));
        Cluster two = nodes.start(at("two", second).seeds(first, second));

        Nodes.awaitAlive(List.of(one, two), 2);
    }

    @Test
    void one_that_reaches_only_itself_goes_on_asking() throws Exception {
        List<JoinResult> asked = new CopyOnWriteArrayList<>();
        String other = "127.0.0.1:" + Ports.free();
        String own = "127.0.0.1:" + Ports.free();
        Seeds seeds = new Seeds(List.of(own, other), Duration.ofMillis(50), false, asked::add);
        Cluster node = nodes.start(at("patient", own));
        node.seeds(seeds);
        Await.until("it has asked thrice", () -> asked.size() >= 3);

        Cluster late = nodes.start(at("late", other));

        Nodes.awaitAlive(List.of(node, late), 2);
        assertEquals(0, asked.get(0).contacted());
    }

    @Test
    void a_seed_that_makes_no_sense_is_refused_before_the_node_starts() {
        IllegalArgumentException refused = assertThrows(
                IllegalArgumentException.class, () -> Nodes.builder("x").seeds("host:70000"));

        assertTrue(refused.getMessage().startsWith("seed 'host:70000': port '70000'"), refused::getMessage);
    }

    private static dev.hearsay.Hearsay.Builder at(String name, String address) {
        String[] parts = address.split(":");
        return Nodes.builder(name).bind(parts[0], Integer.parseInt(parts[1]));
    }
}
