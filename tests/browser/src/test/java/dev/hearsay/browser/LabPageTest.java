package dev.hearsay.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.scenario.ScenarioFile;
import dev.hearsay.lab.Lab;
import dev.hearsay.lab.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.support.ui.Select;

/** The lab, as {@code hearsay lab --export} writes it, behind any web server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LabPageTest {
    private static final String OVER = "return document.querySelector('#play').textContent === 'Play'";
    private static final String ALL_HEARD =
            "return document.querySelector('#status').textContent.includes('1,000 of 1,000')";

    private FileServer server;
    private Chromium browser;

    @BeforeAll
    void open(@TempDir Path folder) throws Exception {
        server = Exported.site(folder);
        browser = Chromium.start();
    }

    @AfterAll
    void close() {
        browser.close();
        server.close();
    }

    @AfterEach
    void nothingWentWrong() {
        browser.size(1280, 900).noErrors();
    }

    @ParameterizedTest
    @ValueSource(strings = {"push", "pull", "push-pull", "push-then-pull", "swim", "broadcast"})
    void theSameSeedGivesTheSameTraceHashInABrowserAsOnAJvm(String protocol) {
        String settings = "{\"protocol\":\"" + protocol + "\",\"n\":60,\"loss\":10,\"seed\":8}";
        String crash = "{\"at\":700,\"do\":\"crash\",\"nodes\":[3,4]}";
        Run run = Lab.create(settings);
        run.act(crash);
        run.advance(6000, 1 << 19);

        ready("");
        Object hash = browser.runLong("""
                const [settings, action, answer] = arguments;
                (async () => {
                  const { Engine } = await import(new URL("common/engine.js", location.href));
                  const engine = await Engine.start();
                  const run = await engine.create(JSON.parse(settings));
                  await run.act(JSON.parse(action));
                  let reached;
                  do {
                    reached = await run.advance(6000);
                  } while (reached.now < 6000);
                  answer(await run.hash());
                  engine.close();
                })().catch((e) => answer(String(e)));
                """, settings, crash);
        assertEquals(run.hash(), hash);
    }

    @Test
    void aRumorReachesAllAndTimeCanBeTurnedBack() throws IOException {
        ready("#protocol=push&n=1000&fanout=3&interval=200&latency=50&seed=5");
        speedUp();
        browser.click("#play").until("all have heard", ALL_HEARD).until("it is over", OVER);
        String hash = figure("hash");
        browser.picture("lab-push").click("#rewind").says("#status", "1 of 1,000");
        browser.click("#play").until("all have heard once more", ALL_HEARD).until("it is over", OVER);
        assertEquals(hash, figure("hash"));
    }

    @Test
    void aCrashInThePastMakesAForkAndIsInTheLinkThatOthersOpen() {
        ready("#protocol=swim&n=20&interval=500&latency=20&seed=3");
        browser.click("#step").click("#step");
        browser.type("#node-number", "7").click("#node-crash");
        browser.until("the link has it", "return location.hash.includes(':crash:7')");
        browser.click("#play").says("#status", "suspect");
        String link = browser.address().substring(browser.address().indexOf('#'));
        assertTrue(link.contains("protocol=swim") && link.contains("n=20") && link.contains("seed=3"), link);
        browser.open(server.page("docs/modules/simulator.html"));
        ready(link);
        browser.says("#actions", "crash");
    }

    @Test
    void backUndoesTheLastChangeAndStaysInTheLab() {
        ready("#protocol=swim&n=20&interval=500&latency=20&seed=3");
        browser.click("#step").click("#step").type("#node-number", "7").click("#node-crash");
        browser.until("the link has it", "return location.hash.includes(':crash:7')");
        browser.type("#set-n-a", "30\n").until("the link has it", "return location.hash.includes('n=30')");
        browser.run("history.back()");
        browser.until("the setting is undone", "return document.querySelector('#set-n-a').value === '20'")
                .says("#actions", "crash 7");
        browser.run("history.back()");
        browser.says("#actions", "none");
        browser.run("history.forward()");
        browser.says("#actions", "crash 7");
        assertTrue(browser.address().contains("/lab.html#"), browser.address());
    }

    @Test
    void legendAndFaultsAreSeenWithoutScrolling() throws IOException {
        for (String example : new String[] {"push", "crash", "server"}) {
            browser.size(1280, 800);
            ready("");
            browser.click("#example-" + example)
                    .until("it has begun", "return document.querySelector('#clock').textContent !== '0 ms'");
            browser.picture("lab-fold-" + example);
            assertEquals("", browser.run("""
                    scrollTo(0, 0);
                    return [...document.querySelectorAll("#legend, #faults button, #play, #status")]
                      .filter((e) => e.getClientRects().length > 0 && e.getBoundingClientRect().bottom > innerHeight)
                      .map((e) => `${e.id} ends at ${e.getBoundingClientRect().bottom}`).join(", ")"""), example);
        }
        browser.size(1280, 900);
    }

    @Test
    void onALaptopTheStageIsLargeAndNoChoiceIsCutOff() throws IOException {
        browser.size(1366, 768);
        for (String example : new String[] {"push", "crash", "server"}) {
            ready("");
            browser.click("#example-" + example)
                    .until("it has begun", "return document.querySelector('#clock').textContent !== '0 ms'")
                    .fits()
                    .picture("lab-laptop-" + example);
            long height = (Long) browser.run("return document.querySelector('.picture').clientHeight");
            assertTrue(height >= (example.equals("server") ? 290 : 400), example + ": " + height + " px");
            assertEquals("", browser.run("""
                    const isCut = (select) => {
                      const given = select.offsetWidth;
                      select.style.width = select.style.maxWidth = "max-content";
                      const needed = select.offsetWidth;
                      select.style.width = select.style.maxWidth = "";
                      return needed > given;
                    };
                    return [...document.querySelectorAll("#settings select")].filter(isCut).map((e) => e.id).join()"""));
        }
        browser.size(1280, 900);
    }

    @ParameterizedTest
    @ValueSource(strings = {"detectors", "counter"})
    void theTourLeadsToAViewThatShowsProgressAndSpeaksRussian(String view) throws IOException {
        browser.size(1366, 768).open(server.page("tour.html?lang=ru"));
        browser.run("document.querySelector('#doors').scrollIntoView({behavior: 'instant'})");
        browser.picture("doors-ru").click(".door[href='" + view + ".html']");
        String idle = "return document.querySelector('#working')?.hidden === true";
        browser.until("it has computed", idle).accessible("in Russian").fits().picture(view + "-ru");
        assertEquals("", browser.run("""
                return document.querySelector("main").innerText.replace(/SWIM|CRDT|Seed/g, "").match(/[A-Za-z]+/g)?.join() ?? "";"""));
        assertEquals(true, browser.runLong("""
                addEventListener("hashchange", () => arguments[0](document.querySelector("#working progress").offsetWidth > 0));
                location.hash = "seed=2";"""));
        browser.picture(view + "-working").until("it has computed again", idle);
        browser.size(375, 1500).fits().picture(view + "-ru-phone").size(1280, 900);
        browser.click("[data-language=en]").says("h1", view.equals("counter") ? "A counter" : "Three failure");
        assertTrue(browser.address().endsWith("#seed=2"), browser.address());
    }

    @Test
    void aLinkWithNonsenseOpensTheLabAndSaysWhatIsWrongWithIt() throws IOException {
        ready("#protocol=gossip&n=banana&fanout=99&colour=red&do=5:crash:900,x:y:z&seed=1");
        String said = browser.text("#messages");
        for (String wrong : new String[] {"gossip", "banana", "99", "colour", "900"}) {
            assertTrue(said.contains(wrong), said);
        }
        browser.accessible("a lab with problems").picture("lab-nonsense");
        browser.click("#play")
                .until("it runs all the same", "return document.querySelector('#clock').textContent !== '0 ms'");
    }

    @Test
    void aSettingOutOfItsRangeIsRefusedWithTheRule() {
        ready("");
        browser.type("#set-n-a", "1000000000\n").says("#set-n-problem", "1000000000");
        assertEquals("true", browser.run("return document.querySelector('#set-n-a').getAttribute('aria-invalid')"));
    }

    @Test
    void aPartitionThatHealsByTheKeyboard() {
        ready("#protocol=swim&n=12&interval=300&latency=10&seed=4");
        browser.type("#share", "50").click("#cut-share").says("#actions", "cut off");
        browser.click("#play").says("#status", "failed");
        browser.click("#heal").says("#actions", "heal");
    }

    @Test
    void theScenarioFileIsOneThatTheCommandLineReads() throws Exception {
        ready("#protocol=swim&n=30&interval=1000&latency=20&do=3000:crash:17,9000:restart:17");
        browser.click("#open-scenario")
                .until("it is there", "return document.querySelector('#scenario-text').value.length > 50");
        String yaml = browser.text("#scenario-text");
        Scenario scenario = ScenarioFile.read("lab.yaml", yaml);
        assertEquals(30, scenario.members().count());
        browser.accessible("the dialog").click("#scenario [type=submit]");
    }

    @Test
    void gossipBesideACentralServer() throws IOException {
        ready("");
        browser.click("#example-server")
                .until("two pictures", "return document.querySelectorAll('figure[data-side]').length === 2");
        browser.until("both run", "return document.querySelector('#clock').textContent !== '0 ms'")
                .picture("lab-compare");
    }

    @Test
    void everyFormOfThePageIsUsableForEverybody() throws IOException {
        for (boolean dark : new boolean[] {false, true}) {
            ready("#protocol=push&n=100&fanout=3");
            browser.dark(dark)
                    .click("#step")
                    .click("#step")
                    .size(1280, 900)
                    .accessible("the lab")
                    .fits();
            browser.picture("lab-" + (dark ? "dark" : "light"));
            browser.size(360, 740)
                    .accessible("the lab on a phone")
                    .fits()
                    .picture("lab-phone-" + (dark ? "dark" : "light"));
            browser.size(1280, 900);
        }
        browser.dark(false);
    }

    @Test
    void keysDoWhatTheHelpSays() {
        ready("#protocol=push&n=50");
        browser.find("body").sendKeys("?");
        browser.find("#help").sendKeys(org.openqa.selenium.Keys.ESCAPE);
        browser.find("body").sendKeys(org.openqa.selenium.Keys.ARROW_RIGHT);
        browser.until("a step", "return document.querySelector('#clock').textContent !== '0 ms'");
        String at = browser.text("#clock");
        browser.find("body").sendKeys(org.openqa.selenium.Keys.HOME);
        browser.says("#clock", "0 ms");
        assertNotEquals("0 ms", at);
        assertFalse(at.isEmpty());
    }

    @Test
    void theDetectorsRunSideBySideAndFollowTheirSettings() throws IOException {
        ready("");
        browser.size(1280, 1000).click("a[href='detectors.html']").says("#phi-result", "All know of the crash");
        browser.find("#phi-curve path.c0");
        browser.accessible("the detectors").fits().picture("detectors");
        browser.size(360, 2200).fits().picture("detectors-phone").size(1280, 900);
        browser.type("[name=jitter]", "9999\t").says("#problem", "from 0 to 5000");
        assertEquals(true, browser.runLong("""
                const answer = arguments[0];
                const problem = document.querySelector("#problem");
                const post = Worker.prototype.postMessage;
                Worker.prototype.postMessage = function (message) {
                  Worker.prototype.postMessage = post;
                  this.addEventListener("message", () => setTimeout(() => answer(!problem.hidden)), { once: true });
                  location.hash = "jitter=700&timeout=50";
                  post.call(this, message);
                };
                location.hash = "jitter=700";"""), "the result of earlier settings leaves the error alone");
        browser.open(server.page("detectors.html#jitter=0&timeout=9000"))
                .says("#timeout-result", "False suspicions: 0.");
    }

    @Test
    void aCounterDivergesInASplitAndMerges() throws IOException {
        ready("");
        browser.size(1280, 800)
                .click("a[href='counter.html']")
                .says("#counter-result", "the sides read 310 and 190")
                .says("#counter-result", "all read 400");
        browser.accessible("the counter").fits().picture("counter");
        browser.size(360, 1100).fits().picture("counter-phone").size(1280, 900);
        browser.type("[name=seconds]", "60\t").says("#counter-result", "all read 700");
    }

    @Test
    void gossipAndAServerTakeTheTimesInTheReadme() throws IOException {
        String row = Files.readAllLines(Path.of("../../README.md")).stream()
                .filter(line -> line.contains("*Gossip versus a server*"))
                .findFirst()
                .orElseThrow();
        String[] parts = row.split("\\*\\*", -1);
        ready("");
        browser.click("#example-server").says("[data-side=a] .finish", parts[1]);
        speedUp();
        browser.says("[data-figure=all] td:first-of-type", parts[1])
                .says("[data-figure=all] td:last-of-type", parts[3])
                .says(
                        "#status",
                        "A (Push) wins: all had heard after " + parts[1] + ". B (Central server) took " + parts[3])
                .says("[data-side=a] .finish", "Wins in " + parts[1])
                .says("[data-side=b] .finish", parts[3])
                .picture("lab-winner");
        browser.size(390, 844)
                .until(
                        "a phone shows both times and the controls at once",
                        "return document.querySelector('#play').getBoundingClientRect().bottom + scrollY <= innerHeight");
    }

    @ParameterizedTest
    @CsvSource({
        "#protocol=push&n=50&versus&protocol=push&n=50, A tie: all had heard after",
        "#protocol=push&n=50&fanout=1&rounds=16&versus&protocol=pull&n=50&latency=5, B (Pull) wins",
        "#protocol=push&n=50&do=500:crash:0&versus&protocol=broadcast&n=50&uplink=100, B (Central server) has not finished",
        "#protocol=swim&n=10&do=500:crash:3&versus&protocol=swim&n=10&interval=200, B (SWIM) wins: all knew of the crash"
    })
    void aComparisonNamesItsWinner(String link, String result) {
        ready(link);
        browser.click("#play").says("#status", result);
    }

    @Test
    void eachGroupThatIsCutOffHasItsOwnGround() throws IOException {
        ready("#protocol=swim&n=40&interval=1000&latency=20&do=1000:partition:5-14,2000:partition:25-34,4000:heal");
        String grounds = """
                const canvas = document.querySelector("#stage-a");
                const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
                const pixels = new Map();
                for (let i = 0; i < data.length; i += 4) {
                  if (data[i + 3] === Math.round(0.35 * 255)) {
                    const color = data.slice(i, i + 3).join();
                    pixels.set(color, (pixels.get(color) ?? 0) + 1);
                  }
                }
                return [...pixels.values()].filter((count) => count > 1000).length === arguments[0]""";
        browser.click("#step").says("#status", "split into 2 groups").until("one is marked", grounds, 1);
        browser.click("#step").says("#status", "split into 3 groups").until("both are marked", grounds, 2);
        browser.picture("lab-cuts").click("#step").says("#clock", "3.00 s").click("#step");
        browser.until("none is marked", grounds, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pull", "push-pull"})
    void anUnevenRaceSaysWhy(String protocol) throws IOException {
        ready("");
        browser.click("#compare").says("[data-side=b] figcaption", "B: Push");
        choose("b", protocol);
        browser.says("#status", "in each round, A calls 3 and B calls 1").picture("lab-uneven");
        assertEquals("1", browser.text("#set-fanout-b"));
        assertEquals("–", browser.text("#set-rounds-b"));
        browser.type("#set-fanout-a", "1\n").says("#status", ") wins");
        browser.until(
                "the race is even",
                "return /^B .* wins(?!.*uneven)/.test(document.querySelector('#status').textContent)");
    }

    @Test
    void eachSideCountsItsOwnRounds() {
        ready("");
        browser.click("#example-push-pull")
                .says("#status", "B (Push-pull) wins: all had heard after 1.50 s. A (Pull) took 2.5")
                .until("it is over", OVER)
                .says("[data-figure=rounds] td:first-of-type", "12.6")
                .says("[data-figure=rounds] td:last-of-type", "7.5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "pause"})
    void allMeansAllThatRunInEveryFigure(String action) throws IOException {
        ready("#protocol=push&n=1000&latency=50&do=1000:" + action + ":900-999&versus&protocol=broadcast&n=1000");
        browser.click("#play").says("#status", "A (Push) wins: all that run had heard after");
        browser.says("[data-figure=informed] td", "900 of 900")
                .says(
                        "[data-figure=all] td",
                        browser.text("[data-side=a] .finish").replace("Wins in ", ""))
                .until("the curve ends at 100 %", """
                        const curve = document.querySelector("#curve-main path.c0:not(.dashed)");
                        const top = [...document.querySelectorAll("#curve-main .tick")].find((tick) => tick.textContent === "100");
                        return Math.abs(curve.getBoundingClientRect().top - top.querySelector("line").getBoundingClientRect().top) < 3""")
                .picture("lab-all");
    }

    @Test
    void aCutThatIsHealedAtOnceIsNoFaultOfTheScenario() {
        ready("#protocol=swim&n=20");
        browser.click("#step").says("#clock", "1.00 s");
        browser.click("#cut-share").says("#actions", "cut off").click("#heal").says("#actions", "heal");
        assertEquals(List.of(), scenarioOf("0").faults());
    }

    @Test
    void aRefusedScenarioOffersNoCopyAndLeavesNoMessageUnderTheOtherSide() throws IOException {
        ready("#protocol=push&n=100&versus&protocol=broadcast&n=100");
        String choose = "const s = document.querySelector('#scenario-of'); s.value = arguments[0];"
                + " s.dispatchEvent(new Event('change'))";
        browser.click("#open-scenario").says("#scenario-text", "lab-push").run(choose, "1");
        browser.says("#scenario-said", "central server").size(1280, 800).picture("lab-refused");
        browser.size(390, 844).picture("lab-refused-phone").size(1280, 900);
        assertFalse(browser.all("#scenario-copy").get(0).isDisplayed());
        browser.run(choose, "0");
        browser.says("#scenario-text", "lab-push").find("#scenario-copy");
        assertEquals("", browser.run("return document.querySelector('#scenario-said').textContent"));
    }

    @Test
    void aShareIsThatShareOfEachSide() throws IOException {
        ready("#protocol=push&n=100&versus&protocol=push&n=1000");
        browser.type("#share", "50").click("#crash-share").says("#actions", "crash 500 nodes");
        browser.says("#status", "of 50 that run").says("#status", "of 500 that run");
        browser.size(1280, 800).picture("lab-share").size(390, 844).picture("lab-share-phone");
        browser.size(1280, 900).click("#restart-all").says("#actions", "restart 500 nodes");
    }

    @Test
    void sidesOfDifferentSizesKeepTheirActionsInLinkAndScenario() {
        ready("#protocol=swim&n=10&do=1000:partition:8-14&versus&protocol=swim&n=20");
        browser.says("#actions", "cut off 7 nodes");
        assertEquals(10, scenarioOf("0").members().count());
        assertTrue(scenarioText().contains("[n8..n9]"));
        assertEquals(20, scenarioOf("1").members().count());
        assertTrue(scenarioText().contains("[n8..n14]"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aComparisonChangesToSwimAndBackAsAWhole(String side) {
        ready("#protocol=push&n=100&versus&protocol=pull&n=100");
        choose(side, "swim");
        browser.says("[data-side=a] figcaption", "SWIM").says("[data-side=b] figcaption", "SWIM");
        choose(side, "pull");
        browser.says("[data-side=a] figcaption", "Pull").says("[data-side=b] figcaption", "Pull");
        assertEquals(List.of(), browser.all("[aria-invalid=true]"));
    }

    @ParameterizedTest
    @CsvSource({"390, 844", "360, 740"})
    void onAPhoneTheFaultsShareTheScreenWithTheStage(int width, int height) throws IOException {
        browser.size(width, height);
        ready("#protocol=swim&n=40");
        browser.run("document.querySelector('#stages').scrollIntoView({behavior: 'instant'})");
        browser.fits().picture("lab-faults-" + width);
        Object below =
                browser.run("return document.querySelector('#heal').getBoundingClientRect().bottom - innerHeight");
        assertTrue(((Number) below).doubleValue() <= 0, below + " px below the window");
    }

    private void choose(String side, String protocol) {
        new Select(browser.find("#set-protocol-" + side)).selectByValue(protocol);
    }

    private Scenario scenarioOf(String side) {
        browser.click("#open-scenario").find("#scenario-text");
        browser.run("""
                document.querySelector("#scenario-text").value = "";
                const side = document.querySelector("#scenario-of");
                side.value = arguments[0];
                side.dispatchEvent(new Event("change"))""", side);
        browser.says("#scenario-text", "name:").click("#scenario [type=submit]");
        return ScenarioFile.read("lab.yaml", scenarioText());
    }

    private String scenarioText() {
        return String.valueOf(browser.run("return document.querySelector('#scenario-text').value"));
    }

    @Test
    void thePictureInTheReadmeHasTheFiguresOfItsRun() throws IOException {
        String picture = Files.readString(Path.of("../../docs/images/rumor.svg"));
        ready(picture.replaceFirst("(?s).*lab.html(#.*?)<.*", "$1").replace("&amp;", "&"));
        List<MatchResult> labels = Pattern.compile(">([\\d.]+) s: (?:all )?([\\d,]+)")
                .matcher(picture)
                .results()
                .toList();
        assertEquals(4, labels.size());
        for (MatchResult label : labels.subList(0, 3)) {
            browser.run(
                    "const line = document.querySelector('#timeline'); line.value = arguments[0] * 1000; line.dispatchEvent(new Event('input'))",
                    label.group(1));
            browser.says("#status", "informed " + label.group(2) + " of");
        }
        browser.click("#play")
                .says("#status", "1,000 of 1,000 after " + labels.get(3).group(1) + " s");
    }

    @Test
    void aForgerIsCutOutAndTheNextBlockReachesAllOthers() throws IOException {
        browser.size(1366, 768).open(server.page("strangers.html?lang=en"));
        browser.says("[data-figure=score]", "−").picture("strangers").says("[data-role=status]", "All 29 honest peers");
        assertEquals("0", browser.text("[data-figure=connected]"));
        assertEquals("graylisted: 4 invalid messages on \"blocks\"", browser.text("[data-role=explanation]"));
        assertEquals(List.of(), browser.all("[data-role=lab]"), "the lab has no such run");
        browser.accessible("the strangers").fits();
        browser.click("[data-control=another]").says("[data-role=status]", "strangers connect");
        browser.size(390, 844).fits().size(1280, 900);
    }

    private void speedUp() {
        browser.run("const s = document.querySelector('#speed'); s.value = 60; s.dispatchEvent(new Event('input'))");
    }

    /** Opens the lab with that link, in a page of its own. */
    private void ready(String link) {
        browser.open(server.page("docs/README.html")).open(server.page("lab.html" + link));
        browser.until("the lab is ready", "return document.documentElement.dataset.ready === 'true'");
    }

    /** A figure, once it is of the moment that is shown. */
    private String figure(String name) {
        String cell = "document.querySelector('[data-figure=" + name + "] td')";
        browser.until(name + " is told", "const c = " + cell + "; return c !== null && c.textContent.length > 3");
        return String.valueOf(browser.run("return " + cell + ".textContent"));
    }
}
