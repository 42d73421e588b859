package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.HearsayException;
import dev.hearsay.core.state.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** State files: a reader returns what it can, or refuses the file. Real files exceed a fuzzer's input, so inputs edit them. */
class StateFileFuzz {
    private static final byte[] LOG = fixture("killed-format-2.db");
    private static final List<byte[]> EARLIER = Stream.of(
                    "closed-0.6.1.db", "killed-0.4.1.db", "killed-twice-0.4.0.db", "origins.db")
            .map(StateFileFuzz::fixture)
            .toList();

    /** An edit is an offset of two bytes, and the new value. */
    private static final int EDIT_BYTES = 3;

    static Stream<byte[]> logInputs() {
        int body = LogHeader.FRONT + LogRecords.FRAME_BYTES;
        byte[] firstBody =
                Arrays.copyOfRange(LOG, body, body + ByteBuffer.wrap(LOG).getInt(LogHeader.FRONT));
        return Stream.of(firstBody, new byte[] {0, 125, 1}, new byte[] {32, 20, 1});
    }

    static Stream<byte[]> earlierInputs() {
        return IntStream.range(0, EARLIER.size()).mapToObj(file -> new byte[] {32, -60, 1, (byte) file});
    }

    @MethodSource("logInputs")
    @FuzzTest
    void log(byte[] input) throws IOException {
        // No fuzzer guesses a checksum, and the decoders come after it.
        ByteBuffer file = edited(LOG, input);
        int checked = LogHeader.BYTES - Integer.BYTES;
        RawFile resealed = new ReadOnly(file.putInt(checked, LogRecords.checksum(file, 0, checked)));
        try {
            LogHeader header = LogHeader.read(resealed);
            if (header != null) {
                assertTrue(
                        LogReader.read(resealed, header).live().slots().stream().allMatch(Entry::intact));
            }
        } catch (HearsayException refused) {
            assertTrue(refused.getMessage().contains("has format"));
        }

        ByteBuffer record = ByteBuffer.allocate(LogRecords.FRAME_BYTES + input.length);
        record.putInt(input.length).putInt(LogRecords.tag(0, 0, input.length));
        record.putInt(LogRecords.checksum(ByteBuffer.wrap(input), 0, input.length))
                .put(input);
        LogReader.Replay replay =
                LogReader.read(new ReadOnly(record), new LogHeader(0, 0, 0, record.limit(), record.limit(), 0));
        assertEquals(replay.end() < record.limit(), replay.damaged() > 0);
    }

    @MethodSource("earlierInputs")
    @FuzzTest
    void formatOne(byte[] input) throws IOException {
        int choice = input.length == 0 ? 0 : input[input.length - 1];
        ByteBuffer file = edited(EARLIER.get(Math.floorMod(choice, EARLIER.size())), input);
        if (choice < 0) {
            file.limit(file.limit() * choice / Byte.MIN_VALUE);
        }
        try {
            assertTrue(
                    FormatOneReader.read(new ReadOnly(file)).entries().stream().allMatch(Entry::intact));
        } catch (HearsayException refused) {
            assertTrue(refused.getMessage().contains("is not a state store"));
        }
    }

    private static ByteBuffer edited(byte[] original, byte[] input) {
        ByteBuffer file = ByteBuffer.wrap(original.clone());
        for (ByteBuffer edits = ByteBuffer.wrap(input); edits.remaining() >= EDIT_BYTES; ) {
            file.put(edits.getChar() % original.length, edits.get());
        }
        return file;
    }

    private static byte[] fixture(String name) {
        try (InputStream in = StateFileFuzz.class.getResourceAsStream("/stored/" + name)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record ReadOnly(ByteBuffer content) implements RawFile {
        @Override
        public ByteBuffer read(ByteBuffer into, long offset) {
            return (into.hasRemaining() ? into.put(content.slice(Math.toIntExact(offset), into.remaining())) : into)
                    .flip();
        }

        @Override
        public long length() {
            return content.limit();
        }

        @Override
        public void write(ByteBuffer bytes, long offset) {
            throw new AssertionError("a reader writes");
        }

        @Override
        public void truncate(long length) {
            throw new AssertionError("a reader truncates");
        }

        @Override
        public long freeBytes() {
            return 0;
        }

        @Override
        public void sync() {}

        @Override
        public void close() {}
    }
}
