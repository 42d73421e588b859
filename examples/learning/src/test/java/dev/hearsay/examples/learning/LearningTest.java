package dev.hearsay.examples.learning;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("slow")
class LearningTest {
    private static final String PYTHON = System.getenv().getOrDefault("HEARSAY_PYTHON", "python3");

    @TempDir
    Path folder;

    /** Returns the lines of the table. */
    private List<String> run(String... options) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Path plot = folder.resolve("plot.svg");
        CommandLine command = new CommandLine(new Learning(new PrintStream(out, true, UTF_8), Path.of("../..")));
        assertEquals(0, command.execute(options), () -> out.toString(UTF_8));
        assertEquals(
                "svg",
                DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(plot.toFile())
                        .getDocumentElement()
                        .getTagName());
        return out.toString(UTF_8)
                .lines()
                .dropWhile(line -> !line.startsWith("Training"))
                .toList();
    }

    @Test
    void theJavaTrainerEndsWithATableAndAPlot() throws Exception {
        assertLinesMatch(
                """
                Training    Member  Test accuracy
                gossip      n0      \\d+.\\d %
                gossip      n1      \\d+.\\d %
                gossip      n2      \\d+.\\d %
                gossip      n3      \\d+.\\d %  killed after epoch 1
                gossip      n4      \\d+.\\d %  killed after epoch 1
                alone       n0      \\d+.\\d %
                server      -       \\d+.\\d %
                >> the plot >>
                """.lines().toList(), run("--generated", "--epochs=2", "--plot=" + folder.resolve("plot.svg")));
    }

    @Test
    @Timeout(1800)
    void pyTorchTrainersFinishAbove76PercentThoughTwoAreKilled() throws Exception {
        boolean installed = Images.areIn(Images.FASHION_MNIST)
                && Files.exists(Path.of("../../agent/cli/target/hearsay.jar"))
                && PyTorchRun.whatIsMissing(PYTHON).isEmpty();
        String skipped =
                "SKIPPED: needs dataset-fashion-mnist, the agent's jar, and PyTorch in python3 or HEARSAY_PYTHON";
        if (!installed) {
            System.err.println(skipped);
        }
        assumeTrue(installed, skipped);
        List<String> table = run("--python=" + PYTHON, "--plot=" + folder.resolve("plot.svg"));
        for (int member = 0; member < Learning.SURVIVORS; member++) {
            assertTrue(table.get(1 + member).matches("gossip .* (7[6-9]|8\\d)\\.\\d %"), table::toString);
            assertTrue(table.get(1 + Learning.MEMBERS + member).matches("all-reduce .* failed .*"), table::toString);
        }
    }
}
