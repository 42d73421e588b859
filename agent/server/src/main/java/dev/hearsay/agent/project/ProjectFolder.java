package dev.hearsay.agent.project;

import static dev.hearsay.agent.lean.GoJson.object;
import static dev.hearsay.agent.lean.JsonValues.fields;

import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.agent.state.KeyringFile;
import dev.hearsay.net.store.StoreMerge;
import dev.hearsay.node.file.AtomicFile;
import dev.hearsay.node.file.FileLocks;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The private folder in which a project's processes meet. Each running process locks a numbered slot. The kernel frees that
 * lock however the process ends.
 *
 * <pre>
 * project.json   the version of this layout, and the project's path
 * keyring.json   the project's key, as -keyring-file takes it
 * locks          empty. Byte 0 is locked while a process starts, and byte N while slot N is in use
 * N.state        the state store of slot N
 * N.json         how to join the process in slot N; meaningless while the slot is free
 * </pre>
 */
final class ProjectFolder implements AutoCloseable {
    private static final int VERSION = 1;
    private static final int SLOTS = 64;
    private static final int KEY_BYTES = 32;
    private static final Duration START_PATIENCE = Duration.ofSeconds(60);
    private static final int LOCK_RETRY_MILLIS = 20;

    /**
     * Another running process of the project.
     *
     * @param address where processes on this machine join it
     * @param flags its network settings
     */
    record Sibling(String name, String address, Map<Setting, List<String>> flags) {}

    private final Path folder;
    private final FileChannel locks;
    private int slot;
    private @Nullable FileLock slotLock;

    ProjectFolder(Path folder) throws IOException {
        this.folder = folder;
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
        }
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        }
        this.locks = FileChannel.open(folder.resolve("locks"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Waits for the turn to start, which lasts until the returned lock is released. The wait goes on while others make progress. */
    FileLock awaitTurn() throws IOException, InterruptedException {
        FileTime progress = null;
        long end = 0;
        FileLock turn;
        while ((turn = tryLock(0)) == null) {
            // Each turn ends with a new file in the folder.
            FileTime changed = Files.getLastModifiedTime(folder);
            if (!changed.equals(progress)) {
                progress = changed;
                end = System.nanoTime() + START_PATIENCE.toNanos();
            }
            if (System.nanoTime() - end > 0) {
                throw new IOException("another process of this project has been starting for "
                        + START_PATIENCE.toSeconds() + " s. If it is suspended, resume or end it");
            }
            Thread.sleep(LOCK_RETRY_MILLIS);
        }
        return turn;
    }

    private @Nullable FileLock tryLock(int position) throws IOException {
        return FileLocks.tryLock(locks, position, 1);
    }

    /** Checks the folder's version, and makes what is missing. Call it during the turn. */
    void prepare(Project project) throws IOException {
        Path about = folder.resolve("project.json");
        if (Files.notExists(about)) {
            save(about, object("v", VERSION, "path", project.identity().toString()));
        } else if (!(read(about).get("v") instanceof Integer version) || version != VERSION) {
            throw new IOException(about + " does not say \"v\": " + VERSION
                    + ". If a later release of Hearsay wrote it, use that release; otherwise delete that file");
        }
        if (Files.notExists(keyring())) {
            byte[] key = new byte[KEY_BYTES];
            new SecureRandom().nextBytes(key);
            new KeyringFile(keyring()).save(Keyring.of(GossipKey.of(key)));
        }
    }

    Path keyring() {
        return folder.resolve("keyring.json");
    }

    /**
     * Takes the first free slot, and returns its state store. The stores of all other free slots are merged into it: the
     * process that ended last may have known what no other store has. Call it during the turn.
     */
    Path takeSlot() throws IOException {
        for (slot = 1; (slotLock = tryLock(slot)) == null; slot++) {
            if (slot == SLOTS) {
                throw new IOException(SLOTS + " processes run in this project, which is the limit. End one");
            }
        }
        Files.deleteIfExists(card(slot));
        for (int other = 1; other <= SLOTS; other++) {
            if (other != slot && Files.exists(store(other))) {
                try (FileLock free = tryLock(other)) {
                    if (free != null) {
                        Files.deleteIfExists(card(other));
                        StoreMerge.move(store(other), store(slot));
                    }
                }
            }
        }
        return store(slot);
    }

    /** Tells later processes how to join this one. Call it during the turn. */
    void announce(String name, String address, Map<Setting, List<String>> flags) throws IOException {
        Map<String, Object> byFlag = object();
        flags.forEach((setting, values) -> byFlag.put(setting.flag(), values));
        save(card(slot), object("name", name, "address", address, "flags", byFlag));
    }

    /** Returns the other processes that run. */
    List<Sibling> others() throws IOException {
        List<Sibling> running = new ArrayList<>();
        for (int other = 1; other <= SLOTS; other++) {
            Map<?, ?> card =
                    other != slot && Files.exists(card(other)) && isTaken(other) ? read(card(other)) : Map.of();
            if (card.get("name") instanceof String name && card.get("address") instanceof String address) {
                running.add(new Sibling(name, address, flags(fields(card.get("flags")))));
            }
        }
        return running;
    }

    private boolean isTaken(int other) throws IOException {
        try (FileLock free = tryLock(other)) {
            return free == null;
        }
    }

    private static Map<Setting, List<String>> flags(Map<?, ?> byFlag) {
        Map<Setting, List<String>> flags = new EnumMap<>(Setting.class);
        for (Setting setting : ProjectMember.NETWORK) {
            if (byFlag.get(setting.flag()) instanceof List<?> values) {
                flags.put(setting, values.stream().map(String::valueOf).toList());
            }
        }
        return flags;
    }

    private Path store(int number) {
        return folder.resolve(number + ".state");
    }

    private Path card(int number) {
        return folder.resolve(number + ".json");
    }

    private static void save(Path file, Map<String, Object> json) throws IOException {
        AtomicFile.saveOrOverwrite(file, JsonValues.write(json));
    }

    /** Returns the fields of a file; none if it has gone meanwhile, or is damaged. */
    private static Map<?, ?> read(Path file) throws IOException {
        try {
            return fields(JsonValues.read(Files.readAllBytes(file)));
        } catch (NoSuchFileException | IllegalArgumentException e) {
            return Map.of();
        }
    }

    /** Frees the slot. Its node must have stopped. */
    void leaveSlot() throws IOException {
        if (slotLock != null) {
            Files.deleteIfExists(card(slot));
            slotLock.release();
            slotLock = null;
        }
    }

    @Override
    public void close() throws IOException {
        try (locks) {
            leaveSlot();
        }
    }
}
