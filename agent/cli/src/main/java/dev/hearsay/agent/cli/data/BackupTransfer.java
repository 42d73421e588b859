package dev.hearsay.agent.cli.data;

import dev.hearsay.agent.BulkOutput;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.StateClient;
import dev.hearsay.api.StateBackup.Existing;
import dev.hearsay.api.StateBackup.Imported;
import dev.hearsay.node.file.AtomicFile;
import dev.hearsay.node.file.FileErrors;
import dev.hearsay.node.state.backup.BackupFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/** Moves a backup or a model between the agent and a file or a standard stream of this command. */
final class BackupTransfer {
    private static final String STANDARD_STREAM = "-";

    /** Writing a backup of this size takes seconds, so the user hears that it has arrived. */
    private static final long LARGE_BYTES = 8 << 20;

    private final PrintStream out;
    private final PrintStream err;
    private final boolean json;
    private final String file;

    BackupTransfer(PrintStream out, PrintStream err, boolean json, String file) {
        this.out = out;
        this.err = err;
        this.json = json;
        this.file = file;
    }

    /** Refuses a name that cannot be a backup's, before there is an agent. */
    static void check(String file) throws UsageException {
        try {
            if (!file.equals(STANDARD_STREAM) && Files.isDirectory(Path.of(file))) {
                throw new UsageException("'" + file + "' is a folder: FILE must name a file, or be -");
            }
        } catch (InvalidPathException e) {
            throw new UsageException("'" + file + "' is not a valid file name: " + e.getReason());
        }
    }

    /** Writes what the agent sends, and returns a count of it. */
    interface Source {
        long writeTo(OutputStream to) throws IOException, RpcException;
    }

    int export(StateClient state, boolean force, boolean overwrite) throws IOException {
        long entries = save(force ? state::exportForced : state::export, !overwrite);
        report(Map.of("entries", entries), "Exported " + count(entries));
        return 0;
    }

    /** Replaces the file in one step, or writes to the standard output. Returns the source's count. */
    long save(Source source) throws IOException {
        return save(source, false);
    }

    private long save(Source source, boolean protectBackup) throws IOException {
        AtomicFile.Content content = to -> {
            try {
                return source.writeTo(to);
            } catch (RpcException e) {
                throw new IOException(e.getMessage(), e);
            }
        };
        try {
            if (file.equals(STANDARD_STREAM)) {
                return content.writeTo(new Checked());
            }
            return protectBackup
                    ? BackupFile.save(Path.of(file), content, "-overwrite")
                    : AtomicFile.save(Path.of(file), content);
        } catch (FileSystemException e) {
            throw explained(e, "its folder does not exist");
        }
    }

    /** Tells what was saved, on the stream that the content did not take. */
    void report(Map<String, Object> fields, String text) {
        boolean piped = file.equals(STANDARD_STREAM);
        (piped ? err : out).println(json ? GoJson.show(fields) : text + (piped ? "" : " to " + file));
    }

    int importFrom(StateClient state, Existing existing) throws IOException, RpcException {
        Imported imported;
        try (InputStream in = file.equals(STANDARD_STREAM) ? System.in : Files.newInputStream(Path.of(file))) {
            imported = state.importFrom(in, existing, bytes -> {
                if (bytes >= LARGE_BYTES) {
                    err.println("Sent " + (bytes >> 20) + " MiB. Waiting for the agent to write the entries...");
                }
            });
        } catch (FileSystemException e) {
            throw explained(e, "there is no such file");
        }
        out.println(
                json
                        ? GoJson.show(imported.toMap())
                        : "Imported the backup of " + imported.taken().truncatedTo(ChronoUnit.SECONDS) + ": "
                                + count(imported.written()) + " written, " + imported.unchanged() + " unchanged, "
                                + imported.expired() + " expired");
        return 0;
    }

    private static String count(long entries) {
        return entries + (entries == 1 ? " entry" : " entries");
    }

    private IOException explained(FileSystemException e, String ifMissing) {
        return new IOException(file + ": " + FileErrors.reason(e, ifMissing), e);
    }

    /**
     * Standard output that throws if it cannot be written. A {@link PrintStream} would let a truncated backup pass for
     * a whole one.
     */
    private final class Checked extends BulkOutput {

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            if (out.checkError()) {
                throw new IOException("the standard output cannot be written, so the file is incomplete");
            }
        }
    }
}
