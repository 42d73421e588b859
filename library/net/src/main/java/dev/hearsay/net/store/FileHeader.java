package dev.hearsay.net.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.h2.mvstore.FileStore;

/**
 * The first line of a file of MVStore, which names a version that has been in it. The library goes back to an earlier one when the end of the
 * file is missing, without a word; comparing tells.
 */
final class FileHeader {
    private static final int HEADER_BYTES = 4096;
    private static final String BEGINNING = "H:";
    private static final Pattern VERSION = Pattern.compile(",version:([0-9a-f]{1,15})[,\n]");

    private FileHeader() {}

    /**
     * Whether the file is another program's: it has something in it, and neither the header nor its copy in the second block begins like one.
     * A power cut may leave zeros.
     */
    static boolean foreign(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] start = in.readNBytes(2 * HEADER_BYTES);
            String text = new String(start, StandardCharsets.ISO_8859_1);
            return !text.startsWith(BEGINNING)
                    && !text.startsWith(BEGINNING, HEADER_BYTES)
                    && !text.chars().allMatch(each -> each == 0);
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /**
     * The version, or -1 if there is no sound header. Reads through the channel of the library: closing one of our own would take the lock
     * away that a node of this process may have on the file.
     */
    static long version(FileStore<?> file) {
        int length = (int) Math.min(HEADER_BYTES, file.size());
        String header = new String(file.readFully(null, 0, length).array(), StandardCharsets.ISO_8859_1);
        Matcher matcher = VERSION.matcher(header);
        return header.startsWith(BEGINNING) && matcher.find() ? Long.parseLong(matcher.group(1), 16) : -1;
    }
}
