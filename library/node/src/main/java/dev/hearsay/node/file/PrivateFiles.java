package dev.hearsay.node.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;

/** Creates files and folders that only their owner can use. Without POSIX permissions, the system's defaults apply. */
public final class PrivateFiles {
    private PrivateFiles() {}

    /** Opens a file for reading and writing. A missing one is created with mode 0600. */
    public static FileChannel open(Path file) throws IOException {
        return FileChannel.open(
                file,
                EnumSet.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                mode(file, "rw-------"));
    }

    /** Creates a folder and its missing parents with mode 0700. Existing folders keep their mode. */
    public static void createFolder(Path folder) throws IOException {
        Files.createDirectories(folder, mode(folder, "rwx------"));
    }

    /** Returns whether the mode of a file or folder lets every user read it; false if that cannot be told. */
    public static boolean isWorldReadable(Path file) {
        try {
            return isPosix(file) && Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether the file {@link #isWorldReadable}, and no folder above it keeps other users out. */
    public static boolean isExposed(Path file) {
        try {
            boolean exposed = isWorldReadable(file);
            for (Path folder = file.toRealPath().getParent(); exposed && folder != null; folder = folder.getParent()) {
                exposed = Files.getPosixFilePermissions(folder).contains(PosixFilePermission.OTHERS_EXECUTE);
            }
            return exposed;
        } catch (IOException e) {
            return false;
        }
    }

    private static FileAttribute<?>[] mode(Path path, String mode) {
        return isPosix(path)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
