package dev.hearsay.node.state.backup;

import dev.hearsay.api.InvalidBackup;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateKind;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link BackupWriter} writes, one entry at a time. A file is whole only if {@link #next} has returned null. Every method throws
 * {@link InvalidBackup} for a file that is foreign, cut or damaged. Not thread-safe.
 */
public final class BackupReader {
    private static final byte[] FIRST_LINE =
            (BackupWriter.MAGIC + BackupWriter.VERSION + "\n").getBytes(StandardCharsets.US_ASCII);
    private static final Pattern ANY_VERSION = Pattern.compile(BackupWriter.MAGIC + "([0-9]+)\n");

    /** The lengths of name, key and value, the owner, and the expiry. */
    private static final int HEAD_BYTES = 1 + Short.BYTES + Integer.BYTES + 2 * Long.BYTES;

    private static final int COUNTER_BYTES = 2 * Long.BYTES;

    private final InputStream in;
    private final CRC32C checksum = new CRC32C();
    private final History history = new History();
    private final long takenMillis;
    private long offset;
    private long recordOffset;
    private long records;
    private long entries;

    /** Entries of one collection share this object, which saves memory in the state. */
    private String collection = "";

    /** Reads the header. The caller closes the stream. */
    public BackupReader(InputStream in) throws IOException {
        this.in = new BufferedInputStream(in);
        byte[] header = this.in.readNBytes(FIRST_LINE.length + Long.BYTES);
        checkFirstLine(new String(header, StandardCharsets.ISO_8859_1));
        offset = header.length;
        if (header.length < FIRST_LINE.length + Long.BYTES) {
            throw cut();
        }
        checksum.update(header);
        takenMillis = ByteBuffer.wrap(header).getLong(FIRST_LINE.length);
    }

    private static void checkFirstLine(String start) throws InvalidBackup {
        String expected = new String(FIRST_LINE, StandardCharsets.US_ASCII);
        if (start.isEmpty()) {
            throw new InvalidBackup("the backup is empty");
        }
        if (start.startsWith(expected) || expected.startsWith(start)) {
            return;
        }
        Matcher version = ANY_VERSION.matcher(start);
        if (version.lookingAt()) {
            throw new InvalidBackup("the backup has format version " + version.group(1)
                    + ", and this release reads version " + BackupWriter.VERSION + ": import it with a later release");
        }
        if (start.startsWith("\u001f\u008b")) {
            throw new InvalidBackup("the file is compressed with gzip: unpack it first");
        }
        // UTF-16, a byte-order mark or CRLF: an editor or a shell has taken the file for text.
        if (start.replace("\0", "").contains("hearsay-sta")) {
            throw new InvalidBackup(
                    "the backup was converted as text (line ends or encoding), which destroys it: copy the original as"
                            + " a binary file");
        }
        throw new InvalidBackup("this is not a backup of Hearsay's shared state, which begins with '"
                + BackupWriter.MAGIC.strip() + "': 'hearsay state export' writes one");
    }

    /** Returns when the backup was taken, in milliseconds since 1970. */
    public long takenMillis() {
        return takenMillis;
    }

    /** Returns the history in what has been read so far. {@link #next} leaves its entries out. */
    History history() {
        return history;
    }

    /** Returns the next entry, or null at the end. A backup has no stamps and writers, so the entry has zero for both. */
    public @Nullable Entry next() throws IOException {
        Entry entry = nextRecord();
        while (entry != null && history.take(entry)) {
            entry = nextRecord();
        }
        entries += entry == null ? 0 : 1;
        return entry;
    }

    private @Nullable Entry nextRecord() throws IOException {
        recordOffset = offset;
        int kind = Byte.toUnsignedInt(content(1)[0]);
        if (kind == BackupWriter.END) {
            verify();
            if (in.read() >= 0) {
                throw new InvalidBackup(
                        "the backup ends at byte " + offset + ", but the file goes on: import one backup at a time");
            }
            return null;
        }
        ByteBuffer head = ByteBuffer.wrap(content(HEAD_BYTES));
        int nameBytes = Byte.toUnsignedInt(head.get());
        int keyBytes = Short.toUnsignedInt(head.getShort());
        int valueBytes = head.getInt();
        long owner = head.getLong();
        long expires = head.getLong();
        if (keyBytes > EntryId.MAX_KEY_BYTES || valueBytes < 0 || valueBytes > StateConfig.MOST_VALUE_BYTES) {
            throw damaged("has an impossible length");
        }
        Bytes name = Bytes.adopt(content(nameBytes));
        Bytes key = Bytes.adopt(content(keyBytes));
        Bytes value = Bytes.adopt(content(valueBytes));
        verify();
        EntryId id = new EntryId(kind, collection(name), key, owner);
        if (!valid(id, value)) {
            throw damaged("is not a valid map, set, counter or register entry");
        }
        records++;
        return Entry.of(id, 0, 0, expires, value);
    }

    private String collection(Bytes name) throws InvalidBackup {
        String text = name.text();
        if (text.isEmpty() || text.indexOf('\0') >= 0 || !Bytes.of(text).equals(name)) {
            throw damaged("has an invalid name");
        }
        if (!text.equals(collection)) {
            collection = text;
        }
        return collection;
    }

    private static boolean valid(EntryId id, Bytes value) {
        return switch (id.kind()) {
            case StateKind.MAP -> id.owner() == 0;
            case StateKind.SET -> id.owner() != 0 && value.length() == 0;
            case StateKind.COUNTER -> id.owner() != 0 && id.key().length() == 0 && value.length() == COUNTER_BYTES;
            case StateKind.REGISTER -> id.owner() != 0 && id.key().length() == 0;
            default -> false;
        };
    }

    private void verify() throws IOException {
        if (ByteBuffer.wrap(bytes(Integer.BYTES)).getInt() != (int) checksum.getValue()) {
            throw damaged("does not match its checksum");
        }
    }

    /** Reads bytes that the checksum covers. */
    private byte[] content(int length) throws IOException {
        byte[] bytes = bytes(length);
        checksum.update(bytes);
        return bytes;
    }

    private byte[] bytes(int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        offset += bytes.length;
        if (bytes.length < length) {
            throw cut();
        }
        return bytes;
    }

    private InvalidBackup cut() {
        return new InvalidBackup("the backup is cut off at byte " + offset + ", after " + entries + " entries");
    }

    private InvalidBackup damaged(String how) {
        return new InvalidBackup(
                "the backup is damaged: record " + (records + 1) + ", at byte " + recordOffset + ", " + how);
    }
}
