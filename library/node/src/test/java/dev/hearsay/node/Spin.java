package dev.hearsay.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the model checker on a model of {@code src/test/spin}, in a temporary folder. */
public record Spin(Path folder) {
    /** Returns the report of a search of all states. */
    public String search(String model, String optimization, String defines) throws Exception {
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
