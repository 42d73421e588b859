package dev.hearsay.api;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.JsonFields;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Backs up and restores the maps, sets, counters and registers of the shared state. Per-member values are not included.
 *
 * <p>An import writes the entries of a backup again, as new writes of this member. Keys that were deleted since come back, and keys that
 * were added since stay. Entries expire when they would have. A counter regains the counts that it has lost, and keeps later ones.
 * Repeating an import changes nothing.
 *
 * <p>Any thread may call these methods, except one that runs members. <b>They block</b> while they write or read the stream, and leave it
 * open. Each throws {@link IllegalStateException} if this member takes no part in shared state or is still fetching it.
 */
public interface StateBackup {
    /** What an import does with a map key, set element or register that already has a value. */
    enum Existing {
        /** It gets the value and the expiry that it has in the backup. */
        OVERWRITE,
        /** It stays as it is: the import adds only what is missing. */
        KEEP
    }

    /**
     * The result of an import, in entries. A map has an entry for each key; sets, counters and registers have up to one for each process that
     * wrote an element, a count or a value.
     *
     * @param taken when the backup was taken
     * @param written entries that were written
     * @param unchanged entries that the state already had, or whose existing value was kept
     * @param expired entries that were skipped because their time to live has ended
     */
    record Imported(Instant taken, long written, long unchanged, long expired) {
        /** Returns the same as a map that every JSON library can write. Immutable. */
        public Map<String, Object> toMap() {
            return new JsonFields()
                    .with("taken", taken.toString())
                    .with("written", written)
                    .with("unchanged", unchanged)
                    .with("expired", expired)
                    .map();
        }
    }

    /** Returns a backup that exports even while this member is cut off from its cluster. */
    StateBackup forced();

    /** Returns a backup whose {@link #exportTo(Path)} replaces any file, even a backup with writes that this member never had. */
    StateBackup overwriting();

    /**
     * Writes the state as it is at this moment, while writes go on. Returns the number of entries. A member that has
     * refused other members' values for want of room exports what it has, and logs a warning.
     *
     * @throws IllegalStateException if this member is cut off from its cluster, unless the export is {@link #forced}
     */
    long exportTo(OutputStream out) throws IOException;

    /**
     * Exports to a file that only its owner may read. An existing file is replaced only once the new one is complete and on the disk.
     *
     * @throws IOException also if the file has a backup whose writes this member may never have received, and entries of it would be
     *     lost, as during a network partition or after a restart with old state files or none. {@link #overwriting}
     *     replaces it anyway
     */
    long exportTo(Path file) throws IOException;

    /**
     * Reads and checks the whole backup, and then starts to write its entries as fast as this member may send them. They wait in a
     * temporary file meanwhile. <b>If this method throws, nothing has changed.</b>
     *
     * @return completes when this member has all entries, in its state store too; the others get them as they get any write. If writing
     *     stops halfway, it fails with {@link IOException}, or with {@link IllegalStateException} if the member closes. It is safe to repeat the import then. Cancelling it stops the import.
     *     It also fails with {@link IOException}, after writing everything, if counters were cleared and may be inexact. The message names them.
     *     It fails with {@link IllegalStateException}, and writes nothing, if this member is cut off and so refuses to write to a map
     * @throws InvalidBackup if the backup is cut off, damaged or foreign
     * @throws IllegalStateException if it exceeds this member's limits, another import is running here, or this member
     *     does not have its cluster's data yet
     */
    CompletableFuture<Imported> importFrom(InputStream in, Existing existing) throws IOException;

    /** Imports a file, and overwrites existing values; see {@link #importFrom(InputStream, Existing)}. */
    default CompletableFuture<Imported> importFrom(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(requireNonNull(file, "file is null"))) {
            return importFrom(in, Existing.OVERWRITE);
        }
    }
}
