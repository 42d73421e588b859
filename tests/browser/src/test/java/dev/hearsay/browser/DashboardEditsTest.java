package dev.hearsay.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The dashboard changes only what its user has changed. */
@EnabledOnOs(OS.LINUX)
class DashboardEditsTest extends DashboardFixture {
    private AgentProcess agent;

    @BeforeAll
    void start() throws IOException {
        agent = agent("editor", 11);
    }

    @AfterAll
    void end() {
        agent.close();
    }

    @Test
    void oneKeysExpiryDoesNotPassToTheNext() throws Exception {
        live(11, "#/state/map/site");
        put("keep", "1", "");
        put("banner", "sale", "1h");
        assertEquals("", browser.find("#write-ttl").getDomProperty("value"));
        browser.says("[data-key=keep] .expiry", "never").says("[data-key=banner] .expiry", ":");
        browser.type("#write-ttl", "5s").click("[data-key=keep] [data-action=edit]");
        save("2");
        assertFalse(read("maps/site/keep").has("ttl_seconds"));
        browser.click("[data-key=banner] [data-action=edit]");
        usable("edit", "#write-key");
    }

    @ParameterizedTest
    @CsvSource({"map/expiring, maps/expiring/k", "register/expiring, registers/expiring"})
    void editKeepsTheExpiryUnlessTheFieldIsChanged(String place, String path) throws Exception {
        send(11, "PUT", "/v1/state/" + path, "{\"value\":\"old\",\"ttl\":\"1h\"}");
        double before = read(path).get("ttl_seconds").asDouble();
        live(11, "#/state/" + place);
        browser.click("#entries [data-action=edit]");
        save("new").says("#entries", "new");
        double after = read(path).get("ttl_seconds").asDouble();
        assertTrue(after <= before && after > before - 600, after + " after " + before);
        browser.click("#entries [data-action=edit]").type("#write-ttl", "");
        save("for good");
        assertFalse(read(path).has("ttl_seconds"));
    }

    @Test
    void addingToACounterKeepsItsExpiry() throws Exception {
        send(11, "POST", "/v1/state/counters/visits/add", "{\"amount\":1,\"ttl\":\"1h\"}");
        live(11, "#/state/counter/visits");
        browser.click("#write-submit").says("#write-result", "Now 2");
        assertTrue(read("counters/visits").has("ttl_seconds"));
    }

    @Test
    void aSetShowsWhichElementsExpire() throws Exception {
        send(11, "PUT", "/v1/state/sets/workers/short?ttl=1h", "");
        send(11, "PUT", "/v1/state/sets/workers/long", "");
        live(11, "#/state/set/workers");
        browser.says("[data-key=short] .expiry", ":").says("[data-key=long] .expiry", "never");
    }

    /** The values are "a CRLF b CR c LF", two bytes that are not UTF-8, and a byte-order mark with a NUL. */
    @ParameterizedTest
    @CsvSource({
        "map/crlf, maps/crlf/k, YQ0KYg1jCg==",
        "map/binary, maps/binary/%FF%FE, //4=",
        "map/lines, maps/lines/a%0Ab, 77u/AA==",
        "register/crlf, registers/crlf, YQ0KYg1jCg=="
    })
    void editWithoutAChangeKeepsTheBytes(String place, String path, String base64) throws Exception {
        send(11, "PUT", "/v1/state/" + path, "{\"value_base64\":\"" + base64 + "\"}");
        live(11, "#/state/" + place);
        browser.click("#entries [data-action=edit]").type("#write-ttl", "1h").click("#write-submit");
        browser.says("#write-result", "Written");
        assertTrue(read(path).has("ttl_seconds"));
        assertEquals(base64, read(path).findValue("value_base64").asString());
        assertEquals(1, browser.all("#entries tr").size());
    }

    @Test
    void editKeepsTheLineEndsOfAChangedValue() throws Exception {
        send(11, "PUT", "/v1/state/facts/motd", "{\"value\":\"a\\r\\nb\\n\"}");
        live(11, "#/state/fact/editor");
        browser.click("[data-key=motd] [data-action=edit]").find("#write-value").sendKeys("c", Keys.ENTER);
        browser.click("#write-submit").says("#write-result", "Written");
        assertEquals(
                "a\r\nb\nc\r\n",
                read("facts/editor?prefix=motd").findValue("value").asString());
    }

    @Test
    void editReplacesOnlyWhatWasRead() throws Exception {
        send(11, "PUT", "/v1/state/maps/race/k", "{\"value\":\"first\",\"ttl\":\"1h\"}");
        live(11, "#/state/map/race");
        browser.click("#entries [data-action=edit]");
        send(11, "PUT", "/v1/state/maps/race/k", "{\"value\":\"theirs\"}");
        browser.click("#write-submit").says("#write-result", "has changed meanwhile");
        send(11, "DELETE", "/v1/state/maps/race/k", "");
        browser.click("#write-submit").says("#write-result", "is gone");

        send(11, "PUT", "/v1/state/registers/race", "{\"value\":\"first\"}");
        go("#/state/register/race").says("#entries", "first").click("#entries [data-action=edit]");
        send(11, "PUT", "/v1/state/registers/race", "{\"value\":\"theirs\"}");
        save("mine");
        assertEquals(2, read("registers/race").get("values").size());
    }

    @Test
    void aLargeCounterIsExactAndADoubleClickAddsOnce() throws Exception {
        send(11, "POST", "/v1/state/counters/large/add", "{\"amount\":9007199254740993}");
        live(11, "#/state/counter/large");
        browser.says("#entries", "9,007,199,254,740,993").clickNumber("#write-submit", 1);
        browser.says("#write-result", "Now 9,007,199,254,740,994").clickNumber("#write-submit", 2);
        browser.type("#write-amount", "101").click("#write-submit").says("#write-result", "741,09");
        assertEquals(9007199254741095L, read("counters/large").get("value").asLong());
    }

    @Test
    void backClosesADialogWithoutActing() throws Exception {
        send(11, "PUT", "/v1/state/maps/second/k", "{\"value\":\"v\"}");
        live(11, "#/state/map/first");
        go("#/state/map/second").click("#entries [data-action=delete]").find("dialog[open]");
        browser.run("history.back()");
        browser.says("#entries-title", "first").until("it closes", "return !document.querySelector('dialog[open]')");
        assertEquals("v", read("maps/second/k").get("value").asString());
    }

    @Test
    void savingTagsChangesOnlyTheEditedOnes() throws Exception {
        send(
                11,
                "PUT",
                "/v1/agent/tags",
                "{\"tags\":{\"a\":\"1\",\"b\":\"2\",\"c\":\"3\",\"d\":\"x\\ny\",\"e\":\"5\"}}");
        live(11, "#/members/editor");
        browser.type(".tag-row:nth-child(1) .tag-value", "mine").click(".tag-row:nth-child(2) button");
        send(11, "PATCH", "/v1/agent/tags", "{\"set\":{\"zone\":\"eu\",\"c\":\"theirs\"},\"remove\":[\"e\"]}");
        browser.says(".tag-row:last-child .tag-key", "zone")
                .click("#tags-submit")
                .says("#tags-result", "Saved");
        assertEquals(
                Map.of("a", "mine", "c", "theirs", "d", "x\ny", "zone", "eu"),
                new ObjectMapper().convertValue(json("/v1/agent").at("/self/tags"), Map.class));
        usable("tags", "#tags-form");
    }

    @Test
    void wholeCollectionsAreDeletedAfterAConfirmation() throws Exception {
        send(11, "PUT", "/v1/state/maps/doomed/k", "{\"value\":\"v\"}");
        send(11, "POST", "/v1/state/sets/doomed/add", "{\"element\":\"e\"}");
        send(11, "POST", "/v1/state/counters/doomed/add", "{\"amount\":7}");
        live(11, "#/state/map/doomed");
        browser.click("#entries-clear").click("[data-action=dialog-cancel]");
        assertEquals(1, read("maps/doomed").get("size").asInt());
        usable("collection", "#entries-clear");
        for (String type : new String[] {"map", "set", "counter"}) {
            go("#/state/" + type + "/doomed").says("#entries-title", type);
            browser.click(type.equals("counter") ? "[data-action=delete]" : "#entries-clear");
            browser.click("[data-action=dialog-confirm]").says("#entries-problem", "Deleted the " + type + " 'doomed'");
            assertEquals(
                    0,
                    read(type + "s/doomed")
                            .get(type.equals("counter") ? "value" : "size")
                            .asInt());
        }
        go("#/state/map/hearsay.board%2Ftasks").says("#entries-form", "Hearsay keeps this map for itself");
    }

    @Test
    void deletingTheOnlyEntryOfTheLastPageTurnsBack() throws Exception {
        for (int i = 100; i <= 150; i++) {
            send(11, "PUT", "/v1/state/maps/paged/k" + i, "{\"value\":\"v\"}");
        }
        live(11, "#/state");
        browser.type("#open-name", "paged").click("#open-form button").says("#entries-note", "Page 1");
        assertEquals(0, browser.all("#open-name:user-invalid").size());
        put("k100", "w", "");
        browser.click("#entries-after").click("[data-key=k150] [data-action=delete]");
        browser.click("[data-action=dialog-confirm]").says("#entries", "k100").says("#entries-problem", "Deleted k150");
        assertEquals("", browser.run("return document.querySelector('#write-result').textContent"));
    }

    private void put(String key, String value, String ttl) {
        browser.type("#write-key", key).type("#write-ttl", ttl);
        save(value).find("[data-key=" + key + "]");
    }

    private Chromium save(String value) {
        browser.run("document.querySelector('#write-result').textContent = ''");
        return browser.type("#write-value", value).click("#write-submit").says("#write-result", "Written");
    }

    private JsonNode read(String path) throws Exception {
        return json("/v1/state/" + path);
    }

    private JsonNode json(String path) throws Exception {
        return new ObjectMapper().readTree(get(11, path));
    }
}
