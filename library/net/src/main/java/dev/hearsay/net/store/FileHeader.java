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
 * The first line of an MVStore file, which names a version that the file has had. If the end of the file is missing,
 * MVStore silently goes back to an earlier version. Comparing the two reveals that.
 */
final class FileHeader {
    static final int HEADER_BYTES = 4096;

    private static final String BEGINNING = "H:";
    private static final String CLEAN = ",clean:1,";
    private static final Pattern VERSION = Pattern.compile(",version:([0-9a-f]{1,15})[,\n]");

    private FileHeader() {}

    /**
     * Returns whether the file is another program's: it has content, and neither the header nor its copy in the second
     * block looks like MVStore's. Zeros do not count, because a power cut may leave them.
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

    /** Returns the version, or -1 without a valid header. */
    static long version(FileStore<?> file) {
        String headers = bothCopies(file);
        Matcher matcher = VERSION.matcher(headers);
        return headers.startsWith(BEGINNING) && matcher.find() ? Long.parseLong(matcher.group(1), 16) : -1;
    }

    /** Returns whether both copies say that the file was closed. */
    static boolean isMarkedClean(FileStore<?> file) {
        String headers = bothCopies(file);
        return headers.indexOf(CLEAN) != headers.lastIndexOf(CLEAN);
    }

    /** Reads through MVStore's channel, because closing one of our own would release this process's lock on the file. */
    private static String bothCopies(FileStore<?> file) {
        int length = (int) Math.min(2 * HEADER_BYTES, file.size());
        return new String(file.readFully(null, 0, length).array(), StandardCharsets.ISO_8859_1);
    }
}
