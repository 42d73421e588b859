package dev.hearsay.agent.http.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonTest {
    record Body(String zoneName, int amount) {}

    @Test
    void fieldsKeepTheirOrderAndSurrogatesAreEscaped() {
        assertEquals(
                "{\"zone_name\":\"é/\\uD83D\\uDE00\",\"amount\":1}",
                new String(Json.bytes(new Body("é/😀", 1)), UTF_8));
    }

    @Test
    void aNumberThatIsNullOrMissingIsZero() throws Problem {
        assertEquals(new Body("a", 0), read("{'zone_name':'a'}"));
        assertEquals(new Body("a", 0), read("{'zone_name':'a','amount':null}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'zone':1}              | line 1, column 11: there is no field 'zone', only zone_name, amount
            {'amount':1,'amount':2} | line 1, column 21: Duplicate field 'amount'
            {amount:1}              | was expecting double-quote to start field name
            {'amount':DIGITS}       | exceeds the maximum allowed
            """)
    void aRefusalNamesPlaceAndCause(String body, String expected) {
        Problem problem = assertThrows(Problem.class, () -> read(body.replace("DIGITS", "9".repeat(2000))));
        assertEquals(400, problem.status());
        assertTrue(problem.getMessage().contains(expected), problem.getMessage());
    }

    /** The server tells a client that has left from a fault of its own by the exception's type. */
    @ParameterizedTest
    @CsvSource({"1", "100000"})
    void aStreamThatFailsGivesItsOwnException(int length) {
        IOException gone = new IOException("the client has left");
        OutputStream client = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw gone;
            }

            @Override
            public void write(byte[] bytes, int offset, int count) throws IOException {
                throw gone;
            }
        };
        assertSame(gone, assertThrows(IOException.class, () -> Json.write(new Body("a".repeat(length), 1), client)));
    }

    private static Body read(String body) throws Problem {
        return Json.read(body.replace('\'', '"').getBytes(UTF_8), Body.class);
    }
}
