package dev.hearsay.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class BytesTest {
    @Test
    void text_is_shown_as_text() {
        assertEquals("v1.4.2", Bytes.of("v1.4.2").toString());
        assertEquals(
                "größer 🙂\n\t{\"a\": 1}", Bytes.of("größer 🙂\n\t{\"a\": 1}").toString());
        assertEquals("", Bytes.EMPTY.toString());
    }

    @Test
    void what_is_no_text_is_shown_in_hexadecimal() {
        assertEquals("00ff10", Bytes.of((byte) 0, (byte) 0xFF, (byte) 16).toString());
        assertEquals("c3", Bytes.of((byte) 0xC3).toString(), "half a character");
        assertEquals("1b5b324a", Bytes.of("\u001b[2J").toString(), "it would clear a terminal");
    }

    @Test
    void only_the_beginning_of_much_is_shown() {
        String shown = Bytes.of("é".repeat(100_000)).toString();
        assertTrue(shown.startsWith("éé") && shown.endsWith("é... (200000 bytes)"), shown);
        assertTrue(shown.length() < 600, shown);
        String odd = Bytes.of("a" + "é".repeat(400)).toString();
        assertTrue(odd.startsWith("aé") && odd.endsWith("é... (801 bytes)"), odd);
        assertTrue(Bytes.of(new byte[100_000]).toString().length() < 1100);
    }

    @Test
    void text_and_hex_say_everything_and_mean_the_same_for_any_bytes() {
        assertEquals("31", Bytes.of("1").hex());
        assertEquals(1_000, Bytes.of("x".repeat(1_000)).text().length());
        assertEquals(2_000, Bytes.of("x".repeat(1_000)).hex().length());
        assertEquals("\uFFFD", Bytes.of((byte) 0xFF).text());
    }
}
