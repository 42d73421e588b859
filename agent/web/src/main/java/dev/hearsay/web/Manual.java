package dev.hearsay.web;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;

/**
 * Turns files of the repository into the site's pages. {@code README.md} becomes {@code README.html}, a source file such as
 * {@code pom.xml} is shown by {@code pom.xml.html}, and an image stays as it is.
 */
final class Manual {
    static final String FRONT_PAGE = "home.html";

    /** The document whose headings and links are the navigation. */
    private static final String INDEX = "docs/README.md";

    /** Generated from the examples' own READMEs. */
    private static final String EXAMPLES = "examples/README.md";

    private final Function<String, byte[]> reader;
    /** The path in the site of each file, by its path in the repository. */
    private final Map<String, String> pages = new TreeMap<>();

    /** Takes the files' paths in the repository, and a function that reads one of them. */
    Manual(Collection<String> files, Function<String, byte[]> reader) {
        this.reader = reader;
        files.forEach(file -> pages.put(file, pageOf(file)));
        pages.put(EXAMPLES, pageOf(EXAMPLES));
    }

    /** Returns a renderer for each path in the site. */
    Map<String, Supplier<byte[]>> files() {
        Map<String, Supplier<byte[]>> files = new TreeMap<>();
        pages.forEach((file, page) ->
                files.put(page, () -> isImage(file) ? reader.apply(file) : utf8(render(file, page))));
        files.put(FRONT_PAGE, () -> utf8(Layout.frontPage(parse("README.md", FRONT_PAGE), parse(INDEX, FRONT_PAGE))));
        files.put("search.json", () -> utf8(searchIndex()));
        return files;
    }

    private String render(String file, String page) {
        return Layout.document(page, Markdown.parse(markdownOf(file), file, page, pages), parse(INDEX, page));
    }

    private String markdownOf(String file) {
        if (file.equals(EXAMPLES)) {
            return listExamples();
        } else if (isExample(file)) {
            return read(file) + listSources(file.replace("README.md", ""));
        }
        return file.endsWith(".md") ? read(file) : showSource(file);
    }

    private String listExamples() {
        StringBuilder list = new StringBuilder("# Examples\n");
        pages.keySet().stream().filter(Manual::isExample).forEach(file -> {
            Node readme = parse(file, EXAMPLES);
            String summary = Markdown.all(readme, Paragraph.class)
                    .findFirst()
                    .map(Markdown::text)
                    .orElse("");
            list.append("\n## [%s](../%s)\n\n%s\n".formatted(Markdown.title(readme), file, summary));
        });
        return list.toString();
    }

    private String listSources(String folder) {
        return pages.keySet().stream()
                .filter(file -> file.startsWith(folder) && !file.endsWith(".md"))
                .map(file -> "* [`%1$s`](%1$s)\n".formatted(file.substring(folder.length())))
                .collect(Collectors.joining("", "\n## Source files\n\n", ""));
    }

    private String showSource(String file) {
        String name = file.substring(file.lastIndexOf('/') + 1);
        String language = name.contains(".") ? name.substring(name.lastIndexOf('.') + 1) : "sh";
        // The long fence lets the file contain ordinary ones.
        return "# %s\n\n`%s`\n\n``````%s\n%s\n``````\n"
                .formatted(name, file, language, read(file).stripTrailing());
    }

    /** Leaves out the index, the changelog and the contributors' documents, which would crowd out the answers. */
    private String searchIndex() {
        Map<String, Node> documents = new TreeMap<>();
        pages.forEach((file, page) -> {
            if (isExample(file) || (file.matches("(README|docs/.*)\\.md") && !file.equals(INDEX))) {
                documents.put(page, parse(file, page));
            }
        });
        return SearchIndex.json(documents);
    }

    private Node parse(String file, String shownAt) {
        return Markdown.parse(read(file), file, shownAt, pages);
    }

    private String read(String file) {
        return new String(reader.apply(file), StandardCharsets.UTF_8);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String pageOf(String file) {
        return isImage(file) ? file : file.replaceFirst("\\.md$", "") + ".html";
    }

    private static boolean isImage(String file) {
        return file.endsWith(".svg") || file.endsWith(".png");
    }

    private static boolean isExample(String file) {
        return file.matches("examples/[^/]+/README\\.md");
    }
}
