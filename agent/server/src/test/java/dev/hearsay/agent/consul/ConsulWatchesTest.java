package dev.hearsay.agent.consul;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.consul.ConsulSite.Answer;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What clients conclude from indexes. */
class ConsulWatchesTest {
    private final ConsulSite site = new ConsulSite("a");

    ConsulWatchesTest() throws IOException {}

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void theListOfServicesWakesForEveryInstanceButNotForAStatus() throws IOException {
        String first = "{'ID':'w1','Name':'web','Check':{'TTL':'1h'}}";
        site.put("agent/service/register", first);
        assertWakes("agent/service/register", "{'ID':'w2','Name':'web','Port':1}");
        assertWakes("agent/service/register", "{'ID':'w2','Name':'web','Port':2}");
        assertWakes("agent/service/deregister/w2", "");
        long index = site.get("catalog/services").index();
        site.put("agent/check/pass/service:w1", "");
        site.put("agent/service/register", first);
        assertEquals(index, site.get("catalog/services").index());
    }

    private void assertWakes(String path, String body) throws IOException {
        long index = site.get("catalog/services").index();
        Socket held = site.hold("catalog/services?");
        site.put(path, body);
        assertTrue(Answer.read(held).index() > index);
    }

    @Test
    void anIndexHasAtMostFourteenDigitsAndALargerOneOfAnEarlierReleaseIsAnsweredAtOnce() throws IOException {
        site.put("kv/k", "v");
        site.put("event/fire/deploy", "");
        for (String path : List.of("catalog/services", "health/state/any", "kv/k", "event/list", "coordinate/nodes")) {
            assertTrue(site.get(path + "?index=1798282038513000").index() < 100_000_000_000_000L, path);
        }
    }

    @Test
    void aKeyHasOneIndexWithAndWithoutRecurseAndADeletionBelowMovesIt() throws IOException {
        site.put("kv/app.yml", "v");
        assertEquals(
                site.get("kv/app.yml").index(), site.get("kv/app.yml?recurse").index());
        site.put("kv/app.yml.bak", "v");
        long both = site.get("kv/app.yml?recurse").index();
        site.call("DELETE", "kv/app.yml.bak", "");
        assertTrue(site.get("kv/app.yml?recurse").index() > both);
    }

    @Test
    void theIndexOfEventsIsMadeOfTheLastIdAndRises() throws IOException {
        long index = site.get("event/list?name=deploy").index();
        for (int count = 1; count <= 3; count++) {
            Socket held = site.hold("event/list?name=deploy");
            site.put("event/fire/other", "");
            JsonNode fired = site.call("PUT", "event/fire/deploy", "v1").json();
            Answer list = Answer.read(held);
            assertEquals(fired, list.json().get(count - 1));
            UUID id = UUID.fromString(fired.get("ID").asString());
            assertEquals(id.getMostSignificantBits() ^ id.getLeastSignificantBits(), list.index());
            assertTrue(list.index() > index);
            index = list.index();
        }
    }

    @Test
    void aClientThatStopsSendingGetsItsAnswerButHoldsNoWatch() throws IOException {
        for (int i = 0; i < 20; i++) {
            Socket write = site.sendRaw("PUT /v1/kv/k HTTP/1.1\r\nContent-Length: 1\r\n\r\nv");
            write.shutdownOutput();
            assertEquals("true", Answer.read(write).body());
        }
        try (Socket held = site.hold("kv/k?")) {
            held.shutdownOutput();
            assertEquals(-1, held.getInputStream().read());
        }
    }

    @Test
    void aConsistentReadIsAnsweredWhereThatIsAllowedButALockIsNot() throws IOException {
        try (ConsulSite allowing = new ConsulSite("b", true)) {
            allowing.put("kv/k", "v");
            assertEquals("v", allowing.get("kv/k?raw&consistent").body());
            assertEquals(
                    501, allowing.call("PUT", "kv/k?acquire=s&consistent", "").status());
        }
    }
}
