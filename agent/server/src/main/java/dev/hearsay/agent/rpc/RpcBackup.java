package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import dev.hearsay.api.StateBackup;
import dev.hearsay.api.StateBackup.Existing;
import dev.hearsay.api.StateBackup.Imported;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionException;

/**
 * Carries out the commands that move a backup over a client's connection, in parts.
 *
 * <table>
 *   <caption>Commands</caption>
 *   <tr><th>command</th><th>fields</th><th>replies</th></tr>
 *   <tr><td>{@code state-export}, {@code state-export-forced}</td><td>none</td>
 *     <td>{@code Data} and {@code More} for each part; then {@code Entries}</td></tr>
 *   <tr><td>{@code state-import}</td><td>{@code KeepExisting}</td>
 *     <td>{@code More} each time the agent wants a part. The client answers with a body without a header, whose {@code Data} is empty at
 *       the end. Then {@code Taken} in milliseconds since 1970, {@code Written}, {@code Unchanged} and {@code Expired}</td></tr>
 * </table>
 *
 * <p>An error may take the place of any reply, and ends the command.
 */
final class RpcBackup {
    /** A client that sends no part for this long is closed, because it keeps other imports out. */
    static final int SILENCE_MILLIS = 60_000;

    /** Reads the next body that the client sends. */
    interface Bodies {
        RpcMap next() throws IOException;
    }

    private final StateBackup backup;
    private final RpcState.Parts replies;

    RpcBackup(StateBackup backup, RpcState.Parts replies) {
        this.backup = backup;
        this.replies = replies;
    }

    void export(boolean force) throws RpcException, IOException {
        try {
            replies.send(
                    map("Entries", (force ? backup.forced() : backup).exportTo(replies.download()), "More", false));
        } catch (IllegalStateException e) {
            throw new RpcException(String.valueOf(e.getMessage()));
        }
    }

    void importFrom(RpcMap request, Bodies bodies) throws RpcException, IOException {
        Imported imported;
        try {
            Existing existing = request.flag("KeepExisting") ? Existing.KEEP : Existing.OVERWRITE;
            imported = backup.importFrom(new Upload(bodies), existing).join();
        } catch (UncheckedIOException connection) {
            throw new IOException("an import was cut off, and has changed nothing", connection);
        } catch (IOException | IllegalStateException e) {
            throw new RpcException(e.getMessage() + ". Nothing was changed");
        } catch (CompletionException e) {
            throw new RpcException(RpcActions.reason(e));
        }
        replies.send(map(
                "Taken", imported.taken().toEpochMilli(),
                "Written", imported.written(),
                "Unchanged", imported.unchanged(),
                "Expired", imported.expired()));
    }

    /** Asks the client for each part. A failure of the connection is unchecked, to tell it from a refusal of the backup. */
    private final class Upload extends InputStream {
        private final Bodies bodies;
        private byte[] part = new byte[0];
        private int position;
        private boolean ended;

        Upload(Bodies bodies) {
            this.bodies = bodies;
        }

        @Override
        public int read() {
            return fill() ? Byte.toUnsignedInt(part[position++]) : -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) {
            if (!fill()) {
                return -1;
            }
            int count = Math.min(length, part.length - position);
            System.arraycopy(part, position, target, offset, count);
            position += count;
            return count;
        }

        private boolean fill() {
            if (position == part.length && !ended) {
                try {
                    replies.send(map("More", true));
                    part = bodies.next().bytes("Data");
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                position = 0;
                ended = part.length == 0;
            }
            return !ended;
        }
    }
}
