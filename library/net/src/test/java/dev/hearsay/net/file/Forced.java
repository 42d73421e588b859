package dev.hearsay.net.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;

/** Hears from the JVM's flight recorder what the disk is asked to keep. */
public final class Forced implements AutoCloseable {
    private final Recording recording = new Recording();

    /** From now on. */
    public Forced() {
        recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
        recording.start();
    }

    /** The files and folders, in the order in which the disk was asked. */
    public List<Path> inOrder() throws IOException {
        recording.stop();
        Path file = Files.createTempFile("forced", ".jfr");
        try {
            recording.dump(file);
            return RecordingFile.readAllEvents(file).stream()
                    .sorted((a, b) -> a.getStartTime().compareTo(b.getStartTime()))
                    .map(event -> Path.of(event.getString("path")))
                    .toList();
        } finally {
            Files.delete(file);
        }
    }

    @Override
    public void close() {
        recording.close();
    }
}
