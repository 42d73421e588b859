package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.Event;
import dev.hearsay.core.Identity;
import dev.hearsay.core.Load;
import dev.hearsay.core.Message;
import dev.hearsay.core.Node;
import dev.hearsay.core.NodeDelegate;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.Timer;
import dev.hearsay.core.Versions;
import dev.hearsay.core.membership.AdmissionCheck;
import dev.hearsay.core.membership.DenseMemberTable;
import dev.hearsay.core.membership.Peers;
import dev.hearsay.wire.MemberlistSizes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** When a driver wakes up for its node, and what it then knows of its lag; in virtual time. */
class WakeUpsTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final long PHASE = 250 * MILLI;
    private static final Address PEER = Address.of(new byte[] {10, 0, 0, 2}, 7946);

    private final Node node = new Node(
            new Identity("self", Address.of(new byte[] {10, 0, 0, 1}, 7946), Bytes.EMPTY, Versions.SERF, 1),
            Config.lan(),
            new DenseMemberTable(1),
            new MemberlistSizes(),
            1,
            Peers.PLAIN,
            AdmissionCheck.ANYBODY,
            NodeDelegate.SERF);
    private final TimerQueue timers = new TimerQueue(node::isStale, new ProbePhase(PHASE, SECOND));
    private GcTime.Total collected = new GcTime.Total(0, 0);
    private final LoadMeter meter = new LoadMeter(() -> collected, 0);
    private final Queue<Message.Ping> pings = new ArrayDeque<>();
    private final Outbox out = new PingsAndTimers();
    private final List<Timer> fired = new ArrayList<>();
    private long now;

    /** By so much each sleep is too long. */
    private long lateness;

    @Test
    void a_lone_node_wakes_up_once_a_period() {
        node.start(now, out);
        wakeUps(10, true);
        assertEquals(60, wakeUps(60, true));
    }

    @Test
    void answered_probes_leave_no_timer_to_wake_up_for() {
        startWithPeer();
        assertEquals(60, wakeUps(60, true));
    }

    @Test
    void a_node_that_always_wakes_up_late_stays_in_phase() {
        lateness = 3 * MILLI;
        startWithPeer();
        assertEquals(60, wakeUps(60, true));
        assertEquals(PHASE + lateness, now % SECOND);
    }

    @Test
    void an_unanswered_probe_ends_before_the_next_period() {
        startWithPeer();
        lateness = 20 * MILLI;
        wakeUp(false);
        lateness = 0;
        fired.clear();
        wakeUps(1, false);
        int end = fired.lastIndexOf(new Timer.ProbeEnd(pings.element().sequence()));
        assertTrue(end >= 0 && end < fired.indexOf(new Timer.ProtocolPeriod()), fired::toString);
    }

    @Test
    void a_stale_timeout_behind_another_timer_does_not_keep_a_node_watching() {
        timers.add(SECOND / 2, 0, () -> {});
        timers.add(new Timer.ProbeEnd(1), SECOND, 0, () -> {});
        assertEquals(SECOND / 2, meter.sleepNanos(timers, 0));
    }

    @Test
    void ten_nodes_share_a_phase_and_the_next_ten_keep_away_from_it() {
        ProbePhase first = ProbePhase.of(0, PHASE, SECOND);
        assertEquals(first, ProbePhase.of(9, PHASE, SECOND));
        assertEquals(618, (ProbePhase.of(10, PHASE, SECOND).origin() - PHASE) / MILLI);
    }

    @Test
    void a_node_watches_for_pauses_from_an_unanswered_ping_to_the_verdict() {
        startWithPeer();
        wakeUps(1, false);
        while (node.members().live() > 1) {
            assertTrue(meter.sleepNanos(timers, now) <= LoadMeter.WATCH_NANOS);
            assertTrue(now < 200 * SECOND, "the peer is given up");
            wakeUp(false);
        }
    }

    @Test
    void a_node_that_was_late_watches_for_a_while() {
        startWithPeer();
        assertEquals(new Load(60 * MILLI, 0, 0, false), meter.measure(60 * MILLI, 0, false, now));
        assertTrue(wakeUps(11, true) >= 100);
        assertEquals(60, wakeUps(60, true));
    }

    @Test
    void a_long_collection_between_wake_ups_is_lag_and_many_short_ones_are_not() {
        collected = new GcTime.Total(1, 400 * MILLI);
        assertEquals(new Load(400 * MILLI, 400 * MILLI, 0, false), meter.measure(0, 0, false, SECOND));
        collected = new GcTime.Total(101, 800 * MILLI);
        assertEquals(new Load(4 * MILLI, 400 * MILLI, 0, false), meter.measure(0, 0, false, 2 * SECOND));
    }

    @Test
    void work_with_slack_runs_neither_early_nor_beyond_its_slack() {
        List<String> ran = new ArrayList<>();
        timers.add(20, 5, () -> ran.add("second"));
        timers.add(10, 50, () -> ran.add("first"));
        timers.add(26, 50, () -> ran.add("too early"));
        assertEquals(25, timers.sleepNanos(0));
        timers.runDue(25);
        assertEquals(List.of("first", "second"), ran);
    }

    @Test
    void what_an_action_adds_waits_for_the_next_wake_up() {
        List<String> ran = new ArrayList<>();
        timers.add(10, 0, () -> timers.add(20, 0, () -> ran.add("added")));
        timers.add(20, 0, () -> ran.add("older"));
        timers.runDue(20);
        assertEquals(List.of("older"), ran);
        timers.runDue(20);
        assertEquals(List.of("older", "added"), ran);
    }

    private void startWithPeer() {
        node.start(now, out);
        node.onMessage(PEER, new Message.Alive("peer", 1, PEER, Bytes.EMPTY, Versions.SERF), Node.ANY_LENGTH, now, out);
        wakeUps(120, true);
    }

    private int wakeUps(int seconds, boolean answered) {
        int count = 0;
        for (long end = now + seconds * SECOND; now < end; count++) {
            wakeUp(answered);
        }
        return count;
    }

    private void wakeUp(boolean answered) {
        now += meter.sleepNanos(timers, now) + lateness;
        timers.runDue(now);
        while (answered && !pings.isEmpty()) {
            node.onMessage(PEER, new Message.Ack(pings.remove().sequence(), null), Node.ANY_LENGTH, now, out);
        }
    }

    /** Keeps pings and timers. Everything else gets lost. */
    private final class PingsAndTimers implements Outbox {
        @Override
        public void send(Address to, Message message) {
            if (message instanceof Message.Compound compound) {
                compound.parts().forEach(part -> send(to, part));
            } else if (message instanceof Message.Ping ping) {
                pings.add(ping);
            }
        }

        @Override
        public void schedule(long delayNanos, Timer timer) {
            timers.add(timer, delayNanos, now, () -> {
                fired.add(timer);
                node.onTimer(timer, now, this);
            });
        }

        @Override
        public void open(long stream, Address to, StreamMessage request) {}

        @Override
        public void reply(long stream, StreamMessage reply) {}

        @Override
        public void close(long stream) {}

        @Override
        public void emit(Event event) {}
    }
}
