package dev.hearsay.agent.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.InsideAgent;
import dev.hearsay.agent.cli.service.ServicePrinter;
import dev.hearsay.agent.rpc.RpcClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Timeout(120)
class ServicesCommandTest {
    private InsideAgent agent;

    @BeforeEach
    void start() throws Exception {
        agent = InsideAgent.start("a", Map.of());
    }

    @AfterEach
    void stop() {
        agent.close();
    }

    private String type(String line) {
        return agent.type("services", line.split(" "));
    }

    @Test
    void theListSaysWhyAnInstanceIsCritical() throws IOException {
        assertEquals("Registered service: web\n", type("register -name=web -port=80 -tag=v1"));
        type("register -name=web -id=web-2 -address=::1 -port=81 -meta=zone=b -check-ttl=1h");
        type("report service:web-2 warning disk\nfull");
        type("maintenance -enable -id=web-2 -reason=upgrade");
        assertEquals("web  1 passing, 1 critical  v1\n", agent.type("services"));
        assertEquals("""
                a  web    127.0.0.1:80  passing   v1
                a  web-2  [::1]:81      critical
                    check 'service:web-2' is warning: disk\\nfull
                    Service Maintenance Mode: upgrade
                """, type("WEB"));
        assertEquals("a  web  127.0.0.1:80  passing  v1\n", type("web -passing"));
        assertEquals("There is no such instance of service 'web'\n[exit 1]\n", type("web -tag=v2"));
        type("maintenance -disable -id=web-2");
        JsonNode second = new ObjectMapper().readTree(type("web -format json")).at("/instances/1");
        assertEquals("warning", second.get("status").asString());
        assertEquals("b", second.at("/meta/zone").asString());
        assertEquals("disk\nfull", second.at("/checks/1/output").asString());
    }

    @Test
    void tagsMatchInAnyLetterCase() {
        type("register -name=web -tag=v1");
        assertEquals("web  1 passing  v1\n", type("list -tag=V1"));
    }

    @Test
    void anEmptyValueIsNotTakenForAMissingFlag() {
        for (String line :
                List.of("maintenance -enable -id=", "register -name=a -check-http=", "register -name=a -port=")) {
            String said = type(line);
            assertTrue(said.contains("is empty") && said.endsWith("[exit 1]\n"), said);
        }
    }

    @Test
    void filesAreRegisteredAndDeregistered(@TempDir Path dir) throws IOException {
        String web = Files.writeString(dir.resolve("web.json"), "{\"service\": {\"name\": \"web\"}}")
                .toString();
        String disk = Files.writeString(dir.resolve("disk.yaml"), "check: {name: disk, ttl: 1h}")
                .toString();
        assertEquals(
                "Registered service: web\nRegistered check: disk\n", agent.type("services", "register", web, disk));
        assertEquals("web  1 critical\n", type("list"));
        assertEquals(
                "Deregistered service: web\nDeregistered check: disk\n",
                agent.type("services", "deregister", dir.toString()));
        assertEquals("", type("list"));
    }

    @Test
    void aWatchShowsWhatThereIsAndEachChange() throws Exception {
        type("register -name=Web");
        type("register -name=db");
        ByteArrayOutputStream shown = new ByteArrayOutputStream();
        ServicePrinter printer = new ServicePrinter(new PrintStream(shown, true, StandardCharsets.UTF_8), false);
        try (RpcClient client = agent.connect()) {
            client.services().watch("WEB");
            printer.change(client.next());
            for (String change : List.of("maintenance -enable", "deregister -id=Web")) {
                type(change);
                printer.change(client.next());
            }
        }
        assertEquals("""
                Web  a  Web  127.0.0.1  passing
                Web  a  Web  127.0.0.1  critical  Node Maintenance Mode
                Web  a  Web  127.0.0.1  gone
                """, shown.toString(StandardCharsets.UTF_8).replaceAll("(?m)^\\S+Z +", ""));
    }

    @Test
    void aMistakeSaysWhatToDo() {
        Map.of(
                        "register -port=80", "-name or a file must be given",
                        "register -name=a a.json", "either with flags or in files",
                        "register -name=a -check-tcp=80", "for -check-tcp: write host:port",
                        "register -name=a -check-interval=1s", "exactly one of -check-http",
                        "deregister shop", "is -id=shop meant?",
                        "deregister -id=shop", "no service with the id 'shop'",
                        "maintenance", "either -enable or -disable",
                        "report c fine", "must be passing, warning or critical",
                        "shop -port=80", "-port belongs to 'services register'")
                .forEach((line, advice) -> {
                    String said = type(line);
                    assertTrue(said.contains(advice) && said.endsWith("[exit 1]\n"), said);
                });
    }
}
