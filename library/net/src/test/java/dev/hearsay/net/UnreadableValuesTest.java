package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.hearsay.api.Codec;
import dev.hearsay.api.QueryResult;
import dev.hearsay.api.State;
import dev.hearsay.core.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.slf4j.LoggerFactory;

/** A value that a codec cannot decode is never omitted in silence. */
class UnreadableValuesTest {
    private static final Codec<Integer> NUMBERS = Codec.of(
            number -> Codec.TEXT.encode(number.toString()), bytes -> Integer.valueOf(Codec.TEXT.decode(bytes)));

    private final Nodes nodes = Nodes.onOneLoop();
    private final State state = nodes.start("one").state();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.hearsay");

    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getThrowableProxy() != null
                    && String.valueOf(event.getThrowableProxy().getMessage()).contains("plenty")) {
                warnings.add(event.getFormattedMessage());
            }
        }
    };

    @BeforeEach
    void listen() {
        appender.start();
        logger.addAppender(appender);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(appender);
        nodes.close();
    }

    @Test
    void everyReadFailsAndNamesTheValue() {
        state.map("stock", Codec.TEXT)
                .putAll(Map.of("tea", "plenty", "jam", "3"))
                .join();
        state.set("sizes", Codec.TEXT).add("plenty").join();
        state.register("limit", Codec.TEXT).set("plenty").join();
        state.memberValue("load", Codec.TEXT).set("plenty").join();
        Map<String, Bytes> answers = Map.of("a", Bytes.of("3"), "b", Bytes.of("plenty"));

        assertFails("'tea' in map 'stock'", state.map("stock", NUMBERS)::all);
        assertFails("set 'sizes'", state.set("sizes", NUMBERS)::all);
        assertFails("register 'limit'", state.register("limit", NUMBERS)::values);
        assertFails("register 'limit'", state.register("limit", NUMBERS)::read);
        assertFails("'load' of member 'one'", state.memberValue("load", NUMBERS)::all);
        assertFails(
                "answer of 'b'", () -> new QueryResult(Set.of(), answers, Set.of(), Duration.ZERO).answers(NUMBERS));
        assertThrows(CompletionException.class, state.register("limit", NUMBERS).update(List::size)::join);
        assertEquals(List.of("plenty"), state.register("limit", Codec.TEXT).values());
    }

    private static void assertFails(String part, Executable read) {
        String message = assertThrows(IllegalArgumentException.class, read).getMessage();
        assertTrue(message.contains(part), message);
    }

    @Test
    void watcherReportsASkippedChange() {
        state.map("stock", NUMBERS).watch((key, value) -> {});
        state.map("stock", Codec.TEXT).put("tea", "plenty").join();
        Await.until("the change is logged", () -> !warnings.isEmpty());
        assertEquals("1", state.stats().get("decode_failures"));
    }
}
