package dev.hearsay.net.store;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Why the system did not read or write a file, in its own words. That is no damage: the file may be as good as ever. The library wraps such
 * exceptions in its own, with messages that name a channel of Java.
 */
final class DiskFault {
    private DiskFault() {}

    /** What the system said, if it is the cause; null if it is not, as when something is missing at the end of a file. */
    static @Nullable String of(Throwable e) {
        String found = null;
        for (Throwable each = e; each != null; each = each.getCause()) {
            if (each instanceof VirtualMachineError) {
                return each.toString();
            } else if (each instanceof IOException fault && !(each instanceof EOFException)) {
                found = words(fault);
            }
        }
        return found;
    }

    /** What the system said, or else the message. */
    static String describe(Throwable e) {
        String fault = of(e);
        return fault == null ? String.valueOf(e.getMessage()) : fault;
    }

    /** Why the file cannot be read from its beginning to its end; null if it can. The library takes some failures for damage. */
    static @Nullable String reading(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            in.transferTo(OutputStream.nullOutputStream());
            return null;
        } catch (IOException e) {
            return words(e);
        }
    }

    private static String words(IOException e) {
        if (e instanceof ClosedByInterruptException) {
            return "the thread that used it was interrupted";
        } else if (e instanceof AccessDeniedException) {
            return "permission denied";
        } else if (e instanceof NoSuchFileException) {
            return "there is no such file";
        }
        String reason = e instanceof FileSystemException known ? known.getReason() : e.getMessage();
        return reason == null ? e.toString() : reason;
    }
}
