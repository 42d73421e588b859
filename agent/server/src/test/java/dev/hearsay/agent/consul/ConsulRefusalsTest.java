package dev.hearsay.agent.consul;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.consul.ConsulSite.Answer;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsulRefusalsTest {
    private static ConsulSite site;

    @BeforeAll
    static void start() throws IOException {
        site = new ConsulSite("a");
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    @AfterEach
    void nothingHasChanged() throws IOException {
        site.token.set("");
        site.ready.set(true);
        assertTrue(site.get("kv/?keys").json().isEmpty());
        assertTrue(site.get("agent/services").json().isEmpty());
    }

    @Test
    void aJoiningAgentSpeaksOnlyForItself() throws IOException {
        site.ready.set(false);
        for (String path : List.of("health/service/web", "catalog/services", "kv/k", "coordinate/nodes")) {
            assertEquals(503, site.get(path).status(), path);
        }
        assertEquals(503, site.call("DELETE", "kv/?recurse", "").status());
        assertEquals("\"\"", site.get("status/leader").body());
        assertEquals("[]", site.get("status/peers").body());
        assertEquals(200, site.get("agent/services").status());
    }

    @Test
    void aFailedReloadNamesTheMistakes() throws IOException {
        site.put("agent/reload", "");
        site.mistakes.set(List.of("web.json, line 3"));
        Answer answer = site.call("PUT", "agent/reload", "");
        assertEquals(List.of(500, "Failed to reload: web.json, line 3"), List.of(answer.status(), answer.body()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT    | kv/k?cas=0                           | 501 | ?cas needs consensus
            DELETE | kv/k?cas=1                           | 501 | ?cas needs consensus
            PUT    | kv/k?acquire=s                       | 501 | ?acquire needs consensus
            PUT    | session/create                       | 501 | needs consensus
            GET    | catalog/services?consistent          | 501 | needs consensus
            PUT    | catalog/register                     | 501 | agent/service/register
            PUT    | kv/k?dc=other                        | 500 | No path to datacenter
            PUT    | kv/k?ns=team                         | 400 | no namespaces
            PUT    | kv/k?flags=-1                        | 400 | Invalid flags
            DELETE | kv/?recurse=false                    | 400 | Missing key name
            GET    | kv/%zz                               | 400 | Invalid URL escape
            GET    | health/service/                      | 400 | Missing service name
            GET    | health/service/web?index=x           | 400 | Invalid index
            GET    | health/service/web?wait=5            | 400 | Invalid wait time
            GET    | health/service/web?passing=x         | 400 | Invalid value for ?passing
            GET    | health/service/web?filter=Port==1    | 400 | Checks, Node, Service
            GET    | agent/service/register               | 405 | method GET not allowed
            PUT    | agent/check/pass/x                   | 500 | does not have associated TTL
            PUT    | agent/maintenance                    | 400 | Missing value for enable
            PUT    | agent/service/maintenance/w?enable=1 | 404 | service
            PUT    | agent/service/deregister/w           | 404 | Unknown service ID "w"
            PUT    | agent/check/deregister/c             | 404 | Unknown check ID "c"
            PUT    | agent/join/127.0.0.1:1               | 500 | Failed to join 127.0.0.1:1
            PUT    | agent/join/127.0.0.1:1?wan=1         | 501 | no WAN gossip
            PUT    | agent/force-leave/nobody             | 500 | No node found
            PUT    | event/fire/deploy?service=web        | 501 | reaches every member
            GET    | /session//list                       | 501 | needs consensus
            GET    | acl/tokens                           | 404 | Invalid URL path
            """)
    void aRefusalSaysWhy(String method, String path, int status, String words) throws IOException {
        Answer answer = site.call(method, path, "");
        assertTrue(answer.body().contains(words), answer.body());
        assertEquals(status, answer.status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "[]", "{}", "{\"Name\":\"web\",\"Port\":\"http\"}"})
    void aMalformedRegistrationGets400(String body) throws IOException {
        assertEquals(400, site.call("PUT", "agent/service/register", body).status());
    }

    @Test
    void whatIsTooLargeIsRefused() throws IOException {
        assertEquals(
                413,
                site.call("PUT", "agent/service/register", " ".repeat(2 << 20)).status());
        assertEquals(413, site.call("PUT", "kv/k", "x".repeat(70_000)).status());
        assertEquals(431, site.get("kv/" + "k".repeat(9000)).status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Origin: http://pages.example", "Host: pages.example:8500", "Sec-Fetch-Site: cross-site"})
    void aWebPageCanNeitherReadNorWrite(String header) throws IOException {
        assertEquals(403, site.call("PUT", "kv/k", "v", header).status());
        assertEquals(403, site.call("GET", "agent/self", "", header).status());
    }

    @ParameterizedTest
    @CsvSource({"secret, 200", "wrong, 403", "'', 403"})
    void theTokenCountsInEachOfItsFourPlaces(String token, int status) throws IOException {
        site.token.set("secret");
        String basic = Base64.getEncoder().encodeToString(("anybody:" + token).getBytes(UTF_8));
        for (String header : List.of(
                "X-Consul-Token: " + token, "Authorization: bearer " + token, "Authorization: Basic " + basic)) {
            assertEquals(status, site.call("GET", "status/leader", "", header).status(), header);
        }
        assertEquals(status, site.get("status/leader?token=" + token).status());
    }
}
