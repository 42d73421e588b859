package dev.hearsay.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.hearsay.wire.DropReason;
import dev.hearsay.wire.WireException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** What an operator sees when strangers with other keys or labels knock, and how often. */
class MismatchTest {
    private static final InetSocketAddress FROM = new InetSocketAddress("127.9.8.7", 65);
    private static final long MINUTE = LogLimit.INTERVAL_NANOS;

    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final Logger log = (Logger) LoggerFactory.getLogger(ConditionList.class);

    @BeforeEach
    void listen() {
        lines.start();
        log.addAppender(lines);
    }

    @AfterEach
    void stop() {
        log.detachAppender(lines);
    }

    @Test
    void each_reason_has_one_line_a_minute_with_the_source_and_what_to_do_and_says_how_many_were_held_back() {
        AtomicLong now = new AtomicLong();
        Mismatch mismatch = new Mismatch(new ConditionList("n", now::get));
        WireException otherKey =
                new WireException(DropReason.NOT_DECRYPTED, "No installed keys could decrypt the message");
        WireException otherLabel = new WireException(DropReason.WRONG_LABEL, "the label of another cluster");
        long start = Long.MAX_VALUE - MINUTE / 2; // the clock may wrap around
        for (int i = 0; i < 1000; i++) {
            now.set(start + i);
            mismatch.onDropped("packet", FROM, otherKey);
            mismatch.onDropped("stream", FROM, otherLabel);
        }
        now.set(start + MINUTE);
        mismatch.onDropped("packet", FROM, otherKey);

        String other =
                "member 'n': dropped a packet from 127.9.8.7:65: No installed keys could decrypt the message. Remedy: "
                        + "the keys differ, so compare the keys of both sides, or give separate applications each its own label (hearsay.label) [key_mismatch]";
        assertEquals(
                List.of(
                        other,
                        "member 'n': dropped a stream from 127.9.8.7:65: the label of another cluster. Remedy: "
                                + "the labels differ, so compare the labels of both sides [label_mismatch]",
                        other + " (and 999 more like it since the last such line)"),
                warnings());
    }

    @Test
    void what_is_merely_malformed_is_for_the_debugger() {
        new Mismatch(new ConditionList("n", () -> 0))
                .onDropped("packet", FROM, new WireException(DropReason.CHECKSUM, "x"));
        assertTrue(warnings().isEmpty());
    }

    /** Release 0.5.2 of memberlist and older ones, and the newer ones. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "No installed keys could decrypt the message|the keys differ",
                "no installed keys could decrypt the message|the keys differ",
                "Remote state is encrypted and encryption is not configured|this side encrypts",
                "remote state is encrypted and encryption is not configured|this side encrypts",
                "Encryption is configured but remote state is not encrypted|the other side encrypts",
                "encryption is configured but remote state is not encrypted|the other side encrypts",
            })
    void a_refusal_is_explained_in_the_words_of_each_release(String refusal, String advice) {
        assertTrue(Mismatch.explainRefusal(refusal).startsWith(refusal + "; " + advice));
    }

    private List<String> warnings() {
        return lines.list.stream()
                .filter(line -> line.getLevel() == Level.WARN)
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }
}
