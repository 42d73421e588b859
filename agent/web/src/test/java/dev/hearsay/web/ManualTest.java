package dev.hearsay.web;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ManualTest {
    private final Map<String, String> files = new HashMap<>(Map.of(
            "README.md", "# Hearsay\n\nWhat it is.\n\nMore.\n\n```java\nclass First {}\n```\n",
            "docs/README.md",
                    "# Manual\n## Start & more\n[Overview](../README.md), [Gone](gone.md), [Guide](../a/b/guide.md)",
            "examples/shop/README.md", "# A shop\n\nSells things.\n",
            "examples/shop/src/Shop.java", "class Shop<T> {}\n"));

    @Test
    void onlyATableOfSentencesIsStackedAndLabelled() {
        String table = "| key | meaning |\n|---|---|\n| a | ";
        assertHas(guide(table + "word ".repeat(20) + "|\n"), "class=\"stacked\"", "<td data-label=\"meaning:\">word");
        assertHas(guide(table + "1 |\n"), "<table tabindex=\"0\">", "<td>1</td>");
    }

    @Test
    void namesThatARowDefinesGetUniqueAnchors() {
        String page =
                guide("| key | flag | meaning |\n|---|---|---|\n| `a_b`, `c` | `-a` | `d` |\n| `c` | see `e` | |\n");
        assertHas(
                page, "id=\"term-a_b\"", "id=\"term--a\"", "id=\"term-c\"", "id=\"term-c-2\"", "<code>d<", "<code>e<");
    }

    @Test
    void aHeadingThatBeginsTheNamesBelowItGetsNoColon() {
        assertHas(guide("| `hearsay.` |\n|---|\n| " + "word ".repeat(20) + "|\n"), "<td data-label=\"hearsay.\">word");
    }

    @Test
    void inlineCodeWrapsAtSpacesAndOnlyALongNameAtItsJoints() {
        assertHas(
                guide("`run -set a.b<c` `management.endpoint.health.someProbes=false`"),
                "<code>run <span class=\"whole\">-set</span> a.b&lt;c</code>",
                "<code>management.<wbr>endpoint.<wbr>health.<wbr>some<wbr>Probes=<wbr>false</code>");
    }

    @Test
    void linksLeadToPagesAndALinkToAFileOutsideTheSiteIsText() {
        assertHas(
                guide("""
                # The `lab`
                [limits](../../README.md#limits), [pom](../pom.xml), [folder](../../examples/shop/),
                [source](../../examples/shop/src/Shop.java), [other](https://example.com)
                """),
                "<a href=\"../../README.html#limits\">limits</a>, pom, ",
                "<a href=\"../../examples/shop/README.html\">folder</a>",
                "<a href=\"../../examples/shop/src/Shop.java.html\">source</a>",
                "href=\"https://example.com\"",
                "<title>The lab · Hearsay</title>",
                "href=\"../../common/base.css\"");
    }

    @Test
    void aPageListsTheGroupsOfTheIndexAndMarksItself() {
        assertHas(guide("# Guide\n"), """
                <details open><summary>Start &amp; more</summary>
                <a href="../../README.html">Overview</a>
                <a href="../../a/b/guide.html" aria-current="page">Guide</a>
                """);
    }

    @Test
    void onlyTheFirstGroupAndThatOfThePageAreUnfolded() {
        files.put("docs/README.md", "# Manual\n## Start\n## Build\n[Guide](../a/b/guide.md)\n## Internals\n");
        String first = "<details open><summary>Start";
        String last = "<details><summary>Internals";
        assertHas(guide("# Guide\n"), first, "<details open><summary>Build", last);
        assertHas(render("home.html"), first, "<details><summary>Build", last);
    }

    @Test
    void aPageListsItsOwnHeadings() {
        assertHas(guide("# A\n## Use `it`\n### Use it\n"), "href=\"#use-it\"", "href=\"#use-it-1\"", "id=\"use-it-1\"");
    }

    @Test
    void theFrontPageShowsTheReadmesSummaryAndProgram() {
        assertHas(render("home.html"), "What it is.", "class First", "<summary>Start &amp; more</summary>");
    }

    @Test
    void examplesAreListedWithTheirSources() {
        assertHas(render("examples/README.html"), "examples/shop/README.html\">A shop", "Sells things.");
        assertHas(render("examples/shop/README.html"), "examples/shop/src/Shop.java.html");
        assertHas(render("examples/shop/src/Shop.java.html"), "language-java\">class Shop&lt;T&gt;");
    }

    @Test
    void searchCoversTablesListsAndCode() {
        files.put("README.md", "# A\n## B\n|c|d|\n|-|-|\n|e|f|\n\n* g\n* h\ni\n\n```sh\nj\n```\n");
        assertHas(render("search.json"), "\"README.html#b\"", "c d e f g h i j");
    }

    @Test
    void commentsAreLeftOutAndMarkupIsNotRun() {
        String page = guide("<!-- do not edit -->\n# A\n\n<script>alert(1)</script>\n\n[x](javascript:alert(1))\n");
        assertHas(page, "<title>A · Hearsay</title>");
        Stream.of("do not edit", "<script>", "javascript:").forEach(part -> assertFalse(page.contains(part), page));
    }

    @Test
    void wideBlocksCanBeScrolledByKeyboard() {
        assertHas(guide("|a|b|\n|-|-|\n|1|2|\n\n    code\n"), "<table tabindex=\"0\">", "<pre tabindex=\"0\">");
    }

    @Test
    void everyDocumentIsAPageAndEveryLinkHasATarget() throws IOException {
        Site site = new Site();
        Map<String, String> texts = new HashMap<>();
        for (String path : site.paths()) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            if (path.endsWith(".html") && !path.startsWith(Site.DASHBOARD)) {
                site.find(path).writeTo(out);
            }
            texts.put(path, out.toString(StandardCharsets.UTF_8));
        }
        Path root = Path.of("../..");
        try (Stream<Path> documents = Files.walk(root.resolve("docs"))) {
            documents
                    .map(file -> root.relativize(file).toString().replace('\\', '/'))
                    .filter(file -> file.endsWith(".md"))
                    .forEach(file -> assertTrue(texts.containsKey(file.replace(".md", ".html")), file));
        }
        Pattern links = Pattern.compile("(?:href|src)=\"([^\"#:?]*)(?:#([^\"=]+))?\"");
        texts.forEach((path, html) -> links.matcher(html).results().forEach(link -> {
            String target = link.group(1).isEmpty()
                    ? html
                    : texts.get(URI.create(path).resolve(link.group(1)).toString());
            assertTrue(
                    target != null && (link.group(2) == null || target.contains("id=\"" + link.group(2) + "\"")),
                    () -> path + " has a dead link: " + link.group());
        }));
    }

    private String guide(String markdown) {
        files.put("a/b/guide.md", markdown);
        return render("a/b/guide.html");
    }

    private String render(String page) {
        Manual manual = new Manual(files.keySet(), file -> files.get(file).getBytes(StandardCharsets.UTF_8));
        return new String(manual.files().get(page).get(), StandardCharsets.UTF_8);
    }

    private static void assertHas(String page, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(page.contains(part), () -> part + " is missing from " + page));
    }
}
