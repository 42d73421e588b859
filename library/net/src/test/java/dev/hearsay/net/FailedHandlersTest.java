package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** What the log and the metrics say of a handler that throws, for each kind of request. */
@Timeout(60)
class FailedHandlersTest {
    private static final RequestType<String, String> PRICE = RequestType.of("price", Codec.TEXT, Codec.TEXT);

    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.hearsay.node.request");
    private final ListAppender<ILoggingEvent> heard = new ListAppender<>();
    private final Cluster member =
            Hearsay.builder().name("a").bind("127.0.0.1", 0).start();

    @BeforeEach
    void listen() {
        heard.list = new CopyOnWriteArrayList<>();
        heard.start();
        logger.addAppender(heard);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(heard);
        member.close();
    }

    private static String findTariff(String problem) {
        throw switch (problem) {
            case "refusal" -> new Refusal("unknown", "");
            case "rare" -> new ArithmeticException();
            default -> new IllegalStateException();
        };
    }

    private static CompletableFuture<String> findTariffLater(String problem) {
        return CompletableFuture.completedFuture(problem).thenApply(FailedHandlersTest::findTariff);
    }

    private Function<String, CompletableFuture<String>> serve(String kind) {
        if (kind.startsWith("member")) {
            if (kind.endsWith("async")) {
                member.onRequestAsync(PRICE, request -> findTariffLater(request.payload()));
            } else {
                member.onRequest(PRICE, request -> findTariff(request.payload()));
            }
            return problem -> member.request("a", PRICE, problem);
        }
        if (kind.equals("partition")) {
            Partitions partitions = member.partitions()
                    .amongAll()
                    .count(4)
                    .onRequest(PRICE, request -> findTariff(request.payload()))
                    .build();
            return problem -> partitions.request("key", PRICE, problem);
        }
        Entities<String> entities = member.entities("charger", key -> kind.equals("loader") ? findTariff(key) : key)
                .onRequestAsync(PRICE, (key, nothing) -> findTariffLater(key))
                .build();
        return problem -> entities.request(problem, PRICE, "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"member", "member async", "partition", "entity", "loader"})
    void eachFailureIsCountedAndEachKindIsLoggedOnceWithItsStackTrace(String kind) {
        Function<String, CompletableFuture<String>> request = serve(kind);

        for (String problem : List.of("refusal", "frequent", "frequent", "frequent", "rare", "refusal")) {
            assertThrows(CompletionException.class, request.apply(problem)::join);
        }

        assertEquals("4", member.stats().get("hearsay.requests_in_failed"));
        assertEquals("4", member.stats().get("hearsay.requests_out_failed"));
        assertEquals(
                List.of("java.lang.IllegalStateException", "java.lang.ArithmeticException"),
                heard.list.stream()
                        .map(line -> line.getThrowableProxy().getClassName())
                        .toList());
        ILoggingEvent first = heard.list.get(0);
        assertTrue(first.getFormattedMessage().matches("request 'price'.* from 'a' has failed"), first::toString);
        assertEquals(
                "findTariff",
                first.getThrowableProxy()
                        .getStackTraceElementProxyArray()[0]
                        .getStackTraceElement()
                        .getMethodName());
    }
}
