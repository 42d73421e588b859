package dev.hearsay.agent;

import java.io.IOException;
import java.io.OutputStream;

/** An output stream that takes arrays, and a single byte as an array of one. */
public abstract class BulkOutput extends OutputStream {
    @Override
    public final void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public abstract void write(byte[] bytes, int offset, int length) throws IOException;
}
