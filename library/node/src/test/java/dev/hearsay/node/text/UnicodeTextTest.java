package dev.hearsay.node.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.CharacterCodingException;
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
    void a_file_is_the_same_text_with_and_without_a_byte_order_mark(String name) throws Exception {
        Charset charset = Charset.forName(name);
        assertEquals(TEXT, UnicodeText.decode(TEXT.getBytes(charset)));
        assertEquals(TEXT, UnicodeText.decode(("\uFEFF" + TEXT).getBytes(charset)));
    }

    @Test
    void an_empty_file_is_an_empty_text() throws Exception {
        assertEquals("", UnicodeText.decode(new byte[0]));
        assertEquals("x", UnicodeText.decode(new byte[] {'x'}));
    }

    @Test
    void a_legacy_code_page_is_refused_and_not_guessed() {
        assertThrows(
                CharacterCodingException.class, () -> UnicodeText.decode(TEXT.getBytes(StandardCharsets.ISO_8859_1)));
    }
}
