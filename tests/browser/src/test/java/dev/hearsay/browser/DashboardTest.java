package dev.hearsay.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import dev.hearsay.agent.rpc.LeaseClient;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.learning.Tensors;
import dev.hearsay.net.Await;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.openqa.selenium.Keys;

/** The dashboard of real agents, in processes of their own. */
@EnabledOnOs(OS.LINUX)
class DashboardTest extends DashboardFixture {
    private static final String TOKEN = "a-token-of-this-test";
    /** If any of it is run, the page's title changes. */
    private static final String HOSTILE =
            "<img src=x onerror=document.title='owned'><script>document.title='owned'</script>";

    private AgentProcess first;
    private AgentProcess second;

    @BeforeAll
    void start() throws IOException {
        first = agent("orders-1", 1, "-tag", "zone=a", "-event-handler=query:load=echo 7");
        second = agent(
                "orders-2", 2, "-tag", "zone=b", "-mcp=on", "-join=" + NET + 1, "-event-handler=query:load=echo 9");
    }

    @AfterAll
    void end() {
        second.close();
        first.close();
    }

    @Test
    void aMemberThatIsKilledIsSeenToFailAndToComeBackWithoutReloading() throws Exception {
        live(1, "#/members");
        try (AgentProcess third = agent("orders-3", 3, "-join=" + NET + 1)) {
            row("orders-3", "alive");
            third.kill();
            row("orders-3", "failed");
            browser.until(
                    "who failed comes first",
                    "return document.querySelector('#members-table tbody tr').dataset.name === 'orders-3'");
        }
        browser.picture("dashboard-failed");
        try (AgentProcess again = agent("orders-3", 3, "-join=" + NET + 1)) {
            row("orders-3", "alive");
            browser.click("tr[data-name=orders-3] a")
                    .says("#member-history", "failed")
                    .says("#member-history", "is back after a restart");
            browser.accessible("a member's page").picture("dashboard-member");
            again.leave();
            browser.says("#member-status", "left");
        }
    }

    @Test
    void anAgentThatStopsWithoutLeavingIsSaidToComeBack() throws Exception {
        try (AgentProcess restarting = agent("orders-5", 5, "-join=" + NET + 1)) {
            live(1, "#/members/orders-5");
            browser.says("#member-history", "orders-5 joined");
            restarting.signal("TERM");
            browser.says("#member-history", "orders-5 has stopped and will be back");
        }
        try (AgentProcess back = agent("orders-5", 5, "-join=" + NET + 1)) {
            browser.says("#member-history", "orders-5 is back after a restart");
            assertFalse(browser.text("#member-history").contains("tags"), back.log());
            send(5, "PATCH", "/v1/agent/tags", "{\"set\":{\"zone\":\"c\"}}");
            browser.says("#member-history", "orders-5 changed its tags");
            usable("history", "#member-history");
            go("#/events").type("#events-filter", "orders-5 is back").says("#events-note", "Showing 1 of");
        }
    }

    @Test
    void anEventThatIsPublishedHereIsInTheStreamAtOnce() {
        live(1, "#/events");
        browser.type("#event-name", "deploy").type("#event-payload", "v2").click("#event-submit");
        browser.says("#events", "deploy").says("#events", "v2");
        browser.type("#events-filter", "event v2").says("#events-note", "Showing 1 of");
        browser.click("#event-submit").accessible("the page of events");
    }

    @Test
    void aPageThatIsOpenedLateHasTheRecentEventsAndItsMapShowsPackets() throws Exception {
        send(1, "POST", "/v1/events", "{\"name\":\"before-the-page\"}");
        live(1, "#/events");
        browser.says("#events", "before-the-page").says("#events", "orders-2 joined");
        browser.run("location.hash = '#/members'");
        browser.until("packets fly", "return document.querySelector('#picture').dataset.packets > 3");
        browser.until("they are drawn", """
                const above = document.querySelector("#picture canvas:last-child");
                return above.getContext("2d").getImageData(0, 0, above.width, above.height).data.some((value) => value > 0)""");
    }

    @Test
    void goingToSharedStateAndBackLosesNothing() throws Exception {
        live(1, "#/state");
        browser.find("#collections section");
        for (String key : List.of("first", "second")) {
            browser.run("location.hash = '#/members'");
            browser.find("#latest");
            browser.run("location.hash = '#/state/map/journeys'");
            send(2, "PUT", "/v1/state/maps/journeys/" + key, "{\"value\":\"x\"}");
            browser.says("#entries", key);
        }
        browser.run("location.hash = '#/events'");
        browser.click("#events-kind-state").says("#events", "journeys");
        assertFalse(browser.text("#events").contains("missing"), browser.text("#events"));
        browser.run("location.hash = '#/members'");
        assertFalse(browser.text("#latest").contains("missing"), browser.text("#latest"));
    }

    @Test
    void anEmptyFormIsNotSent() {
        live(1, "#/events");
        browser.click("#event-submit").says("#event-result", "name: must not be empty");
        browser.run("location.hash = '#/query'");
        browser.click("#query-submit").says("#query-problem", "name: must not be empty");
        browser.run("location.hash = '#/state/set/colours'");
        browser.click("#write-submit").says("#write-result", "element: must not be empty");
        browser.run("location.hash = '#/events'");
        assertFalse(browser.text("#events").contains("(empty)"), browser.text("#events"));
    }

    @Test
    void whoeverGoesThroughThePagesWithTheKeyboardLeavesNoFrameBehind() {
        live(1, "#/members");
        browser.find("#nav a[data-page=events]").sendKeys(Keys.ENTER);
        browser.until("the content has the focus", "return document.activeElement.id === 'main'");
        assertEquals(true, browser.run("return document.activeElement.matches(':focus-visible')"));
        assertEquals("none", browser.run("return getComputedStyle(document.activeElement).outlineStyle"));
    }

    @Test
    void answersToAQueryArriveOneByOneAndTheQueryEnds() {
        live(1, "#/query");
        browser.type("#query-name", "load").type("#query-timeout", "50s").click("#query-submit");
        browser.says("#query-answers", "orders-1")
                .says("#query-answers", "orders-2")
                .says("#query-answers", "9");
        browser.accessible("the page of queries");
    }

    @Test
    void sharedStateIsWrittenHereAndWhatOthersWriteIsSeen() throws Exception {
        live(1, "#/state");
        browser.run(
                "const t = document.querySelector('#open-type'); t.value = 'map'; t.dispatchEvent(new Event('change', {bubbles: true}))");
        browser.type("#open-name", "flags").click("#open-form button");
        browser.type("#write-key", "dark-mode").type("#write-value", "on").click("#write-submit");
        browser.says("#entries", "dark-mode");
        Await.until(
                "the other agent has it",
                Chromium.BOUND,
                () -> get(2, "/v1/state/maps/flags/dark-mode").contains("\"on\""));
        send(2, "PUT", "/v1/state/maps/flags/beta", "{\"value\":\"off\"}");
        browser.says("#entries", "beta").accessible("the page of shared state").picture("dashboard-state");
        browser.type("#write-key", "x")
                .type("#write-ttl", "soon")
                .click("#write-submit")
                .says("#write-form", "ttl: ");
    }

    @Test
    void aServiceOfAnotherMemberAppearsShowsWhyItIsCriticalAndGoes() throws Exception {
        live(1, "#/services");
        browser.find("#services-empty");
        send(2, "POST", "/v1/agent/services", "{\"name\":\"cache\",\"port\":6379}");
        send(2, "POST", "/v1/agent/services", "{\"name\":\"web\",\"check\":{\"ttl\":\"1h\",\"status\":\"passing\"}}");
        browser.says("#instances", "cache").click("[data-id=web] button").says("[data-id=web]", "Weight");

        send(2, "PUT", "/v1/agent/checks/service:web", "{\"status\":\"critical\",\"output\":\"" + HOSTILE + "\"}");
        browser.says("#instances > :first-child", HOSTILE).says("#services > :first-child", "web down");
        assertEquals(true, browser.run("return document.activeElement.matches('[data-id=web] [aria-expanded=true]')"));
        browser.accessible("services").picture("dashboard-services");
        browser.dark(true)
                .size(360, 740)
                .accessible("services, on a phone, dark")
                .fits();
        browser.dark(false).size(1280, 900);

        browser.type("#services-filter", "6379").says("#instances-range", "1 that match, of 2");
        browser.click("#services a").says("#instances-title", "Instances of cache");
        send(2, "DELETE", "/v1/agent/services/cache", "");
        browser.says("#instances-none", "No member offers this service");
        browser.run("location.hash = '#/members/orders-2'");
        browser.says("#member-services", "web critical");
        send(2, "DELETE", "/v1/agent/services/web", "");
    }

    @Test
    void aLinkFromAMembersPageShowsItsServiceDespiteAnEarlierFilter() throws Exception {
        send(1, "POST", "/v1/agent/services", "{\"name\":\"linked\"}");
        live(1, "#/services");
        browser.type("#services-filter", "passing").says("#instances", "linked");
        browser.type("#services-filter", "nothing").says("#instances-none", "No instance matches");
        go("#/members/orders-1").click("#member-services a").says("#instances", "linked");
        send(1, "DELETE", "/v1/agent/services/linked", "");
    }

    @Test
    void theRingShowsWhatMovesToAMemberThatBeginsToTakePart() throws Exception {
        send(1, "PUT", "/v1/agent/tags", "{\"tags\":{\"zone\":\"a\",\"ring\":\"yes\"}}");
        live(1, "#/partitions/among/ring=yes/count/64/load/1");
        browser.says("#shares", "100.0%")
                .type("#partitions-key", "cart")
                .says("#partitions-owners", "belongs to orders-1");

        send(2, "PUT", "/v1/agent/tags", "{\"tags\":{\"zone\":\"b\",\"ring\":\"yes\"}}");
        browser.says("#moves", "32 partitions moved: orders-2 added").says("#shares [data-key=orders-2]", "+32");
        assertEquals(true, browser.run("""
                const style = (selector) => getComputedStyle(document.querySelector(selector));
                const colour = (name) => style(`[data-key=${name}] .owner-dot`).backgroundColor;
                return style('#ring .moved').fill === colour('orders-2') && style('#ring .former').fill === colour('orders-1');
                """));
        browser.accessible("partitions").fits().picture("dashboard-partitions");
        browser.dark(true)
                .size(360, 740)
                .accessible("partitions, on a phone, dark")
                .fits();
        browser.picture("dashboard-partitions-phone-dark").dark(false);

        browser.type("#partitions-replicas", "0").click("#partitions-submit").says("#partitions-problem", "replicas: ");
        browser.type("#partitions-replicas", "3")
                .type("#partitions-load", "")
                .click("#partitions-submit")
                .says("#partitions-problem", "load: ");
        browser.type("#partitions-load", "none").click("#partitions-submit").says("#partitions-note", "replicas is 3");
    }

    @Test
    void leasesShowTheirHoldersAndWhyThereIsNone() throws Exception {
        String voters = "-voters=billing-1,billing-2,billing-3";
        List<RpcClient> clients = new ArrayList<>();
        try (AgentProcess one = agent("billing-1", 5, voters);
                AgentProcess two = agent("billing-2", 6, voters, "-join=" + NET + 5)) {
            live(5, "#/leases");
            browser.says("#voters [data-key=billing-2]", "ready").says("#voters [data-key=billing-3]", "unreachable");
            for (String name : List.of("billing", "src/main/", HOSTILE)) {
                RpcClient client = RpcClient.connect((clients.isEmpty() ? two : one).rpcAddress(), "");
                LeaseClient lock = new LeaseClient(client);
                lock.acquire(name, !clients.isEmpty(), false);
                clients.add(client);
                new Thread(() -> pollUntilClosed(lock)).start();
            }
            browser.says("#held-leases", "billing-2")
                    .says("#claims", "src/main/")
                    .says("#claims", "<img");
            browser.accessible("leases").fits().picture("dashboard-leases");
            browser.type("#leases-search", "src").says("#page-leases", "None matches");

            two.kill();
            browser.says("#leases-note", "a lease needs 2 of 3 voters, and 1 can vote");
            browser.dark(true)
                    .size(360, 740)
                    .accessible("leases, on a phone, dark")
                    .fits();
            browser.picture("dashboard-leases-phone-dark").dark(false);
        } finally {
            clients.forEach(RpcClient::close);
        }
    }

    private static void pollUntilClosed(LeaseClient lock) {
        try {
            while (lock.poll().state() != LeaseClient.State.LOST) {
                // The agent holds a name for as long as its client polls.
            }
        } catch (IOException | RpcException closed) {
            // The test is over.
        }
    }

    @Test
    void modelsShowTheirScoresAndWhoHasJudgedWhom() throws Exception {
        live(1, "#/models");
        browser.says("#page-models", "No models");
        byte[] model = Tensors.builder().put("w", new float[2], 2).build().toBytes();
        for (int epoch = 1; epoch <= 3; epoch++) {
            for (int host = 1; host <= 2; host++) {
                client.send(
                        HttpRequest.newBuilder(page(host).resolve("/v1/models/m/average?samples=100"))
                                .POST(HttpRequest.BodyPublishers.ofByteArray(model))
                                .build(),
                        HttpResponse.BodyHandlers.discarding());
                send(host, "POST", "/v1/models/m/scores", "{\"metric\":\"<b>f1\",\"value\":0." + epoch + host + "}");
            }
        }
        send(2, "POST", "/v1/models/m/scores", "{\"member\":\"orders-1\",\"metric\":\"<b>f1\",\"value\":0.11}");
        browser.says("#model-judges [data-key=orders-2]", "0.11")
                .says("#model-members [data-key=orders-1]", "0.21")
                .says("#model-metric", "<b>f1");
        assertEquals(2, browser.all("#curves path.series").size());
        browser.accessible("models").fits().picture("dashboard-models");
        browser.dark(true).size(360, 740).accessible("models, on a phone, dark").fits();
        browser.picture("dashboard-models-phone-dark").dark(false);
        send(1, "DELETE", "/v1/models/m", "");
        send(2, "DELETE", "/v1/models/m", "");
        browser.says("#page-models", "No models");
    }

    @Test
    void whenTheAgentIsGoneThePageSaysSoAndWhenItIsBackThePageIsTrueAgain() throws Exception {
        AgentProcess third = agent("orders-4", 4, "-join=" + NET + 1);
        try {
            live(4, "#/members");
            row("orders-1", "alive");
            third.kill();
            phase("away");
            browser.accessible("a dashboard without its agent").picture("dashboard-away");
        } finally {
            third.close();
        }
        try (AgentProcess again = agent("orders-4", 4, "-join=" + NET + 1, "-tag", "run=second")) {
            phase("live");
            browser.says("tr[data-name=orders-4]", "run=second");
            assertFalse(again.members().isEmpty());
        }
    }

    @Test
    void whateverMembersCallThemselvesIsShownAndNeverRun() throws Exception {
        live(1, "#/members");
        try (AgentProcess hostile =
                agent(HOSTILE, 5, "-join=" + NET + 1, "-tag", "zone=" + HOSTILE, "-tag", "\u202Eeman=\u0007")) {
            browser.says("#members-table", HOSTILE);
            browser.click("tr[data-status=alive] a[href*=img]")
                    .says("#page-member", HOSTILE)
                    .picture("dashboard-hostile");
            browser.run("location.hash = '#/events'");
            send(5, "POST", "/v1/events", "{\"name\":\"" + HOSTILE + "\",\"payload\":\"" + HOSTILE + "\"}");
            browser.says("#events", HOSTILE);
            send(
                    5,
                    "PUT",
                    "/v1/state/maps/" + encoded(HOSTILE) + "/" + encoded(HOSTILE),
                    "{\"value\":\"" + HOSTILE + "\"}");
            browser.run("location.hash = '#/state'");
            browser.says("#collections", HOSTILE.substring(0, 35));
            browser.run(
                    "[...document.querySelectorAll('#collections a, #collections button')].find(e => e.textContent.includes('img')).click()");
            browser.says("#entries", HOSTILE);
            assertEquals(0L, browser.run("return document.querySelectorAll('main img, main script').length"));
            assertFalse(String.valueOf(browser.run("return document.title")).equals("owned"));
            hostile.leave();
        }
    }

    @Test
    void withATokenThePageAsksForItAndKeepsItOutOfAddresses() throws Exception {
        try (AgentProcess guarded = AgentProcess.startHearsayGuarded(
                "orders-6", NET + 6, TOKEN, "-http-addr=" + NET + "6:7474", "-http-token=" + TOKEN)) {
            browser.open(page(6));
            phase("denied");
            browser.accessible("the form for the token");
            browser.find("#token-input").sendKeys(Keys.ESCAPE, Keys.ESCAPE);
            browser.type("#token-input", "another-token-than-it")
                    .click("#token-submit")
                    .says("#token-problem", "refused");
            browser.type("#token-input", TOKEN).click("#token-submit");
            phase("live");
            row("orders-6", "alive");
            assertFalse(browser.address().contains(TOKEN));
            assertEquals(true, browser.run("return !JSON.stringify(localStorage).includes(arguments[0])", TOKEN));
            assertEquals(1, guarded.members().size());
        }
    }

    @Test
    void anotherPageCannotCommandTheAgent() throws Exception {
        HttpRequest request = HttpRequest.newBuilder(page(1).resolve("/v1/events"))
                .header("Origin", "http://evil.example")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"name\":\"x\"}"))
                .build();
        assertEquals(
                403, client.send(request, HttpResponse.BodyHandlers.ofString()).statusCode());
        // A page of the second agent is of another origin for the first.
        live(2, "#/members");
        Object answer = browser.runLong("""
                const [url, answer] = arguments;
                fetch(url, { method: "POST", headers: { "Content-Type": "application/json" }, body: '{"name":"x"}' })
                  .then((r) => answer("status " + r.status), (e) => answer("refused"));
                """, page(1).resolve("/v1/events").toString());
        assertEquals("refused", answer);
        assertTrue(
                browser.errors("").stream().anyMatch(e -> e.contains("Content Security Policy")),
                "by the page's policy");
    }

    @Test
    void theTaskBoardShowsWhoDoesWhatAndTakesANewTask() throws Exception {
        live(1, "#/tasks");
        browser.says("#assistants", "None is here");
        String first = add("Design the schema", "");
        String second = add("Write the migrations, and try them on a copy of the production data", first);
        add(HOSTILE, "");
        add("Release", second);
        browser.type("#task-title", "Wrong").type("#task-after", "nope").click("#task-form button");
        browser.says("#task-result", "no task 'nope'");

        tool("release", "{\"task\":\"" + first + "\",\"result\":\"See db/schema.sql\"}");
        tool("claim", "{\"task\":\"" + second + "\",\"paths\":[\"db/migrations\"]}");
        tool("status", "{\"doing\":\"splitting the orders table\"}");
        browser.says("#assistants", "splitting the orders table").says("#assistants", "db/migrations");
        browser.says("#tasks-working", "held by orders-2").says("#tasks-ready", HOSTILE);
        browser.says("#tasks-blocked", "after " + second).click("#tasks-done button");
        browser.says("#tasks-done", "See db/schema.sql");
        steerTheBoard(second);
        browser.accessible("tasks").fits().picture("dashboard-tasks");
        browser.dark(true).size(360, 740).accessible("tasks, on a phone, dark").fits();
        browser.picture("dashboard-tasks-phone-dark").run("scrollTo(0, document.body.scrollHeight)");
        browser.picture("dashboard-tasks-notes-phone-dark").dark(false);
    }

    private void steerTheBoard(String held) throws IOException, InterruptedException {
        String row = "[data-key=" + held + "] ";
        browser.click(row + "button").click(row + "[data-action=edit]").type("#change-title", "Write the migrations");
        browser.accessible("a task's form").picture("dashboard-tasks-edit");
        submit().says("#board-messages", "was edited");
        for (String step : List.of("take_back ready", "cancel cancelled", "reopen ready", "fail failed")) {
            String[] actionAndStage = step.split(" ", 2);
            browser.click(row + "[data-action=" + actionAndStage[0] + "]").type("#change-text", "The plan has changed");
            submit().says("#tasks-" + actionAndStage[1], "Write the migrations");
        }
        browser.type("#message-text", "Nobody push to main").click("#message-form button");
        browser.says("#message-result", "Sent to orders-2").says("#board-messages", "Nobody push to main");
        browser.click("#note-add").type("#change-key", "plan").type("#change-text", HOSTILE);
        tool("note_write", "{\"key\":\"plan\",\"text\":\"Keep the old column\"}");
        submit().says("#board-notes", "2 concurrent versions").click("#board-notes button");
        browser.says("#board-notes", HOSTILE).says("#board-notes", "Keep the old column");
        browser.type("#tasks-search", "migrations").says("#page-tasks", "None matches");
        browser.until("only the match is listed", "return document.querySelectorAll('.stages li').length === 1");
        browser.type("#tasks-search", " ").says("#tasks-ready", HOSTILE);
    }

    private Chromium submit() {
        browser.click("#change-form .primary")
                .until("the dialog closes", "return !document.querySelector('.board-dialog')");
        return browser;
    }

    private String add(String title, String after) {
        browser.run("document.querySelector('#task-result').textContent = ''");
        browser.type("#task-title", title).type("#task-after", after).click("#task-form button");
        return browser.says("#task-result", "Added").text("#task-result").replaceAll("Added |\\.", "");
    }

    private void tool(String name, String arguments) throws IOException, InterruptedException {
        String params = "{\"name\":\"" + name + "\",\"arguments\":" + arguments + "}";
        send(2, "POST", "/mcp", "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"tools/call\",\"params\":" + params + "}");
    }

    @Test
    void everyFormOfThePageIsUsableForEverybody() throws IOException {
        for (String page : List.of("members", "services", "events", "query", "state", "figures")) {
            live(1, "#/" + page);
            browser.find("#page-" + page);
            browser.accessible(page).fits().picture("dashboard-" + page);
            browser.dark(true)
                    .size(360, 740)
                    .accessible(page + ", on a phone, dark")
                    .fits();
            browser.picture("dashboard-" + page + "-phone-dark").dark(false);
        }
    }
}
