package dev.hearsay.agent.cli.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs alone, because it finds the witness as the only new child of this JVM. */
@Isolated
@EnabledOnOs(OS.LINUX)
class SignalRelayTest {
    @ParameterizedTest
    @ValueSource(strings = {"USR1", "USR2", "ALRM"})
    void aSignalThatOvertakesOneToTheGroupIsPassedOn(String toGroup) throws Exception {
        Process command = new ProcessBuilder("cat").start();
        List<ProcessHandle> others = ProcessHandle.current().children().toList();
        try (SignalRelay relay = new SignalRelay()) {
            relay.prepare();
            ProcessHandle witness = ProcessHandle.current()
                    .children()
                    .filter(child -> !others.contains(child))
                    .filter(child -> child.info().commandLine().orElse("").endsWith("read -r line"))
                    .findFirst()
                    .orElseThrow();
            new ProcessBuilder("sh", "-c", "kill -s " + toGroup + " " + witness.pid())
                    .start()
                    .waitFor();
            witness.onExit().get(1, TimeUnit.MINUTES);

            assertFalse(relay.pass("TERM", command.toHandle()));

            assertTrue(command.waitFor(1, TimeUnit.MINUTES));
            assertEquals(143, command.exitValue());
            assertTrue(relay.pass(toGroup, command.toHandle()));
        } finally {
            command.destroyForcibly();
        }
    }
}
