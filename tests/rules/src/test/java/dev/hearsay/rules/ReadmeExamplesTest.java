package dev.hearsay.rules;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.repository.Repository;
import dev.hearsay.repository.Repository.TextFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java fragments in GossipSub's README print what the page shows. {@link ManualProgramsTest} runs complete programs. */
@Tag("slow")
class ReadmeExamplesTest {
    private static final String PAGE = "extras/gossipsub/README.md";
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** It is one line, so that errors name the page's lines. */
    private static final String START_OF_PROGRAM =
            "import dev.hearsay.gossipsub.*; import dev.hearsay.gossipsub.testing.*; import java.time.*; "
                    + "public class Example { public static void main(String[] args) throws Exception { ";

    @Test
    void fragmentsPrintWhatThePageShows(@TempDir Path classes) throws Exception {
        String completed = Repository.here()
                .read(PAGE)
                .replaceAll("(?ms)^```java\n(.*?)\n```$", "```java\n" + START_OF_PROGRAM + "$1 } }\n```");
        List<ManualProgram> programs = ManualProgram.findIn(new TextFile(PAGE, completed));
        assertFalse(programs.isEmpty(), "no Java in " + PAGE);
        ManualProgram.compile(programs, classes);
        for (ManualProgram program : programs) {
            new ProgramRun(program, classes, LIMIT).verify();
        }
    }
}
