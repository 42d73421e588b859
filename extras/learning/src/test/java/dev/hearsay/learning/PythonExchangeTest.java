package dev.hearsay.learning;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exchanges files with the format's own implementation. {@code HEARSAY_PYTHON} names a Python that has it. */
class PythonExchangeTest {
    private static final String PYTHON = System.getenv().getOrDefault("HEARSAY_PYTHON", "python3");
    private static final String SCRIPT = "src/test/python/exchange.py";

    @TempDir
    Path folder;

    @Test
    void pythonsFilesAreAveragedAndPythonReadsOurs() throws Exception {
        boolean installed = python("-c", "import safetensors.numpy").isEmpty();
        String skipped = "SKIPPED: " + PYTHON + " lacks safetensors or numpy. Set HEARSAY_PYTHON";
        if (!installed) {
            System.err.println(skipped);
        }
        assumeTrue(installed, skipped);

        assertEquals("", python(SCRIPT, "write", folder.toString()));
        Tensors one = read("one");
        assertEquals(List.of("count", "empty", "half", "mask", "scalar", "weight/ü"), one.names());
        assertArrayEquals(new long[] {300, 500}, one.shape("weight/ü"));
        Tensors halves = read("halves");
        assertArrayEquals(halves.floats("as-f32"), halves.floats("every-f16"));

        SimulatedClusters sim = SimulatedClusters.of(2).together().start();
        var _ = Models.of(sim.cluster(1)).model("m").average(read("other"), 1);
        sim.run(ofSeconds(1));
        write("merged", sim.await(Models.of(sim.cluster(0)).model("m").average(one, 1), ofSeconds(10)));
        write(
                "built",
                Tensors.builder()
                        .put("weight/ü", new float[] {1, 2, 3, 4, 5, 6}, 2, 3)
                        .put("scalar", new float[] {7})
                        .put("empty", new float[0], 0, 2)
                        .build());
        assertEquals("", python(SCRIPT, "check", folder.toString()));
    }

    private Tensors read(String name) throws IOException {
        return Tensors.read(Files.readAllBytes(folder.resolve(name)));
    }

    private void write(String name, Tensors tensors) throws IOException {
        Files.write(folder.resolve(name), tensors.toBytes());
    }

    /** Returns nothing if Python succeeds, and else what went wrong. */
    private String python(String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of(PYTHON));
        command.addAll(List.of(arguments));
        Path log = folder.resolve("log");
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                assertTrue(process.waitFor(2, TimeUnit.MINUTES), "Python does not end");
            } finally {
                process.destroyForcibly();
            }
            return process.exitValue() == 0 ? "" : "failed: " + Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
