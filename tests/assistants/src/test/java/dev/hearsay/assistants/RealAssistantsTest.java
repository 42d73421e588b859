package dev.hearsay.assistants;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Codex and Gemini CLI, set up as the manual says, against a scripted model. The cases are in {@code src/test/cli}. */
@Tag("slow")
@Timeout(900)
@EnabledIfSystemProperty(named = "hearsay.assistants", matches = "true", disabledReason = "the programs are large")
class RealAssistantsTest {
    @TempDir
    Path work;

    @ParameterizedTest
    @ValueSource(strings = {"codex", "gemini"})
    void aWorkerInASecondWorktreeCallsAllToolsAndOutlastsQuietWaits(String assistant) throws Exception {
        run(assistant, "work");
    }

    @ParameterizedTest
    @ValueSource(strings = {"codex", "gemini"})
    void aMessageArrivesAfterEscHasInterruptedAWait(String assistant) throws Exception {
        Isolated.assume(Isolated.works(List.of("tmux", "-V")), "tmux is missing");
        run(assistant, "escape");
    }

    /** The namespace of processes ends tmux and Codex's daemon with the test. */
    private void run(String assistant, String name) throws Exception {
        String page =
                Path.of("../../docs/modules/assistants.md").toAbsolutePath().toString();
        Isolated.run(
                NodePackage.install("cli"),
                work,
                List.of(
                        "unshare",
                        "--pid",
                        "--kill-child",
                        "--mount-proc",
                        "node",
                        "cases.mjs",
                        assistant,
                        name,
                        page));
    }
}
