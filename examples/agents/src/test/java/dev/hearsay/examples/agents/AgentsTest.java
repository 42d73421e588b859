package dev.hearsay.examples.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.agent.Main;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class AgentsTest {
    @Test
    @Timeout(300)
    void eachTaskIsFinishedOnceAlthoughAnAssistantIsKilled(@TempDir Path project) throws Exception {
        List<String> log = new CopyOnWriteArrayList<>();
        List<String> hearsay = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName());
        new Agents(log::add).run(hearsay, project);

        assertEquals(1, titles(log, " is killed:").size(), log.toString());
        assertEquals(11, titles(log, " starts:").size(), log.toString());
        assertEquals(10, titles(log, " finishes:").size(), log.toString());
        assertEquals(10, titles(log, " finishes:").stream().distinct().count(), log.toString());
        assertEquals(2, titles(log, " sees 10 tasks done, with 10 results").size(), log.toString());
    }

    private static List<String> titles(List<String> log, String what) {
        return log.stream()
                .filter(line -> line.contains(what))
                .map(line -> line.substring(line.indexOf(':') + 1))
                .toList();
    }
}
