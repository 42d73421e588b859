package dev.hearsay.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.QueryResult;
import dev.hearsay.node.callback.Callbacks;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Codecs, single tags, and addresses in one string work wherever a program would try them. */
@Tag("slow")
class TypedCallsTest {
    private static final Codec<Integer> NUMBERS =
            Codec.of(number -> number.toString().getBytes(UTF_8), bytes -> Integer.valueOf(new String(bytes, UTF_8)));

    private final Nodes nodes = Nodes.onOneLoop();

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void aTypedListenerHearsItsEventsAndSurvivesOneItCannotRead() throws Exception {
        Cluster node = nodes.start("one");
        List<Integer> heard = new CopyOnWriteArrayList<>();
        node.onUserEvent("scale", NUMBERS, heard::add);
        node.event("other", NUMBERS, 1).get(20, SECONDS);
        node.event("scale", Codec.TEXT, "many").get(20, SECONDS);
        node.event("scale", NUMBERS, 3).get(20, SECONDS);
        Await.until("the event is heard", () -> !heard.isEmpty());
        assertEquals(List.of(3), heard);
    }

    @Test
    void aTypedQueryOmitsNoAnswer() throws Exception {
        List<Cluster> pool = nodes.cluster("n", 2);
        pool.get(0).onQuery("double", NUMBERS, NUMBERS, number -> 2 * number);
        pool.get(1).onQuery("double", NUMBERS, Codec.TEXT, number -> "no");
        QueryRequest question =
                QueryRequest.named("double").withPayload(NUMBERS, 21).withTimeout(Duration.ofSeconds(20));
        QueryResult result = pool.get(1).query(question).get(30, SECONDS);
        assertThrows(IllegalArgumentException.class, () -> result.answers(NUMBERS));
        assertEquals(Map.of("n0", "42", "n1", "no"), result.answers(Codec.TEXT));
    }

    @Test
    void aQueryWithRelaysGetsEveryAnswer() throws Exception {
        List<Cluster> pool = nodes.cluster("n", 3);
        pool.forEach(node -> node.onQuery("double", NUMBERS, NUMBERS, number -> 2 * number));
        QueryRequest question = QueryRequest.named("double")
                .withPayload(NUMBERS, 21)
                .withRelays(1)
                .withTimeout(Duration.ofSeconds(20));
        assertEquals(1, question.relayFactor());
        assertEquals(
                Map.of("n0", 42, "n1", 42, "n2", 42),
                pool.get(0).query(question).get(30, SECONDS).answers(NUMBERS));
    }

    @Test
    void theApplicationCanCompleteAFutureOfTheNodeAsynchronously() throws Exception {
        Cluster node = nodes.start("one");
        QueryRequest unanswered = QueryRequest.named("nobody").withTimeout(Duration.ofMinutes(10));
        CompletableFuture<QueryResult> result = node.query(unanswered).completeAsync(() -> {
            throw new ArithmeticException();
        });
        Throwable failure = result.handle((value, thrown) -> thrown).get(20, SECONDS);
        assertEquals(ArithmeticException.class, failure.getCause().getClass());
        assertTrue(result.isCompletedExceptionally());
    }

    @Test
    void anAnswerThatIsTooLongIsLogged() throws Exception {
        CompletableFuture<ILoggingEvent> line = new CompletableFuture<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getFormattedMessage().contains("query 'dump'")) {
                    line.complete(event);
                }
            }
        };
        appender.start();
        Logger log = (Logger) LoggerFactory.getLogger(Callbacks.class);
        log.addAppender(appender);
        try {
            Cluster node = nodes.start("one");
            node.onQuery("dump", Codec.TEXT, Codec.TEXT, question -> "x".repeat(2000));
            var _ = node.query(QueryRequest.named("dump").withTimeout(Duration.ofSeconds(20)));
            String cause = line.get(20, SECONDS).getThrowableProxy().getMessage();
            assertTrue(cause.contains("1024"), cause);
        } finally {
            log.detachAppender(appender);
        }
    }

    @Test
    void aWatcherDecodesAChange() throws Exception {
        Cluster node = nodes.start("one");
        List<String> heard = new CopyOnWriteArrayList<>();
        node.state().watch(change -> heard.add(change.before(NUMBERS) + " " + change.after(NUMBERS)));
        node.state().map("m", NUMBERS).put("k", 1).get(20, SECONDS);
        node.state().map("m", NUMBERS).remove("k").get(20, SECONDS);
        Await.until("both changes are heard", () -> heard.size() == 2);
        assertEquals(List.of("null 1", "1 null"), heard);
    }

    @Test
    void oneTagChangesAndTheOthersStay() throws Exception {
        Cluster node = nodes.start(Nodes.builder("one").tag("role", "web").tag("zone", "a"));
        node.tag("version", "2").get(20, SECONDS);
        node.removeTag("zone").get(20, SECONDS);
        CompletableFuture<Void> tooLong = node.tag("notes", "x".repeat(600));
        assertInstanceOf(
                IllegalArgumentException.class,
                assertThrows(ExecutionException.class, () -> tooLong.get(20, SECONDS))
                        .getCause());
        assertEquals(Map.of("role", "web", "version", "2"), node.self().tags());
    }

    @Test
    void tagsThatAreSetAtOnceAllStay() throws Exception {
        Cluster node = nodes.start("one");
        CompletableFuture<?>[] changes = new CompletableFuture<?>[30];
        Arrays.setAll(changes, i -> node.tag("t" + i, "v"));
        CompletableFuture.allOf(changes).get(20, SECONDS);
        assertEquals(changes.length, node.self().tags().size());
    }

    @Test
    void bindAndAdvertiseTakeAPort() {
        int port = Ports.free();
        assertEquals(port, Nodes.port(nodes.start(Nodes.builder("one").bind("127.0.0.1:" + port))));
        assertEquals(
                "127.0.0.2:7000", Nodes.address(nodes.start(Nodes.builder("two").advertise("127.0.0.2:7000"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:", "127.0.0.1:http", "[::1]:70000", ":-1"})
    void aWrongPortIsRefusedAtTheCall(String address) {
        String message = assertThrows(
                        IllegalArgumentException.class, () -> Hearsay.builder().bind(address))
                .getMessage();
        assertTrue(message.contains("port") && message.contains("65535"), message);
    }

    @Test
    void twoPortsAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> Hearsay.builder().bind("127.0.0.1:7946", 7947));
    }

    @Test
    void oneStringMayHaveSeveralSeeds() throws Exception {
        String first = Nodes.address(nodes.start("one"));
        String second = Nodes.address(nodes.start("two"));
        JoinResult result =
                nodes.start("three").join(first + ", " + second + ",").get(30, SECONDS);
        assertEquals(
                List.of(first, second),
                result.seeds().stream().map(JoinResult.Seed::seed).toList());
        assertEquals(2, result.toMap().get("contacted"));

        Cluster fourth = nodes.start(Nodes.builder("four").seeds(first + "," + second));
        Await.until("it finds the others", () -> fourth.members().size() == 4);
        assertThrows(IllegalArgumentException.class, () -> Hearsay.builder().seeds(" , "));
    }
}
