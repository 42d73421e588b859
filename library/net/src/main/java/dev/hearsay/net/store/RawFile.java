package dev.hearsay.net.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The bytes of a state file. A power cut keeps all changes before the last {@link #sync}, and any part of the rest. */
interface RawFile extends Closeable {
    /** Fills the buffer from its beginning to its limit, and returns it flipped. The file must be long enough. */
    ByteBuffer read(ByteBuffer into, long offset) throws IOException;

    /** Writes the buffer from its beginning to its limit. A failure may leave a part. */
    void write(ByteBuffer bytes, long offset) throws IOException;

    /** Waits for the disk. After a failure, the changes since the last sync may be lost even if a later sync succeeds. */
    void sync() throws IOException;

    void truncate(long length) throws IOException;

    long length() throws IOException;

    /** Returns by how many bytes the file can probably grow. */
    long freeBytes();

    /** Returns the number that marks the file as this writer's. A write over the header's block must keep it. */
    default long token() {
        return 0;
    }

    /** Writes the token behind the header. From then on, changes fail if another token has replaced it. */
    default void claim() throws IOException {}

    /** Fails if another writer has claimed the file. Otherwise, any later writer will read all changes so far. */
    default void checkClaim() throws IOException {}

    /** Returns whether another writer's claim has been noticed, which ends all changes. */
    default boolean isTaken() {
        return false;
    }

    /** Reads a range. Bytes beyond the end of the file are zeros. */
    default ByteBuffer readPadded(long offset, int length) throws IOException {
        int present = (int) Math.max(0, Math.min(length, length() - offset));
        return read(ByteBuffer.allocate(length).limit(present), offset).clear();
    }
}
