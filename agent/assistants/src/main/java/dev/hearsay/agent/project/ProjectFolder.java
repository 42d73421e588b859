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
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
 * N.json         the card: how to join the process in slot N, and its {@link ListedClaims}; meaningless while the slot is free
 * N.behind       empty; others have written while the process in slot N did not answer
 * N.copy*        for a moment, copies of other stores that slot N reads
 * *.name         empty; see {@link StableName}
 * *.starting     see {@link StartMarker}
 * </pre>
 */
final class ProjectFolder implements AutoCloseable {
    private static final int VERSION = 1;
    private static final int SLOTS = 64;
    private static final int KEY_BYTES = 32;
    private static final Duration START_PATIENCE = Duration.ofSeconds(60);
    private static final int LOCK_RETRY_MILLIS = 20;
    private static final int COPY_ATTEMPTS = 10;
    private static final String ABOUT = "project.json";
    private static final String LOCKS = "locks";
    private static final String CLAIMS = "claims";

    /**
     * Another running process of the project.
     *
     * @param address where processes on this machine join it
     * @param flags its network settings
     * @param pid its process id; 0 if its card has none
     */
    record Sibling(int slot, String name, String address, Map<Setting, List<String>> flags, long pid) {
        boolean listensAt(int port) {
            return address.endsWith(":" + port);
        }

        /** Returns whether Linux says that it is stopped. Elsewhere only its silence tells. */
        boolean isSuspended() {
            try {
                return Files.readString(Path.of("/proc", Long.toString(pid), "status"))
                        .contains("\nState:\tT");
            } catch (IOException e) {
                return false;
            }
        }
    }

    private final Path folder;
    private final FileChannel locks;
    private int slot;
    private @Nullable FileLock slotLock;

    /** This process's card; empty while it has none. */
    private Map<String, Object> ownCard = Map.of();

    private List<?> ownClaims = List.of();

    ProjectFolder(Path folder) throws IOException {
        create(folder);
        this.folder = folder;
        this.locks = FileChannel.open(
                folder.resolve(LOCKS), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    private ProjectFolder(Path folder, FileChannel locks) {
        this.folder = folder;
        this.locks = locks;
    }

    /** Opens an existing folder, which may be read-only, for {@link #others} and {@link #claimsOf}. */
    static ProjectFolder forReading(Path folder) throws IOException {
        return new ProjectFolder(folder, FileChannel.open(folder.resolve(LOCKS), StandardOpenOption.READ));
    }

    /** Makes the folder if it is missing, and closes it to other users. */
    static void create(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
        }
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        }
    }

    /** Waits for the turn to start, which lasts until the returned lock is released. The wait goes on while others make progress. */
    FileLock awaitTurn() throws IOException, InterruptedException {
        FileTime progress = null;
        long end = 0;
        FileLock turn;
        while ((turn = tryLock(0)) == null) {
            // Each attempt to start writes a new file in the folder.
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

    /** Takes the turn if it is free; null otherwise. */
    @Nullable FileLock tryTurn() throws IOException {
        return tryLock(0);
    }

    private @Nullable FileLock tryLock(int position) throws IOException {
        return FileLocks.tryLock(locks, position, 1);
    }

    /** Checks the folder's version, and makes what is missing. Call it during the turn. */
    void prepare(Project project) throws IOException {
        Path about = folder.resolve(ABOUT);
        if (Files.exists(about) && !Integer.valueOf(VERSION).equals(read(about).get("v"))) {
            throw new IOException(about + " does not say \"v\": " + VERSION
                    + ". If a later release of Hearsay wrote it, use that release; otherwise delete that file");
        }
        if (!project.identity().toString().equals(projectPath(folder))) {
            save(about, object("v", VERSION, "path", project.identity().toString()));
        }
        if (Files.notExists(keyring())) {
            byte[] key = new byte[KEY_BYTES];
            new SecureRandom().nextBytes(key);
            new KeyringFile(keyring()).save(Keyring.of(GossipKey.of(key)));
        }
    }

    /** Returns the path of the project that a folder belongs to; empty if it is no such folder. */
    static String projectPath(Path folder) throws IOException {
        return read(folder.resolve(ABOUT)).get("path") instanceof String path ? path : "";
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
        Files.deleteIfExists(behind(slot));
        deleteCopies();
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

    /** Merges what a running process has stored into this slot's store, whose node must not run yet. Call it during the turn. */
    void copyStoreOf(Sibling silent) throws IOException {
        Path copy = folder.resolve(slot + ".copy");
        try {
            for (int attempt = 0; attempt < COPY_ATTEMPTS; attempt++) {
                Files.copy(store(silent.slot), copy, StandardCopyOption.REPLACE_EXISTING);
                // A copy that equals the file is what a kill would leave, and a store survives that.
                if (Files.mismatch(store(silent.slot), copy) < 0) {
                    StoreMerge.move(copy, store(slot));
                    return;
                }
            }
        } finally {
            deleteCopies();
        }
        throw new IOException("the board cannot be read: '" + silent.name
                + "' does not answer, and its store keeps changing. Try again, or end that process");
    }

    /** Tells a process that does not answer to catch up when it runs again. */
    void markBehind(Sibling silent) throws IOException {
        Files.write(behind(silent.slot), new byte[0]);
    }

    boolean isBehind() {
        return Files.exists(behind(slot));
    }

    /** Clears this slot's mark, and returns a merged copy of the free slots' stores. It does not exist if there are none. */
    @SuppressWarnings("try") // The turn is only held.
    Path copyFreeStores() throws IOException, InterruptedException {
        Files.deleteIfExists(behind(slot));
        Path merged = folder.resolve(slot + ".copy-all");
        try (FileLock turn = awaitTurn()) {
            deleteCopies();
            for (int other = 1; other <= SLOTS; other++) {
                if (other != slot && Files.exists(store(other)) && !isTaken(other)) {
                    StoreMerge.move(Files.copy(store(other), folder.resolve(slot + ".copy")), merged);
                }
            }
        }
        return merged;
    }

    void deleteCopies() throws IOException {
        try (DirectoryStream<Path> copies = Files.newDirectoryStream(folder, slot + ".copy*")) {
            for (Path copy : copies) {
                Files.deleteIfExists(copy);
            }
        }
    }

    /** Moves the board, the key and the names of another folder here. Call it during both turns, while no process runs in either. */
    void absorb(ProjectFolder old) throws IOException {
        Path source = old.takeSlot();
        if (Files.exists(source)) {
            StoreMerge.move(source, takeSlot());
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(old.folder, "{keyring.json,*.name}")) {
            for (Path file : files) {
                moveKeepingLinks(file, folder.resolve(file.getFileName()));
            }
        }
        Files.delete(old.folder.resolve(ABOUT));
    }

    private static void moveKeepingLinks(Path source, Path target) throws IOException {
        if (Files.isSymbolicLink(target) && Files.exists(source)) {
            AtomicFile.saveOrOverwrite(target, Files.readAllBytes(source));
            Files.delete(source);
        } else {
            Files.move(source, target, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Tells later processes how to join this one. Call it during the turn. */
    synchronized void announce(String name, String address, Map<Setting, List<String>> flags) throws IOException {
        Map<String, Object> byFlag = object();
        flags.forEach((setting, values) -> byFlag.put(setting.flag(), values));
        ownCard = object(
                "name",
                name,
                "address",
                address,
                "flags",
                byFlag,
                "pid",
                ProcessHandle.current().pid());
        listClaims(ownClaims);
    }

    /** Puts claims on this process's card. A card ends with its process, so it is replaced in one step but not synced. */
    synchronized void listClaims(List<?> claims) throws IOException {
        ownClaims = claims;
        if (!ownCard.isEmpty()) {
            ownCard.put(CLAIMS, claims);
            Path draft = Files.createTempFile(folder, ".hearsay-", ".partial");
            try {
                Files.move(Files.write(draft, JsonValues.write(ownCard)), card(slot), StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(draft);
            }
        }
    }

    /** Returns the claims on a card as JSON; null if the card is gone. */
    @Nullable Object claimsOf(Sibling sibling) throws IOException {
        return read(card(sibling.slot)).get(CLAIMS);
    }

    /** Returns the other processes that run. */
    List<Sibling> others() throws IOException {
        List<Sibling> running = new ArrayList<>();
        for (int other = 1; other <= SLOTS; other++) {
            Map<?, ?> card =
                    other != slot && Files.exists(card(other)) && isTaken(other) ? read(card(other)) : Map.of();
            if (card.get("name") instanceof String name && card.get("address") instanceof String address) {
                long pid = card.get("pid") instanceof Number number ? number.longValue() : 0;
                running.add(new Sibling(other, name, address, flags(fields(card.get("flags"))), pid));
            }
        }
        return running;
    }

    private synchronized boolean isTaken(int other) throws IOException {
        try (FileLock free = locks.tryLock(other, 1, true)) {
            return free == null;
        } catch (OverlappingFileLockException heldInThisJvm) {
            return true;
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

    private Path behind(int number) {
        return folder.resolve(number + ".behind");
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
    synchronized void leaveSlot() throws IOException {
        ownCard = Map.of();
        ownClaims = List.of();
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
