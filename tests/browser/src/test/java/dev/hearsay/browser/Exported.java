package dev.hearsay.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.agent.AgentProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What {@code hearsay lab} or {@code hearsay docs} exports, in a process as the script starts it, behind any web server. */
final class Exported {
    private Exported() {}

    static FileServer site(Path folder) throws Exception {
        return site("lab", folder);
    }

    static FileServer site(String subcommand, Path folder) throws Exception {
        Path site = folder.resolve("site");
        Path log = folder.resolve("log");
        List<String> command = AgentProcess.hearsay(subcommand, "--export", site.toString());
        int code = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        assertEquals(0, code, Files.readString(log));
        return new FileServer(site);
    }
}
