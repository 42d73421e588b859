package dev.hearsay.node.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Has the model checker Spin search all states of the models in {@code src/test/spin}. */
@Tag("slow")
class LeaseModelTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"leases.pml, -DEXCLUSION", "leases.pml, -DTOKENS", "lists.pml, -DEXCLUSION"})
    void noStateBreaksAPromise(String model, String check) throws Exception {
        String report = search(model, "-O1", check);
        assertTrue(report.contains("errors: 0"), report);
        assertFalse(report.contains("Search not completed") || report.contains("too small"), report);
        report.lines().filter(line -> line.contains("states, stored")).forEach(System.out::println);
    }

    @ParameterizedTest
    @CsvSource({
        "-DNO_WAIT_AFTER_START, phase",
        "-DTOKENS -DFLOOR_STARTS_AT_ZERO, lastToken",
        "-DMAJORITY_OF_THE_LIVE, phase",
        "-DGOSSIP_FREES_VOTES, phase",
        "-DTIMER_STARTS_AT_REPLY, phase",
        "-DDRIFT=2, phase"
    })
    void aPlantedFaultBreaksOne(String fault, String assertion) throws Exception {
        String report = search("leases.pml", "-O0", fault);
        assertTrue(report.lines().anyMatch(line -> line.matches(".*assertion violated.*" + assertion + ".*")), report);
    }

    @ParameterizedTest
    @ValueSource(strings = {"FOLLOWS_AT_ONCE", "SILENCE_IS_CONSENT", "IGNORES_CONTENDERS", "NO_WAIT_FOR_OLD_VOTES"})
    void aPlantedFaultLetsTwoListsVote(String fault) throws Exception {
        String report = search("lists.pml", "-O0", "-D" + fault);
        assertTrue(report.contains("assertion violated"), report);
    }

    private String search(String model, String optimization, String defines) throws Exception {
        assumeTrue(installed("spin") && installed("gcc"), "spin or gcc is not on the PATH: the model is not checked");
        Files.copy(Path.of("src/test/spin", model), folder.resolve(model));
        run(("spin " + defines + " -a " + model).split(" "));
        run("gcc", optimization, "-w", "-DSAFETY", "-DNOREDUCE", "-DNOFAIR", "-o", "pan", "pan.c");
        return run(folder.resolve("pan").toString(), "-m2000000", "-w22", "-n");
    }

    private String run(String... command) throws Exception {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(10, TimeUnit.MINUTES), command[0] + " has not ended");
        } finally {
            process.destroyForcibly();
        }
        assertEquals(0, process.exitValue(), Files.readString(output));
        return Files.readString(output);
    }

    private static boolean installed(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }
}
