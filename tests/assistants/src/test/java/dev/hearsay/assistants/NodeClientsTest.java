package dev.hearsay.assistants;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The official programs for Node.js against real processes. Each test is a script in {@code src/test/node}. */
class NodeClientsTest {
    @TempDir
    Path work;

    @Test
    void theConformanceSuitePassesButForWhatDoesNotApply() throws Exception {
        run("conformance.mjs");
    }

    @Test
    void theInspectorCallsATool() throws Exception {
        run("inspector.mjs");
    }

    @Test
    void theTypeScriptClientCallsAllToolsInThreeRevisions() throws Exception {
        run("client.mjs");
    }

    @Test
    void theServerThatTheClientEndsAfterNegotiatingDelaysNoMessage() throws Exception {
        run("probe.mjs");
    }

    @Test
    void claimsCountInASandbox() throws Exception {
        run("sandbox.mjs");
    }

    @Test
    void theA2aSdkCallsAnAgentThatItFoundThroughAnotherMember() throws Exception {
        run("a2a.mjs");
    }

    private void run(String script) throws Exception {
        Isolated.run(NodePackage.install("node"), work, List.of("node", script));
    }
}
