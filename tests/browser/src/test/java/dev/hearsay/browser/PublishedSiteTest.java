package dev.hearsay.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The whole site, as {@code deploy/site} has written it to the folder {@code -Dhearsay.site}. */
@EnabledIfSystemProperty(named = "hearsay.site", matches = ".+")
class PublishedSiteTest {
    /** An address without a scheme, in a tag or a style sheet's import. */
    private static final Pattern LINK =
            Pattern.compile("(?:<\\w[^<>]* (?:href|src)=\"|@import url\\(')([^\"':#?]+)[\"'#?]");

    private final Path site =
            Path.of(System.getProperty("hearsay.site", "")).toAbsolutePath().normalize();

    @Test
    void everyLinkLeadsToAFileOfTheSite() throws IOException {
        List<Path> pages;
        try (Stream<Path> files = Files.walk(site)) {
            pages = files.filter(file -> file.toString().matches(".*\\.(html|css)"))
                    .toList();
        }
        assertTrue(pages.contains(site.resolve("javadoc/dev/hearsay/api/Cluster.html")));
        Set<String> dead = new TreeSet<>();
        for (Path page : pages) {
            LINK.matcher(Files.readString(page))
                    .results()
                    .map(link -> link.group(1))
                    .distinct()
                    .forEach(link -> {
                        Path target = page.resolveSibling(link).normalize();
                        if (!target.startsWith(site) || !Files.exists(target)) {
                            dead.add(site.relativize(page) + ": " + link);
                        }
                    });
        }
        assertEquals(Set.of(), dead);
    }

    @Test
    void theManualAndTheJavadocLeadToEachOtherBelowAnyPath() throws IOException {
        try (FileServer server = new FileServer(site);
                Chromium browser = Chromium.start()) {
            for (int width : new int[] {1280, 360}) {
                browser.size(width, 740).open(server.page("docs/README.html")).click("header a[href*=javadoc]");
                browser.says("h1", "Hearsay").picture("javadoc-" + width);
                URI cluster = server.page("javadoc/dev/hearsay/api/Cluster.html");
                browser.open(cluster).until("nothing clips or covers the link to the manual", """
                        const link = document.querySelector("header a[href$='README.html']");
                        const { left, right, top, bottom } = link.getBoundingClientRect();
                        return [[left + 2, top + 2], [right - 2, bottom - 2]].every((at) => document.elementFromPoint(...at) === link)""");
                browser.click("header a[href$='README.html']").type("#search-field", "cut_off");
                browser.says("#search-results b", "Conditions");
            }
            browser.open(server.page("lab.html")).find("canvas");
            assertEquals(List.of(), browser.errors("favicon.ico"));
        }
    }
}
