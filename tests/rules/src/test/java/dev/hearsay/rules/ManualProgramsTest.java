package dev.hearsay.rules;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.repository.Repository;
import dev.hearsay.repository.Repository.TextFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Every complete program in the README and the manual prints what its page shows. {@code -Ddocs.pages=REGEX} selects pages. */
@Tag("slow")
class ManualProgramsTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    /** The programs mostly wait: for each other, and at shutdown. */
    private static final int PROGRAMS_AT_ONCE = 3;

    @TempDir
    Path classes;

    @TestFactory
    Stream<DynamicTest> programsPrintWhatTheirPagesShow() {
        Pattern selected = Pattern.compile(System.getProperty("docs.pages", ""));
        List<ManualProgram> programs = Repository.here().text().stream()
                .filter(page -> page.path().matches("(README|docs/.*)\\.md")
                        && selected.matcher(page.path()).find())
                .flatMap(page -> ManualProgram.findIn(page).stream())
                .toList();
        assertFalse(programs.isEmpty(), "no page has a complete program");
        ManualProgram.compile(programs, classes);

        ExecutorService threads = Executors.newFixedThreadPool(PROGRAMS_AT_ONCE);
        List<DynamicTest> tests = new ArrayList<>();
        for (ManualProgram program : programs) {
            if (!program.compileOnly()) {
                Future<?> run = threads.submit(() -> {
                    new ProgramRun(program, classes, LIMIT).verify();
                    return null;
                });
                tests.add(DynamicTest.dynamicTest(program.toString(), () -> {
                    try {
                        run.get();
                    } catch (ExecutionException e) {
                        throw e.getCause();
                    }
                }));
            }
        }
        threads.shutdown();
        return tests.stream();
    }

    @Test
    void aCompilerErrorNamesTheLineInThePage() {
        assertFails("missing();", "page.md/Sample.java:5");
    }

    @Test
    void wrongOutputFails() {
        assertFails("System.out.println(\"one \" + System.getenv(\"NAME\"));", "did not print [two ...]");
    }

    @Test
    void anExceptionOnSigtermFails() {
        assertFails("""
                Runtime.getRuntime().addShutdownHook(new Thread(() -> List.of().get(0)));
                System.out.println(args[0] + " a");
                Thread.currentThread().join();
                """, "threw an exception");
    }

    private void assertFails(String statements, String message) {
        List<ManualProgram> programs = ManualProgram.findIn(new TextFile("page.md", """
                ```java
                import java.util.List;
                public class Sample {
                    public static void main(String[] args) throws Exception {
                        %s
                    }
                }
                ```
                ```sh
                NAME=a java -cp hearsay.jar Sample.java one &
                java Sample two    # in a second terminal
                ```
                ```text
                one a
                two ...
                ```
                """.formatted(statements)));
        AssertionError failure = assertThrows(AssertionError.class, () -> {
            ManualProgram.compile(programs, classes);
            new ProgramRun(programs.get(0), classes, LIMIT).verify();
        });
        assertTrue(failure.getMessage().contains(message), failure.getMessage());
    }
}
