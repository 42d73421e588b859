package dev.hearsay.node.state.backup;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Writes entries in the backup format, which library/node/design/backup-format.md specifies and {@link BackupReader} reads. The file is valid only after {@link
 * #finish}. The entries of one register must follow each other; otherwise their order is free. Not thread-safe.
 */
public final class BackupWriter {
    /** The first line is this, the version, and a line feed. */
    static final String MAGIC = "hearsay-state ";

    static final int VERSION = 1;

    /** Stands in the place of a type, after the last entry. */
    static final int END = 0;

    private static final int BUFFER_BYTES = 1 << 16;

    private final CRC32C checksum = new CRC32C();
    private final DataOutputStream file;
    /** The same file, for what the checksum covers. */
    private final DataOutputStream content;

    private long entries;

    /**
     * Begins a backup. The caller closes the stream.
     *
     * @param takenMillis when the entries were taken, in milliseconds since 1970
     */
    public BackupWriter(OutputStream out, long takenMillis) throws IOException {
        file = new DataOutputStream(new BufferedOutputStream(out, BUFFER_BYTES));
        content = new DataOutputStream(new CheckedOutputStream(file, checksum));
        content.writeBytes(MAGIC + VERSION + "\n");
        content.writeLong(takenMillis);
    }

    /** Returns whether a backup holds entries of this kind. */
    static boolean holds(int kind) {
        return kind >= StateKind.MAP && kind <= StateKind.REGISTER;
    }

    /** Adds the state's history, which does not count as entries. Write it first, so that a damaged file still has it. */
    public void write(History history) throws IOException {
        for (Entry span : history.entries()) {
            writeRecord(span);
        }
    }

    /** Adds an entry of a map, set, counter or register. Skips tombstones, facts and other kinds. */
    public void write(Entry entry) throws IOException {
        if (!entry.deleted() && holds(entry.id().kind())) {
            writeRecord(entry);
            entries++;
        }
    }

    private void writeRecord(Entry entry) throws IOException {
        EntryId id = entry.id();
        byte[] name = id.collection().getBytes(StandardCharsets.UTF_8);
        content.writeByte(id.kind());
        content.writeByte(name.length);
        content.writeShort(id.key().length());
        content.writeInt(entry.value().length());
        content.writeLong(id.owner());
        content.writeLong(entry.expires());
        content.write(name);
        content.write(id.key().toArray());
        content.write(entry.value().toArray());
        file.writeInt((int) checksum.getValue());
    }

    /** Ends the backup and flushes the stream. Returns the number of entries in it. */
    public long finish() throws IOException {
        content.writeByte(END);
        file.writeInt((int) checksum.getValue());
        file.flush();
        return entries;
    }
}
