package dev.hearsay.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** The explainer, as {@code hearsay lab --export} writes it, behind any web server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExplainerPageTest {
    private static final List<String> STEPS =
            List.of("few", "center", "rounds", "modes", "losses", "membership", "split");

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
    void allStepsRunWhenTheyComeIntoViewAndSpeakTheLanguage(String language) throws IOException {
        browser.size(1280, 900).open(server.page("index.html?lang=" + language));
        assertEquals(language, browser.run("return document.documentElement.lang"));
        for (String step : STEPS) {
            show(step);
            browser.until(
                    step + " runs",
                    state(step) + " === 'running' || " + state(step).substring(7) + " === 'done'");
            browser.until(
                    step + " has figures", "return /\\d/.test(document.querySelector('#" + step + " dd').textContent)");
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

    @ParameterizedTest
    @CsvSource({"1366, 768, en", "1366, 768, ru", "390, 844, en", "390, 844, ru"})
    void theFirstPictureMovesOnTheFirstScreen(int width, int height, String language) {
        browser.size(width, height).open(server.page("index.html?lang=" + language));
        browser.until("it spreads", "return Number(" + figure("few", "informed") + ") > 1");
        assertEquals(true, browser.run("""
                const [picture, status] = ["#few .sky", "#few .status"].map((part) => document.querySelector(part).getBoundingClientRect());
                return scrollY === 0 && status.bottom <= innerHeight && picture.height >= 300"""));
    }

    @Test
    void aRumorCanBeFollowedMessageByMessage() throws IOException {
        open("few");
        for (int message = 1; message <= 2; message++) {
            browser.click("#few [data-control=follow]")
                    .until("it has arrived", "return " + figure("few", "messages") + " === '" + message + "'")
                    .until("it waits", state("few") + " === 'held'")
                    .says("#few-status", "That is news to");
            assertEquals(String.valueOf(message + 1), read("few", "informed"));
        }
        browser.picture("explainer-follow").click("#few [data-role=start]").says("#few-status", "All 20 have heard");
    }

    @Test
    void gossipBeatsTheServerAndOutlivesItsFirstSender() {
        open("center");
        browser.says("#center-status", "it reached all 1,000 in 1.88\u00a0s, and the server took 10.04\u00a0s");
        browser.click("#center [data-control=crash]").says("#center-status", "Gossip has reached 999 of the 999");
        assertEquals("never", read("center", "longer"));
        assertTrue(Integer.parseInt(read("center", "served")) < 100);
        browser.until(
                "the lab has both",
                "return /push.*crash.*versus.*broadcast/.test(document.querySelector('#center [data-role=lab]').href)");
    }

    @Test
    void aThousandMembersNeedTheRoundsThatTheTextPromises() {
        open("rounds");
        browser.says("#rounds .words", "1, 3, 9, 27").says("#rounds .words", "about ten rounds");
        browser.says("#rounds-status", "All 1,000 have heard after 10.0 rounds");
        browser.says("#rounds [data-role=sequence]", "1 → 3 → 9 → 27");
        browser.click("#rounds [data-control=fanout-1]").says("#rounds [data-role=sequence]", "1 → 2 → 4 → 8");
        browser.click("#rounds [data-control=fanout-2]");
        slide("rounds", "size", "30");
        browser.says("#rounds-status", "All 10,000 have heard");
        browser.says("#rounds .words", "three or four more");
        assertEquals(13.5, Double.parseDouble(read("rounds", "measured")), 0.6);
    }

    @Test
    void pullReachesTheLastTenthSoonerThanPushAndCanBeRewound() throws IOException {
        open("modes");
        browser.says("#modes-status", "The last tenth took push 4.0 rounds, and pull only 0.9.");
        assertTrue(Double.parseDouble(browser.text("#modes [data-role=rounds-both]"))
                < Double.parseDouble(browser.text("#modes [data-role=rounds-pull]")));
        slide("modes", "round", "12");
        browser.says("#modes-status", "Pull is done.").picture("explainer-tail");
        assertNotEquals("0", read("modes", "push"));
    }

    @Test
    void antiEntropyRepairsWhatTheRumorHasMissed() {
        open("losses");
        browser.until("it is over", state("losses") + " === 'done'");
        assertEquals(List.of("17", "0"), List.of(read("losses", "alone"), read("losses", "repaired")));
        slide("losses", "loss", "50");
        browser.until(
                "more are missed", "return Number(/missed (\\d+)/.exec(" + part("losses", "status") + ")?.[1]) > 17");
    }

    @Test
    void aSlowMemberIsClearedAndOnlyADeadOrVerySlowOneIsDeclaredFailed() {
        open("membership");
        browser.says("#membership-status", "Member D objected in time");
        browser.says("#membership-status", "Member L never objected. All 15 others");
        assertEquals("15", read("membership", "failing"));
        browser.click("#membership [data-control=long]").says("#membership-status", "but it has rejoined");
        for (int i = 0; i < 3; i++) {
            browser.click("#membership [data-control=freeze]").says("#membership-status", "answers no ping");
            browser.says("#membership-status", "objected in time");
        }
    }

    @Test
    void theSidesOfASplitDisagreeAndMergeWithoutLosingAnAddition() {
        open("split");
        browser.until(
                "they disagree", "return " + figure("split", "left") + " + " + figure("split", "right") + " === '42'");
        browser.says("#split-status", "All read 5");
        browser.click("#split [data-control=cut]").says("#split-status", "The network is split");
        browser.click("#split [data-control=addright]").says("#split [data-figure=right]", "6");
        assertEquals("5", read("split", "left"));
        browser.click("#split [data-control=cut]").says("#split-status", "All read 6");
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
                  const told = /^(\\d+) of 20/.exec(status.textContent)?.[1];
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
    void noStageIsEmptyThatWaitsForItsReader() throws IOException {
        String drawn = """
                const canvas = document.querySelector("#few [data-role=stage]");
                return canvas.width > 50 && canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.some((value) => value > 0)""";
        browser.calm(true).size(1280, 900).open(server.page("index.html?lang=en"));
        browser.until("the first picture", drawn).picture("explainer-calm");
        assertEquals("waiting", browser.run(state("few")));
        assertEquals("Press Start.", browser.run("return " + part("few", "status")));
        browser.calm(false).size(390, 844).open(server.page("index.html?lang=en"));
        browser.until("the first picture on a phone", drawn).picture("explainer-phone");
    }

    @Test
    void aStepFitsIntoTheWindowOfALaptop() {
        browser.size(1366, 768).open(server.page("index.html?lang=en"));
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
        assertTrue(browser.address().contains("n=20"), browser.address());
        assertEquals("20", browser.text("#set-n-a"));
    }

    @Test
    void eachOfThreeRunsLeadsToTheLabEvenBeforeItsStart() {
        browser.calm(true);
        open("modes");
        browser.until("both pairs have a link", """
                return [...document.querySelectorAll("#modes [data-role=lab]")]
                  .map((link) => link.hash.match(/(?<=protocol=)[a-z-]+/g)).join(" ") === "push,pull pull,push-pull";""");
    }

    @ParameterizedTest
    @CsvSource({"1366, 768, false, en", "390, 844, true, ru"})
    void theTourPlaysByItselfToItsEnd(int width, int height, boolean calm, String language) throws IOException {
        browser.calm(calm).size(width, height).open(server.page("index.html?lang=" + language));
        browser.click("#autoplay").find("#autoplay[data-playing]");
        for (String step : STEPS) {
            browser.until(step + " is over, and its result is in view", """
                    const { top, bottom } = document.querySelector(`#${arguments[0]}-status`).getBoundingClientRect();
                    return document.getElementById(arguments[0]).dataset.state === "done" && top > 0 && bottom < innerHeight""", step);
            browser.picture("tour-" + width + "-" + step);
            browser.until(step + " has its text in view", """
                    const { top, bottom } = document.querySelector(`#${arguments[0]} .words`).getBoundingClientRect();
                    return top > 0 && bottom <= innerHeight""", step);
            browser.picture("tour-" + width + "-" + step + "-text");
        }
        System.out.println("The tour took " + browser.run("return Math.round(performance.now() / 1000)") + " s");
        browser.find("#autoplay:not([data-playing])");
        browser.until(
                "the doors are in view",
                "return document.querySelector('#door-lab').getBoundingClientRect().bottom < innerHeight");
    }

    @Test
    void theTourEndsAlthoughTheReaderHasLeftTheNetworkSplit() {
        open("split");
        browser.click("#split [data-control=cut]").says("#split-status", "The network is split");
        browser.click("#split [data-control=addleft]").click("#autoplay").says("#autoplay", "Stop");
        browser.says("#split-status", "All read 5").says("#autoplay", "Play all");
    }

    @Test
    void theTourGoesOnAlthoughAnotherStepWasStillLoading() {
        browser.calm(true).size(1280, 720).open(server.page("index.html?lang=en"));
        browser.find("#autoplay");
        browser.run("""
                ["#membership [data-control=freeze]", "#few [data-control=follow]", "#autoplay"]
                  .forEach((button) => document.querySelector(button).click())""");
        browser.until("the second step runs", state("center") + " === 'running'");
    }

    @Test
    void twoQuickArrowsGoTwoStepsAndAnUnknownLanguageIsIgnored() {
        browser.size(1280, 800).open(server.page("index.html?lang=constructor"));
        browser.find("[data-dot=few][aria-current]");
        browser.find("body").sendKeys(Keys.ARROW_RIGHT, Keys.ARROW_RIGHT);
        browser.find("[data-dot=rounds][aria-current]");
    }

    @Test
    void theReaderTakesTheTourBack() {
        open("few");
        browser.click("#autoplay").says("#autoplay", "Stop").click("#autoplay").says("#autoplay", "Play all");
        browser.click("#autoplay").says("#autoplay", "Stop");
        browser.click("#few [data-control=follow]").says("#autoplay", "Play all");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ru"})
    void onAPhoneEachStepShowsItsControlsWithItsPicture(String language) throws IOException {
        browser.calm(true).size(390, 844).open(server.page("index.html?lang=" + language));
        List<Object> below = new ArrayList<>();
        for (String step : STEPS) {
            below.addAll((List<?>) browser.run("""
                    const step = document.getElementById(arguments[0]);
                    (step.id === "few" ? document.body : step).scrollIntoView();
                    return [...step.querySelectorAll("button, input")].filter((e) => e.getBoundingClientRect().bottom > innerHeight)
                      .map((e) => `${step.id}: ${e.dataset.control} ends at ${e.getBoundingClientRect().bottom}`)""", step));
            browser.fits().picture("tour-phone-" + language + "-" + step);
        }
        assertEquals(List.of(), below);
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
            browser.until("it runs", state("few") + " === 'running'")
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

    private void open(String step) {
        browser.size(1366, 768).open(server.page("index.html?lang=en"));
        show(step);
    }

    private void slide(String step, String control, String position) {
        browser.run(
                "const slider = document.querySelector(arguments[0]); slider.value = arguments[1]; slider.dispatchEvent(new Event('input'))",
                "#" + step + " [data-control=" + control + "]",
                position);
    }

    private String read(String step, String name) {
        return String.valueOf(browser.run("return " + figure(step, name)));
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
