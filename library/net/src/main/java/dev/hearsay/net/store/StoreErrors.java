package dev.hearsay.net.store;

import dev.hearsay.HearsayException;
import dev.hearsay.node.file.FileErrors;
import java.io.IOException;
import java.nio.file.Path;

/** The messages for a state file that cannot be used. */
final class StoreErrors {
    private StoreErrors() {}

    /** Returns the system's message, without the path. */
    static String reason(IOException e) {
        return e.getCause() instanceof IOException cause
                ? reason(cause)
                : FileErrors.reason(e, "there is no such file");
    }

    /** Adds the amount to the reason why a file could not grow. */
    static IOException noRoom(IOException e, long missingBytes) {
        return new IOException(reason(e) + ", and the disk needs " + megabytes(missingBytes) + " more");
    }

    /** Rounds up. */
    static String megabytes(long bytes) {
        return (bytes + 999_999) / 1_000_000 + " MB";
    }

    static HearsayException cannotOpen(Path file, IOException e) {
        return new HearsayException(
                "cannot open the state store " + file + ": " + reason(e)
                        + "; the file is left as it is: fix that and start again, or start without a store",
                e);
    }

    static HearsayException foreign(RawFile file) {
        return new HearsayException(
                file
                        + " is not a state store, but another program's file, and is left as it is; choose another file, or move this one away",
                null);
    }

    static HearsayException newer(RawFile file, long format) {
        return new HearsayException(
                "the state store " + file + " has format " + format + ": this version reads up to " + LogHeader.FORMAT
                        + "; start a newer one, or give another file",
                null);
    }
}
