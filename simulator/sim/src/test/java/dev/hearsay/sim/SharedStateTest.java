package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Message;
import dev.hearsay.core.NodeDelegate;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.membership.Peers;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.StateOverrun;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.Write;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shared state in clusters: how it spreads, and that all come to the same. */
@Tag("slow")
class SharedStateTest implements OneSeed {
    static NodeDelegate with(StateConfig config) {
        return new NodeDelegate() {
            @Override
            public boolean serf() {
                return true;
            }

            @Override
            public Bytes localState(boolean join) {
                return Bytes.EMPTY;
            }

            @Override
            public StateConfig stateConfig() {
                return config;
            }
        };
    }

    static Bytes bytes(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    static void write(Simulation sim, int node, Write write) {
        sim.command(node, "write " + write, (core, now, out) -> core.state().write(write, now, out));
    }

    static boolean equal(Simulation sim) {
        long sum = sim.node(0).core().state().sum();
        return sim.nodes().stream().allMatch(n -> !n.isUp() || n.core().state().sum() == sum);
    }

    /** Whether all have the same but for what is deleted, which some remember longer than others. */
    static boolean agree(Simulation sim) {
        long first = live(sim.node(0));
        return sim.nodes().stream().allMatch(n -> !n.isUp() || live(n) == first);
    }

    private static long live(SimNode node) {
        return node.core().state().entries().values().stream()
                .filter(entry -> !entry.deleted())
                .mapToLong(Entry::hash)
                .sum();
    }

    static long count(Simulation sim, Counter counter) {
        return sim.nodes().stream()
                .mapToLong(n -> n.core().counters().get(counter))
                .sum();
    }

    private static Simulation cluster(int nodes, long seed) {
        return Simulation.of(nodes)
                .seed(seed)
                .warm()
                .delegates(node -> with(StateConfig.DEFAULTS))
                .start();
    }

    private static Write put(String key, String value) {
        return new Write.MapPut("map", bytes(key), bytes(value), 0);
    }

    private static @Nullable Bytes get(SimNode node, String key) {
        return Views.mapValue(node.core().state().entries(), "map", bytes(key), 0);
    }

    /** Mercier, Hayez, Matos 2017: n + o(n) payloads with push, then pull; a fan-out of 4 switches at a tenth of the members. */
    @Seeded(5)
    void a_write_is_at_a_thousand_members_in_a_moment_and_has_gone_about_once_to_each(long seed) {
        Simulation sim = cluster(1000, seed);
        sim.run(Duration.ofSeconds(1));
        write(sim, 7, put("k", "v".repeat(500)));
        sim.run(Duration.ofMillis(100));
        long there = sim.nodes().stream().filter(n -> get(n, "k") != null).count();
        double copies = count(sim, Counter.STATE_COPIES) / 1000.0;
        // Of 1,000, about 1000 e^-12 miss three rounds of four announcements.
        assertTrue(there >= 998, "at " + there);
        assertTrue(copies < 1.15, copies + " copies");
        sim.runUntil(() -> equal(sim), Duration.ofSeconds(10));
    }

    @Test
    void in_a_small_busy_pool_writes_come_unasked_and_lost_ones_come_before_an_exchange() {
        for (double loss : new double[] {0, 0.05}) {
            Simulation sim = cluster(20, seed());
            sim.loss(loss);
            for (int i = 0; i < 2000; i++) {
                write(sim, i % 20, put("key" + i, "v"));
                sim.run(Duration.ofNanos(250_000));
            }
            sim.run(Duration.ofMillis(200));
            double arrivals = 2000 * 20;
            long there = sim.nodes().stream()
                    .mapToLong(n -> n.core().state().entries().size())
                    .sum();
            assertTrue(there >= 0.999 * arrivals, there + " at a loss of " + loss);
            double asked = count(sim, Counter.STATE_WANTED) / arrivals;
            assertTrue(asked < 0.2, asked + " asked for at a loss of " + loss);
            double copies = count(sim, Counter.STATE_COPIES) / arrivals;
            assertTrue(copies < 1.1, copies + " copies at a loss of " + loss);
            sim.runUntil(() -> equal(sim), Duration.ofSeconds(10));
        }
    }

    @Test
    void in_a_small_busy_pool_others_pass_a_large_value_on() {
        Simulation sim = cluster(20, seed());
        int length = 60_000;
        for (int i = 0; i < 400; i++) {
            write(sim, i % 20, put("key" + i, i == 200 ? "v".repeat(length) : "v"));
            sim.run(Duration.ofNanos(250_000));
        }
        sim.runUntil(() -> equal(sim), Duration.ofSeconds(10));
        long copies = sim.node(0).core().counters().get(Counter.STATE_BYTES_SENT) / length;
        assertTrue(copies <= 12, "the writer sent " + copies + " copies");
    }

    @Test
    void mail_that_a_broken_link_loses_comes_from_others_before_an_exchange() {
        Simulation sim = cluster(20, seed());
        for (int i = 0; i < 10; i++) {
            sim.cutLink(i, i + 10);
        }
        for (int i = 0; i < 2000; i++) {
            write(sim, i % 20, put("key" + i, "v"));
            sim.run(Duration.ofNanos(250_000));
        }
        sim.run(Duration.ofMillis(100));
        for (SimNode node : sim.nodes()) {
            assertEquals(2000, node.core().state().entries().size(), node.name());
        }
        double bytes = count(sim, Counter.STATE_BYTES_SENT) / (2000.0 * 20);
        assertTrue(bytes < 120, bytes + " bytes for each write and member");
    }

    @Test
    void what_a_busy_writer_has_gathered_in_a_pause_is_mailed_and_nobody_has_to_ask() {
        assertBacklogIsMailed("v", Duration.ofMillis(50));
    }

    @Test
    void a_backlog_of_fifty_packets_is_mailed_over_several_rounds() {
        assertBacklogIsMailed("v".repeat(256), Duration.ofMillis(80));
    }

    private static void assertBacklogIsMailed(String value, Duration within) {
        // On links of varying speed, an announcement can overtake the mail.
        Simulation sim = Simulation.of(20)
                .warm()
                .network(Network.fixed(Duration.ofMillis(1)))
                .delegates(node -> with(StateConfig.DEFAULTS))
                .start();
        for (int i = 0; i < 200; i++) {
            write(sim, 0, put("key" + i, value));
        }
        sim.run(within);
        for (SimNode node : sim.nodes()) {
            assertEquals(200, node.core().state().entries().size(), node.name());
        }
        assertEquals(0, count(sim, Counter.STATE_WANTED));
    }

    /** Four members write 8,000 times a second between them. */
    private static void flood(Simulation sim, int seconds) {
        for (int i = 0; i < seconds * 8_000; i++) {
            write(sim, i % 4, put("key" + i % 1_000, "v" + i));
            sim.run(Duration.ofNanos(125_000));
        }
    }

    @Test
    void in_a_flood_of_mail_members_compare_more_rarely_and_a_lost_write_is_repaired_afterwards() {
        Simulation sim = cluster(4, seed());
        sim.loss(0.02);
        flood(sim, 3);
        long before = count(sim, Counter.STATE_EXCHANGES);
        flood(sim, 10);
        double each = (count(sim, Counter.STATE_EXCHANGES) - before) / 4.0;
        assertTrue(each >= 2 && each <= 4, each + " exchanges in 10 s");
        sim.loss(1);
        write(sim, 0, put("unannounced", "v"));
        sim.run(Duration.ofMillis(100));
        sim.loss(0);
        sim.runUntil(() -> equal(sim), Duration.ofSeconds(4));
    }

    @Test
    void after_a_flood_members_compare_each_second_again() {
        Simulation sim = cluster(4, seed());
        flood(sim, 3);
        long before = count(sim, Counter.STATE_EXCHANGES);
        // Members that stay in sync would rest.
        for (int i = 0; i < 1_000; i++) {
            write(sim, i % 4, put("slow", "v" + i));
            sim.run(Duration.ofMillis(10));
        }
        double each = (count(sim, Counter.STATE_EXCHANGES) - before) / 4.0;
        assertTrue(each >= 8, each + " exchanges in 10 s");
    }

    @Test
    void a_member_that_has_never_caught_up_keeps_trying_in_a_flood() {
        Simulation sim = cluster(5, seed());
        // It hears the mail, but nobody hears its questions.
        sim.cut(List.of(sim.node(4)), sim.nodes().subList(0, 4));
        flood(sim, 3);
        assertTrue(sim.node(4).core().counters().get(Counter.STATE_EXCHANGES) >= 3);
    }

    @Test
    void nobody_asks_for_a_mailed_version_that_it_had_and_that_was_replaced() {
        Simulation sim = cluster(4, seed());
        flood(sim, 1);
        Entry replaced = sim.node(0).core().state().entries().firstEntry().getValue();
        flood(sim, 1);
        sim.run(Duration.ofSeconds(3));
        long before = count(sim, Counter.STATE_WANTED);
        Address late = sim.node(2).core().self().address();
        StateFrame.News news = new StateFrame.News(List.of(), List.of(replaced.hash(), 1L), List.of());
        sim.command(1, "late announcement", (core, now, out) -> core.state().onPacket(late, news, now, out));
        assertEquals(before + 1, count(sim, Counter.STATE_WANTED));
    }

    @Test
    void every_mode_reaches_everybody_in_spite_of_loss() {
        for (StateConfig.Mode mode : StateConfig.Mode.values()) {
            Simulation sim = Simulation.of(50)
                    .warm()
                    .delegates(node -> with(StateConfig.DEFAULTS.with(c -> c.mode = mode)))
                    .codec(new WireCodec())
                    .start();
            sim.loss(0.2);
            for (int i = 0; i < 20; i++) {
                write(sim, i, put("k" + i, "v"));
                sim.run(Duration.ofMillis(50));
            }
            sim.runUntil(() -> equal(sim), Duration.ofMinutes(2));
            assertEquals(20, sim.node(49).core().state().entries().size(), mode::toString);
        }
    }

    @Test
    void in_sync_a_comparison_takes_at_most_64_bytes_each_way_however_much_there_is() {
        Simulation sim = cluster(4, seed());
        for (int i = 0; i < 2000; i++) {
            write(sim, i % 4, put("key" + i, "some value"));
            sim.run(Duration.ofMillis(1));
        }
        sim.runUntil(() -> equal(sim), Duration.ofSeconds(10));
        sim.run(Duration.ofSeconds(1));
        long exchanges = count(sim, Counter.STATE_EXCHANGES);
        long bytes = count(sim, Counter.STATE_BYTES_SENT);
        sim.run(Duration.ofSeconds(20));
        double each = (count(sim, Counter.STATE_BYTES_SENT) - bytes)
                / (2.0 * (count(sim, Counter.STATE_EXCHANGES) - exchanges));
        assertTrue(each <= 64, each + " bytes");
    }

    /** The member was forgotten by all while it was away: it has what they deleted, and they have not what it wrote. */
    @Seeded(50)
    void who_was_away_for_longer_than_members_are_remembered_brings_nothing_back_and_loses_nothing(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = Simulation.of(5)
                    .seed(seed)
                    .warm()
                    .unchecked()
                    .config(Config.lan().toBuilder()
                            .reapFailedAfter(Duration.ofSeconds(30))
                            .build())
                    .delegates(node -> with(StateConfig.DEFAULTS.with(c -> {
                        c.graceNanos = Duration.ofSeconds(10).toNanos();
                        c.skewNanos = Duration.ofSeconds(1).toNanos();
                    })))
                    .start();
            write(sim, 0, put("old", "shared"));
            write(sim, 1, new Write.SetAdd("set", bytes("old"), 0));
            sim.run(Duration.ofSeconds(5));
            sim.partition(sim.nodes(0, 1), sim.nodes(1, 5));
            sim.run(Duration.ofSeconds(1));
            write(sim, 0, put("new", "alone"));
            write(sim, 2, new Write.MapRemove("map", bytes("old")));
            write(sim, 3, new Write.SetRemove("set", bytes("old")));
            sim.run(Duration.ofMinutes(2));
            assertNull(sim.node(3).sees("n0"), "the member is still remembered");
            sim.heal();
            sim.join(0, 1);
            sim.runUntil(() -> get(sim.node(4), "new") != null && agree(sim), Duration.ofMinutes(1));
            sim.run(Duration.ofMinutes(1));
            for (SimNode node : sim.nodes()) {
                assertEquals(bytes("alone"), get(node, "new"), node.name());
                assertNull(get(node, "old"), node.name());
                assertFalse(
                        Views.names(node.core().state().entries(), StateKind.SET, 0)
                                .contains("set"),
                        node.name());
            }
        });
    }

    /** Amazon S3, 20 July 2008: single bits were flipped in gossiped state that had no checksum of its own. */
    @Test
    void a_bit_that_was_flipped_goes_nowhere() {
        Simulation sim = Simulation.of(10)
                .warm()
                .delegates(node -> with(StateConfig.DEFAULTS))
                .codec(new FlippingCodec())
                .start();
        for (int i = 0; i < 100; i++) {
            write(sim, i % 10, put("k" + i, "the right value"));
            sim.run(Duration.ofMillis(20));
        }
        sim.runUntil(() -> equal(sim), Duration.ofMinutes(1));
        assertTrue(count(sim, Counter.STATE_QUARANTINED) > 0);
        for (SimNode node : sim.nodes()) {
            for (int i = 0; i < 100; i++) {
                assertEquals(bytes("the right value"), get(node, "k" + i), node.name());
            }
        }
    }

    /** Changes a byte in every fourth entry that is pushed. */
    private static final class FlippingCodec implements Codec {
        private int entries;

        @Override
        public Message packet(SimNode from, SimNode to, Message message) {
            if (!(message instanceof Message.State state) || !(state.frame() instanceof StateFrame.News news)) {
                return message;
            }
            List<StateFrame.Pushed> pushed = news.entries().stream()
                    .map(each -> ++entries % 4 == 0 ? new StateFrame.Pushed(flipped(each.entry()), each.hops()) : each)
                    .toList();
            return new Message.State(new StateFrame.News(pushed, news.announced(), news.large()));
        }

        private static Entry flipped(Entry e) {
            byte[] value = e.value().toArray();
            value[0] ^= 4;
            return new Entry(
                    e.id(),
                    e.stamp(),
                    e.deleted(),
                    e.time(),
                    e.writer(),
                    e.expires(),
                    Bytes.of(value),
                    e.extra(),
                    e.hash());
        }

        @Override
        public StreamMessage stream(SimNode from, SimNode to, StreamMessage message) {
            return message;
        }
    }

    @Test
    void who_writes_faster_than_can_be_handed_out_is_told_so_and_may_go_on_later() {
        Simulation sim = Simulation.of(5)
                .warm()
                .delegates(node -> with(StateConfig.DEFAULTS.with(c -> {
                    c.bytesPerSecond = 100_000;
                    c.maxBacklogBytes = 50_000;
                })))
                .start();
        AtomicInteger written = new AtomicInteger();
        StateOverrun overrun = assertThrows(StateOverrun.class, () -> {
            for (int i = 0; i < 1000; i++) {
                write(sim, 0, put("k" + i, "v".repeat(1000)));
                written.incrementAndGet();
            }
        });
        assertTrue(written.get() < 60, () -> written + " were taken");
        assertTrue(overrun.getMessage().contains("must be at most 50000"), overrun::getMessage);
        sim.run(Duration.ofSeconds(20));
        write(sim, 0, put("later", "v"));
        sim.runUntil(() -> equal(sim), Duration.ofSeconds(30));
        assertEquals(written.get() + 1, sim.node(4).core().state().entries().size());
    }

    @Test
    void members_that_take_no_part_hear_nothing_of_it() {
        Simulation sim = Simulation.of(6)
                .warm()
                .peers((member, ability) ->
                        ability != Peers.Ability.STATE || !member.name().equals("n3"))
                .delegates(node -> with(node.index() == 3 ? StateConfig.OFF : StateConfig.DEFAULTS))
                .start();
        List<Message> toThem = new ArrayList<>();
        sim.listen(new Simulation.Listener() {
            @Override
            public void onSent(SimNode from, Address to, Message message) {
                if (to.equals(sim.node(3).address()) && message instanceof Message.State) {
                    toThem.add(message);
                }
            }
        });
        for (int i = 0; i < 50; i++) {
            write(sim, i % 3, put("k" + i, "v"));
            sim.run(Duration.ofMillis(100));
        }
        sim.run(Duration.ofSeconds(10));
        assertEquals(List.of(), toThem);
        assertEquals(50, sim.node(5).core().state().entries().size());
    }

    @Test
    void fetches_that_fail_again_and_again_are_told() {
        Codec refusing = new Codec() {
            @Override
            public Message packet(SimNode from, SimNode to, Message message) {
                return message;
            }

            @Override
            public StreamMessage stream(SimNode from, SimNode to, StreamMessage message) {
                return message instanceof StreamMessage.StateExchange state && state.frame() instanceof StateFrame.Chunk
                        ? new StreamMessage.Refusal("no")
                        : message;
            }
        };
        Simulation sim = Simulation.of(2)
                .delegates(node -> with(StateConfig.DEFAULTS))
                .codec(refusing)
                .start();
        List<Integer> told = new ArrayList<>();
        sim.listen(new Simulation.Listener() {
            @Override
            public void onEvent(SimNode node, Event event) {
                if (node.index() == 1 && event instanceof Event.StateFetchFailed failed) {
                    told.add(failed.times());
                }
            }
        });
        for (int i = 0; i < 5000; i++) {
            write(sim, 0, put("key" + i, "v"));
        }

        sim.run(Duration.ofSeconds(1)).join(1, 0).runUntil(() -> !told.isEmpty(), Duration.ofSeconds(10));

        assertEquals(List.of(3), told);
        assertFalse(sim.node(1).core().state().vitals().fetching());
    }

    @Test
    void a_new_member_fetches_everything_over_streams_and_says_how_far_it_is() {
        Simulation sim = cluster(5, seed());
        for (int i = 0; i < 6000; i++) {
            write(sim, i % 4, put("key" + i, "v".repeat(300)));
            if (i % 20 == 0) {
                sim.run(Duration.ofMillis(10));
            }
        }
        sim.runUntil(() -> equal(sim), Duration.ofSeconds(30));
        List<Event.StateProgress> progress = new ArrayList<>();
        sim.listen(new Simulation.Listener() {
            @Override
            public void onEvent(SimNode node, Event event) {
                if (event instanceof Event.StateProgress step) {
                    progress.add(step);
                }
            }
        });
        sim.crash(4);
        sim.run(Duration.ofSeconds(1));
        sim.restart(4);
        sim.join(4, 0);
        Duration took = sim.runUntil(() -> equal(sim), Duration.ofSeconds(10));
        assertTrue(took.toMillis() < 3000, took::toString);
        assertTrue(progress.size() > 1, progress::toString);
        assertTrue(progress.get(progress.size() - 1).complete(), progress::toString);
        assertEquals(6000, progress.get(progress.size() - 1).total());
    }
}
