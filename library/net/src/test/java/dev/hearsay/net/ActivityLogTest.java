package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.core.state.StateConfig;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

@Tag("slow")
@Timeout(60)
class ActivityLogTest {
    private final Logger root = (Logger) LoggerFactory.getLogger("dev.hearsay");
    private final ListAppender<ILoggingEvent> heard = new ListAppender<>();

    @BeforeEach
    void listen() {
        heard.list = new CopyOnWriteArrayList<>();
        heard.start();
        root.addAppender(heard);
        root.setLevel(Level.INFO);
    }

    @AfterEach
    void stopListening() {
        root.detachAppender(heard);
        root.setLevel(null);
    }

    private static Hearsay.Builder member(String name) {
        return Hearsay.builder().name(name).bind("127.0.0.1", 0);
    }

    private static String address(Cluster member) {
        return "127.0.0.1:" + member.self().address().getPort();
    }

    private long count(String text) {
        return heard.list.stream()
                .filter(line -> line.getFormattedMessage().contains(text))
                .count();
    }

    private void awaitLine(String text) {
        Await.until(() -> text + " is in " + heard.list, () -> count(text) > 0);
    }

    @Test
    void memberLogsItsStartItsPhasesAndItsPeers() {
        String key = "AAAAAAAAAAAAAAAAAAAAAA==";
        try (Cluster a = member("a").label("shop").encrypt(key).start();
                Cluster b =
                        member("b").label("shop").encrypt(key).seeds(address(a)).start()) {
            awaitLine("member 'b' has started at " + address(b) + " (seeds: [" + address(a)
                    + "]; label: 'shop'; transport: udp; encryption: gossip key)");
            awaitLine("member 'b' is ready, and has joined a running cluster (live members: 2)");
            b.leave().join();
            awaitLine("member 'b' is draining");
            awaitLine("EventMemberLeave: b 127.0.0.1");
            assertEquals(2, count("EventMemberJoin: b 127.0.0.1"));
            assertEquals(0, count(key));
        }
    }

    @Test
    void memberThatGetsItsSeedsLaterDoesNotClaimToHaveNone() {
        try (Cluster a = member("a").start()) {
            awaitLine(address(a) + " (label: none;");
            a.seeds(Seeds.of(address(a)));
            awaitLine("member 'a' has the seeds [" + address(a) + "]");
        }
    }

    @Test
    void seedWithoutAPortThatIsTheMemberItselfShowsAsANewCluster() {
        try (Cluster a = member("a").seeds("127.0.0.1").start()) {
            awaitLine(address(a) + " (seeds: [127.0.0.1]");
            awaitLine("member 'a' is ready, and has bootstrapped a new cluster (live members: 1)");
        }
    }

    @Test
    void missingKeyIsExplainedOnce() {
        try (Cluster a = member("a").encrypt("AAAAAAAAAAAAAAAAAAAAAA==").start();
                Cluster b = member("b").start()) {
            b.pool().seeds(Seeds.of(address(a)), List.of());
            awaitLine("member 'b' has the seeds [" + address(a));
            awaitLine("[join_refused]");
            assertEquals(1, count("this one has no key, so give it the key"), heard.list::toString);
        }
    }

    @Test
    void nameCannotForgeALine() {
        member("a\nb").start().close();
        assertEquals(1, count("EventMemberJoin: a\\nb"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void burstOfMemberEventsIsSummarizedExceptAtDebugLevel(boolean debug) {
        root.setLevel(debug ? Level.DEBUG : Level.INFO);
        try (Cluster a = member("a").start()) {
            IntStream.range(0, 25).forEach(i -> a.tag("round", "r" + i).join());
        }
        assertEquals(debug ? 25 : 10, count("EventMemberUpdate: a"));
        assertEquals(debug ? 0 : 1, count("15 more 'updated' member events"));
    }

    @Test
    void leadershipIsLoggedAndAShortLockIsNot() {
        try (Cluster a = member("a").voters("a").start()) {
            a.leases().hold("lock").join().close();
            try (Lease lease = a.leases().hold("leader").join()) {
                awaitLine("member 'a' holds the " + lease);
            }
            awaitLine("member 'a' no longer holds the lease 'leader'");
            assertEquals(0, count("'lock'"));
        }
    }

    @Test
    void loopOfIgnoredWritesGetsOneWarningAndACount() {
        int refused;
        try (Cluster a = member("a")
                        .state(StateConfig.DEFAULTS.withRate(100_000))
                        .start();
                Cluster b = member("b").start()) {
            a.join(address(b)).join().orThrow();
            a.ready().join();
            var map = a.state().confirmedBy(0).map("m", Codec.TEXT);
            String value = "x".repeat(1000);
            var writes = IntStream.range(0, 10_000)
                    .mapToObj(i -> map.put("k" + i, value))
                    .toList();
            a.tag("writes", "applied").join();
            refused = writes.size() - map.size();
        }
        assertEquals(2, count("a write to shared state failed with StateOverrun"));
        assertEquals(1, count("StateOverrun " + (refused - 1) + " more times"));
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // That is the mistake under test.
    void otherIgnoredFailuresAreLogged() {
        String large = "x".repeat(100_000);
        Topic<String> news;
        try (Cluster a = member("a").start()) {
            a.state().map("m", Codec.TEXT).put("k", large);
            awaitLine("a write to shared state failed");
            a.event("deploy", new byte[100_000]);
            awaitLine("sending a user event failed");
            a.tag("t", large);
            awaitLine("a change of tags failed");
            a.send("nobody", RequestType.of("hello"), new byte[0]);
            awaitLine("sending a message failed");
            a.services().addCheck("unknown", Check.ttl(Duration.ofMinutes(1)));
            awaitLine("a change of a service or check failed");
            news = a.topic("news", Codec.TEXT);
        }
        news.publish("late");
        awaitLine("publishing to a topic failed");
    }

    @Test
    void onlyAMemberThatStaysOnLoopbackSaysSo() {
        member("keyed")
                .bind("0.0.0.0", 0)
                .encrypt("AAAAAAAAAAAAAAAAAAAAAA==")
                .start()
                .close();
        member("open").encrypt("none").start().close();
        assertEquals(0, count("stays on loopback"));
        member("local").start().close();
        assertEquals(1, count("stays on loopback"));
    }
}
