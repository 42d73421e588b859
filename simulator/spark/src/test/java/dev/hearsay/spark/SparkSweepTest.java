package dev.hearsay.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.sweep.LocalEngine;
import dev.hearsay.experiment.sweep.ScenarioRunner;
import dev.hearsay.experiment.sweep.SweepFlags;
import dev.hearsay.experiment.sweep.SweepTool;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.spark.SparkConf;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A small real sweep in a Spark of this process, with two executor threads, beside a local one. */
@Tag("slow")
class SparkSweepTest {
    private static final String SCENARIO = """
            name: small
            duration: 20s
            cluster:
              members: 6
            network:
              loss: 0%
            faults:
              - at: 3s
                crash: n3
            """;

    @TempDir
    private Path dir;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @BeforeEach
    void write() throws Exception {
        Files.writeString(dir.resolve("small.yaml"), SCENARIO);
    }

    @Test
    void sparkLeavesTheSameFilesAsALocalSweep() throws Exception {
        String[] local = arguments("local");
        SweepFlags flags = new SweepFlags();
        new CommandLine(flags).parseArgs(local);
        assertEquals(
                0,
                new SweepTool(stream(), stream(), false)
                        .run(flags, new LocalEngine(ScenarioRunner.of(flags.plan()), 1)));

        assertEquals(0, spark(arguments("spark")), err::toString);
        same("local", "spark");

        // Interrupted after two runs: Spark goes on where the local sweep, or any other, was.
        List<String> lines = Files.readAllLines(dir.resolve("local/runs.jsonl"));
        Files.createDirectories(dir.resolve("resumed"));
        Files.writeString(dir.resolve("resumed/runs.jsonl"), String.join("\n", lines.subList(0, 3)) + "\n{\"poi");
        assertEquals(0, spark(arguments("resumed")), err::toString);
        assertTrue(err.toString(StandardCharsets.UTF_8).contains("Keeps 2 of 6 runs"), err::toString);
        same("local", "resumed");
    }

    @Test
    void whatIsWrongIsToldBeforeASparkIsStarted() throws Exception {
        assertEquals(
                1,
                new SparkSweep(stream(), new PrintStream(err, true, StandardCharsets.UTF_8))
                        .run(new SparkConf(false), "-seeds=0", "-out=x", "rack-loss"));
        assertEquals(
                1,
                new SparkSweep(stream(), new PrintStream(err, true, StandardCharsets.UTF_8))
                        .run(new SparkConf(false), "-nonsense"));
        assertEquals(
                1,
                new SparkSweep(stream(), new PrintStream(err, true, StandardCharsets.UTF_8))
                        .run(new SparkConf(false), "rack-loss"));
        String said = err.toString(StandardCharsets.UTF_8);
        assertTrue(said.contains("Error: --seeds 0 must be at least 1"), said);
        assertTrue(said.contains("-nonsense"), said);
        assertTrue(said.contains("Error: --out must be given"), said);
    }

    private int spark(String... arguments) throws InterruptedException {
        SparkConf conf = new SparkConf(false)
                .setAppName("test")
                .setMaster("local[2]")
                .set("spark.ui.enabled", "false")
                .set("spark.driver.host", "localhost")
                .set("spark.driver.bindAddress", "127.0.0.1");
        return new SparkSweep(stream(), new PrintStream(err, true, StandardCharsets.UTF_8)).run(conf, arguments);
    }

    private String[] arguments(String folder) {
        return new String[] {
            "-vary=network.loss=0%,20%",
            "-seeds=3",
            "-out=" + dir.resolve(folder),
            dir.resolve("small.yaml").toString()
        };
    }

    private void same(String a, String b) throws Exception {
        for (String name : List.of("sweep.json", "results.json", "results.csv", "summary.csv")) {
            assertEquals(
                    Files.readString(dir.resolve(a).resolve(name)),
                    Files.readString(dir.resolve(b).resolve(name)),
                    name);
        }
    }

    private PrintStream stream() {
        return new PrintStream(out, true, StandardCharsets.UTF_8);
    }
}
