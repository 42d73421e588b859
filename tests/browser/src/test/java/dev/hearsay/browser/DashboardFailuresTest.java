package dev.hearsay.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import dev.hearsay.net.Await;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The dashboard shows only what it knows when members, or its own agent, fail. */
@EnabledOnOs(OS.LINUX)
class DashboardFailuresTest extends DashboardFixture {
    private static final String FAST = "-profile=local";

    @Test
    void aQueryNamesWhoDidNotAnswer() throws Exception {
        try (AgentProcess one = agent("one", 21, FAST, "-tag=zone=a", "-event-handler=query:load=echo 7");
                AgentProcess two = agent("two", 22, FAST, "-tag=zone=b", "-join=" + NET + 21)) {
            send(22, "POST", "/v1/agent/services", "{\"name\":\"web\"}");
            live(21, "#/services");
            browser.says("#instances", "passing");
            go("#/query");
            ask("two", "", "2s").says("#query-silent", "two (acknowledged, but no handler answered)");
            two.kill();
            go("#/services").says("#instances", "critical");
            go("#/services/other").says("#instances-none", "critical while it is failed");
            go("#/query");
            ask("two, tow", "", "2s").says("#query-silent", "tow (no such member)two (failed)");
            browser.says("#query-status", "Not everybody answered");
            usable("query-absent", "#query-silent");
            ask("", "zone=nowhere", "2s").says("#query-status", "nobody was asked");
            ask("one", "zone=b", "2s").says("#query-silent", "one (its tags do not match)");
            ask("", "zone=b", "2s").says("#query-silent", "two (failed)");
            ask("one", "", "50s").says("#query-status", "Everybody answered: 1 answer");

            browser.type("#query-name", "unhandled")
                    .click("#query-submit")
                    .says("#query-status", "Waiting: 0 answers, 1 ack");
            one.kill();
            browser.says("#query-status", "Interrupted").says("#query-problem", "sent the query");
        }
    }

    @Test
    void aFailedReadIsNotAnEmptyList() throws Exception {
        try (AgentProcess gone = agent("gone", 23)) {
            live(23, "#/members");
            gone.kill();
            phase("away");
        }
        for (String type : List.of("set", "counter", "register", "fact", "map")) {
            go("#/state/" + type + "/flags").says("#entries-title", type).says("#entries-note", "cannot be read");
            assertFalse(browser.all("#entries-content").get(0).isDisplayed(), type);
        }
        usable("unreadable", "#entries-note");
        try (AgentProcess back = agent("gone", 23)) {
            assertEquals("Nothing here.", browser.text("#entries-empty"));
            assertEquals(1, back.members().size());
        }
    }

    @Test
    void aWaitingAgentClaimsNothingAndItsBannerLeadsToTheCondition() throws Exception {
        try (AgentProcess waiting = agent("waiting", 24, "-bootstrap=never", "-retry-join=" + NET + 25)) {
            browser.size(1280, 900).open(page(24).resolve("#/members/somebody"));
            String name = browser.text("#advice a");
            browser.says("#connection-text", "still joining");
            browser.says("#member-status", "Nothing is known yet");
            go("#/members").find("#page-members");
            assertFalse(browser.all("#counts").get(0).isDisplayed(), waiting.log());
            usable("waiting", "#advice");
            browser.open(URI.create(browser.find("#advice a").getDomProperty("href")));
            assertEquals(name, browser.text(":target"));
            browser.says("h1", "Conditions").picture("manual-condition");
        }
    }

    @Test
    void anAgentThatIsFrozenOrJoiningIsNotLive() throws Exception {
        try (AgentProcess frozen = agent("frozen", 29)) {
            live(29, "#/members");
            frozen.pause();
            phase("away");
            assertFalse(browser.text("#connection").contains("healthy"));
            usable("frozen", "#connection");
            frozen.resume();
            phase("live");
            frozen.kill();
            phase("away");
        }
        try (AgentProcess joining = agent("frozen", 29, "-bootstrap=never", "-retry-join=" + NET + 25)) {
            browser.says("#connection-text", "still joining its cluster. The page shows the state of");
            assertFalse(browser.text("#connection").contains("No answer"), joining.log());
            usable("joining", "#connection");
        }
    }

    @Test
    void theConditionsOfOtherMembersAreAClickAway() throws Exception {
        try (AgentProcess well = agent("well", 30);
                AgentProcess voter = agent("voter", 31, "-join=" + NET + 30, "-voters=voter,gone,lost")) {
            live(30, "#/members");
            row("voter", "alive");
            browser.click("#doctor-submit").says("#doctor-result", "2 members answered");
            assertTrue(browser.text("#doctor-findings").contains("voter reports"), well.log() + voter.log());
            usable("doctor", "#doctor-findings");
        }
    }

    @Test
    void aDampedMemberDoesNotLookDead() throws Exception {
        try (AgentProcess steady = agent("steady", 26, FAST);
                // A lone accuser gets nobody damped.
                AgentProcess witness = agent("witness", 28, FAST, "-join=" + NET + 26);
                AgentProcess flapping = agent("flapping", 27, FAST, "-join=" + NET + 26)) {
            live(26, "#/members");
            for (int flaps = 0; flaps < 12 && !status().equals("damped"); flaps++) {
                row("flapping", "alive");
                flapping.pause();
                row("flapping", "failed");
                flapping.resume();
                Await.until("it answers", Chromium.BOUND, () -> !status().equals("failed"));
            }
            assertEquals("damped", status(), steady.log() + witness.log());
            browser.says("[data-status-filter=damped]", "1").says("[data-status-filter=failed]", "0");
            browser.says("#picture-summary", "1 damped");
            usable("damped", "#picture-note");
            go("#/members/flapping").says("#member-status", "damped: answers");
            assertFalse(browser.find("#force-leave").isEnabled());
        }
    }

    private String status() {
        return String.valueOf(browser.find("tr[data-name=flapping]").getDomAttribute("data-status"));
    }

    private Chromium ask(String members, String tags, String timeout) {
        browser.type("#query-name", "load").type("#query-nodes", members).type("#query-tags", tags);
        return browser.type("#query-timeout", timeout).click("#query-submit:enabled");
    }
}
