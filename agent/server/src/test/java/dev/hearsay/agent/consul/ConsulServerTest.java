package dev.hearsay.agent.consul;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.consul.ConsulSite.Answer;
import dev.hearsay.api.Codec;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConsulServerTest {
    private ConsulSite site;

    @BeforeEach
    void start() throws IOException {
        site = new ConsulSite("a");
        site.put(
                "agent/service/register",
                "{'ID':'w1','Name':'web','Port':80,'Tags':['v1','eu'],'Check':{'TTL':'1h'},'Future':0}");
        site.put("agent/service/register", "{'id':'w2','name':'web','port':81,'tags':['eu'],'meta':{'k':'v'}}");
    }

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void everyReadHasConsulsShape() throws IOException {
        assertField("health/service/WEB", "/0/Service/Weights", "{'Passing':1,'Warning':1}");
        assertField("health/service/web", "/0/Node/Meta", "{'zone':'a'}");
        assertField("health/service/web", "/0/Checks/0/ServiceTags", "[]");
        assertField("health/checks/web", "/0/CheckID", "'service:w1'");
        assertField("health/state/critical", "/0/ServiceID", "'w1'");
        assertField("health/node/a", "/0/CheckID", "'serfHealth'");
        assertField("catalog/services", "", "{'web':['eu','v1']}");
        assertField("catalog/services?filter=ServicePort==81", "", "{'web':['eu']}");
        assertField("catalog/service/web", "/1/ServicePort", "81");
        assertField("catalog/nodes", "/0/Address", "'127.0.0.1'");
        assertField("catalog/node/a", "/Services/w2/Meta/k", "'v'");
        assertField("catalog/node/nobody", "", "null");
        assertField("catalog/node-services/a", "/Services/1/ID", "'w2'");
        assertField("catalog/datacenters", "", "['dc1']");
        assertField("agent/self", "/Config/Datacenter", "'dc1'");
        assertField("agent/members", "/0/Status", "1");
        assertField(
                "agent/members", "/0/Tags", "{'build':'1.12.0:hearsay','dc':'dc1','role':'node','vsn':'2','zone':'a'}");
        assertField("agent/self", "/Config/Version", "'1.12.0'");
        assertField("catalog/node/A", "/Node/Node", "'a'");
        assertField("coordinate/node/a", "/0/Coord/Vec/7", "0.0");
        assertField("agent/services", "/w1/Service", "'web'");
        assertField("agent/service/w1", "/Address", "''");
        assertEquals(501, site.get("agent/service/w1?hash=1").status());
        assertField("agent/checks", "/service:w1/ServiceName", "'web'");
        assertField("agent/health/service/id/w2", "/AggregatedStatus", "'passing'");
        assertField("status/leader", "", "'" + HostPort.of(site.cluster.self().address()) + "'");
        assertEquals(503, site.get("agent/health/service/name/web").status());
    }

    @Test
    void fieldsKeepTheirOrder() throws IOException {
        assertEquals("""
                {"Kind":"","ID":"w2","Service":"web","Tags":["eu"],"Address":"","Meta":{"k":"v"},"Port":81,\
                "Weights":{"Passing":1,"Warning":1},"EnableTagOverride":false,"CreateIndex":0,"ModifyIndex":0,"ContentHash":""", site.get("agent/service/w2").body().replaceFirst("\"[0-9a-f-]{36}\"}$", ""));
    }

    @Test
    void aMalformedBodyIsRefusedButWhatFollowsABodyIsIgnored() throws IOException {
        site.put("agent/service/register", "{'Name':'db'} and more");
        assertEquals(
                "Request decode failed: malformed JSON at line: 2, column: 1",
                site.call("PUT", "agent/service/register", "{\nx").body().strip());
        assertEquals(
                400,
                site.call("PUT", "agent/service/register", "[".repeat(2000)).status());
    }

    @Test
    void parametersChooseInstances() throws IOException {
        assertEquals(List.of("w2"), ids("passing"));
        assertEquals(List.of("w1", "w2"), ids("passing=false&tag=&stale&dc=dc1&node-meta=zone:a"));
        assertEquals(List.of("w1"), ids("tag=EU&tag=v1"));
        assertTrue(ids("node-meta=zone:b").isEmpty());
        assertEquals(List.of("w2"), ids("filter=Service.Meta.k+==+v"));
        assertEquals(List.of("w2"), ids("filter=Service.Meta.k+==+%22%5Cx76%22+and+Service.EnableTagOverride+==+0"));
    }

    @Test
    void reportsChecksAndMaintenanceShowInTheNextRead() throws IOException {
        site.put("agent/check/pass/service%3Aw1", "");
        assertEquals(List.of("w1", "w2"), ids("passing"));
        site.put("agent/service/maintenance/w2?enable=true&reason=deploy", "");
        assertField("health/checks/web", "/1/Name", "'Service Maintenance Mode'");
        site.put("agent/service/maintenance/w2?enable=false", "");
        site.put("agent/check/update/service:w1", "{'status':'warning','Output':'slow'}");
        assertField("agent/checks", "/service:w1/Output", "'slow'");
        site.put("agent/check/register", "{'Name':'disk','TTL':'1h'}");
        assertTrue(ids("passing").isEmpty());
        site.put("agent/check/deregister/disk", "");
        assertEquals(List.of("w2"), ids("passing"));
        site.put("agent/maintenance?enable=true", "");
        assertTrue(ids("passing").isEmpty());
        site.put("agent/service/deregister/w1", "");
        assertEquals(List.of("w2"), ids(""));
    }

    @Test
    void heldRequestsFollowAnotherMember() throws IOException {
        Socket nodes = site.hold("catalog/nodes?");
        Socket instances = site.hold("health/service/web?");
        Socket key = site.hold("kv/color?raw");
        Socket gone;
        try (ConsulSite other = new ConsulSite("b")) {
            other.cluster
                    .join(HostPort.of(site.cluster.self().address()).toString())
                    .join();
            assertEquals(2, Answer.read(nodes).json().size());
            other.put("agent/service/register", "{'Name':'web'}");
            other.put("kv/color", "red");
            assertEquals(3, Answer.read(instances).json().size());
            assertEquals("red", Answer.read(key).body());
            assertEquals(List.of("web", "w1", "w2"), ids("near=b"));
            assertEquals(List.of("w1", "w2", "web"), ids("near=_agent"));
            gone = site.hold("health/service/web?passing");
        }
        assertEquals(1, Answer.read(gone).json().size());
    }

    @Test
    void keysAreListedAndDeletedByPrefix() throws IOException {
        for (String key : List.of("app/a+b", "app/db/", "app/db/größe", "apple")) {
            site.put("kv/" + key, "");
        }
        assertField("kv/app/?keys&separator=/", "", "['app/a+b','app/db/']");
        assertField("kv//app//?keys&seperator=/", "", "['app/a+b','app/db/']");
        assertField("kv/app/?recurse", "/2/Key", "'app/db/größe'");
        assertField("kv/apple", "/0/Value", "null");
        assertEquals(404, site.get("kv/app").status());
        Socket held = site.hold("kv/app/db/?");
        site.call("DELETE", "kv/app/?recurse", "");
        assertEquals(404, Answer.read(held).status());
        assertField("kv/?keys", "", "['apple']");
    }

    @Test
    void aValueKeepsItsFlagsAndIsPlainInTheSharedMapWithoutThem() throws IOException {
        site.put("kv/k?flags=18446744073709551615", "hi");
        assertField("kv/k", "/0/Flags", "18446744073709551615");
        assertField("kv/k", "/0/Value", "'aGk='");
        long created = site.get("kv/k").index();
        site.put("kv/k", "<script>");
        assertEquals("<script>", site.cluster.state().map("kv", Codec.TEXT).get("k"));
        assertField("kv/k", "/0/CreateIndex", Long.toString(created));
        assertField("kv/k", "/0/ModifyIndex", Long.toString(site.get("kv/k").index()));
        assertTrue(Stream.of("text/plain", "nosniff", "sandbox")
                .allMatch(site.get("kv/k?raw").head()::contains));
    }

    private List<String> ids(String query) throws IOException {
        List<String> ids = new ArrayList<>();
        site.get("health/service/web?" + query)
                .json()
                .forEach(entry -> ids.add(entry.at("/Service/ID").asString()));
        return ids;
    }

    private void assertField(String path, String pointer, String json) throws IOException {
        assertEquals(json.replace('\'', '"'), site.get(path).json().at(pointer).toString(), path);
    }
}
