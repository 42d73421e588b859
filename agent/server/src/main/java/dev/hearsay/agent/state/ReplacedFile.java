package dev.hearsay.agent.state;

import dev.hearsay.node.file.Folders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small file whose content this agent replaces, in one step: whoever reads meanwhile, or after a crash, finds the old or the new content,
 * whole. Only the user of this process may read it. Any thread.
 */
final class ReplacedFile {
    /** As many as Linux follows. */
    private static final int MOST_LINKS = 40;

    private static final Logger log = LoggerFactory.getLogger(ReplacedFile.class);

    private final Path file;
    /** What was in it when this agent last looked; null if that is not known. */
    private byte @Nullable [] known;

    /** A file that need not exist yet. */
    ReplacedFile(Path file) {
        this.file = file;
        this.known = content(file);
    }

    /** Replaces the content. A symbolic link stays, and the file that it leads to gets the content. */
    synchronized void replace(byte[] content) throws IOException {
        Path target = followed(file);
        byte[] there = content(target);
        if (known != null && there != null && !Arrays.equals(there, known) && !Arrays.equals(there, content)) {
            log.warn(
                    "{}: somebody else has written it since this agent did, and that is replaced; if it was another agent, give each a file of its own",
                    file);
        }
        replace(target, content);
        known = content.clone();
    }

    private static byte @Nullable [] content(Path file) {
        try {
            return Files.size(file) > SmallJsonFile.MAX_BYTES ? null : Files.readAllBytes(file);
        } catch (IOException e) {
            return null;
        }
    }

    private static Path followed(Path file) throws IOException {
        Path target = file.toAbsolutePath();
        for (int links = 0; Files.isSymbolicLink(target); links++) {
            if (links == MOST_LINKS) {
                throw new FileSystemLoopException(file.toString());
            }
            target = target.resolveSibling(Files.readSymbolicLink(target));
        }
        return target;
    }

    private static void replace(Path target, byte[] content) throws IOException {
        Path folder = target.getParent();
        if (Files.exists(target) && !Files.isWritable(folder)) {
            overwrite(target, content);
            return;
        }
        Path fresh = Files.createTempFile(folder, "." + target.getFileName(), ".new", onlyOwner());
        try {
            write(fresh, content);
            move(fresh, target, content);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    /** Nothing can take the place of a file that is mounted by itself, as containers do with a single file. */
    private static void move(Path fresh, Path target, byte[] content) throws IOException {
        try {
            Files.move(fresh, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            Folders.sync(target);
        } catch (FileSystemException e) {
            if (!Files.isRegularFile(target)) {
                throw e;
            }
            overwrite(target, content);
        }
    }

    private static void overwrite(Path target, byte[] content) throws IOException {
        byte[] before = Files.readAllBytes(target);
        try {
            write(target, content);
        } catch (IOException e) {
            try {
                write(target, before);
            } catch (IOException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    private static void write(Path to, byte[] content) throws IOException {
        try (FileChannel out = FileChannel.open(to, StandardOpenOption.WRITE)) {
            ByteBuffer buffer = ByteBuffer.wrap(content);
            while (buffer.hasRemaining()) {
                out.write(buffer);
            }
            out.truncate(content.length);
            out.force(true);
        }
    }

    private static FileAttribute<?>[] onlyOwner() {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
    }
}
