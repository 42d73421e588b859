package dev.hearsay.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
        search("zzzq:(*^").says("#search-status", "No results");
        search("from eureka").says("#search-results b", "Eureka").picture("manual-search");
        browser.size(360, 740).fits().picture("manual-search-phone");
        browser.find("#search-field").sendKeys(Keys.ARROW_DOWN, Keys.ENTER);
        browser.says("h1", "Eureka");
    }

    @ParameterizedTest
    @CsvSource({
        "epidemic, How Hearsay works",
        "fanout, How Hearsay works",
        "O(log N), How Hearsay works",
        "k8s, Kubernetes",
        "address already in use, Troubleshooting"
    })
    void searchPutsTheRightPageFirst(String words, String page) {
        browser.size(1280, 900).open(server.page(GUIDE));
        search(words).says("#search-results li:first-child b", page);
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
    @CsvSource({"docs/build/spring.html", "docs/reference/settings.html", "docs/reference/configuration.html"})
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
