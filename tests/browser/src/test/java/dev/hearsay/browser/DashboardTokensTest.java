package dev.hearsay.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A token's rights decide what the dashboard shows and offers. */
@EnabledOnOs(OS.LINUX)
class DashboardTokensTest extends DashboardFixture {
    private static final String ADMIN = "the-admin-token-of-this-test";
    private static final String SECRET = "a-value-for-few-eyes";
    private static final List<String> PAGES =
            List.of("members/guarded", "events", "query", "state/map/flags", "state/fact/guarded", "tasks");

    private Path file;
    private AgentProcess agent;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        file = folder.resolve("access");
        grant("revoked read " + token("revoked"), "narrowed read " + token("narrowed"));
        agent = AgentProcess.startHearsayGuarded(
                "guarded", NET + 31, ADMIN, "-http-addr=" + NET + "31:7474", "-http-access-file=" + file);
        write("PUT", "state/maps/flags/k", "{\"value\":\"" + SECRET + "\"}");
        write("PUT", "state/facts/k", "{\"value\":\"v\"}");
        write("POST", "tasks", "{\"title\":\"A task\"}");
    }

    @AfterAll
    void end() {
        agent.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"reader", "service"})
    void onlyAnAdminIsOfferedChanges(String name) throws Exception {
        signIn(token(name), "#/members");
        browser.says("#token-name", name + ", read-only");
        assertEquals(List.of(), offers());
        go("#/state/map/flags").says("#entries", SECRET);
        usable("read-only", "#entries");
    }

    @Test
    void anAdminIsOfferedChangesAndCanSignOut() throws Exception {
        signIn(ADMIN, "#/members");
        assertTrue(offers().containsAll(
                        List.of("Edit", "Delete", "Put", "Publish", "Ask", "Leave …", "Save tags", "Send")));
        go("#/state/map/flags").says("#entries", SECRET).click("#sign-out");
        phase("denied");
        browser.says("#token-form", "-http-access-file");
        assertEquals(0L, browser.run("return sessionStorage.length"));
        assertForgotten();
    }

    @Test
    void whatARevokedOrNarrowedTokenHasReadIsForgotten() throws Exception {
        signIn(token("revoked"), "#/state/map/flags");
        browser.says("#entries", SECRET);
        grant("narrowed read " + token("narrowed"));
        phase("denied");
        browser.says("#token-problem", "refused");
        assertForgotten();

        browser.type("#token-input", token("narrowed")).click("#token-submit").says("#entries", SECRET);
        grant("narrowed read keys= " + token("narrowed"));
        browser.says("#entries-note", "may not read shared data");
        phase("live");
        assertForgotten();
        assertFalse(browser.all("#entries-content").get(0).isDisplayed());
        assertFalse(browser.text("#nav").contains("State"));
        usable("forbidden", "#entries-note");
    }

    /** Returns the labels of the visible buttons that change something, on all pages that have some. */
    private List<String> offers() {
        List<String> labels = new ArrayList<>();
        for (String page : PAGES) {
            go("#/" + page).find(page.startsWith("members") ? "#member-self dt" : "#page-" + page.split("/", -1)[0]);
            if (page.startsWith("state")) {
                browser.says("#entries-title", page.split("/", -1)[2]).find("#entries tr");
            } else if (page.equals("tasks")) {
                browser.click("#tasks-ready button").find("#tasks-ready .whole");
            }
            List<?> shown = (List<?>) browser.run("""
                    return [...document.querySelectorAll("main button:is(.primary, .danger, [data-action], #note-add)")]
                      .filter((button) => button.checkVisibility()).map((button) => button.textContent)""");
            shown.forEach(label -> labels.add(label.toString()));
        }
        return labels;
    }

    private void assertForgotten() {
        assertEquals(false, browser.run("return document.body.textContent.includes(arguments[0])", SECRET));
    }

    private void signIn(String token, String where) {
        browser.size(1280, 900).open(page(31).resolve("common/base.css")).run("sessionStorage.clear()");
        browser.open(page(31).resolve(where)).type("#token-input", token).click("#token-submit");
        phase("live");
    }

    private void grant(String... lines) throws IOException {
        String always = "reader read " + token("reader") + "\nservice service " + token("service") + "\n";
        Path next = Files.writeString(
                Files.createTempFile(file.getParent(), "access", ""), always + String.join("\n", lines) + "\n");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static String token(String name) {
        return "the-token-of-the-test-" + name;
    }

    private void write(String method, String path, String json) throws Exception {
        send(request(31, method, "/v1/" + path, json).header("Authorization", "Bearer " + ADMIN));
    }
}
