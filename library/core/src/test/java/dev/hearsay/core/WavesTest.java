package dev.hearsay.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.dissemination.Waves;
import dev.hearsay.core.membership.AdmissionCheck;
import dev.hearsay.core.membership.DenseMemberTable;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.Peers;
import dev.hearsay.core.membership.Peers.Ability;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who mails a change, and how often it is repeated. Among 40 members, a full rumor is sent 8 times and a brief one 4. */
class WavesTest {
    private static final Bytes TAGS = Bytes.of("tags");
    private static final long TICK_NANOS = 200_000_000;

    private final RecordingOutbox out = new RecordingOutbox();
    private Node node = node(Pool.OURS);
    private long now;

    enum Pool {
        OURS((member, ability) -> true),
        TCP((member, ability) -> ability != Ability.DATAGRAMS),
        ONE_EARLIER(
                (member, ability) -> ability != Ability.WAVES || !member.name().equals("n9"));

        @SuppressWarnings("ImmutableEnumChecker") // A pure function.
        final Peers peers;

        Pool(Peers peers) {
            this.peers = peers;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "OURS,        40, false, true,  8",
        "OURS,        40, true,  true,  0",
        "OURS,        40, true,  false, 4",
        "OURS,        20, true,  false, 8",
        "ONE_EARLIER, 40, true,  false, 8"
    })
    void a_change_is_repeated_less_only_in_a_wave(Pool pool, int members, boolean wave, boolean mailed, int times) {
        List<Message> changes = List.of(
                alive(99, 1),
                alive(2, 2),
                new Message.BoundLeaveIntent(new Message.LeaveIntent(5, "n2", false), 1, false),
                new Message.Dead("n2", 1, "n2"));
        for (Message change : changes) {
            start(pool, members, wave);

            hear(mailed ? new Message.Compound(List.of(Waves.MARK, change)) : change);

            // Outside a wave, the mail of a record or a farewell counts as one send.
            int counted = mailed && !wave && change instanceof Message.News ? 1 : 0;
            assertEquals(times, counted + repeats(), change::toString);
        }
    }

    @Test
    void suspicions_refutations_and_removals_are_repeated_in_full_in_a_wave() {
        start(Pool.OURS, 40, true);
        for (Message news : List.of(
                new Message.Suspect("n2", 1, "n3"),
                alive(2, 2),
                new Message.BoundLeaveIntent(new Message.LeaveIntent(5, "n4", false), 1, true))) {
            hear(news);

            assertEquals(8, repeats(), news::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "OURS, 40, false, 40, 40",
        "ONE_EARLIER, 40, false, 40, 39",
        "OURS, 20, false, 0, 0",
        "TCP, 40, false, 0, 0",
        "OURS, 40, true, 0, 0"
    })
    void a_newcomer_mails_its_arrival_to_a_large_cluster(
            Pool pool, int members, boolean nameTaken, int packets, int marks) {
        node = node(pool);
        node.start(now, out);
        node.join(1, address(2), true, now, out);
        List<MemberClaim> list = new ArrayList<>(claims(members + 1));
        if (nameTaken) {
            list.add(new MemberClaim("n1", 1, address(99), Bytes.EMPTY, Versions.SERF, MemberState.ALIVE));
        }

        node.onStreamReply(1, new StreamMessage.PushPull(true, list, null), now, out);

        List<String> sent = sent();
        assertEquals(packets, sent.size());
        assertEquals(marks, sent.stream().filter(line -> line.contains(" + ")).count());
    }

    @ParameterizedTest
    @CsvSource({"OURS, 40, 0", "OURS, 20, 20", "TCP, 40, 40", "ONE_EARLIER, 40, 40"})
    void a_seed_mails_only_a_newcomer_that_does_not_mail_itself(Pool pool, int members, int packets) {
        node = node(pool);
        List<MemberClaim> known = new ArrayList<>(claims(members + 1));
        MemberClaim newcomer = known.remove(7);
        node.start(known, now, out);

        node.onStreamRequest(
                Node.ACCEPTED_STREAMS + 1, new StreamMessage.PushPull(true, List.of(newcomer), null), now, out);

        assertEquals(packets, sent().size());
    }

    @Test
    void a_member_that_keeps_changing_its_tags_mails_few_of_the_changes_as_a_wave() {
        start(Pool.OURS, 200, true);

        IntStream.range(0, 100).forEach(i -> node.updateMeta(Bytes.of("v" + i), now, out));

        assertTrue(sent().size() < 5 * 200);
    }

    @ParameterizedTest
    @CsvSource({"20, false", "40, false", "40, true"})
    void a_leaver_mails_its_intent_to_an_agent_of_serf_three_times(int members, boolean wave) {
        start(Pool.ONE_EARLIER, members, wave);

        node.leave(now, out);

        List<String> sent = sent();
        assertTrue(
                sent.stream()
                                .filter(line -> line.startsWith("send 10.0.0.9: leave"))
                                .count()
                        >= 3,
                sent::toString);
    }

    @Test
    void a_leaver_does_not_wait_behind_fresh_news() {
        start(Pool.ONE_EARLIER, 20, false);
        node.leave(now, out);
        List<String> effects = new ArrayList<>();

        for (int tick = 0; tick < 4; tick++) {
            for (int i = 2; i <= 20; i++) {
                hear(new Message.Alive("n" + i, 2 + tick, address(i), TAGS, Versions.SERF));
            }
            node.onTimer(new Timer.GossipTick(), now += TICK_NANOS, out);
            effects.addAll(out.drain());
        }

        assertTrue(effects.stream().anyMatch(line -> line.contains("LeaveCompleted")));
    }

    private void start(Pool pool, int members, boolean wave) {
        node = node(pool);
        node.start(claims(members), now, out);
        for (int i = 10; wave && i < 15; i++) {
            hear(alive(i, 2));
        }
        repeats();
    }

    private void hear(Message message) {
        node.onMessage(address(3), message, Node.ANY_LENGTH, now, out);
    }

    /** Gossips until the queue is empty, and returns the number of packets. */
    private int repeats() {
        out.drain();
        while (node.queuedUpdates() > 0) {
            node.onTimer(new Timer.GossipTick(), now += TICK_NANOS, out);
        }
        return sent().size();
    }

    private List<String> sent() {
        return out.drain().stream().filter(line -> line.startsWith("send ")).toList();
    }

    private static Node node(Pool pool) {
        Identity self = new Identity("n1", address(1), Bytes.EMPTY, Versions.SERF, 1);
        return new Node(
                self,
                Config.lan(),
                new DenseMemberTable(),
                new TestSizes(),
                1,
                pool.peers,
                AdmissionCheck.ANYBODY,
                NodeDelegate.SERF);
    }

    /** Returns the members from n2 to that one. */
    private static List<MemberClaim> claims(int last) {
        return IntStream.rangeClosed(2, last)
                .mapToObj(i -> new MemberClaim("n" + i, 1, address(i), Bytes.EMPTY, Versions.SERF, MemberState.ALIVE))
                .toList();
    }

    private static Message alive(int member, long incarnation) {
        return new Message.Alive("n" + member, incarnation, address(member), TAGS, Versions.SERF);
    }

    private static Address address(int member) {
        return Script.address("n" + member);
    }
}
