package dev.hearsay.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a first probe and a short command load, and whether the warm-up puts it into the launcher's archive. */
@Tag("slow")
class StartClassesTest {
    private static final String HOST = "127.91.253.1";
    private static final int SECONDS = 120;

    @TempDir
    private static Path folder;

    private static List<String> archived;
    private static List<String> probed;
    private static List<String> members;
    private static List<String> membersAsJson;

    @BeforeAll
    static void runAll() throws Exception {
        archived = run("warm-up");
        List<String> logging = List.of("env", "JDK_JAVA_OPTIONS='" + logOption("agent") + "'");
        Path services = Files.writeString(folder.resolve("services"), """
                {"format":"hearsay-services","version":1}
                {"key":"service/web","value":{"service":{"id":"web","name":"web","port":80},"checks":[]}}
                """);
        try (AgentProcess agent = AgentProcess.startHearsayUnder(
                        logging, "a", HOST, "-http-addr=" + HOST + ":7474", "-services-file=" + services);
                Socket socket = new Socket(HOST, 7474)) {
            socket.setSoTimeout(SECONDS * 1000);
            String request = "GET /readyz HTTP/1.1\r\nHost: " + HOST + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(UTF_8));
            socket.getInputStream().readAllBytes();
            probed = loaded("agent");
            members = run("members", "-rpc-addr=" + agent.rpc());
            membersAsJson = run("members", "-format=json", "-rpc-addr=" + agent.rpc());
        }
    }

    @Test
    void theArchiveHasWhatAFirstProbeNeeds() {
        List<String> http = matching(probed, "dev.hearsay.agent.http.(server|routes)|io.netty.handler.codec.http");
        assertTrue(http.contains("dev.hearsay.agent.http.routes.ProbeRoutes"), http::toString);
        assertEquals(List.of(), notArchived(http));
    }

    @Test
    void anAgentWithSavedServicesStartsWithoutAMapper() {
        assertTrue(probed.contains("dev.hearsay.agent.service.ServiceDefinitions"));
        assertEquals(List.of(), matching(probed, ".*\\.ObjectMapper$"));
    }

    @Test
    void theArchiveSparesAnAgentsMemoryTheLargeLibraries() {
        assertEquals(List.of(), matching(archived, ".*\\.ObjectMapper$|io.prometheus.metrics.core"));
    }

    @Test
    void membersLoadsFewClassesOfTheJarAndAllFromTheArchive() {
        List<String> ofJar = matching(members, "dev|org|io|ch|com.fasterxml|tools|picocli");
        assertTrue(ofJar.size() <= 65, ofJar.size() + ": " + ofJar);
        assertEquals(List.of(), notArchived(ofJar));
    }

    @Test
    void membersNeedsNoLoggerToExitAndNoGeneratedCodeForItsFlags() {
        assertFalse(members.contains("java.lang.System$LoggerFinder"));
        assertFalse(members.contains("jdk.internal.reflect.MethodHandleObjectFieldAccessorImpl"));
    }

    /** A pattern switch generates code when it first runs, and so does Jackson where it joins strings. */
    @Test
    void printingJsonGeneratesNoCodeForSwitchesOrStrings() {
        List<String> more =
                membersAsJson.stream().filter(name -> !members.contains(name)).toList();
        assertEquals(
                List.of(), matching(more, "java.lang.runtime.SwitchBootstraps|java.lang.invoke.StringConcatFactory"));
    }

    private static List<String> run(String... arguments) throws Exception {
        List<String> command = AgentProcess.hearsay(arguments);
        command.add(1, logOption(arguments[0]));
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(SECONDS, TimeUnit.SECONDS), arguments[0] + " ends");
            assertEquals(0, process.exitValue(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
        return loaded(arguments[0]);
    }

    private static String logOption(String command) {
        return "-Xlog:class+load:file=" + folder.resolve(command) + ":none";
    }

    /** Leaves out lambdas, whose names differ between runs, and a line that is still being written. */
    private static List<String> loaded(String command) throws IOException {
        return Files.readAllLines(folder.resolve(command)).stream()
                .filter(line -> line.contains(" source: ") && !line.contains("$$Lambda"))
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    private static List<String> matching(List<String> names, String prefix) {
        return names.stream().filter(name -> name.matches("(" + prefix + ").*")).toList();
    }

    private static List<String> notArchived(List<String> names) {
        return names.stream().filter(name -> !archived.contains(name)).toList();
    }
}
