package dev.hearsay.agent.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BoardFileTest {
    private static final Duration BOUND = Duration.ofMinutes(1);

    private final SimulatedClusters sim = SimulatedClusters.of(1).start();
    private final Board board = Board.open(sim.cluster(0), sim.scheduler(0), sim.clock(0), new Random(1));

    @Test
    void anExportOfVersionOneComesBackWholeAndASecondImportAddsNothing() throws IOException {
        String file = Files.readString(Path.of("src/test/resources/board-v1.jsonl"));
        sim.await(board.importLines(file), BOUND);
        assertEquals(0, sim.await(board.importLines(file), BOUND).tasks());
        assertEquals(file.lines().toList(), sim.await(board.exportLines(), BOUND));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'task':'b' | not JSON",
                "[] | A line needs",
                "{'task':'A','title':'x'} | also on line 1",
                "{'task':'b'} | title is empty",
                "{'task':'b','titel':'x'} | no field 'titel'",
                "{'task':'b','title':'x','after':'a'} | must be an array",
                "{'task':'b','title':'x','after':['c']} | no task 'c'",
                "{'task':'b','title':'x','after':['a','b']} | circle",
                "{'task':'b','title':'x','state':'done'} | b is open",
                "{'note':'n','text':'x','at':'today'} | must be a time",
                "{'v':2} | reads only"
            })
    void aWrongLineIsNamedAndNothingIsImported(String line, String cause) {
        String file = ("{'task':'a','title':'fine'}\r\n\r\n" + line).replace('\'', '"');
        String message = sim.await(board.importLines(file).handle((done, failure) -> String.valueOf(failure)), BOUND);
        assertTrue(message.contains("line 3: ") && message.contains(cause), message);
        assertEquals(List.of(), sim.await(board.exportLines(), BOUND));
    }
}
