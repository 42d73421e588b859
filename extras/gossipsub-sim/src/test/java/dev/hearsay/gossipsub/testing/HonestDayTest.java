package dev.hearsay.gossipsub.testing;

import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.Verdict;
import dev.hearsay.gossipsub.testing.HonestNetwork.Member;
import dev.hearsay.seeds.OneSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Forty honest peers with default settings go through what operators and applications do, in random order, under the
 * checkers of {@link HonestNetwork}. Each kind of event happens once; {@code -Dhearsay.hours=24} goes on for a day.
 */
@Tag("slow")
class HonestDayTest implements OneSeed {
    private static final int PEERS = 40;
    private static final String LOBBY = "lobby";
    private static final List<String> TOPICS = List.of(LOBBY, "hash-a", "hash-b", "c", "d", "e", "f");

    private final Random random = new Random(seed());
    private final HonestNetwork day = new HonestNetwork(seed());
    private Peer seedPeer = startSeed();
    private int started;
    private int rooms;

    @Test
    void nobodyIsPunishedSubscribersStayConnectedAndMessagesArrive() {
        IntStream.range(0, PEERS).forEach(i -> addPeer());
        day.run(10);
        List<Runnable> events = new ArrayList<>(List.of(
                () -> restartSeed(5),
                () -> restartSeed(120),
                this::restartPeer,
                this::rejoinTopics,
                this::publishToTwoTopics,
                this::openRooms,
                this::useSubscriberAsSeed,
                this::burst,
                this::endStreams,
                () -> chat(20)));
        do {
            Collections.shuffle(events, random);
            for (Runnable event : events) {
                event.run();
                day.checkConnected();
                chat(2);
                day.run(10 + random.nextInt(40));
                day.checkDelivered();
            }
        } while (day.network.now().toHours() < Integer.getInteger("hearsay.hours", 0));
        System.out.println("seed " + seed() + ": " + day.checked + " deliveries checked in " + day.network.now());
    }

    private Peer startSeed() {
        return day.network.peer().listen(HonestNetwork.SEED).actAsSeed().start();
    }

    /** Every second peer is at one shared address, and every fifth has JavaScript's ids. */
    private void addPeer() {
        started++;
        Member member = day.start(
                day.network.network.newIdentity(),
                started % 2 == 0 ? "192.168.0.7" : null,
                started % 5 == 0,
                HonestNetwork.SEED);
        TOPICS.forEach(member::join);
    }

    /** Twelve peers are replaced meanwhile: enough to be content with each other. */
    private void restartSeed(int secondsAway) {
        seedPeer.close();
        some(12).forEach(Member::stop);
        day.run(secondsAway);
        seedPeer = startSeed();
        IntStream.range(0, 12).forEach(i -> addPeer());
        day.run(60);
    }

    private void restartPeer() {
        Member member = some(1).get(0);
        for (int i = 0; i < 6; i++) {
            TOPICS.forEach(member::leave);
            day.run(1);
            member.stop();
            day.run(1);
            member = day.start(member.key, member.ip, member.javaScript, HonestNetwork.SEED);
            TOPICS.forEach(member::join);
            member.publish(100, LOBBY);
            day.run(2);
            day.checkDelivered();
        }
    }

    private void rejoinTopics() {
        Member member = some(1).get(0);
        List<String> names =
                IntStream.range(0, 8).mapToObj(i -> "room-" + ++rooms).toList();
        List<Member> others = day.members.stream()
                .filter(each -> each != member
                        && each.peer.peers().stream().anyMatch(info -> info.id().equals(member.peer.id())))
                .limit(3)
                .toList();
        others.forEach(other -> names.forEach(other::join));
        day.run(5);
        names.forEach(member::join);
        for (int i = 0; i < 20; i++) {
            day.network.run(Duration.ofMillis(15));
            names.forEach(member::leave);
            names.forEach(member::join);
        }
        member.publish(100, names.get(0));
        day.run(2);
        day.checkDelivered();
        closeRooms();
    }

    private void publishToTwoTopics() {
        Member author = some(1).get(0);
        IntStream.range(0, 100).forEach(i -> author.publish(i % 5 == 0 ? 2_048 : 100, "hash-a", "hash-b"));
    }

    private void openRooms() {
        List<Member> pairs = some(PEERS);
        for (int i = 0; i < PEERS; i += 2) {
            String room = "room-" + ++rooms;
            pairs.get(i).join(room);
            pairs.get(i + 1).join(room);
            pairs.get(i).publish(100, room);
        }
        day.run(30);
        day.checkConnected();
        day.checkDelivered();
        closeRooms();
    }

    private void useSubscriberAsSeed() {
        Member hub = day.start(HonestNetwork.SEED);
        hub.join("club");
        List<Member> guests = IntStream.range(0, 4)
                .mapToObj(i -> day.start(PeerSuite.address(hub.peer)))
                .toList();
        guests.forEach(guest -> guest.join("club"));
        day.run(30);
        hub.stop();
        day.run(1);
        day.checkConnected();
        guests.forEach(Member::stop);
    }

    /** One subscriber's validator takes a millisecond, and another subscriber reads nothing at all. */
    private void burst() {
        String room = "hash-room-" + ++rooms;
        List<Member> pair = some(2);
        Member stuck = day.start(HonestNetwork.SEED);
        stuck.join(room);
        pair.get(0).join(room);
        long[] freeAt = {0};
        pair.get(1).join(room, pair.get(1).peer.topic(room).validateAsync(message -> {
            CompletableFuture<Verdict> verdict = new CompletableFuture<>();
            long now = day.network.now().toMillis();
            freeAt[0] = Math.max(freeAt[0], now) + 1;
            day.network.after(Duration.ofMillis(freeAt[0] - now), () -> verdict.complete(Verdict.ACCEPT));
            return verdict;
        }));
        day.run(5);
        stuck.host.pauseReading(true);
        IntStream.range(0, 10_000).forEach(i -> pair.get(0).publish(1_000, room));
        day.run(12);
        stuck.stop();
        day.checkDelivered();
        closeRooms();
    }

    private void endStreams() {
        List<Member> pair = some(2);
        pair.get(0).host.endStreams(true);
        pair.get(1).host.endStreams(false);
    }

    private void chat(int seconds) {
        for (int i = 0; i < seconds; i++) {
            some(1).get(0).publish(100, LOBBY);
            day.run(1);
        }
    }

    private void closeRooms() {
        for (Member member : day.members) {
            List.copyOf(member.topics.keySet()).stream()
                    .filter(name -> !TOPICS.contains(name))
                    .forEach(member::leave);
        }
    }

    private List<Member> some(int count) {
        List<Member> all = new ArrayList<>(day.members);
        Collections.shuffle(all, random);
        return all.subList(0, count);
    }
}
