package dev.hearsay.agent.state;

import dev.hearsay.node.file.FileErrors;
import dev.hearsay.node.text.UnicodeText;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;

/** Reads small JSON files. */
final class SmallJsonFile {
    /** More than the largest keyring, and much more than all tags, need. */
    static final int MAX_BYTES = 64 * 1024;

    private SmallJsonFile() {}

    /** Takes a parser, which stands before the first token. */
    interface Reading<T> {
        T from(JsonParser parser) throws IOException;
    }

    /**
     * Reads a file.
     *
     * @throws IOException with one line that says what is wrong and where. It quotes nothing from the file, which may be secret
     */
    static <T> T read(Path file, Reading<T> reading) throws IOException {
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new IOException("it has more than " + MAX_BYTES + " bytes");
            }
            try (JsonParser parser = new JsonFactory()
                    .createParser(ObjectReadContext.empty(), UnicodeText.decode(Files.readAllBytes(file)))) {
                T content = reading.from(parser);
                if (parser.nextToken() != null) {
                    throw new IOException("there is something behind its end, at " + place(parser.currentLocation()));
                }
                return content;
            }
        } catch (FileSystemException e) {
            throw new IOException(FileErrors.reason(e), e);
        } catch (JacksonException e) {
            throw new IOException(
                    "it is no JSON" + (e.getLocation() == null ? "" : ", at " + place(e.getLocation())), e);
        }
    }

    /** Describes a parser's position, such as "line 3 column 7". */
    static String place(TokenStreamLocation at) {
        return "line " + at.getLineNr() + " column " + at.getColumnNr();
    }
}
