package dev.hearsay.node.file;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Says why a file cannot be used. The message of Java's exception is often only the path. */
public final class FileErrors {
    private FileErrors() {}

    /** Returns why a file cannot be read, without the path. */
    public static String reason(IOException e) {
        return reason(e, "there is no such file");
    }

    /**
     * Returns the reason, without the path.
     *
     * @param ifMissing the reason if the file was not found. For a file that is being created, its folder is missing
     */
    public static String reason(IOException e, String ifMissing) {
        if (e instanceof NoSuchFileException) {
            return ifMissing;
        } else if (e instanceof AccessDeniedException) {
            return "permission denied for the user '" + System.getProperty("user.name") + "'";
        } else if (e instanceof ClosedByInterruptException) {
            return "the thread that used it was interrupted";
        }
        String reason = e instanceof FileSystemException known ? known.getReason() : e.getMessage();
        return reason == null ? e.toString() : reason;
    }
}
