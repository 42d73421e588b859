package dev.hearsay.net.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.dns.DnsLookup.Service;
import dev.hearsay.seeds.OneSeed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** RFC 2782: lower priorities first, and of equals each as often as its weight says. */
class ServiceOrderTest implements OneSeed {
    private static final int TIMES = 20_000;

    /** How often each name was at that place, in percent. */
    private Map<String, Long> percent(int place, Service... services) {
        Random random = new Random(seed());
        Map<String, Long> count = new HashMap<>();
        for (int time = 0; time < TIMES; time++) {
            List<Service> order = DnsLookup.inOrder(List.of(services), random);
            count.merge(order.get(place).target(), 1L, Long::sum);
        }
        count.replaceAll((name, times) -> Math.round(times * 100.0 / TIMES));
        return count;
    }

    private static void near(long expected, long found) {
        assertTrue(Math.abs(expected - found) <= 1, () -> found + " % instead of " + expected + " %");
    }

    @Test
    void of_equals_each_comes_first_as_often_as_its_weight_says() {
        Map<String, Long> first =
                percent(0, new Service(1, 10, 1, "a."), new Service(1, 30, 1, "b."), new Service(1, 60, 1, "c."));
        near(10, first.get("a."));
        near(30, first.get("b."));
        near(60, first.get("c."));
    }

    @Test
    void without_weights_each_comes_first_as_often_as_the_others_and_last_where_others_have_some() {
        Service a = new Service(1, 0, 1, "a.");
        Service b = new Service(1, 0, 1, "b.");
        near(50, percent(0, a, b).get("a."));
        Map<String, Long> first = percent(0, a, b, new Service(1, 1, 1, "c."));
        assertEquals(Map.of("c.", 100L), first);
        near(50, percent(1, a, b, new Service(1, 1, 1, "c.")).get("b."));
    }

    @Test
    void no_weight_comes_before_a_priority() {
        List<Service> services = new ArrayList<>(
                List.of(new Service(2, 65_535, 1, "b."), new Service(1, 0, 1, "a."), new Service(3, 9, 1, "c.")));
        for (int seed = 0; seed < 100; seed++) {
            assertEquals(
                    List.of("a.", "b.", "c."),
                    DnsLookup.inOrder(services, new Random(seed)).stream()
                            .map(Service::target)
                            .toList());
        }
    }
}
