package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.event.UserEvents;
import dev.hearsay.core.query.Question;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Serf's user events and queries, in clusters that lose packets, break in two, and forget. */
@Tag("slow")
class UserEventsTest {
    private static final Duration PUSH_PULLS = Duration.ofMinutes(3);

    /** How often each node told its application each event. */
    private static final class Told implements Simulation.Listener {
        final Map<String, Map<SimNode, Integer>> times = new TreeMap<>();
        final List<Long> millis = new ArrayList<>();
        private final Simulation sim;

        Told(Simulation sim) {
            this.sim = sim;
            sim.listen(this);
        }

        @Override
        public void onEvent(SimNode node, Event event) {
            if (event instanceof Event.UserEvent user) {
                times.computeIfAbsent(user.name(), any -> new java.util.HashMap<>())
                        .merge(node, 1, Integer::sum);
                millis.add(sim.now().toMillis());
            }
        }

        int nodes(String name) {
            return times.getOrDefault(name, Map.of()).size();
        }

        boolean once() {
            return times.values().stream()
                    .flatMap(each -> each.values().stream())
                    .allMatch(count -> count == 1);
        }
    }

    private static void fire(Simulation sim, int node, String name) {
        sim.command(node, "fire " + name, (core, now, out) -> core.fire(name, Bytes.EMPTY, false, now, out));
    }

    private static void ask(Simulation sim, int node, long number, int relays, Duration timeout) {
        Question question = new Question("load", Bytes.EMPTY, List.of(), false, timeout.toNanos(), relays);
        sim.command(node, "ask", (core, now, out) -> core.ask(number, question, now, out));
    }

    /** Serf's documentation: "user events are delivered ... to every member"; with loss, by push/pull in the end. */
    @Seeded(value = 2, full = 40)
    void every_member_hears_each_event_exactly_once_in_spite_of_loss(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = Simulation.of(50).seed(seed).warm().start();
            sim.loss(0.2);
            Told told = new Told(sim);
            for (int i = 0; i < 20; i++) {
                fire(sim, (int) ((seed + 7L * i) % 50), "event" + i);
                sim.run(Duration.ofMillis(20));
            }
            sim.runUntil(() -> told.times.values().stream().allMatch(each -> each.size() == 50), PUSH_PULLS);
            sim.run(PUSH_PULLS);
            assertEquals(20, told.times.size());
            assertTrue(told.once(), () -> "told more than once: " + told.times);
        });
    }

    /** The complaint is Serf's issue 692 the other way round: what was missed in a partition must still come, and once. */
    @Seeded(20)
    void what_happened_on_the_other_side_of_a_partition_is_heard_when_it_heals(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = Simulation.of(12).seed(seed).start().joinAll();
            sim.awaitAgreement(Duration.ofMinutes(2));
            Told told = new Told(sim);
            sim.partition(sim.nodes(0, 6), sim.nodes(6, 12));
            fire(sim, 2, "here");
            fire(sim, 8, "there");
            sim.run(Duration.ofSeconds(40));
            assertEquals(6, told.nodes("here"));
            assertEquals(6, told.nodes("there"));
            sim.heal();
            sim.runUntil(() -> told.nodes("here") == 12 && told.nodes("there") == 12, Duration.ofMinutes(10));
            sim.run(PUSH_PULLS);
            assertTrue(told.once(), () -> "told more than once: " + told.times);
        });
    }

    @Seeded
    void a_member_that_comes_later_hears_nothing_of_before_and_hands_it_over_all_the_same(long seed) {
        Simulation sim = Simulation.of(3).seed(seed).start();
        Told told = new Told(sim);
        fire(sim, 0, "early");
        sim.join(1, 0).run(Duration.ofSeconds(1));
        assertEquals(1, told.nodes("early"));
        long[] join = {99};
        sim.command(
                2,
                "join with replay",
                (core, now, out) -> core.join(join[0], sim.node(1).address(), true, now, out));
        sim.run(Duration.ofSeconds(1));
        assertEquals(Set.of(sim.node(0), sim.node(2)), told.times.get("early").keySet());
    }

    @Seeded
    void a_flood_of_events_takes_no_more_memory_than_is_allowed_and_the_newest_still_arrive_once(long seed) {
        Simulation sim = Simulation.of(5).seed(seed).warm().unchecked().start();
        Told told = new Told(sim);
        Bytes payload = Bytes.of(new byte[400]);
        for (int i = 0; i < 2 * UserEvents.MAX_BYTES / 400 / 5; i++) {
            for (int node = 0; node < 5; node++) {
                String name = i + "-" + node;
                sim.command(node, "fire", (core, now, out) -> core.fire(name, payload, false, now, out));
            }
            sim.run(Duration.ofMillis(50));
        }
        fire(sim, 0, "last");
        sim.run(Duration.ofSeconds(5));
        assertEquals(5, told.nodes("last"));
        assertTrue(told.once());
    }

    /** Mail reaches all of 20. Of 50 it reaches 32, and rounds of full packets reach the rest. */
    @Seeded
    @ParameterizedTest
    @CsvSource({"20, 0, 5, 0, 1", "20, 0.05, 1, 5, 1", "50, 0, 1, 50, 3"})
    void thousands_of_events_a_second_arrive_without_a_push_pull(
            int members, double loss, int perMilli, int mayMiss, int runs, RandomSeeds seeds) {
        int missed = 0;
        RandomSeeds some = seeds.withCount(runs);
        for (long seed : some) {
            missed += missedArrivals(members, loss, perMilli, seed);
        }
        assertTrue(missed <= mayMiss * some.size(), missed + " arrivals are missing in " + some.size() + " runs");
    }

    private static int missedArrivals(int members, double loss, int perMilli, long seed) {
        Simulation sim = Simulation.of(members).seed(seed).warm().unchecked().start();
        sim.loss(loss);
        Told told = new Told(sim);
        int events = 2_000 * perMilli;
        for (int i = 0; i < events; i++) {
            fire(sim, i % members, "e" + i);
            sim.run(Duration.ofMillis(1).dividedBy(perMilli));
        }
        sim.run(Duration.ofSeconds(1));
        assertTrue(told.once());
        return events * members - told.millis.size();
    }

    @Seeded
    void a_burst_longer_than_the_queue_of_gossip_reaches_everybody(long seed) {
        Simulation sim = Simulation.of(10).seed(seed).warm().unchecked().start();
        Told told = new Told(sim);
        for (int i = 0; i < 6_000; i++) {
            fire(sim, 0, "e" + i);
            sim.run(Duration.ofNanos(20_000));
        }
        sim.run(Duration.ofSeconds(1));
        assertEquals(60_000, told.millis.size());
    }

    /** Answers of its members, given as soon as each is asked. */
    private static final class Answering implements Simulation.Listener {
        final List<Runnable> due = new ArrayList<>();
        final Set<String> answered = new HashSet<>();
        final List<Event.QueryEnded> ended = new ArrayList<>();
        private final Simulation sim;

        Answering(Simulation sim) {
            this.sim = sim;
            sim.listen(this);
        }

        @Override
        public void onEvent(SimNode node, Event event) {
            if (event instanceof Event.QueryAsked asked) {
                due.add(() -> sim.command(
                        node.index(),
                        "answer",
                        (core, now, out) -> core.answer(asked.time(), asked.id(), Bytes.of((byte) 1), now, out)));
            } else if (event instanceof Event.QueryAnswered answer) {
                answered.add(answer.from());
            } else if (event instanceof Event.QueryEnded end) {
                ended.add(end);
            }
        }

        boolean step() {
            List.copyOf(due).forEach(Runnable::run);
            due.clear();
            return !ended.isEmpty();
        }
    }

    /** Serf's issue 509: a query always waited for its whole time. */
    @Seeded(40)
    void a_query_to_a_hundred_members_ends_long_before_its_time(RandomSeeds seeds) {
        List<Long> millis = Collections.synchronizedList(new ArrayList<>());
        seeds.inParallel(seed -> {
            Simulation sim = Simulation.of(100).seed(seed).warm().start();
            Answering answering = new Answering(sim);
            ask(sim, (int) seed % 100, 1, 0, Duration.ofSeconds(30));
            millis.add(sim.runUntil(answering::step, Duration.ofSeconds(30)).toMillis());
            assertEquals(100, answering.answered.size());
            assertEquals(List.of(), answering.ended.get(0).silent());
        });
        Collections.sort(millis);
        assertTrue(millis.get(millis.size() / 2) < 1_000, () -> "the median of milliseconds, of " + millis);
    }

    /** Serf's issue 407, and 439, which brought relays. */
    @Seeded(20)
    void an_answer_whose_direct_way_is_broken_comes_over_a_relay(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = Simulation.of(10).seed(seed).warm().start();
            sim.cutLink(3, 0);
            Answering without = new Answering(sim);
            ask(sim, 0, 1, 0, Duration.ofSeconds(3));
            sim.runUntil(without::step, Duration.ofSeconds(10));
            assertEquals(List.of("n3"), without.ended.get(0).silent());
            Answering with = new Answering(sim);
            ask(sim, 0, 2, 3, Duration.ofSeconds(3));
            sim.runUntil(with::step, Duration.ofSeconds(10));
            assertEquals(List.of(), with.ended.get(0).silent(), () -> "answered: " + with.answered);
        });
    }
}
