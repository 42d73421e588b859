package dev.hearsay.web;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.CustomNode;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** The project's documents, written in Markdown, as pages of the site: {@code docs/lab.md} is {@code docs/lab.html}. */
final class Manual {
    /** The page whose headings and links are the manual's navigation. */
    static final String INDEX = "docs/README.html";

    private static final String SOURCE = ".md";
    private static final String PAGE = ".html";
    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final HtmlRenderer RENDERER = HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .escapeHtml(true)
            .sanitizeUrls(true)
            .attributeProviderFactory(context -> (node, tag, attributes) -> reachable(node, tag, attributes))
            .attributeProviderFactory(context -> new StackedTables())
            .attributeProviderFactory(context -> (node, tag, attributes) -> markFlag(node, attributes))
            .build();

    private Manual() {}

    /** The path of the page that shows a document. */
    static String pageOf(String source) {
        return source.substring(0, source.length() - SOURCE.length()) + PAGE;
    }

    /** Whether a resource is a document, and no file that is served as it is. */
    static boolean isSource(String resource) {
        return resource.endsWith(SOURCE);
    }

    /**
     * A document as a page.
     *
     * @param path of the page in the site
     * @param index the Markdown of {@link #INDEX}
     * @param pages of all files of the site: a link to anything else in the repository becomes plain text
     */
    static String page(String path, String markdown, String index, Collection<String> pages) {
        Node document = PARSER.parse(markdown);
        document.accept(new Links(path, pages));
        String root = "../".repeat((int) path.chars().filter(c -> c == '/').count());
        return """
                <!doctype html>
                <html lang="en">
                <head>
                  <meta charset="utf-8">
                  <meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'">
                  <meta name="viewport" content="width=device-width, initial-scale=1">
                  <title>%2$s · Hearsay</title>
                  <link rel="icon" href="data:,">
                  <link rel="stylesheet" href="%1$scommon/base.css">
                  <link rel="stylesheet" href="%1$scommon/document.css">
                  <script type="module" src="%1$scommon/theme.js"></script>
                </head>
                <body>
                  <a class="skip" href="#document">Skip to content</a>
                  <header class="bar">
                    <div>
                      <a class="brand" href="%1$sindex.html">Hearsay</a>
                      <nav aria-label="Pages">
                        <a href="%1$sindex.html">How it works</a>
                        <a href="%1$slab.html">Lab</a>
                        <a href="%1$sdocs/README.html">Manual</a>
                      </nav>
                    </div>
                  </header>
                  <div class="manual">
                  <main class="document" id="document" tabindex="-1">
                %3$s  </main>
                  <nav class="contents" aria-label="Manual">
                %4$s  </nav>
                  </div>
                </body>
                </html>
                """.formatted(
                root, escaped(title(document, path)), RENDERER.render(document), contents(path, root, index, pages));
    }

    /** Lists the pages that the index links to, under its headings, and marks the one at {@code path}. */
    private static String contents(String path, String root, String index, Collection<String> pages) {
        StringBuilder html = new StringBuilder();
        PARSER.parse(index).accept(new AbstractVisitor() {
            @Override
            public void visit(Heading heading) {
                if (heading.getLevel() == 2) {
                    html.append("<h2>%s</h2>\n".formatted(escaped(text(heading))));
                }
            }

            @Override
            public void visit(Link link) {
                String to = link.getDestination();
                String page = isSource(to) ? resolved(INDEX, pageOf(to)) : "";
                if (pages.contains(page)) {
                    String current = page.equals(path) ? " aria-current=\"page\"" : "";
                    html.append("<a href=\"%s\"%s>%s</a>\n".formatted(root + page, current, escaped(text(link))));
                }
            }
        });
        return html.toString();
    }

    /** What is wider than a phone scrolls by itself, for the keyboard, too; and links are ours, to be followed by anybody. */
    private static void reachable(Node node, String tag, Map<String, String> attributes) {
        attributes.remove("rel");
        boolean code = tag.equals("pre") && (node instanceof FencedCodeBlock || node instanceof IndentedCodeBlock);
        if (code || node instanceof TableBlock) {
            attributes.put("tabindex", "0");
        }
    }

    /** A browser would otherwise break the line after a flag's dash. */
    private static void markFlag(Node node, Map<String, String> attributes) {
        if (node instanceof Code code && code.getLiteral().matches("-\\S{1,30}")) {
            attributes.put("class", "flag");
        }
    }

    private static String title(Node document, String path) {
        for (Node node = document.getFirstChild(); node != null; node = node.getNext()) {
            if (node instanceof Heading) {
                return text(node);
            }
        }
        return path;
    }

    static String text(Node node) {
        StringBuilder text = new StringBuilder();
        node.accept(new AbstractVisitor() {
            @Override
            public void visit(Text part) {
                text.append(part.getLiteral());
            }

            @Override
            public void visit(Code part) {
                text.append(part.getLiteral());
            }
        });
        return text.toString();
    }

    /** Returns the path in the site of a link on the page {@code from}. */
    private static String resolved(String from, String to) {
        return Path.of("/" + from)
                .resolveSibling(to)
                .normalize()
                .toString()
                .substring(1)
                .replace('\\', '/');
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    /** Links lead to pages instead of sources, and nowhere where the site ends. */
    private static final class Links extends AbstractVisitor {
        private final String path;
        private final TreeSet<String> pages;

        private Links(String path, Collection<String> pages) {
            this.path = path;
            this.pages = new TreeSet<>(pages);
        }

        @Override
        public void visit(Link link) {
            visitChildren(link);
            String[] parts = link.getDestination().split("#", 2);
            String to = parts[0];
            if (to.isEmpty() || to.contains(":")) {
                return;
            }
            if (to.endsWith(SOURCE) && pages.contains(resolved(path, pageOf(to)))) {
                link.setDestination(pageOf(to) + (parts.length > 1 ? "#" + parts[1] : ""));
            } else if (!pages.contains(resolved(path, to))) {
                while (link.getFirstChild() != null) {
                    link.insertBefore(link.getFirstChild());
                }
                link.unlink();
            }
        }

        /** A comment is for those who edit the source. Other markup is shown as text. */
        @Override
        public void visit(HtmlBlock block) {
            if (block.getLiteral().startsWith("<!--")) {
                block.unlink();
            }
        }

        /** A heading without words would be read out as one: above the first column there often are none. */
        @Override
        public void visit(CustomNode node) {
            visitChildren(node);
            if (node instanceof TableCell cell && cell.isHeader() && cell.getFirstChild() == null) {
                cell.setHeader(false);
            }
        }
    }
}
