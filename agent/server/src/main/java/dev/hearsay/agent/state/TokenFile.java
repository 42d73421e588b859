package dev.hearsay.agent.state;

import dev.hearsay.node.file.FileErrors;
import dev.hearsay.node.text.UnicodeText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A token that requests must present, in a file of its own, as {@link UnicodeText} reads it; blanks and line feeds around it do not count.
 */
public final class TokenFile {
    /** Where the Debian package keeps its token, and commands look for one. */
    public static final String PACKAGED = "/etc/hearsay/token";

    /** Shortest token: 16 random letters and digits cannot be guessed over a network. */
    public static final int MIN_LENGTH = 16;
    /** Longest token. */
    public static final int MAX_LENGTH = 1024;

    /** Most bytes that are read: the longest token in UTF-16, and blanks. */
    private static final int MAX_BYTES = 2 * MAX_LENGTH + 64;

    private TokenFile() {}

    /**
     * Returns the token in the file. No error repeats it.
     *
     * @throws IOException if there is none; one line, without the file's name
     */
    public static String read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return checked(UnicodeText.decode(in.readNBytes(MAX_BYTES)).strip());
        } catch (FileSystemException e) {
            throw new IOException(FileErrors.reason(e), e);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Returns the token, after checking that it is long enough and that the header of RFC 6750 can hold it.
     *
     * @throws IllegalArgumentException with the rule it breaks
     */
    public static String checked(String token) {
        if (!isValid(token)) {
            throw new IllegalArgumentException("a token has " + MIN_LENGTH + " to " + MAX_LENGTH
                    + " characters, letters, digits and - . _ ~ + /, and perhaps = at its end");
        }
        return token;
    }

    /** Returns whether {@link #checked} accepts the token. */
    public static boolean isValid(String token) {
        return token.length() >= MIN_LENGTH && token.length() <= MAX_LENGTH && token.matches("[A-Za-z0-9._~+/-]+=*");
    }
}
