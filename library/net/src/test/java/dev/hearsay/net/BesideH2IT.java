package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application with a state store and a database on another version of H2, and the jars that Maven would give it. */
@Tag("slow")
class BesideH2IT {
    private static final String LIBRARIES = System.getProperty("libraries");
    private static final String DATABASE = System.getProperty("database");

    @TempDir
    private Path folder;

    @Test
    void store_and_database_work_in_either_order_and_as_modules() throws Exception {
        Files.writeString(folder.resolve("Main.java"), """
                import dev.hearsay.Hearsay;
                import java.nio.file.Path;
                import java.sql.DriverManager;

                public class Main {
                    public static void main(String[] arguments) throws Exception {
                        try (var node = Hearsay.builder().name("one").bind("127.0.0.1", 0).stateStore(Path.of("state")).start();
                                var database = DriverManager.getConnection("jdbc:h2:./orders")) {
                            var row = database.createStatement().executeQuery("SELECT H2VERSION()");
                            row.next();
                            System.out.println("start " + node.state().counter("starts").add(1).get() + " on " + row.getString(1));
                        }
                    }
                }
                """);
        String classPath = LIBRARIES + File.separator + "*";
        run("javac", "-cp", classPath, "Main.java");

        assertStart(1, "-cp", path(DATABASE, classPath, "."));
        assertStart(2, "-cp", path(classPath, DATABASE, "."));
        assertStart(3, "--module-path", path(LIBRARIES, DATABASE), "--add-modules=dev.hearsay", "-cp", ".");
    }

    private static String path(String... entries) {
        return String.join(File.pathSeparator, entries);
    }

    private void assertStart(int number, String... options) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("-XX:TieredStopAtLevel=1", "Main"));
        String said = run("java", arguments.toArray(String[]::new));
        assertTrue(said.contains("start " + number + " on " + System.getProperty("database.version")), said);
    }

    private String run(String tool, String... arguments) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", tool).toString());
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile(folder, tool, ".txt");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(120, TimeUnit.SECONDS), () -> tool + " has not ended");
        } finally {
            process.destroyForcibly();
        }
        String said = Files.readString(output);
        assertEquals(0, process.exitValue(), said);
        return said;
    }
}
