package dev.hearsay.bench.topic;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * A subscriber in a JVM of its own. A mapped file carries its count and its delays to the publisher, so that no system
 * pays for the feedback. On Linux, all processes share the clock of {@code nanoTime}.
 */
public final class SubscriberProcess implements AutoCloseable {
    private static final int KEPT_DELAYS = 1 << 14;
    private static final String READY = "subscribed";
    private static final VarHandle LONG = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final Process process;
    private final ByteBuffer board;

    private SubscriberProcess(Process process, ByteBuffer board) {
        this.process = process;
        this.board = board;
    }

    /** Starts a JVM with the options of this one, and waits until it has subscribed. */
    static SubscriberProcess start(String system, int number) throws IOException {
        Path file = Files.createTempFile("hearsay-subscriber", "");
        try {
            List<String> command = new ArrayList<>();
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
            command.addAll(List.of("-cp", System.getProperty("java.class.path"), SubscriberProcess.class.getName()));
            command.addAll(List.of(system, Integer.toString(number), file.toString()));
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            if (process.inputReader(UTF_8).lines().noneMatch(READY::equals)) {
                throw new IOException("subscriber " + number + " did not start");
            }
            return new SubscriberProcess(process, map(file));
        } finally {
            Files.delete(file);
        }
    }

    /** Takes the system, the subscriber's number and the file. Ends with its standard input. */
    public static void main(String[] args) throws IOException {
        ByteBuffer board = map(Path.of(args[2]));
        PubSub.listen(args[0], Integer.parseInt(args[1]), payload -> {
            long count = (long) LONG.get(board, 0);
            long sent = ByteBuffer.wrap(payload).getLong();
            if (sent != 0) {
                LONG.set(board, delayAt(count), System.nanoTime() - sent);
            }
            LONG.setRelease(board, 0, count + 1);
        });
        System.out.println(READY);
        var _ = System.in.readAllBytes();
        System.exit(0);
    }

    private static ByteBuffer map(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, (1L + KEPT_DELAYS) * Long.BYTES);
        }
    }

    private static int delayAt(long message) {
        return (1 + (int) (message % KEPT_DELAYS)) * Long.BYTES;
    }

    long received() {
        return (long) LONG.getAcquire(board, 0);
    }

    /** Returns the delay of a recent message whose payload began with its time. */
    long delayNanos(long message) {
        return (long) LONG.get(board, delayAt(message));
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.onExit().join();
    }
}
