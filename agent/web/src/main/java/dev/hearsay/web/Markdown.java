package dev.hearsay.web;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Block;
import org.commonmark.node.Code;
import org.commonmark.node.CustomNode;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Parses and renders the Markdown of the manual. */
final class Markdown {
    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final HtmlRenderer RENDERER = HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .escapeHtml(true)
            .sanitizeUrls(true)
            .attributeProviderFactory(context -> (node, tag, attributes) -> reachable(node, tag, attributes))
            .attributeProviderFactory(context -> new StackedTables())
            .nodeRendererFactory(context -> new InlineCode(context.getWriter()))
            .build();

    private Markdown() {}

    /**
     * A heading and the blocks up to the next heading.
     *
     * @param anchor the heading's id in the rendered page
     */
    record Section(int level, String title, String anchor, List<Node> blocks) {}

    /**
     * Parses a document, and points its links at the site's pages. A link to a file that the site lacks becomes plain text.
     *
     * @param path the document's path in the repository
     * @param shownAt the page that will show the document
     * @param pages the path in the site of each file, by its path in the repository
     */
    static Node parse(String markdown, String path, String shownAt, Map<String, String> pages) {
        Node document = PARSER.parse(markdown);
        document.accept(new Links(path, Layout.rootOf(shownAt), pages));
        Term.mark(document);
        return document;
    }

    static String html(Node node) {
        return RENDERER.render(node);
    }

    static Stream<Node> children(Node parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext);
    }

    /** Returns the nodes of a type at or below {@code node}, in reading order. */
    static <T extends Node> Stream<T> all(Node node, Class<T> type) {
        return type.isInstance(node)
                ? Stream.of(type.cast(node))
                : children(node).flatMap(child -> all(child, type));
    }

    static String title(Node document) {
        return all(document, Heading.class).findFirst().map(Markdown::text).orElse("");
    }

    static List<Section> sections(Node document) {
        IdGenerator ids = IdGenerator.builder().build();
        List<Section> sections = new ArrayList<>();
        children(document).forEach(block -> {
            if (block instanceof Heading heading) {
                String title = text(heading);
                sections.add(new Section(heading.getLevel(), title, ids.generateId(title), new ArrayList<>()));
            } else if (!sections.isEmpty()) {
                sections.get(sections.size() - 1).blocks().add(block);
            }
        });
        return sections;
    }

    /** Returns a node's words and code, without markup. */
    static String text(Node node) {
        if (node instanceof Text text) {
            return text.getLiteral();
        } else if (node instanceof Code code) {
            return code.getLiteral();
        } else if (node instanceof FencedCodeBlock code) {
            return code.getLiteral();
        } else if (node instanceof IndentedCodeBlock code) {
            return code.getLiteral();
        } else if (node instanceof SoftLineBreak) {
            return " ";
        }
        boolean hasBlocks = node.getFirstChild() instanceof Block || node.getFirstChild() instanceof CustomNode;
        return children(node).map(Markdown::text).collect(Collectors.joining(hasBlocks ? " " : ""));
    }

    /** What is wider than a phone scrolls by itself, for the keyboard, too; and links are ours, to be followed by anybody. */
    private static void reachable(Node node, String tag, Map<String, String> attributes) {
        attributes.remove("rel");
        boolean code = tag.equals("pre") && (node instanceof FencedCodeBlock || node instanceof IndentedCodeBlock);
        if (code || node instanceof TableBlock) {
            attributes.put("tabindex", "0");
        }
    }

    private static final class Links extends AbstractVisitor {
        private final String path;
        private final String root;
        private final Map<String, String> pages;

        private Links(String path, String root, Map<String, String> pages) {
            this.path = path;
            this.root = root;
            this.pages = pages;
        }

        @Override
        public void visit(Link link) {
            visitChildren(link);
            String[] parts = link.getDestination().split("#", 2);
            if (parts[0].contains(":")) {
                return;
            }
            String file = parts[0].isEmpty() ? path : resolve(parts[0]);
            String page = pages.get(pages.containsKey(file) ? file : file + "/README.md");
            if (page != null) {
                link.setDestination(root + page + (parts.length > 1 ? "#" + parts[1] : ""));
            } else {
                children(link).toList().forEach(link::insertBefore);
                link.unlink();
            }
        }

        private String resolve(String target) {
            return Path.of(path).resolveSibling(target).normalize().toString().replace('\\', '/');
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
