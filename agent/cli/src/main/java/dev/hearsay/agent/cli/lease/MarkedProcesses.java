package dev.hearsay.agent.cli.lease;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the processes that have inherited a variable, on Linux. The search delays a release, so it skips the processes that
 * are older than the command. Not thread-safe.
 */
final class MarkedProcesses {
    /** After a longer gap between two listings, a process id may have been given out again. */
    private static final long MAX_GAP_NANOS = 1_000_000_000;

    private final String entry;

    /** The names in {@code /proc} that were there before the command, and in every listing since. */
    private Set<String> older = new HashSet<>();

    private long listedAt;

    /** @param entry the variable's name, an equals sign and its value */
    MarkedProcesses(String entry) {
        this.entry = entry;
    }

    /** Call it right before the command starts. */
    void ignoreRunning() {
        listedAt = System.nanoTime();
        older = list();
    }

    /** Forgets the older processes that have ended. Call it several times a second. Returns the names in {@code /proc}. */
    Set<String> refresh() {
        long began = System.nanoTime();
        Set<String> present = list();
        if (System.nanoTime() - listedAt > MAX_GAP_NANOS) {
            older.clear();
        }
        older.retainAll(present);
        listedAt = began;
        return present;
    }

    List<ProcessHandle> find() {
        List<ProcessHandle> marked = new ArrayList<>();
        for (String name : refresh()) {
            if (!older.contains(name)
                    && Character.isDigit(name.charAt(0))
                    && read(name, "environ").contains(entry)) {
                ProcessHandle.of(Long.parseLong(name)).ifPresent(marked::add);
            }
        }
        return marked;
    }

    private static Set<String> list() {
        String[] names = new File("/proc").list();
        return names == null ? new HashSet<>() : new HashSet<>(Arrays.asList(names));
    }

    /** Returns one of a process's files, or an empty text. */
    static String read(String pid, String file) {
        try (InputStream in = new FileInputStream(String.join("/", "/proc", pid, file))) {
            return new String(in.readAllBytes(), ISO_8859_1);
        } catch (IOException goneForeignOrNotLinux) {
            return "";
        }
    }
}
