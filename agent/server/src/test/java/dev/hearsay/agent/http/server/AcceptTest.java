package dev.hearsay.agent.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which form of an answer a client would rather have. */
class AcceptTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "text/event-stream|true",
                "Text/Event-Stream; charset=utf-8|true",
                "text/event-stream, application/json|true",
                "application/json, text/event-stream|true",
                "text/event-stream;q=0.5, application/json|false",
                "text/event-stream;q=0.5, */*;q=0.8|false",
                "text/event-stream, */*;q=0.8|true",
                "text/event-stream;q=0|false",
                "*/*|false",
                "application/json|false",
            })
    void aStreamIsForWhomLikesItAtLeastAsMuch(String header, boolean stream) {
        assertEquals(stream, new Accept(header).prefers(Route.EVENT_STREAM, "application/json"));
    }

    @Test
    void typesComeByWeightAndThenAsTheyStand() {
        assertEquals(
                List.of("text/plain", "application/octet-stream", "application/json"),
                new Accept("application/json;q=0.2, text/plain, image/png;q=0.0, application/octet-stream").types());
        assertEquals(List.of("*/*"), new Accept(null).types());
        assertEquals(List.of("*/*"), new Accept("").types());
    }
}
