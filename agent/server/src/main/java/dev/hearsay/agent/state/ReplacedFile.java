package dev.hearsay.agent.state;

import dev.hearsay.node.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small file that the agent replaces atomically, such as its keyring. It warns if somebody else has written the file in
 * between, because two agents that share a file overwrite each other. Thread-safe.
 */
final class ReplacedFile {
    private static final Logger log = LoggerFactory.getLogger(ReplacedFile.class);

    private final Path file;
    /** The content that this agent last read or wrote; null if unknown. */
    private byte @Nullable [] known;

    /** A file that need not exist yet. */
    ReplacedFile(Path file) {
        this.file = file;
        this.known = content(file);
    }

    /** Replaces the content. A symbolic link stays, and the file that it leads to gets the content. */
    synchronized void replace(byte[] content) throws IOException {
        byte[] there = content(file);
        if (known != null && there != null && !Arrays.equals(there, known) && !Arrays.equals(there, content)) {
            log.warn(
                    "{}: somebody else has written it since this agent did, and that is replaced; if it was another agent, give each a file of its own",
                    file);
        }
        AtomicFile.saveOrOverwrite(file, content);
        known = content.clone();
    }

    private static byte @Nullable [] content(Path file) {
        try {
            return Files.size(file) > SmallJsonFile.MAX_BYTES ? null : Files.readAllBytes(file);
        } catch (IOException e) {
            return null;
        }
    }
}
