package dev.hearsay.web;

import dev.hearsay.web.Markdown.Section;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;

/** The HTML around the manual's text: the header, the navigation and the front page. */
final class Layout {
    private static final String HEAD = """
            <!doctype html>
            <html lang="en">
            <head>
              <meta charset="utf-8">
              <meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'">
              <meta name="viewport" content="width=device-width, initial-scale=1">
              <link rel="icon" href="data:,">
            """;

    private Layout() {}

    /** Returns the relative address of the site's root. No address is absolute, so the site works below any path. */
    static String rootOf(String path) {
        return "../".repeat((int) path.chars().filter(c -> c == '/').count());
    }

    /** Renders a document between the list of all pages, which comes from {@code index}, and its own contents. */
    static String document(String path, Node document, Node index) {
        return page(path, Markdown.title(document) + " · Hearsay", """
                <div class="manual">
                %s<main class="document" id="document" tabindex="-1">
                %s</main>
                <nav class="contents" aria-label="Manual">
                %s</nav>
                </div>
                """.formatted(
                        outline(document), Markdown.html(document), navigation(path, index)));
    }

    /** Renders the README's first paragraph and first Java program, and the index with its first group unfolded. */
    static String frontPage(Node readme, Node index) {
        String summary = Markdown.all(readme, Paragraph.class)
                .findFirst()
                .map(Markdown::html)
                .orElse("");
        String program = Markdown.all(readme, FencedCodeBlock.class)
                .filter(code -> "java".equals(code.getInfo()))
                .findFirst()
                .map(Markdown::html)
                .orElse("");
        String firstGuide = groups(index)
                .flatMap(Layout::links)
                .map(Link::getDestination)
                .filter(page -> page.startsWith("docs/"))
                .findFirst()
                .orElse("docs/README.html");
        List<Section> groups = groups(index).toList();
        String sections = groups.stream()
                .map(group -> fold(
                        group,
                        group.equals(groups.get(0)),
                        group.blocks().stream().map(Markdown::html).collect(Collectors.joining())))
                .collect(Collectors.joining());
        return page(Manual.FRONT_PAGE, "Hearsay: clustering for the JVM", """
                <main class="document front" id="document" tabindex="-1">
                <div class="hero">
                  <h1>Hearsay</h1>
                  %s
                  <div>
                    <a class="button primary" href="%s">Get started</a>
                    <a class="button" href="README.html">Overview</a>
                    <a class="button" href="tour.html">See how gossip works</a>
                  </div>
                </div>
                %s<div class="sections">
                %s</div>
                </main>
                """.formatted(
                        summary, escape(firstGuide), program, sections));
    }

    private static String page(String path, String title, String body) {
        return HEAD + """
                  <title>%2$s</title>
                  <link rel="stylesheet" href="%1$scommon/base.css">
                  <link rel="stylesheet" href="%1$sdocument/document.css">
                  <script type="module" src="%1$scommon/theme.js"></script>
                  <script type="module" src="%1$sdocument/navigation.js"></script>
                  <script defer src="%1$slib/lunr.min.js"></script>
                  <script type="module" src="%1$sdocument/search.js"></script>
                  <script defer src="%1$slib/highlight.min.js"></script>
                  <script defer src="%1$slib/highlight-properties.min.js"></script>
                  <script type="module" src="%1$sdocument/code.js"></script>
                </head>
                <body>
                <a class="skip" href="#document">Skip to content</a>
                <header class="bar">
                  <div>
                    <a class="brand" href="%1$shome.html">Hearsay</a>
                    <nav aria-label="Pages">
                      <a href="%1$sdocs/README.html">Manual</a>
                      <a href="%1$sexamples/README.html">Examples</a>
                      <a href="%1$sjavadoc/index.html">Javadoc</a>
                      <a href="%1$slab.html">Lab</a>
                    </nav>
                    <div class="search" role="search">
                      <input type="search" id="search-field" placeholder="Search the manual" aria-label="Search the manual" aria-keyshortcuts="/" autocomplete="off">
                      <div class="card" id="search-panel" hidden>
                        <p class="quiet" id="search-status" role="status">Searching …</p>
                        <ul id="search-results"></ul>
                      </div>
                    </div>
                  </div>
                </header>
                %3$s</body>
                </html>
                """.formatted(rootOf(path), escape(title), body);
    }

    /** Lists the index's groups. Only the first group and that of the current page are unfolded. */
    private static String navigation(String path, Node index) {
        List<Section> groups = groups(index).toList();
        String address = rootOf(path) + path;
        StringBuilder html = new StringBuilder();
        for (Section group : groups) {
            boolean open = group.equals(groups.get(0))
                    || links(group).map(Link::getDestination).anyMatch(address::equals);
            html.append(fold(
                    group, open, links(group).map(link -> entry(link, address)).collect(Collectors.joining())));
        }
        return html.toString();
    }

    private static String entry(Link link, String currentAddress) {
        String current = link.getDestination().equals(currentAddress) ? " aria-current=\"page\"" : "";
        return "<a href=\"%s\"%s>%s</a>\n"
                .formatted(escape(link.getDestination()), current, escape(Markdown.text(link)));
    }

    private static String fold(Section group, boolean open, String content) {
        return "<details%s><summary>%s</summary>\n%s</details>\n"
                .formatted(open ? " open" : "", escape(group.title()), content);
    }

    private static String outline(Node document) {
        List<String> links = Markdown.sections(document).stream()
                .filter(section -> section.level() == 2 || section.level() == 3)
                .map(section -> "<a class=\"level-%s\" href=\"#%s\">%s</a>\n"
                        .formatted(section.level(), section.anchor(), escape(section.title())))
                .toList();
        return links.size() < 2 ? "" : """
                <nav class="outline" aria-label="On this page"><details><summary>On this page</summary>
                %s</details></nav>
                """.formatted(String.join("", links));
    }

    private static Stream<Section> groups(Node index) {
        return Markdown.sections(index).stream().filter(section -> section.level() > 1);
    }

    private static Stream<Link> links(Section group) {
        return group.blocks().stream().flatMap(block -> Markdown.all(block, Link.class));
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
