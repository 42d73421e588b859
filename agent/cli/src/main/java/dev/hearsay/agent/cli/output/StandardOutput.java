package dev.hearsay.agent.cli.output;

import dev.hearsay.agent.BulkOutput;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.charset.Charset;

/** An output that remembers why a write failed, which {@link PrintStream} hides. Thread-safe. */
public final class StandardOutput extends PrintStream {
    private static final int BUFFER_BYTES = 8192;

    private final Telling to;
    private final FileDescriptor descriptor;

    private StandardOutput(Telling to, FileDescriptor descriptor, Charset charset) {
        super(new BufferedOutputStream(to, BUFFER_BYTES), true, charset);
        this.to = to;
        this.descriptor = descriptor;
    }

    /** Opens this process's standard output, in the encoding of {@link System#out}. */
    public static StandardOutput open() {
        String encoding =
                System.getProperty("stdout.encoding", Charset.defaultCharset().name());
        return new StandardOutput(
                new Telling(new FileOutputStream(FileDescriptor.out)), FileDescriptor.out, Charset.forName(encoding));
    }

    public static StandardOutput to(OutputStream to, Charset charset) {
        return new StandardOutput(new Telling(to), new FileDescriptor(), charset);
    }

    /** Returns the system's message for a failed write, such as "No space left on device"; empty if none has failed. */
    public String failure() {
        return to.failure;
    }

    /** Returns whether the reader has gone, as {@code head} does when it has seen enough. */
    public boolean unread() {
        return !to.failure.isEmpty() && to.failure.equals(brokenPipe());
    }

    /** Java has no exception for a broken pipe, and the system translates its message. So this breaks a pipe to read it. */
    private static String brokenPipe() {
        try {
            Pipe pipe = Pipe.open();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                pipe.source().close();
                sink.write(ByteBuffer.allocate(1));
            }
            return "";
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Starts a thread that runs the action once the reader has gone, even while nothing is written. */
    public ReaderWatch whenUnread(Runnable action) {
        return ReaderWatch.start(descriptor, action);
    }

    /** Remembers the last failure. */
    private static final class Telling extends BulkOutput {
        private final OutputStream to;
        private volatile String failure = "";

        Telling(OutputStream to) {
            this.to = to;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                to.write(bytes, offset, length);
            } catch (IOException e) {
                failure = String.valueOf(e.getMessage());
                throw e;
            }
        }
    }
}
