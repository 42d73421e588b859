package dev.hearsay.agent.http.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearsay.agent.InsideAgent;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.http.Site;
import dev.hearsay.agent.http.server.HttpLimits;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BackupRoutesTest {
    private static final String PATH = "/v1/state/backup";

    private InsideAgent agent;
    private Site site;
    private State.SharedMap<byte[]> map;
    private byte[] backup;

    /** The backup is longer than other bodies may be. */
    @BeforeEach
    void export() throws Exception {
        agent = InsideAgent.start("one", Map.of());
        site = new Site(agent.cluster().state(), HttpLimits.DEFAULTS);
        map = agent.cluster().state().map("m", Codec.BYTES);
        for (int i = 0; i < 20; i++) {
            agent.put("m", "k" + i, new byte[60_000]);
        }
        HttpResponse<byte[]> answer = site.client.send(site.request(PATH).build(), BodyHandlers.ofByteArray());
        assertEquals(
                "application/octet-stream",
                answer.headers().firstValue("Content-Type").orElseThrow());
        backup = answer.body();
        map.remove("k0").join();
        agent.put("m", "k1", new byte[1]);
    }

    @AfterEach
    void stop() {
        site.close();
        agent.close();
    }

    private static Site.Answer put(Site site, String query, byte[] body) throws Exception {
        return site.send(site.request(PATH + query).PUT(BodyPublishers.ofByteArray(body)));
    }

    @Test
    void anImportOverwritesUnlessItIsToldToKeep() throws Exception {
        assertEquals(
                1, put(site, "?existing=keep", backup).json().get("written").asInt());
        assertEquals(60_000, map.get("k0").length);
        assertEquals(1, map.get("k1").length);
        assertEquals(19, put(site, "", backup).json().get("unchanged").asInt());
        assertEquals(60_000, map.get("k1").length);
    }

    @Test
    void aCutBackupIsRefused() throws Exception {
        Site.Answer answer = put(site, "", Arrays.copyOf(backup, backup.length - 1));
        assertEquals("400 invalid_backup", answer.status() + " " + answer.error());
        assertEquals(400, put(site, "?existing=merge", new byte[0]).status());
        assertNull(map.get("k0"));
    }

    @Test
    void aBackupThatDoesNotFitIsRefused() throws Exception {
        try (InsideAgent small = InsideAgent.start("small", Map.of(Setting.STATE_MAX_ENTRIES, "19"));
                Site other = new Site(small.cluster().state(), HttpLimits.DEFAULTS)) {
            Site.Answer answer = put(other, "", backup);
            assertEquals("507 state_full", answer.status() + " " + answer.error());
            assertEquals(0, small.cluster().state().snapshot().size());
        }
    }
}
