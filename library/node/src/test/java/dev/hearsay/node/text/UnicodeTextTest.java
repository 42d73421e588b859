package dev.hearsay.node.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.CharConversionException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which encodings of a text file are read. */
class UnicodeTextTest {
    private static final String TEXT = "name: Zoë\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_file_is_the_same_text_in_each_encoding_that_its_mark_names(String name) throws Exception {
        Charset charset = Charset.forName(name);
        assertEquals(TEXT, UnicodeText.decode(("\uFEFF" + TEXT).getBytes(charset)));
    }

    @Test
    void an_empty_file_is_an_empty_text() throws Exception {
        assertEquals("", UnicodeText.decode(new byte[0]));
        assertEquals("x", UnicodeText.decode(new byte[] {'x'}));
    }

    @Test
    void a_legacy_code_page_is_refused_and_not_guessed() {
        assertRefused("it is neither UTF-8 nor UTF-16", TEXT.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void a_file_that_ends_within_a_character_is_refused() {
        assertRefused("it is neither", new byte[] {'a', (byte) 0xC3});
        assertRefused("it is neither", new byte[] {(byte) 0xFF, (byte) 0xFE, 'a', 0, 'b'});
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "X-UTF-32LE-BOM"})
    void an_encoding_that_would_be_misread_is_refused_for_its_nuls(String name) {
        assertRefused("line 1 has a NUL character, as in UTF-16 without", "a: b\n".getBytes(Charset.forName(name)));
    }

    @Test
    void a_nul_is_refused_with_its_line() {
        assertRefused("line 3 has a NUL", "a\r\n\r\n\0b".getBytes(StandardCharsets.UTF_8));
    }

    private static void assertRefused(String cause, byte[] file) {
        String message = assertThrows(CharConversionException.class, () -> UnicodeText.decode(file))
                .getMessage();
        assertTrue(message.startsWith(cause), message);
    }
}
