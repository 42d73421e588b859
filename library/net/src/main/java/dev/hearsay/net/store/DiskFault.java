package dev.hearsay.net.store;

import dev.hearsay.node.file.FileErrors;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Tells a fault of the disk from damage to the file, which may be intact. MVStore wraps the system's exceptions in its
 * own, whose messages name only a Java channel.
 */
final class DiskFault {
    private DiskFault() {}

    /** Returns the system's message if the system is the cause. Returns null otherwise, as for a truncated file. */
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

    /** Returns the system's message, or else the exception's. */
    static String describe(Throwable e) {
        String fault = of(e);
        return fault == null ? String.valueOf(e.getMessage()) : fault;
    }

    /** Returns why the file cannot be read to its end, or null if it can. MVStore takes some such failures for damage. */
    static @Nullable String reading(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            in.transferTo(OutputStream.nullOutputStream());
            return null;
        } catch (IOException e) {
            return words(e);
        }
    }

    private static String words(IOException e) {
        return FileErrors.reason(e, "there is no such file");
    }
}
