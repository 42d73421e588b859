package dev.hearsay.agent.http.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.http.FakeHost;
import dev.hearsay.agent.http.HttpServer;
import dev.hearsay.agent.http.Site;
import dev.hearsay.agent.http.Sse;
import dev.hearsay.agent.http.server.HttpLimits;
import dev.hearsay.api.Cluster;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Services over HTTP, on a real node. Every answer is held against the OpenAPI document. */
@Timeout(120)
class ServiceRoutesTest {
    private static final String WEB = "{'name':'web','id':'web/1','port':80,'tags':['v2'],'check':{'ttl':'1h'}}";
    private static final String REPORT = "/v1/agent/checks/service:web%2F1";

    private final HttpClient client = HttpClient.newHttpClient();
    private Cluster node;
    private FakeHost host;
    private HttpServer server;
    private JsonNode document;

    @BeforeEach
    void start() throws Exception {
        node = Hearsay.builder().name("one").bind("127.0.0.1", 0).start();
        host = new FakeHost(node);
        server = Site.start(node, host, HttpLimits.DEFAULTS);
        document = Site.JSON.readTree(text("/v1/openapi.json"));
    }

    @AfterEach
    void stop() {
        server.close();
        node.close();
    }

    @Test
    void aServiceIsRegisteredReportedMaintainedAndDeregistered() throws Exception {
        assertEquals(json("{'id':'web/1','checks':['service:web/1']}"), register(200, WEB));
        assertEquals("critical", web().get("status").asString());
        ask(200, "PUT", REPORT, "{'status':'warning','output':'slow disk'}");
        assertEquals("slow disk", web().at("/checks/1/output").asString());
        for (String maintenance : List.of("/v1/agent/maintenance", "/v1/agent/services/web%2F1/maintenance")) {
            ask(200, "PUT", maintenance, "{'reason':'new disk'}");
            assertEquals("critical", web().get("status").asString());
            assertTrue(web().findValuesAsString("notes").contains("new disk"));
            ask(200, "DELETE", maintenance, "");
            assertEquals("warning", web().get("status").asString());
        }
        ask(200, "DELETE", "/v1/agent/services/web%2F1", "");
        ask(404, "DELETE", "/v1/agent/services/web%2F1", "");
        ask(404, "PUT", "/v1/agent/services/web%2F1/maintenance", "");
        ask(404, "PUT", REPORT, "{'status':'passing'}");
        ask(404, "GET", "/v1/services/web", "");
    }

    @Test
    void aJoiningAgentNamesNoTargets() throws Exception {
        host.notReady = "joining";
        ask(503, "GET", "/v1/sd/prometheus", "");
    }

    @Test
    void listsTargetsAndGaugesShowTheCatalog() throws Exception {
        assertEquals("[]", text("/v1/sd/prometheus"));
        node.tags(Map.of("zone.name", "a")).join();
        register(200, WEB);
        register(200, "{'name':'db','address':'::1','port':5432,'tags':['v2','main'],'meta':{'git-sha':'f00'}}");
        register(200, "{'name':'cron'}");
        assertEquals(
                json("{'total':3,'services':[{'name':'web','passing':0,'warning':0,'critical':1,'tags':['v2']}]}"),
                get("/v1/services?status=critical&status=warning"));
        assertEquals(List.of("cron", "db"), found("limit=2&member=one"));
        assertEquals(List.of("db"), found("tag=V2&tag=main"));
        assertEquals(List.of("cron", "web"), found("service=WEB&service=cron"));
        assertEquals(List.of(), found("member=two"));
        assertEquals(json("""
    [{'targets':['[::1]:5432'],'labels':{
      '__meta_hearsay_service':'db', '__meta_hearsay_service_id':'db', '__meta_hearsay_member':'one',
      '__meta_hearsay_health':'passing', '__meta_hearsay_tags':',v2,main,',
      '__meta_hearsay_service_metadata_git_sha':'f00', '__meta_hearsay_member_tag_zone_name':'a'}}]
    """), get("/v1/sd/prometheus?status=passing"));
        List<String> metrics = text("/metrics").lines().toList();
        for (String line : List.of(
                "hearsay_services 3.0",
                "hearsay_services_down 1.0",
                "hearsay_service_instances{status=\"passing\"} 2.0",
                "hearsay_service_local_instances{status=\"critical\"} 1.0")) {
            assertTrue(metrics.contains(line), line);
        }
    }

    @Test
    void theStreamTellsOnlyWhatChangesInTheChosenService() throws Exception {
        register(200, "{'name':'Web','id':'older'}");
        try (Sse stream = Sse.open(client, Site.request(server, "/v1/stream?kind=service&service=WEB"))) {
            register(200, "{'name':'db'}");
            register(200, WEB);
            next(stream, "added");
            node.tags(Map.of("zone", "b")).join();
            ask(200, "PUT", REPORT, "{'status':'passing'}");
            JsonNode change = next(stream, "changed");
            assertEquals("critical", change.get("previous_status").asString());
            assertEquals("passing", change.at("/instance/status").asString());
            node.services().deregister("web/1").join();
            next(stream, "removed");
        }
    }

    @Test
    void aRefusalNamesWhatIsWrongAndChangesNothing() throws Exception {
        says("name: is missing", register(400, "{'port':80}"));
        says("port must be a whole number", register(400, "{'name':'web','port':'80'}"));
        says("65535", register(400, "{'name':'web','port':80000}"));
        says("no field 'tll', only id, name, notes", register(400, "{'name':'web','check':{'tll':'1s'}}"));
        says("checks/0/ttl: ", register(400, "{'name':'web','checks':[{'ttl':'soon'}]}"));
        says("script", register(400, "{'name':'web','check':{'args':['true'],'interval':'1s'}}"));
        says("passing, warning or critical", ask(400, "GET", "/v1/services?status=up", ""));
        says("kind=service", ask(400, "GET", "/v1/stream?service=web", ""));
        assertEquals(List.of(), node.services().names());
    }

    private JsonNode next(Sse stream, String kind) throws IOException {
        JsonNode change = stream.next().data();
        OpenApiTest.fits(document, "/x-events/service", change);
        assertEquals(kind, change.get("kind").asString());
        assertEquals("web/1", change.at("/instance/id").asString());
        return change;
    }

    private static void says(String part, JsonNode refusal) {
        assertTrue(refusal.at("/error/message").asString().contains(part), refusal.toString());
    }

    private List<String> found(String query) throws Exception {
        return get("/v1/instances?" + query).findValuesAsString("service");
    }

    private JsonNode web() throws Exception {
        return get("/v1/services/WEB").at("/instances/0");
    }

    private JsonNode register(int status, String definition) throws Exception {
        return ask(status, "POST", "/v1/agent/services", definition);
    }

    private JsonNode get(String target) throws Exception {
        return ask(200, "GET", target, "");
    }

    private JsonNode ask(int status, String method, String target, String body) throws Exception {
        return new OpenApiTest.Session(server, document).ask(status, method, target, body.replace('\'', '"'));
    }

    private String text(String target) throws Exception {
        return client.send(Site.request(server, target).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static JsonNode json(String text) throws IOException {
        return Site.JSON.readTree(text.replace('\'', '"'));
    }
}
