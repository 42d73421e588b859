package dev.hearsay.agent.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.InsideAgent;
import dev.hearsay.learning.Models;
import dev.hearsay.learning.SharedModel;
import dev.hearsay.learning.Tensors;
import dev.hearsay.net.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

@Timeout(120)
class ModelsCommandTest {
    @Test
    void theCommandListsModelsWithTheirScoresAndSavesOne(@TempDir Path folder) throws Exception {
        try (InsideAgent a = InsideAgent.start("a", Map.of());
                InsideAgent b = InsideAgent.start("b", Map.of())) {
            a.join(b, 2);
            assertEquals("No member offers a model\n", a.type("models"));
            Tensors weights =
                    Tensors.builder().put("w", new float[300_000], 300_000).build();
            SharedModel theirs = Models.of(b.cluster()).model("fashion");
            SharedModel ours = Models.of(a.cluster()).model("fashion");
            theirs.average(weights, 3000).join();
            theirs.score("b", "accuracy", 0.9).join();
            ours.score("b", "accuracy", 0.712345).join();
            theirs.score("a", "loss", 12).join();
            Await.until(
                    "all has arrived",
                    () -> ours.scores().size() == 3 && ours.offers().size() == 1);

            assertLinesMatch("""
                    Model    Member  Age   Bytes    Layout            Scores
                    fashion  a       -     -        -                 loss=12.0
                    fashion  b       3000  1200080  [0-9a-f]{16}  accuracy=0.8062

                    Judge  Member  Metric    Value
                    a      b       accuracy  0.7123
                    b      b       accuracy  0.9
                    b      a       loss      12.0
                    """.lines(), a.type("models", "fashion").lines());
            assertEquals(
                    3000,
                    new ObjectMapper()
                            .readTree(a.type("models", "-format=json"))
                            .at("/models/0/offers/0/age")
                            .asInt());
            assertEquals("There is no model 'other'\n[exit 1]\n", a.type("models", "other"));

            Path file = folder.resolve("saved");
            assertEquals(
                    "Saved 1200080 bytes to " + file + "\n",
                    a.type("models", "save", "-member=b", "fashion", file.toString()));
            assertEquals(
                    "Error saving the model: member 'a' offers no model 'fashion'\n[exit 1]\n",
                    a.type("models", "save", "fashion", file.toString()));
            assertArrayEquals(weights.toBytes(), Files.readAllBytes(file));
            assertTrue(a.type("models", "-member=b").contains("-member belongs to 'models save'"));

            b.cluster().leave().join();
            Await.until(
                    "the departed judge has left the mean",
                    () -> a.type("models").contains("accuracy=0.7123"));
        }
    }
}
