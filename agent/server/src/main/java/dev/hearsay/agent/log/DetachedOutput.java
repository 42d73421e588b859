package dev.hearsay.agent.log;

import dev.hearsay.agent.VitalThreads;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.concurrent.TimeUnit;

/**
 * Writes to the console from a thread of its own, so that a pipe that nobody reads cannot keep the agent from starting
 * or exiting. A write waits briefly for that thread, which keeps the order among several outputs. While the console
 * stalls, writes return at once, and bytes beyond the buffer are dropped. Thread-safe.
 *
 * <p>Writing bytes allocates nothing, because it must work after an {@link OutOfMemoryError}.
 */
public final class DetachedOutput extends OutputStream {
    /** Many times what an agent prints besides its log. */
    private static final int BUFFER_BYTES = 32 * 1024;

    private static final long STALL_NANOS = 1_000_000_000;

    private final PrintStream console;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int size;
    private boolean closed;

    private DetachedOutput(PrintStream console) {
        this.console = console;
    }

    /**
     * Starts the thread, which ends when the result is closed. The console stays open.
     *
     * @param name {@code stdout} or {@code stderr}, whose encoding is used
     */
    public static PrintStream start(PrintStream console, String name) {
        DetachedOutput output = new DetachedOutput(console);
        VitalThreads.start(name, output::run);
        String encoding =
                System.getProperty(name + ".encoding", Charset.defaultCharset().name());
        return new PrintStream(output, false, Charset.forName(encoding));
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        boolean stalled = size > 0;
        int fitting = Math.min(length, buffer.length - size);
        System.arraycopy(bytes, offset, buffer, size, fitting);
        size += fitting;
        notifyAll();
        if (!stalled) {
            awaitWritten();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }

    private synchronized void awaitWritten() {
        long deadline = System.nanoTime() + STALL_NANOS;
        try {
            for (long left = STALL_NANOS; size > 0 && left > 0; left = deadline - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            for (int length = awaitMore(0); length > 0; length = awaitMore(length)) {
                console.write(buffer, 0, length);
                console.flush();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Removes the written bytes, and returns how many follow; zero once the output is closed and empty. */
    private synchronized int awaitMore(int written) throws InterruptedException {
        size -= written;
        System.arraycopy(buffer, written, buffer, 0, size);
        notifyAll();
        while (size == 0 && !closed) {
            wait();
        }
        return size;
    }
}
