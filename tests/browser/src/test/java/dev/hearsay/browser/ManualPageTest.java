package dev.hearsay.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.api.internal.FigureMeters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.Traffic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** The manual, as {@code hearsay docs --export} writes it, behind any web server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManualPageTest {
    private static final String GUIDE = "docs/build/state.html";

    private FileServer server;
    private Chromium browser;

    @BeforeAll
    void open(@TempDir Path folder) throws Exception {
        server = Exported.site("docs", folder);
        browser = Chromium.start();
    }

    @AfterAll
    void close() {
        browser.close();
        server.close();
    }

    @AfterEach
    void nothingWentWrong() {
        browser.noErrors();
    }

    @Test
    void searchFindsTitlesPrefixesAndSettingsAndWorksByKeyboard() throws IOException {
        browser.size(1280, 900).open(server.page(GUIDE)).find("body").sendKeys("/");
        assertEquals("search-field", browser.run("return document.activeElement.id"));
        search("KUBERN").says("#search-results b", "Kubernetes");
        search("retry_join").says("#search-results", "retry_join");
        search("fanout").says("#search-results li:nth-child(2) b", "How Hearsay works");
        search("zzzq:(*^").says("#search-status", "No results");
        search("from eureka").says("#search-results b", "Eureka").picture("manual-search");
        browser.size(360, 740).fits().picture("manual-search-phone");
        browser.find("#search-field").sendKeys(Keys.ARROW_DOWN, Keys.ENTER);
        browser.says("h1", "Eureka");
    }

    @ParameterizedTest
    @CsvSource({
        "epidemic, How Hearsay works",
        "fan-out, How Hearsay works",
        "O(log N), How Hearsay works",
        "maximum value size, Limits",
        "k8s, Kubernetes",
        "back up, Persistence and backups",
        "address already in use, Runbooks"
    })
    void searchPutsTheRightPageFirst(String words, String page) {
        browser.size(1280, 900).open(server.page(GUIDE));
        search(words).says("#search-results li:first-child b", page);
    }

    @Test
    void searchPutsEveryConditionSettingMetricAndCommandFirst() throws Exception {
        Map<String, String> wanted = new TreeMap<>();
        for (Setting setting : Setting.values()) {
            wanted.put(setting.key(), "#term-" + setting.key());
            if (!setting.flagText().isEmpty()) {
                wanted.put(setting.flag(), "reference/configuration.html#term-" + setting.flag());
            }
        }
        wanted.remove("");
        wanted.put("--join", "reference/configuration.html#term--join");
        for (ConditionKind kind : ConditionKind.values()) {
            wanted.put(kind.text(), "reference/conditions.html#term-" + kind.text());
        }
        Stream.concat(Stream.of(Counter.values()), Stream.of(Traffic.Kind.values()))
                .map(counter -> "hearsay_" + counter.name().toLowerCase(Locale.ROOT) + "_total")
                .forEach(counter -> wanted.put(counter, "reference/metrics.html#"));
        for (String gauge : FigureMeters.GAUGES) {
            wanted.put("hearsay_" + gauge.replaceFirst("_ms$", "_seconds"), "reference/metrics.html#");
        }
        wanted.put("hearsay_state_propagation_seconds_bucket", "reference/metrics.html#term-");
        wanted.put("hearsay.state_entries", "reference/metrics.html#term-entries");
        wanted.put("hearsay_of_a_later_release", "reference/metrics.html");
        Process help = new ProcessBuilder(AgentProcess.hearsay("help"))
                .redirectErrorStream(true)
                .start();
        Pattern.compile("(?m)^ {4}([a-z-]+) {2,}")
                .matcher(new String(help.getInputStream().readAllBytes(), UTF_8))
                .results()
                .forEach(command -> {
                    wanted.put("hearsay " + command.group(1), "run/install.html#term-" + command.group(1));
                    wanted.put(command.group(1), "run/install.html#term-" + command.group(1));
                });
        assertTrue(wanted.containsKey("hearsay doctor"));
        wanted.put("hearsay.leave-budget", "reference/settings.html#term-leave-budget");
        wanted.put("readyTimeout", "reference/settings.html#term-readyTimeout");
        wanted.put("HEARSAY_SEEDS", "reference/settings.html#term-HEARSAY_SEEDS");
        browser.size(1280, 900).open(server.page(GUIDE));
        assertEquals(List.of(), browser.runLong("""
                const [wanted, answer] = arguments;
                const field = document.querySelector("#search-field");
                const searched = () => new Promise((resolve) => {
                  new MutationObserver(resolve).observe(document.querySelector("#search-status"), { childList: true });
                  field.dispatchEvent(new Event("input"));
                });
                (async () => {
                  const wrong = [];
                  for (const [name, place] of Object.entries(wanted)) {
                    field.value = name;
                    await searched();
                    const first = document.querySelector("#search-results a")?.href ?? "nothing";
                    if (!first.includes(place)) wrong.push(`${name}: ${first}`);
                  }
                  answer(wrong);
                })()""", wanted));
        search("hearsay_probes_failed_total").size(1280, 800).picture("manual-search-metric");
        browser.size(390, 844).picture("manual-search-metric-phone").size(1280, 900);
        search("no_majority")
                .picture("manual-search-name")
                .find("#search-field")
                .sendKeys(Keys.ENTER);
        browser.says("tr:has(:target)", "voters can vote");
    }

    @Test
    void noTableIsWiderThanAPhone() {
        browser.size(360, 740).open(server.page(GUIDE));
        List<?> pages = (List<?>) browser.runLong("""
                fetch("../../search.json").then((answer) => answer.json())
                  .then((sections) => arguments[0]([...new Set(sections.map(({ url }) => url.split("#")[0]))]))""");
        List<Object> cut = new ArrayList<>();
        for (Object page : pages) {
            cut.addAll((List<?>) browser.open(server.page(page.toString())).run("""
                    return [...document.querySelectorAll("table")].filter((table) => table.scrollWidth > table.clientWidth + 1)
                      .map((table) => `${document.title}, ${table.scrollWidth} px: ${table.rows[0].textContent.replace(/\\s+/g, " ")}`)"""));
        }
        assertEquals(List.of(), cut);
    }

    @Test
    void aPhoneScrollsTheChartInsteadOfShrinkingIt() throws IOException {
        browser.size(390, 844).open(server.page("docs/reference/performance.html"));
        browser.run("document.querySelector('.document img').scrollIntoView()");
        assertTrue(browser.find(".document img").getSize().getWidth() >= 720);
        browser.fits().picture("manual-chart-phone").size(1280, 800).picture("manual-chart");
    }

    @Test
    void codeIsHighlightedAndCanBeCopied() {
        browser.size(1280, 900).open(server.page("")).find(".hljs-keyword");
        browser.ask(
                "Browser.grantPermissions",
                Map.of("permissions", List.of("clipboardReadWrite", "clipboardSanitizedWrite")));
        browser.click(".copy");
        assertEquals(
                browser.run("return document.querySelector('pre').textContent.trimEnd()"),
                browser.runLong("navigator.clipboard.readText().then(arguments[0])"));
    }

    @Test
    void pagesAreAccessibleAndFitDesktopsAndPhones() throws IOException {
        browser.dark(true)
                .size(1280, 900)
                .open(server.page(""))
                .accessible("the front page")
                .fits()
                .picture("front");
        browser.dark(false).size(360, 740).fits().picture("front-phone");
        browser.open(server.page(GUIDE)).fits().picture("manual-phone");
        browser.size(1280, 900).find(".outline a");
        browser.accessible("a guide").fits().picture("manual");
    }

    @ParameterizedTest
    @CsvSource({"docs/spring/starter.html", "docs/reference/settings.html", "docs/reference/configuration.html"})
    void aPhoneBreaksNamesOnlyAtTheirJoints(String page) {
        browser.size(360, 740).open(server.page(page)).fits();
        assertEquals(List.of(), browser.run("""
                const broken = [];
                for (const code of document.querySelectorAll(":not(pre) > code")) {
                  const texts = document.createTreeWalker(code, NodeFilter.SHOW_TEXT);
                  while (texts.nextNode()) {
                    for (const { 0: word, index } of texts.currentNode.data.matchAll(/-?\\w+/g)) {
                      const range = new Range();
                      range.setStart(texts.currentNode, index + (word[0] === "-" && index > 0 ? 1 : 0));
                      range.setEnd(texts.currentNode, index + word.length);
                      if (range.getClientRects().length > 1) broken.push(code.textContent);
                    }
                  }
                }
                return broken"""));
    }

    private Chromium search(String words) {
        return browser.type("#search-field", words).says("#search-status", words);
    }
}
