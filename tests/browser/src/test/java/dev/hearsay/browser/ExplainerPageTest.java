package dev.hearsay.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The explainer, as {@code hearsay lab --export} writes it, behind any web server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExplainerPageTest {
    private static final List<String> STEPS =
            List.of("center", "few", "rounds", "losses", "membership", "price", "strangers");

    private FileServer server;
    private Chromium browser;

    @BeforeAll
    void open(@TempDir Path folder) throws Exception {
        server = Exported.site(folder);
        browser = Chromium.start("ru");
    }

    @AfterAll
    void close() {
        browser.close();
        server.close();
    }

    @AfterEach
    void nothingWentWrong() {
        browser.calm(false);
        browser.noErrors();
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ru"})
    void allStepsRunWhenTheyComeIntoViewAndEachEndsWithItsTrace(String language) throws IOException {
        browser.size(1280, 900).open(server.page("index.html?lang=" + language));
        assertEquals(language, browser.run("return document.documentElement.lang"));
        for (String step : STEPS) {
            show(step);
            browser.until(
                    step + " runs",
                    state(step) + " === 'running' || " + state(step).substring(7) + " === 'done'");
            browser.until(step + " shows its trace", "return /[0-9a-f]{8}/.test(" + part(step, "hash") + ")");
            String said = String.valueOf(browser.run("return " + part(step, "status")));
            assertEquals(language.equals("ru"), said.codePoints().anyMatch(c -> c >= 'а' && c <= 'я'), said);
            browser.picture("explainer-" + step + "-" + language);
        }
    }

    @Test
    void theReadersLanguageIsTakenAndTheOtherOneIsAClickAway() {
        browser.size(1280, 900).open(server.page("index.html"));
        browser.run("localStorage.clear()");
        browser.open(server.page("index.html"));
        assertEquals("ru", browser.run("return document.documentElement.lang"));
        String title = String.valueOf(browser.run("return document.title"));
        browser.click("[data-language=en]").until("English", "return document.documentElement.lang === 'en'");
        assertNotEquals(title, browser.run("return document.title"));
        browser.open(server.page("index.html"));
        assertEquals("en", browser.run("return document.documentElement.lang"), "it is remembered");
    }

    @Test
    void whereTheFirstNodeCrashesGossipReachesTheOthersAndAServerDoesNot() {
        browser.size(1280, 900).open(server.page("index.html?lang=en"));
        show("center");
        browser.until("some have heard", "return Number(" + figure("center", "informed") + ") > 50");
        browser.click("#center .controls button").until("it is over", state("center") + " === 'done'");
        assertEquals("999", browser.run("return " + figure("center", "informed")));
        browser.until("the server has not told all", "return Number(" + figure("center", "served") + ") < 999");
        browser.until(
                "the lab has both",
                "return /push.*crash.*versus.*broadcast/.test(document.querySelector('#center [data-role=lab]').href)");
    }

    @Test
    void whoOnlyWatchesSeesFailuresSurvived() throws IOException {
        browser.size(1280, 900).open(server.page("index.html?lang=en"));
        show("losses");
        browser.until("it is over", state("losses") + " === 'done'");
        assertEquals("40", browser.run("return " + figure("losses", "down")));
        browser.until("all others have heard", "return " + part("losses", "status") + ".startsWith('All 360')");
        show("membership");
        browser.until("it is over", state("membership") + " === 'done'");
        browser.until("one has failed", "return " + part("membership", "status") + ".includes('failed for all 29')");
        assertEquals("29", browser.run("return " + figure("membership", "alive")));
    }

    @Test
    void aForgerIsCutOutAndTheNextBlockReachesAllOthers() throws IOException {
        browser.size(1280, 900).open(server.page("index.html?lang=en"));
        show("strangers");
        browser.until("the first block spreads", "return Number(" + figure("strangers", "informed") + ") > 1");
        browser.until("the score falls", "return " + figure("strangers", "score") + ".startsWith('−')")
                .picture("explainer-forger");
        browser.until("it is cut out", "return " + figure("strangers", "connected") + " === '0'");
        browser.until("all others have the block", "return " + part("strangers", "status") + ".startsWith('All 29')");
        assertEquals(
                "graylisted: 4 invalid messages on \"blocks\"",
                browser.run("return " + part("strangers", "explanation")));
        Object hash = browser.run("return " + part("strangers", "hash"));
        browser.click("#strangers [data-control=another]")
                .until("another run begins", "return " + part("strangers", "hash") + " !== '" + hash + "'");
    }

    @Test
    void theStatusLineIsOfTheSameMomentAsTheFigures() {
        browser.size(1280, 900).open(server.page("index.html?lang=en"));
        show("few");
        Object apart = browser.runLong("""
                const answer = arguments[0];
                const [status, informed, step] = ["#few-status", "#few [data-figure=informed]", "#few"].map((s) => document.querySelector(s));
                let frames = 0;
                const look = () => {
                  const told = /: (\\d+) of 64/.exec(status.textContent)?.[1];
                  frames += told ? 1 : 0;
                  if (told && told !== informed.textContent) {
                    answer(`${status.textContent} beside ${informed.textContent}`);
                  } else if (step.dataset.state === "done") {
                    answer(frames > 10 ? "" : `only ${frames} frames`);
                  } else {
                    requestAnimationFrame(look);
                  }
                };
                look();
                """);
        assertEquals("", apart);
    }

    @Test
    void aValueIsWrittenAmongThoseThatAreLeft() throws IOException {
        browser.size(1280, 900).open(server.page("index.html?lang=en"));
        show("membership");
        // It crashes by itself: with a click besides, two would be down where the browser is slow.
        browser.until("one is down", "return " + figure("membership", "failing") + " === '29'");
        browser.click("#membership [data-control=write]")
                .until(
                        "it is written",
                        "return " + part("membership", "status") + " === "
                                + "'All 29 members have the value: each reads its own copy.'")
                .picture("explainer-value");
    }

    @Test
    void noStageIsEmptyThatWaitsForItsReader() throws IOException {
        String drawn = """
                const canvas = document.querySelector("#center [data-role=stage]");
                return canvas.width > 50 && canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.some((value) => value > 0)""";
        browser.calm(true).size(1280, 900).open(server.page("index.html?lang=en"));
        browser.until("the first picture", drawn).picture("explainer-calm");
        assertEquals("waiting", browser.run(state("center")));
        assertEquals("Press Start.", browser.run("return " + part("center", "status")));
        browser.calm(false).size(390, 844).open(server.page("index.html?lang=en"));
        browser.until("the first picture on a phone", drawn).picture("explainer-phone");
    }

    @Test
    void aStepFitsIntoTheWindowOfALaptop() {
        browser.size(1280, 800).open(server.page("index.html?lang=en"));
        // Fonts differ a little from machine to machine.
        assertEquals(
                "",
                browser.run("return [...document.querySelectorAll('.step')]"
                        + ".filter((step) => step.offsetHeight > 1.05 * innerHeight).map((step) => step.id).join()"));
    }

    @Test
    void aStepLeadsToTheLabWithTheSameSettings() {
        browser.size(1280, 900).open(server.page("index.html?lang=en"));
        show("few");
        browser.until(
                "the link is made",
                "return document.querySelector('#few [data-role=lab]').href.includes('#protocol=push')");
        browser.click("#few [data-role=lab]")
                .until("the lab is ready", "return document.documentElement.dataset.ready === 'true'");
        assertTrue(browser.address().contains("n=64"), browser.address());
        assertEquals("64", browser.text("#set-n-a"));
    }

    @Test
    void everyDoorLeadsSomewhere() {
        browser.size(1280, 900).open(server.page("index.html?lang=en"));
        Object missing = browser.runLong("""
                const answer = arguments[0];
                Promise.all([...document.querySelectorAll("a[href]")].map((a) => fetch(a.href.replace(/#.*/, "")).then((r) => r.ok ? "" : a.href)))
                  .then((all) => answer(all.join("")));
                """);
        assertEquals("", missing);
    }

    @Test
    void everyFormOfThePageIsUsableForEverybody() throws IOException {
        for (String language : List.of("en", "ru")) {
            boolean dark = language.equals("ru");
            browser.dark(dark).size(1280, 900).open(server.page("index.html?lang=" + language));
            browser.until("it runs", state("center") + " === 'running'")
                    .accessible("the explainer")
                    .fits();
            browser.dark(!dark)
                    .size(360, 740)
                    .accessible("the explainer on a phone")
                    .fits();
            browser.picture("explainer-phone-" + language + (dark ? "-light" : "-dark"));
        }
        browser.dark(false);
    }

    private void show(String step) {
        browser.run("document.querySelector('#" + step
                + " .scene').scrollIntoView({block: 'center', behavior: 'instant'})");
    }

    private static String state(String step) {
        return "return document.querySelector('#" + step + "').dataset.state";
    }

    private static String figure(String step, String name) {
        return "document.querySelector('#" + step + " [data-figure=" + name + "]').textContent";
    }

    private static String part(String step, String role) {
        return "document.querySelector('#" + step + " [data-role=" + role + "]').textContent";
    }
}
