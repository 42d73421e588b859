package dev.hearsay.node.text;

import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Text files as people save them: UTF-8, and UTF-16 with a byte-order mark. The calling module must bring SnakeYAML. */
public final class UnicodeText {
    private UnicodeText() {}

    /**
     * Returns the text, without a byte-order mark.
     *
     * @throws CharConversionException if it is in another encoding or has a NUL; the message quotes nothing from it
     */
    public static String decode(byte[] bytes) throws CharConversionException {
        StringWriter out = new StringWriter();
        try (Reader in = new UnicodeReader(new ByteArrayInputStream(bytes))) {
            in.transferTo(out);
        } catch (IOException e) {
            throw new CharConversionException(
                    "it is neither UTF-8 nor UTF-16 with a byte-order mark: save it as UTF-8");
        }
        String text = out.toString();
        int nul = text.indexOf('\0');
        if (nul >= 0) {
            throw new CharConversionException(
                    "line " + text.substring(0, nul + 1).lines().count()
                            + " has a NUL character, as in UTF-16 without a byte-order mark: save it as UTF-8");
        }
        return text;
    }
}
