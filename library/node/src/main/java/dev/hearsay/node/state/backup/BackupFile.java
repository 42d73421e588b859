package dev.hearsay.node.state.backup;

import dev.hearsay.api.InvalidBackup;
import dev.hearsay.api.internal.HearsayIOException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.state.Entry;
import dev.hearsay.node.file.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * Saves an export in a file, unless that would destroy a backup with writes that the exporting member never had. The decision
 * needs only the two files, so a command makes it as a member does. Blocks.
 */
public final class BackupFile {
    private BackupFile() {}

    /**
     * Replaces a file as {@link AtomicFile#save} does. An earlier backup stays if the new one neither continues its {@link History}
     * nor has all its entries.
     *
     * @param option what the caller's user gives to replace it anyway
     */
    public static long save(Path file, AtomicFile.Content export, String option) throws IOException {
        return AtomicFile.save(file, export, draft -> {
            if (Files.exists(file)) {
                try (InputStream earlier = Files.newInputStream(file);
                        InputStream later = Files.newInputStream(draft)) {
                    check(file, earlier, new BackupReader(later), option);
                }
            }
        });
    }

    private static void check(Path file, InputStream in, BackupReader later, String option) throws IOException {
        BackupReader earlier;
        try {
            earlier = new BackupReader(in);
        } catch (InvalidBackup noBackup) {
            return;
        }
        long lost = countLost(earlier, later);
        if (lost > 0 && !later.history().continues(earlier.history(), earlier.takenMillis())) {
            throw new HearsayIOException(
                    Verdict.REFUSED,
                    file + " has a backup of "
                            + Instant.ofEpochMilli(earlier.takenMillis()).truncatedTo(ChronoUnit.SECONDS)
                            + " whose writes this member may never have received, as during a network partition, or"
                            + " after a restart with old state files or none."
                            + " Replacing it would lose " + lost + (lost == 1 ? " entry" : " entries")
                            + ". Import it first, export to another file, or replace it with " + option);
        }
    }

    /** Reads both to their ends. Exports are sorted by id; in any other order, too many entries count as lost. */
    private static long countLost(BackupReader earlier, BackupReader later) throws IOException {
        long lost = 0;
        Entry kept = later.next();
        for (Entry entry = nextIntact(earlier); entry != null; entry = nextIntact(earlier)) {
            while (kept != null && kept.id().compareTo(entry.id()) < 0) {
                kept = later.next();
            }
            if (entry.holds(later.takenMillis()) && !entry.equals(kept)) {
                lost++;
            }
        }
        while (kept != null) {
            kept = later.next();
        }
        return lost;
    }

    /** The entries before a damage can still be saved, and are protected like any others. */
    private static @Nullable Entry nextIntact(BackupReader backup) throws IOException {
        try {
            return backup.next();
        } catch (InvalidBackup damaged) {
            return null;
        }
    }
}
