package dev.hearsay.agent;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A JVM with the tests' class path that starts quickly. Tests start hundreds, so these share an archive of loaded classes. It is made
 * once for each module, and again when a jar changes.
 */
final class ChildJvm {
    /** Jars come first: only they can be archived, and they must be a prefix of the class path. */
    private static final List<String> CLASS_PATH = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator))
            .sorted(Comparator.comparing(entry -> !isJar(entry)))
            .toList();

    private static final Path ARCHIVE = archive();

    private ChildJvm() {}

    /** The command line up to the main class. */
    static List<String> command() {
        return java(CLASS_PATH, "-XX:SharedArchiveFile=" + ARCHIVE, "-Xlog:cds*=off");
    }

    private static List<String> java(List<String> classPath, String... more) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx128m",
                // As the manifest of the jar says.
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "-cp",
                String.join(File.pathSeparator, classPath)));
        command.addAll(List.of(more));
        return command;
    }

    private static Path archive() {
        List<String> jars = CLASS_PATH.stream().filter(ChildJvm::isJar).toList();
        String inputs = jars.stream()
                .map(jar -> jar + "@" + new File(jar).lastModified())
                .toList()
                .toString();
        try {
            Path folder = Files.createDirectories(
                    Path.of("target", "class-archive-" + Runtime.version()).toAbsolutePath());
            Path archive = folder.resolve("classes.jsa");
            Path madeFrom = folder.resolve("inputs");
            try (FileChannel forks =
                    FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                forks.lock();
                if (!Files.exists(madeFrom) || !Files.readString(madeFrom).equals(inputs)) {
                    Path list = folder.resolve("classes.txt");
                    Path log = folder.resolve("log");
                    run(
                            java(
                                    CLASS_PATH,
                                    "-Xshare:off",
                                    "-XX:DumpLoadedClassList=" + list,
                                    ArchiveTraining.class.getName()),
                            log);
                    run(
                            java(
                                    jars,
                                    "-Xshare:dump",
                                    "-XX:SharedClassListFile=" + list,
                                    "-XX:SharedArchiveFile=" + archive),
                            log);
                    Files.writeString(madeFrom, inputs);
                }
            }
            return archive;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("cannot make the class archive", e);
        }
    }

    private static void run(List<String> command, Path log) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (process.waitFor() != 0) {
            System.err.println("The class archive is incomplete, so processes start slowly:\n" + Files.readString(log));
        }
    }

    private static boolean isJar(String entry) {
        return entry.endsWith(".jar");
    }
}
