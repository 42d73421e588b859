package dev.hearsay.rules;

import dev.hearsay.repository.Repository.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds references to files and headings that do not exist. */
final class Links {
    private static final Pattern FENCE = Pattern.compile("(?ms)^```.*?^```");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern RELATIVE_LINK = Pattern.compile("\\]\\(([^):\\s]+)\\)");

    /** The look-behind leaves out URLs, which name pages of other projects. */
    private static final Pattern PAGE = Pattern.compile(
            "(?<![\\w/])(docs|library|integrations|simulator|extras|agent|tests)/[\\w/-]+\\.md(#[\\w-]+)?");

    private final Path root;
    private final Map<Path, Set<String>> anchors = new HashMap<>();

    Links(Path root, List<TextFile> documents) {
        this.root = root;
        documents.forEach(document -> anchors.put(root.resolve(document.path()), anchorsOf(document)));
    }

    /** Checks the relative links of a Markdown file. */
    Stream<String> deadLinks(TextFile document) {
        return RELATIVE_LINK
                .matcher(withoutFences(document))
                .results()
                .map(link -> link.group(1))
                .map(target -> target.startsWith("#") ? document.name() + target : target)
                .filter(target -> !exists(root.resolve(document.path()).getParent(), target))
                .map(target -> document.path() + " links to " + target + ", which does not exist.");
    }

    /** Checks the manual's pages that any file names by their path from the root, as comments and messages do. */
    Stream<String> deadMentions(TextFile file) {
        return PAGE.matcher(file.content())
                .results()
                .filter(page -> !exists(root, page.group()))
                .map(page -> file.path() + " names " + page.group() + ", which does not exist.");
    }

    private boolean exists(Path folder, String target) {
        String[] parts = target.split("#", 2);
        Path file = folder.resolve(parts[0]).normalize();
        Set<String> headings = anchors.get(file);
        return headings == null ? Files.exists(file) : parts.length == 1 || headings.contains(parts[1]);
    }

    private static Set<String> anchorsOf(TextFile document) {
        Set<String> found = new HashSet<>();
        HEADING.matcher(withoutFences(document)).results().forEach(heading -> {
            String name = heading.group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("(?U)[^\\w -]", "")
                    .replace(' ', '-');
            String anchor = name;
            for (int repeat = 1; !found.add(anchor); repeat++) {
                anchor = name + "-" + repeat;
            }
        });
        return found;
    }

    private static String withoutFences(TextFile document) {
        return FENCE.matcher(document.content()).replaceAll("");
    }
}
